package io.supervised.engine.feature.unit;

import io.supervised.engine.call.CallPlan;
import io.supervised.engine.call.CallSender;
import io.supervised.engine.call.OutgoingCall;
import io.supervised.engine.call.frame.CallHeaders;
import io.supervised.engine.child.ledger.UnitId;
import io.supervised.engine.child.unit.UnitRequest;
import io.supervised.engine.child.unit.UnitRequest.Kind;
import io.supervised.engine.child.unit.Verdict;
import java.lang.reflect.Method;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Sends a request about a unit of work as a call whose only argument is its text. Thread-safe. */
record UnitTransport(CallSender sender) implements NodeUnits.Transport {

  private static final CallPlan PLAN = CallPlan.ofPartRequest("@UnitOfWork");

  /** A coordinator that takes no requests has lost the unit, and its stop may be waiting for one of the unit's locks. */
  private static final long MAX_UNSENT_DECISION_NANOS = 1_000_000_000;

  /** A participant that is just stopping declines an outcome. Its successor could not ask a coordinator that stops too. */
  @Override
  public CompletionStage<Verdict> send(String entity, UnitRequest request) {
    boolean isOutcome = request.kind() == Kind.COMMIT || request.kind() == Kind.ABORT;
    return sendOnce(entity, request)
        .thenCompose(verdict ->
            isOutcome && verdict == Verdict.UNDECIDED ? sendOnce(entity, request) : verdict.now());
  }

  private CompletionStage<Verdict> sendOnce(String entity, UnitRequest request) {
    OutgoingCall call = new OutgoingCall(
        entity, PLAN, new Object[] {request.text()}, null, 0, CallHeaders.NONE.existingOnly());
    try {
      return sender
          .send(
              call,
              Runnable::run,
              request.kind() == Kind.DECIDE ? MAX_UNSENT_DECISION_NANOS : Long.MAX_VALUE)
          .thenCompose(answer -> InboxReplies.LEFT_TO_SUCCESSOR.equals(answer)
              ? awaitSuccessor(entity, request.id())
              : Verdict.valueOf(String.valueOf(answer)).now());
    } catch (RuntimeException refused) {
      return CompletableFuture.failedFuture(refused);
    }
  }

  /** The unit has committed, whatever becomes of this request. */
  private CompletionStage<Verdict> awaitSuccessor(String inbox, UnitId id) {
    return send(inbox, new UnitRequest(Kind.COMMIT, id)).handle((_, _) -> Verdict.COMMITTED);
  }

  @Override
  public long deadlineNanos(Class<?> bean, Method method) {
    return sender.plans().deadlineNanos(bean, method);
  }
}
