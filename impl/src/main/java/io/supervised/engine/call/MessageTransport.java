package io.supervised.engine.call;

import io.supervised.OutcomeUnknownException;
import io.supervised.engine.call.frame.CallHeaders;
import io.supervised.engine.child.delivery.NodeDeliveries;
import io.supervised.engine.child.ledger.CallIdentity;
import io.supervised.engine.child.ledger.DeliveryRules;
import io.supervised.engine.child.ledger.LedgerLog;
import io.supervised.engine.child.ledger.PendingMessage;
import io.supervised.engine.child.ledger.Route;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Makes one delivery attempt for a reliable message, as a call whose only argument is the stored message. Thread-safe.
 */
record MessageTransport(
    LocalCallContext local, OutgoingCalls outgoing, Duration deadline, Executor callbacks)
    implements NodeDeliveries.Transport {
  @Override
  public CompletionStage<?> deliver(PendingMessage message) {
    Route.ToChild route = (Route.ToChild) message.route();
    CompletableFuture<@Nullable Object> result = new CompletableFuture<>();
    try {

      CallIdentity identity = new CallIdentity.Sequenced(message.id(), message.time());
      CallHeaders headers = new CallHeaders(identity, null, route.context(), true);
      CallPlan plan = CallPlan.ofMessage(route.type());
      OutgoingCall request = new OutgoingCall(
          route.child(), plan, new Object[] {message.payload()}, deadline, 0, headers);
      PendingCall call = new PendingCall(request, local, false, List.of(), null);
      outgoing.add(call);
      var _ = call.outcome()
          .thenAcceptAsync(
              outcome -> CallSender.complete(result, inDoubtIfRepeated(call, outcome)), callbacks);
    } catch (RuntimeException refused) {
      result.completeExceptionally(refused);
    }
    return result;
  }

  /** Only the handler's own exception proves that an earlier transmission of this attempt was not applied. */
  private static Outcome inDoubtIfRepeated(PendingCall call, Outcome outcome) {
    return () -> {
      try {
        return outcome.get();
      } catch (RuntimeException failed) {
        throw call.isRepeated()
                && !DeliveryRules.isRejection(failed)
                && !(failed instanceof OutcomeUnknownException)
            ? LedgerLog.LOG.mayBeApplied(failed)
            : failed;
      }
    };
  }
}
