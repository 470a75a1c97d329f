package io.supervised.engine.core;

import io.supervised.engine.core.member.Epoch;
import io.supervised.engine.core.message.Message;
import io.supervised.engine.core.message.Message.Accept;
import io.supervised.engine.core.message.Message.Accepted;
import io.supervised.engine.core.message.Message.Prepare;
import io.supervised.engine.core.message.Message.Promise;
import io.supervised.engine.core.message.Message.Reject;
import io.supervised.engine.core.message.Proposal;
import io.supervised.engine.core.state.Acceptor;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A tie-breaker's answer and its new state. It votes like any voter, but grants no leases. It learns of a decided epoch from a
 * request about the next one.
 *
 * @param answer null if there is no reply
 */
public record TieBreakerVote(Acceptor row, @Nullable Message answer) {

  public static TieBreakerVote on(Acceptor row, Message request) {
    if (request instanceof Prepare prepare) {
      return onPrepare(about(row, prepare.base()), prepare);
    } else if (request instanceof Accept accept) {
      return onAccept(about(row, accept.base()), accept);
    }
    return new TieBreakerVote(row, null);
  }

  private static TieBreakerVote onPrepare(Acceptor row, Prepare request) {
    if (!row.base().equals(request.base())) {
      return new TieBreakerVote(row, null);
    }
    if (!row.admits(request.ballot())) {
      return new TieBreakerVote(row, new Reject(row.base(), row.promised()));
    }
    return new TieBreakerVote(
        row.promising(request.ballot()),
        new Promise(row.base(), request.ballot(), row.accepted(), Map.of(), 0, false));
  }

  private static TieBreakerVote onAccept(Acceptor row, Accept request) {
    if (!row.base().equals(request.base())) {
      return new TieBreakerVote(row, null);
    }
    if (!row.admits(request.ballot())) {
      return new TieBreakerVote(row, new Reject(row.base(), row.promised()));
    }
    Proposal proposal = new Proposal(request.ballot(), request.epoch());
    Acceptor accepting = row.accepting(proposal); // against forgotten votes
    return new TieBreakerVote(accepting, new Accepted(row.base(), request.ballot()));
  }

  /** A request with a later base proves that this base is decided. */
  private static Acceptor about(Acceptor row, Epoch base) {
    return base.isAfter(row.base()) ? Acceptor.of(base) : row;
  }
}
