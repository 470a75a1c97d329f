package io.supervised.engine.node.options;

import java.time.Duration;

/**
 * Settings for rebalancing segments when no node has failed. The first three apply to the whole cluster while this node is the leader.
 *
 * @param maxConcurrent how many segments may move concurrently in the whole cluster
 * @param pause the time between the end of a move and the start of the next one in its place
 * @param delay how long a node must have been a member before it receives its share of the segments that run on other nodes
 * @param drainTimeout how long this node waits for the handoff of its children when it leaves, before it stops the rest; zero to skip the
 *     handoff
 */
public record RebalanceOptions(
    int maxConcurrent, Duration pause, Duration delay, Duration drainTimeout) {

  /** The options of a node without any configuration. */
  public static RebalanceOptions defaults() {
    return new RebalanceOptions(4, Duration.ZERO, Duration.ZERO, Duration.ofSeconds(15));
  }
}
