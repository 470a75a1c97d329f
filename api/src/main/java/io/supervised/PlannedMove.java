package io.supervised;

/**
 * A pending move of a child; see {@link Supervisor#planRebalance}.
 *
 * @param child the child's name
 * @param from the node that is currently responsible for it
 * @param to the destination node
 * @param reason a human-readable reason, such as a join, a drain or a placement constraint
 */
public record PlannedMove(String child, ClusterNode from, ClusterNode to, String reason) {}
