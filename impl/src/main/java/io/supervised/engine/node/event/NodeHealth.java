package io.supervised.engine.node.event;

/**
 * The status of a node for health probes.
 *
 * @param started whether it is a member
 * @param ready whether it is a member that takes its share of the children, and has quorum if that is required;
 *     false while a restore is incomplete
 * @param live whether its event loop makes progress, regardless of quorum and other nodes
 */
public record NodeHealth(boolean started, boolean ready, boolean live) {

  /** The status of a node that is not running. It is live, because a restart of its process would not help. */
  public static final NodeHealth ABSENT = new NodeHealth(false, false, true);
}
