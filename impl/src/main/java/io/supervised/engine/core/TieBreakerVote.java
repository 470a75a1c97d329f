package io.supervised.engine.core;

import io.supervised.engine.core.Message.Accept;
import io.supervised.engine.core.Message.Accepted;
import io.supervised.engine.core.Message.Prepare;
import io.supervised.engine.core.Message.Promise;
import io.supervised.engine.core.Message.Reject;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A tie-breaker's answer and its new state. It votes like any voter, but grants no leases. It learns of a decided epoch from a
 * request about the next one.
 *
 * @param answer null if there is no reply
 */
public record TieBreakerVote(Acceptor row, @Nullable Message answer) {

  public static TieBreakerVote on(Acceptor row, Message question) {
    if (question instanceof Prepare prepare) {
      return prepared(about(row, prepare.base()), prepare);
    } else if (question instanceof Accept accept) {
      return accepted(about(row, accept.base()), accept);
    }
    return new TieBreakerVote(row, null);
  }

  private static TieBreakerVote prepared(Acceptor row, Prepare asked) {
    if (!row.base().equals(asked.base())) {
      return new TieBreakerVote(row, null);
    }
    if (!row.admits(asked.ballot())) {
      return new TieBreakerVote(row, new Reject(row.base(), row.promised()));
    }
    return new TieBreakerVote(
        row.promising(asked.ballot()),
        new Promise(row.base(), asked.ballot(), row.accepted(), Map.of(), 0, false));
  }

  private static TieBreakerVote accepted(Acceptor row, Accept asked) {
    if (!row.base().equals(asked.base())) {
      return new TieBreakerVote(row, null);
    }
    if (!row.admits(asked.ballot())) {
      return new TieBreakerVote(row, new Reject(row.base(), row.promised()));
    }
    Proposal proposal = new Proposal(asked.ballot(), asked.epoch());
    Acceptor accepting = row.accepting(proposal); // against forgotten votes
    return new TieBreakerVote(accepting, new Accepted(row.base(), asked.ballot()));
  }

  /** A request with a later base proves that this base is decided. */
  private static Acceptor about(Acceptor row, Epoch base) {
    return base.isAfter(row.base()) ? Acceptor.of(base) : row;
  }
}
