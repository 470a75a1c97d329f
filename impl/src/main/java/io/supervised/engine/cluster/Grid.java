package io.supervised.engine.cluster;

import io.supervised.StartupException;
import io.supervised.engine.cluster.jgroups.GroupChannel;
import io.supervised.engine.core.replica.RejoinRule.Verdict;
import java.time.Duration;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import org.infinispan.Cache;

/** The data grid of a node: either its own or the application's. */
public interface Grid {

  /**
   * Connects to the other nodes without starting the node's cache. May block for a long time.
   *
   * @throws StartupException if the grid cannot be used
   */
  void connect();

  /** The channel between the nodes; available after {@link #connect}. */
  GroupChannel channel();

  /** Starts the cache of the children's states. */
  Cache<String, byte[]> start();

  /** Sets the source of what this node knows when partitions meet. The application's data grid always merges them. */
  default void decideRejoinsBy(Supplier<Verdict> source) {}

  /**
   * Has the other nodes that run the cache removed, unless they answer a probe in time. The application's data grid is left to its own failure
   * detector. Thread-safe; returns at once.
   */
  default void suspectAllBut(Set<UUID> members, Duration silence) {}

  /** The number of entries that this node holds, also while {@link #start} receives them. Thread-safe. */
  int localEntries();

  /** Stops whatever was started. */
  void stop();

  /** Leaves the channel, after {@link #stop}. */
  void close();

  /** Simulates a killed process as far as possible. The grid must still be stopped and closed. */
  void simulateCrash();

  /** Describes the registry mode, in a text that is equal on all nodes of one data grid. */
  String registry();
}
