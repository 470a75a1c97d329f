package io.supervised.workflow;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.supervised.Supervisor;
import io.supervised.UnitOfWork;
import io.supervised.junit.SupervisedCluster;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;

/** Requests to a run that is busy with a step. */
@SupervisedCluster(nodes = 1)
class RequestsTest extends ScriptedRuns {

  private final Semaphore gate = new Semaphore(0);

  /** Keeps the test kit from rolling a unit back, after which a cancellation would replace it. */
  @ApplicationScoped
  static class Once {
    @UnitOfWork(repeat = false)
    void pass(Semaphore gate) throws InterruptedException {
      gate.acquire();
    }
  }

  private void passGate() throws InterruptedException {
    gate.acquire();
    gate.release();
  }

  @Test
  void requests_during_a_unit_precede_the_next_step() {
    start(steps -> {
      steps.unit("reserve", () -> cluster.node(0).get(Once.class).pass(gate));
      String reply = steps.await("reply", GO, DAY).orElseThrow();
      steps.onFailure(() -> effect(steps, "undo " + reply));
      effect(steps, "ship");
    });
    CompletableFuture<Void> cancelled;
    try {
      await().atMost(PATIENCE).until(gate::hasQueuedThreads);
      run.signal(GO, "key", "payment");
      cancelled = CompletableFuture.runAsync(run::cancel, task -> new Thread(task).start());
      await().atMost(PATIENCE).until(this::inboxHasCancellation);
    } finally {
      gate.release();
    }
    cancelled.join();
    assertEnded(WorkflowStatus.CANCELLED, "undo payment");
  }

  private boolean inboxHasCancellation() {
    Supervisor supervisor = cluster.node(0).supervisor();
    UUID inbox = supervisor
        .entities(Scripted.class)
        .read(id, RunAccess.Committed.class)
        .orElseThrow()
        .journal()
        .run;
    return supervisor
        .entities(WorkflowInbox.class)
        .read(inbox, WorkflowInbox.Contents.class)
        .orElseThrow()
        .cancelled();
  }

  @Test
  void a_signal_is_refused_if_waiting_signals_take_its_room() {
    String large = "x".repeat(600_000);
    start(steps -> steps.run("slow", key -> passGate()));
    try {
      await().atMost(PATIENCE).until(gate::hasQueuedThreads);
      run.signal(GO, "first", large);
      assertThatThrownBy(() -> run.signal(GO, "second", large)).hasMessageStartingWith("SUPV08740");
    } finally {
      gate.release();
    }
    assertEnded(WorkflowStatus.COMPLETED);
  }
}
