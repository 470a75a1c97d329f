package io.supervised.engine.call;

import io.supervised.engine.core.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * Delivers a reply to a caller on the same node.
 *
 * @param host this node
 * @param byReference whether the caller gets what the child has returned, rather than a copy
 */
record LocalReply(
    OutgoingCalls calls, CallOutcomes outcomes, NodeId host, CallId id, boolean byReference)
    implements ReplyTo {

  @Override
  public void returned(@Nullable Object value) {
    calls.answered(id, call -> byReference ? () -> value : outcomes.copied(call.child(), value));
  }

  @Override
  public void threw(Throwable thrown) {
    calls.answered(
        id,
        call -> byReference ? CallOutcomes.thrown(thrown) : outcomes.copied(call.child(), thrown));
  }

  @Override
  public void abandoned() {
    calls.abandoned(id);
  }

  @Override
  public void refused(RefusalReason reason, String detail) {
    if (reason.isTemporary()) {
      calls.refused(host, id, detail);
    } else {
      calls.answered(id, call -> outcomes.refused(call, host, reason, detail));
    }
  }
}
