package io.supervised;

/**
 * How a node has ceased to be a member of the cluster.
 *
 * @see Supervisor#departureOf
 */
public enum Departure {

  /** The node has shut down gracefully, and has notified the cluster. */
  LEFT,

  /**
   * The cluster has removed the node without its having completed a shutdown, because it died or was unreachable. That includes a node that
   * was killed while it was drained or stopping its children. A node that was only paused or cut off may still be running.
   */
  FAILED,

  /**
   * The node is still a member, or the local node has not learned how it departed. That is possible if the local node was not a member or
   * was cut off at the time. Until an upgrade of Supervised has reached all nodes, a failure may be known only to the leader.
   */
  UNKNOWN
}
