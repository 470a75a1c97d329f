package io.supervised;

/**
 * The node that is responsible for a name; returned by {@link Supervisor#responsibleFor}.
 *
 * @param node the responsible node
 * @param authoritative whether the queried node has quorum; if false, this is its last known holder
 *     and may be stale
 */
public record Responsibility(ClusterNode node, boolean authoritative) {}
