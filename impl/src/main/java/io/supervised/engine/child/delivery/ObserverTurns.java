package io.supervised.engine.child.delivery;

import io.supervised.engine.base.retry.Backoff;
import io.supervised.engine.child.executor.ChildThreads;
import io.supervised.engine.child.executor.InterruptibleTask;
import io.supervised.engine.child.executor.InterruptibleWork;
import io.supervised.engine.child.ledger.MessageId;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Runs the observers of durable events one at a time for each name. An observer can outlive the activation that has started it, so
 * the events of the next activation, and those of the next entity with that id, wait for it. Their calls and moves do not, because the observer
 * may call its entity or any other. Thread-safe.
 */
public final class ObserverTurns {

  private static final Backoff RECHECK = new Backoff(20, 1_000);

  /** The last turn of each name, until it has ended. Completes with the event that it has delivered. */
  private final Map<String, CompletableFuture<Optional<MessageId>>> last =
      new ConcurrentHashMap<>();

  private volatile Function<String, CompletionStage<Boolean>> otherNodes =
      child -> CompletableFuture.completedStage(false);

  private final Set<InterruptibleTask> running = ConcurrentHashMap.newKeySet();
  private volatile boolean closed;

  /** Sets the question whether another member may be running an observer for a name. Its stage must not fail. Called before any child starts. */
  public void askOtherNodes(Function<String, CompletionStage<Boolean>> mayBeObserving) {
    otherNodes = mayBeObserving;
  }

  /** Whether an observer for a name runs on this node, or is about to. */
  public boolean isObserving(String child) {
    return last.containsKey(child);
  }

  /** The names for which {@link #isObserving} holds. */
  public Stream<String> observed() {
    return last.keySet().stream();
  }

  /** Runs a notification on this thread, where {@link #interrupt} can reach it. */
  void runInterruptibly(Runnable notification, ChildThreads threads) {
    InterruptibleTask task = threads.interruptible(notification);
    running.add(task);
    try {
      InterruptibleWork.ofObserver(() -> task.wasInterrupted() || threads.isClosed())
          .run(task);
    } finally {
      running.remove(task);
    }
  }

  /** Interrupts the running observers, because the other nodes wait for them only while this one is a member. */
  public void interrupt() {
    running.forEach(InterruptibleTask::interrupt);
  }

  /** Whether the node is leaving, so that its children leave their events to their next activations. */
  boolean isClosed() {
    return closed;
  }

  /** Called when the node is leaving. Completes when the observers that run on it have ended. */
  public CompletableFuture<Void> close() {
    closed = true;
    return CompletableFuture.allOf(last.values().toArray(CompletableFuture<?>[]::new));
  }

  /**
   * Continues once no other member runs an observer for a name, or the answer is no longer wanted. Only a running activation starts observers, so
   * one answer holds for the rest of the activation that has asked.
   */
  void afterOtherNodes(String child, BooleanSupplier wanted, ChildThreads threads, Runnable free) {
    ask(child, wanted, threads, 1, free);
  }

  private void ask(
      String child, BooleanSupplier wanted, ChildThreads threads, int round, Runnable free) {
    var _ = otherNodes.apply(child).thenAccept(busy -> {
      if (busy && wanted.getAsBoolean()) {
        var _ = threads.schedule(
            () -> ask(child, wanted, threads, round + 1, free), RECHECK.after(round));
      } else {
        free.run();
      }
    });
  }

  /**
   * Completes {@code outcome} with that of a notification, which begins when the earlier ones for its child's name have ended. It is omitted if the
   * one just before it has delivered the same event, or an entity that restarts faster than its observer runs would repeat that event for ever.
   */
  void take(
      String child,
      MessageId event,
      Runnable notification,
      Executor threads,
      CompletableFuture<Void> outcome) {
    CompletableFuture<Optional<MessageId>> ended = new CompletableFuture<>();

    Consumer<Optional<MessageId>> turn = delivered -> {
      Throwable failure = null;
      try {
        if (!delivered.equals(Optional.of(event))) {
          notification.run();
        }
      } catch (RuntimeException | Error failed) {
        failure = failed;
      }
      last.remove(child, ended);
      ended.complete(failure == null ? Optional.of(event) : Optional.empty());
      if (failure == null) {
        outcome.complete(null);
      } else {
        outcome.completeExceptionally(failure);
      }
    };
    CompletableFuture<Optional<MessageId>> previous = last.put(child, ended);
    if (previous == null) {
      threads.execute(() -> turn.accept(Optional.empty()));
    } else {
      var _ = previous.thenAcceptAsync(turn, threads);
    }
  }
}
