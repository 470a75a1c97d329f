package io.supervised.engine.core;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Decides whether the voters that answered in a ballot suffice to decide the next epoch. Any two such sets share a live voter, or
 * the later one knows that the earlier one cannot have existed.
 */
final class Quorum {

  private Quorum() {}

  /** Whether these voters are enough. */
  static boolean of(State state, Ballot ballot, Set<NodeId> voters) {
    EpochRecord base = state.epoch();
    if (base == null) {
      return FoundingQuorum.of(state, ballot, voters);
    }
    if (state.setup().available()) {
      return allOthersAreSilent(state, ballot, voters);
    }
    List<NodeId> witnesses = state.witnesses();
    int votes = (int) witnesses.stream().filter(voters::contains).count();
    return isMajority(votes, witnesses)
        || isHalfAgainstTheDead(state, ballot, votes, witnesses, voters)
        || isHalfWithTieBreaker(votes, witnesses, voters)
        || isUnbrokenSurvivor(state, ballot, base, voters);
  }

  /** Dead voters stay in the denominator. */
  private static boolean isMajority(int votes, List<NodeId> witnesses) {
    return 2 * votes > witnesses.size(); // against decisions of a minority
  }

  /**
   * Half of the voters suffice if all others were dead before the ballot began: every majority includes one of this half, and the
   * other half cannot have decided anything after its death. If a tie-breaker is configured, it decides instead.
   */
  private static boolean isHalfAgainstTheDead(
      State state, Ballot ballot, int votes, List<NodeId> witnesses, Set<NodeId> voters) {
    return !state.setup().tieBreaker() // against decisions of both halves
        && 2 * votes == witnesses.size()
        && areDead(ballot, witnesses, voters); // against decisions against the silent
  }

  private static boolean isHalfWithTieBreaker(
      int votes, List<NodeId> witnesses, Set<NodeId> voters) {
    return 2 * votes == witnesses.size() && voters.contains(NodeId.TIE_BREAKER);
  }

  /**
   * Whether every other member was dead before the ballot began, while this node still had a lease and had promised no other
   * node's ballot. A decision without this node would have had to wait for its lease to expire.
   */
  private static boolean isUnbrokenSurvivor(
      State state, Ballot ballot, EpochRecord base, Set<NodeId> voters) {
    return ballot.unbroken() && voters.contains(state.id()) && areDead(ballot, base.ids(), voters);
  }

  private static boolean areDead(
      Ballot ballot, Iterable<NodeId> members, Set<NodeId> exceptVoters) {
    for (NodeId member : members) {
      if (!exceptVoters.contains(member) && !ballot.deadBefore().contains(member)) {
        return false;
      }
    }
    return true;
  }

  private static boolean allOthersAreSilent(State state, Ballot ballot, Set<NodeId> voters) {
    Set<NodeId> missing = new HashSet<>(state.witnesses());
    missing.removeAll(voters);
    missing.removeIf(id -> state.peers().isDead(id) || ballot.suspects().contains(id));
    return missing.isEmpty();
  }
}
