package io.supervised.engine.child.activation;

import io.supervised.Durability;
import io.supervised.engine.base.thread.Timeouts;
import io.supervised.engine.child.StateOperations;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;

/** Replicates the current states of a node's running children, a limited number at a time, so that a backup contains them. */
public final class StateFlush {

  private static final int PARALLEL = 64;
  private static final long WAIT_SECONDS = 30;
  private static final int MAX_REPORTED = 100;

  private final Queue<StateOperations> remaining;
  private final Queue<String> unsaved = new ConcurrentLinkedQueue<>();
  private final AtomicInteger lanes = new AtomicInteger(PARALLEL);
  private final CompletableFuture<List<String>> result = new CompletableFuture<>();
  private final Executor executor;

  private StateFlush(ChildHost host) {
    this.executor = host.threads().callbacks();
    this.remaining = host.runningStates()
        .filter(state -> state.keeper().rules().durability() != Durability.EACH_CALL)
        .collect(Collectors.toCollection(ConcurrentLinkedQueue::new));
  }

  /** Completes with the names of up to 100 children whose state could not be replicated. */
  public static CompletionStage<List<String>> of(ChildHost host) {
    return CompletableFuture.completedFuture(host)
        .thenComposeAsync(same -> new StateFlush(same).start(), host.threads().callbacks());
  }

  private CompletionStage<List<String>> start() {
    for (int lane = 0; lane < PARALLEL; lane++) {
      saveNext();
    }
    return result;
  }

  private void saveNext() {
    StateOperations state = remaining.poll();
    if (state != null) {
      var _ = Timeouts.orElse(state.save(true), false, WAIT_SECONDS * 1_000L)
          .whenCompleteAsync(
              (saved, failure) -> {
                // a child that has stopped meanwhile saves its state itself
                if ((failure != null || !saved) && state.child().isRunning()) {
                  unsaved.add(state.child().plan().name());
                }
                saveNext();
              },
              executor);
    } else if (lanes.decrementAndGet() == 0) {
      result.complete(unsaved.stream().sorted().limit(MAX_REPORTED).toList());
    }
  }
}
