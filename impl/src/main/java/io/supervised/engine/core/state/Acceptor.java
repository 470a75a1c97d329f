package io.supervised.engine.core.state;

import io.supervised.engine.core.member.Epoch;
import io.supervised.engine.core.message.Proposal;
import org.jspecify.annotations.Nullable;

/**
 * A voter's state in the decision on the epoch after {@code base}: single-decree Paxos, one instance for each epoch. It is also
 * the entire state of a tie-breaker.
 *
 * @param promised the highest ballot it has promised; never decreases within an instance
 * @param accepted the proposal of the highest ballot it has accepted, or null
 */
public record Acceptor(Epoch base, Epoch promised, @Nullable Proposal accepted) {

  /** A voter on the epoch after {@code base} that has not seen a ballot yet. */
  public static Acceptor of(Epoch base) {
    return new Acceptor(base, Epoch.NONE, null);
  }

  /** Whether it may promise or accept in this ballot. */
  public boolean admits(Epoch ballot) {
    return !promised.isAfter(ballot); // against broken promises
  }

  public Acceptor promising(Epoch ballot) {
    return new Acceptor(base, ballot, accepted);
  }

  public Acceptor accepting(Proposal proposal) {
    return new Acceptor(base, proposal.ballot(), proposal);
  }
}
