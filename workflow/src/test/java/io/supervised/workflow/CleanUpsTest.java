package io.supervised.workflow;

import static io.supervised.workflow.WorkflowStatus.CANCELLED;
import static io.supervised.workflow.WorkflowStatus.COMPLETED;
import static io.supervised.workflow.WorkflowStatus.FAILED;
import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.junit.SupervisedCluster;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@link Steps#onEnd} on a node, and in the runs that began without it. */
@SupervisedCluster(nodes = 1)
@Tag("proves:workflow-clean-up")
class CleanUpsTest extends ScriptedRuns {

  private void rent(Steps steps) {
    steps.onFailure(() -> effect(steps, "refund"));
    steps.onEnd(() -> effect(steps, "release"));
    steps.onFailure(() -> effect(steps, "erase"));
    if (steps.await("order", GO, DAY).isEmpty()) {
      throw new WorkflowFailure("no order");
    }
  }

  @Test
  void a_clean_up_follows_each_outcome_in_its_place_among_the_compensations() {
    play(this::rent);
    run.signal(GO, "key", "go");
    assertEnded(COMPLETED, "release");

    play(this::rent);
    run.cancel();
    assertEnded(CANCELLED, "erase", "release", "refund");

    play(this::rent);
    cluster.elapse(DAY.plusHours(1));
    assertEnded(FAILED, "erase", "release", "refund");
  }

  @Test
  void
      a_failed_clean_up_leaves_the_run_stuck_and_neither_it_nor_a_cancellation_changes_the_result() {
    AtomicBoolean down = new AtomicBoolean(true);
    id = "failing clean-up";
    Scripted.SCRIPTS.put(id, steps -> {
      steps.onFailure(() -> effect(steps, "refund"));
      steps.onEnd(() -> steps.run("release", Retry.NEVER, key -> {
        if (down.getAndSet(false)) {
          throw new IOException("down");
        }
        effects.add("release");
      }));
      return List.of("report");
    });
    run = workflows.of(Scripted.class, id);
    run.start("");
    assertStuck("SUPV08713", "down");
    run.cancel();
    assertStuck("SUPV08713", "down");
    workflows.checkReplay(Scripted.class, run.export());

    run.resume();
    assertEnded(COMPLETED, "release");
    assertThat(resultOf(run)).isEqualTo(List.of("report"));
    workflows.checkReplay(Scripted.class, run.export());
  }

  @Test
  void a_bug_runs_no_clean_up_so_the_corrected_run_continues() {
    Consumer<Steps> renting = steps -> steps.onEnd(() -> effect(steps, "release"));
    play(renting.andThen(steps -> {
      throw new ArithmeticException("a bug");
    }));
    assertStuck("SUPV08712");
    deploy(renting.andThen(steps -> effect(steps, "render")));
    run.resume();
    assertEnded(COMPLETED, "render", "release");
  }

  @Test
  void a_clean_up_registers_no_further_code() {
    play(steps -> steps.onEnd(() -> steps.onEnd(() -> {})));
    assertStuck("SUPV08719", "onEnd");
    play(steps -> steps.onEnd(() -> steps.onFailure(() -> {})));
    assertStuck("SUPV08719", "onFailure");
  }

  private Consumer<Steps> refunding(Consumer<Steps> addition) {
    return steps -> {
      steps.onFailure(() -> steps.await("refunded", GO, DAY));
      addition.accept(steps);
      steps.sleep("work", DAY);
    };
  }

  @Test
  void an_added_clean_up_applies_to_the_runs_in_progress_that_have_not_compensated_past_it() {
    Consumer<Steps> guarded = refunding(steps -> steps.onEnd(() -> {
      if (steps.changed("release")) {
        effect(steps, "release");
      }
    }));
    play(refunding(steps -> {}));
    deploy(guarded);
    cluster.elapse(DAY.plusHours(1));
    assertEnded(COMPLETED, "release");

    play(refunding(steps -> {}));
    run.cancel();
    awaitOperation(run, "refunded");
    deploy(refunding(steps -> steps.onEnd(() -> effect(steps, "release"))));
    run.signal(GO, "key", "go");
    assertStuck("SUPV08710");
    deploy(guarded);
    run.resume();
    assertEnded(CANCELLED);
  }

  private Consumer<Steps> releasing(boolean converted) {
    return steps -> {
      boolean explicit = converted && steps.changed("release on end");
      Runnable release = () -> {
        effect(steps, "release");
        steps.sleep("settle", DAY);
      };
      if (explicit) {
        steps.onEnd(release);
      }
      try {
        steps.await("order", GO, DAY);
      } finally {
        if (!explicit) {
          release.run();
        }
      }
    };
  }

  @Test
  void a_guard_replaces_a_finally_block_for_new_runs_only() {
    for (boolean beganConverted : List.of(false, true)) {
      for (boolean inCleanUp : List.of(false, true)) {
        play(releasing(beganConverted));
        if (inCleanUp) {
          run.cancel();
          awaitOperation(run, "settle");
        }
        deploy(releasing(true));
        run.cancel();
        cluster.elapse(DAY.plusHours(1));
        assertEnded(CANCELLED, "release");
      }
    }
  }

  @Test
  void the_previous_code_leaves_a_run_that_cleans_up_to_the_new_code() {
    Consumer<Steps> previous = steps -> effect(steps, "render");
    Consumer<Steps> next =
        previous.andThen(steps -> steps.onEnd(() -> steps.await("released", GO, DAY)));
    play(next);
    deploy(previous);
    run.cancel();
    run.signal(GO, "key", "go");
    assertStuck("SUPV08710", "'released'");
    deploy(next);
    run.resume();
    assertEnded(COMPLETED, "render");
  }
}
