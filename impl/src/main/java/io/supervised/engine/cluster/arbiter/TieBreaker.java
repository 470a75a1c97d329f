package io.supervised.engine.cluster.arbiter;

import io.supervised.engine.base.database.SharedDatabase;
import io.supervised.engine.core.TieBreakerVote;
import io.supervised.engine.core.state.Acceptor;
import java.util.Optional;

/** Stores a voter's state outside the cluster, shared by all its nodes. */
public interface TieBreaker {

  /** Computes a vote, whose {@link TieBreakerVote#row()} atomically replaces the stored state, even with concurrent requests. */
  interface Question {
    TieBreakerVote on(Acceptor row);
  }

  /**
   * Applies a request to the stored state, and returns the vote.
   *
   * @throws Exception if the tie-breaker is unreachable, or the new state may not have been stored; the request then has no
   *     answer
   */
  TieBreakerVote ask(Question question) throws Exception;

  /**
   * Checks that the tie-breaker is usable, and prepares it, without voting.
   *
   * @throws Exception if it can't be reached
   */
  void check() throws Exception;

  /** Its value of {@code supervised.quorum.tie-breaker}. */
  String kind();

  /** The database that stores the state; empty for another kind of storage. */
  default Optional<SharedDatabase> database() {
    return Optional.empty();
  }
}
