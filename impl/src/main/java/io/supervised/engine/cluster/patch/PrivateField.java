package io.supervised.engine.cluster.patch;

import java.lang.reflect.Field;
import java.net.Socket;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Supplier;
import org.infinispan.conflict.impl.DefaultConflictManager;
import org.infinispan.container.impl.DefaultSegmentedDataContainer;
import org.infinispan.executors.LazyInitializingScheduledExecutorService;
import org.infinispan.partitionhandling.impl.AvailabilityStrategy;
import org.infinispan.remoting.transport.impl.RequestRepository;
import org.infinispan.remoting.transport.jgroups.JGroupsTransport;
import org.infinispan.topology.ClusterCacheStatus;
import org.infinispan.topology.ClusterTopologyManagerImpl;
import org.jgroups.blocks.cs.TcpConnection;

/** The fields of Infinispan and JGroups that the patches access by reflection. {@link LibraryCheck} resolves them all before a node connects. */
enum PrivateField {
  SOCKET(TcpConnection.class, "sock", Socket.class),
  CACHE_STATUSES(ClusterTopologyManagerImpl.class, "cacheStatusMap", ConcurrentMap.class),
  AVAILABILITY_STRATEGY(
      ClusterCacheStatus.class, "availabilityStrategy", AvailabilityStrategy.class),
  CONFLICT_TIMEOUT(DefaultConflictManager.class, "conflictTimeout", long.class),
  PENDING_REQUESTS(JGroupsTransport.class, "requests", RequestRepository.class),
  SEGMENTS(DefaultSegmentedDataContainer.class, "maps", AtomicReferenceArray.class),
  SEGMENT_SUPPLIER(DefaultSegmentedDataContainer.class, "mapSupplier", Supplier.class),
  TIMER_THREADS(
      LazyInitializingScheduledExecutorService.class, "threadFactory", ThreadFactory.class);

  private final Class<?> owner;
  private final String name;
  private final Class<?> type;

  PrivateField(Class<?> owner, String name, Class<?> type) {
    this.owner = owner;
    this.name = name;
    this.type = type;
  }

  /** Throws a {@link NoSuchFieldError} if the field is missing or has another type. */
  Field resolve() {
    for (Field field : owner.getDeclaredFields()) {
      if (field.getName().equals(name) && field.getType() == type) {
        field.setAccessible(true);
        return field;
      }
    }
    throw new NoSuchFieldError(type.getSimpleName() + " " + owner.getName() + "." + name);
  }

  Object get(Object target) {
    try {
      return resolve().get(target);
    } catch (IllegalAccessException denied) {
      throw new LinkageError(name, denied);
    }
  }

  void set(Object target, Object value) {
    try {
      resolve().set(target, value);
    } catch (IllegalAccessException denied) {
      throw new LinkageError(name, denied);
    }
  }
}
