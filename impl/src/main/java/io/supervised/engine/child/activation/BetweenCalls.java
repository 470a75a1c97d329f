package io.supervised.engine.child.activation;

import io.supervised.engine.child.MailboxTask;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.function.Supplier;

/**
 * Makes a decision that may stop a child after its running call, and before the next one.
 *
 * @param decisions runs the decision if it has had to wait
 */
public record BetweenCalls(LiveChild child, ChildHost host, Executor decisions) {

  /** A call that outlasts the child's stop timeout delays neither the decision nor the stop any further. */
  public <T> CompletionStage<T> decide(Supplier<CompletionStage<T>> decision) {
    child.hold();
    if (!child.mailbox().isBusy()) {
      return decideAndResume(decision, false);
    }
    CompletableFuture<Boolean> overdue = new CompletableFuture<>();
    Future<?> limit = host.threads()
        .schedule(() -> overdue.complete(true), child.plan().stopTimeout().toMillis());
    MailboxTask<Boolean> turn = new MailboxTask<>(false, true, instance -> true);
    child.enqueue(turn);
    var _ = turn.result().thenRun(() -> {
      limit.cancel(false);
      overdue.complete(false);
    });
    return overdue.thenComposeAsync(late -> decideAndResume(decision, late), decisions);
  }

  private <T> CompletionStage<T> decideAndResume(
      Supplier<CompletionStage<T>> decision, boolean overdue) {
    try {
      return decision.get();
    } finally {
      child.resume();
      if (overdue) {
        child.end().expireStopTimeout();
      }
    }
  }
}
