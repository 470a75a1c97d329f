package io.supervised.engine.core.member;

import java.util.List;
import java.util.Map;

/** The consistent hash as a pure function: maps each segment to one of the given nodes. */
@FunctionalInterface
public interface Placement {

  /** Knows no node yet. */
  Placement UNKNOWN = eligible -> Map.of();

  /** The node for each segment, by number; without those segments that none of them should have. */
  Map<Integer, NodeId> among(List<Member> eligible);

  /** The same without those segments that one of the spared nodes should have, and none of the eligible ones could run. */
  default Map<Integer, NodeId> among(List<Member> eligible, List<Member> spared) {
    return among(eligible);
  }

  /** Whether calls wait until a segment has left its holder for one of the eligible nodes, so that no limit may delay that move. */
  default boolean isMisplaced(int segment, Member holder, List<Member> eligible) {
    return false;
  }
}
