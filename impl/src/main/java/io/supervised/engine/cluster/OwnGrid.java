package io.supervised.engine.cluster;

import static io.supervised.engine.cluster.GridConfiguration.CHILDREN;

import io.supervised.engine.cluster.jgroups.GroupChannel;
import io.supervised.engine.cluster.jgroups.MergeCoordinatorPolicy;
import io.supervised.engine.cluster.log.ClusterLog;
import io.supervised.engine.cluster.patch.BatchFailures;
import io.supervised.engine.cluster.patch.ConflictResolutionRetrier;
import io.supervised.engine.cluster.patch.DepartedListeners;
import io.supervised.engine.cluster.patch.GridEventLogger;
import io.supervised.engine.cluster.patch.GridMembership;
import io.supervised.engine.cluster.patch.InitialTransfer;
import io.supervised.engine.cluster.patch.MergeStrategy;
import io.supervised.engine.cluster.patch.PendingRequestRetrier;
import io.supervised.engine.cluster.patch.PlatformThreads;
import io.supervised.engine.cluster.patch.SegmentChecksums;
import io.supervised.engine.cluster.patch.StalledTopologyMonitor;
import io.supervised.engine.cluster.patch.WriteTracking;
import io.supervised.engine.cluster.peer.LocalDiscovery;
import io.supervised.engine.cluster.tls.NodeSocketFactory;
import io.supervised.engine.core.replica.RejoinRule.Verdict;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.infinispan.Cache;
import org.infinispan.commons.CacheException;
import org.infinispan.commons.TimeoutException;
import org.infinispan.factories.GlobalComponentRegistry;
import org.infinispan.factories.KnownComponentNames;
import org.infinispan.manager.DefaultCacheManager;
import org.infinispan.remoting.transport.Transport;
import org.infinispan.remoting.transport.jgroups.JGroupsTransport;
import org.jspecify.annotations.Nullable;

/** A cache manager and a channel that start and stop with the node. */
final class OwnGrid implements Grid {

  private final ClusterOptions options;
  private final GroupChannel channel;
  private final DefaultCacheManager manager;
  private final ConflictResolutionRetrier resolution;
  private volatile @Nullable Cache<String, byte[]> started;
  private volatile Supplier<Verdict> verdicts = () -> Verdict.MERGE_ALL;

  OwnGrid(
      ClusterOptions options,
      ClassLoader loader,
      String stack,
      String name,
      NodeSocketFactory sockets)
      throws Exception {
    this.options = options;
    Duration halfAnAttempt = options.startTimeout().dividedBy(2L * Cluster.ATTEMPTS);
    this.channel = options.discovery() instanceof LocalDiscovery local
        ? new GroupChannel(stack, name, sockets, local, halfAnAttempt)
        : new GroupChannel(stack, name, sockets);
    this.manager = new DefaultCacheManager(
        GridConfiguration.globalConfiguration(options, name, channel.raw(), loader), false);
    PlatformThreads.useForTimers(GlobalComponentRegistry.of(manager));
    this.resolution = MergeStrategy.install(
        GlobalComponentRegistry.of(manager), CHILDREN, () -> verdicts.get().joinEmpty());
    channel.setMergePolicy(
        new MergeCoordinatorPolicy(channel::self, this::holders, () -> verdicts.get()));
  }

  @Override
  @SuppressWarnings("ReferenceEquality")
  public void connect() {
    manager.start();
    GridEventLogger.install(GlobalComponentRegistry.of(manager), options.distributed());
    Transport transport = GlobalComponentRegistry.of(manager).getComponent(Transport.class);
    if (!(transport instanceof JGroupsTransport jgroups) || jgroups.getChannel() != channel.raw()) {
      throw ClusterLog.LOG.foreignChannel(String.valueOf(transport));
    }
    avoidTimeoutThreadWakeups();
  }

  /** Each write schedules a timeout, which wakes the scheduler's thread unless another task is due earlier. */
  private void avoidTimeoutThreadWakeups() {
    var _ = GlobalComponentRegistry.of(manager)
        .getComponent(ScheduledExecutorService.class, KnownComponentNames.TIMEOUT_SCHEDULE_EXECUTOR)
        .scheduleWithFixedDelay(
            () -> {}, 0, GridConfiguration.REMOTE_TIMEOUT_MILLIS / 2, TimeUnit.MILLISECONDS);
  }

  @Override
  public GroupChannel channel() {
    return channel;
  }

  @Override
  public Cache<String, byte[]> start() {
    manager.defineConfiguration(CHILDREN, GridConfiguration.cacheConfiguration(options));
    Cache<String, byte[]> cache = startCache();
    SegmentChecksums.install(cache);
    resolution.attach(cache.getAdvancedCache());
    WriteTracking.correct(cache);
    started = cache;
    PendingRequestRetrier.retryAfterExclusions(
        (JGroupsTransport) cache.getAdvancedCache().getRpcManager().getTransport());
    DepartedListeners.ignore(cache);
    BatchFailures.report(cache);
    StalledTopologyMonitor.watch(
        cache.getAdvancedCache(),
        channel.raw().getProtocolStack().findProtocol(GridMembership.class));
    return cache;
  }

  private Cache<String, byte[]> startCache() {
    try {
      return InitialTransfer.complete(manager.getCache(CHILDREN));
    } catch (CacheException failed) {
      for (Throwable cause = failed; cause != null; cause = cause.getCause()) {
        if (cause instanceof TimeoutException) {
          throw new LateDataException(cause);
        }
      }
      throw failed;
    }
  }

  /** The nodes that hold the children's data, as far as this node knows; empty while this node has none itself. */
  private Set<UUID> holders() {
    Cache<String, byte[]> cache = started;
    return cache == null
        ? Set.of()
        : Set.copyOf(GridViews.uuids(GridViews.topologyOf(cache).getActualMembers()));
  }

  @Override
  public void decideRejoinsBy(Supplier<Verdict> source) {
    verdicts = source;
  }

  @Override
  public void suspectAllBut(Set<UUID> members, Duration silence) {
    Set<UUID> others = new HashSet<>(holders());
    others.removeAll(members);
    if (!others.isEmpty()) {
      channel.suspect(others, silence);
    }
  }

  @Override
  public int localEntries() {
    return InitialTransfer.localEntries(manager, CHILDREN);
  }

  @Override
  public void stop() {
    manager.stop();
  }

  @Override
  public void close() {
    channel.close();
  }

  @Override
  public void simulateCrash() {
    channel.simulateCrash();
  }

  @Override
  public String registry() {
    return options.registry();
  }
}
