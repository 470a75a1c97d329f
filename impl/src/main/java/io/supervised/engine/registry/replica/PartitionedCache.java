package io.supervised.engine.registry.replica;

import io.supervised.engine.registry.ReplicatedMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/** This node's part of a distributed cache. Thread-safe. */
public interface PartitionedCache {

  ReplicatedMap map();

  /** By segment, the nodes that answer reads. */
  List<Set<UUID>> owners();

  /** The same for one segment. */
  Set<UUID> owners(int segment);

  /** Returns a snapshot of this node's entries of a segment, without loading evicted ones. */
  Map<String, byte[]> entries(int segment);

  void observe(Observer observer);

  /** Leaves the cache, passing all of its entries to {@link Observer#retain}. The channel stays open. */
  void leave();

  /**
   * After {@link #leave}, asks the coordinator again to remove this node. A coordinator that is stopping or has only just taken over ignores the
   * request, and a repeated one has no effect. Blocks for about a second at most.
   */
  void repeatLeave() throws InterruptedException;

  /** Called on threads of the data grid; must not block. */
  interface Observer {

    /** A new topology is about to be installed. */
    void changing();

    /** The cache may discard or overwrite these segments, because this node loses them or they gain an owner. */
    void retain(Map<Integer, Map<String, byte[]>> segments);

    /** The topology is installed, and segments that the node no longer owns are removed. */
    void changed();
  }
}
