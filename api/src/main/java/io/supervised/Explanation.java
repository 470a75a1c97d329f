package io.supervised;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Explains the placement of a child; returned by {@link Supervisor#explain}. Its {@code toString}
 * is human-readable.
 *
 * @param name the child's name; the child need not exist
 * @param segment the segment to which the name belongs; -1 for an
 *     {@link Supervised#everyNode() everyNode} child
 * @param holder the node that owns the segment; empty during a handoff or failover
 * @param candidates the eligible members that satisfy the child's constraint, preferred node first
 * @param moves up to 8 recent changes of the holder that this node observed, oldest first
 * @param child the status of the child; empty if it does not exist or is passivated
 * @param why a human-readable summary, whose wording may change between releases
 */
public record Explanation(
    String name,
    int segment,
    Optional<ClusterNode> holder,
    List<ClusterNode> candidates,
    List<Move> moves,
    Optional<ChildInfo> child,
    String why) {

  /**
   * Creates an explanation.
   *
   * @param name the child's name
   * @param segment its segment
   * @param holder the node that holds the segment
   * @param candidates the possible nodes, which are copied
   * @param moves the changes of the holder, which are copied
   * @param child the status of the child
   * @param why the summary
   */
  public Explanation {
    candidates = List.copyOf(candidates);
    moves = List.copyOf(moves);
  }

  /**
   * A change of a segment's holder.
   *
   * @param at when this node observed the change, by its wall clock
   * @param to the new holder; empty if the segment had none
   */
  public record Move(Instant at, Optional<ClusterNode> to) {}
}
