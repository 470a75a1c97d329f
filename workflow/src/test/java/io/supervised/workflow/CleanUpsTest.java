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

  @Test
  void a_failed_clean_up_that_has_raised_an_alert_is_repeated() {
    AtomicBoolean down = new AtomicBoolean(true);
    play(steps -> steps.onEnd(() -> {
      try {
        steps.run("release", Retry.NEVER, key -> {
          if (down.getAndSet(false)) {
            throw new IOException("down");
          }
          effects.add("release");
        });
      } catch (WorkflowFailure failure) {
        effect(steps, "alert");
        throw failure;
      }
    }));
    assertStuck("SUPV08713", "down");
    run.resume();
    assertEnded(COMPLETED, "alert", "release");
  }

  @Test
  void a_step_that_has_moved_into_a_clean_up_runs_once_and_a_renamed_one_does_not_fit() {
    play(steps -> {
      effect(steps, "release");
      steps.await("order", GO, DAY);
    });
    for (String name : List.of("renamed", "release")) {
      deploy(steps -> {
        steps.onEnd(() -> effect(steps, name));
        steps.await("order", GO, DAY);
      });
      if (name.equals("renamed")) {
        run.signal(GO, "key", "go");
        assertStuck("SUPV08710", "'release'");
      }
    }
    run.resume();
    assertEnded(COMPLETED, "release");
  }

  @Test
  void a_run_that_compensates_does_not_continue_with_code_that_no_longer_fails() {
    play(refunding(steps -> {
      throw new WorkflowFailure("declined");
    }));
    deploy(refunding(steps -> effect(steps, "ship")));
    run.signal(GO, "key", "go");
    assertStuck("SUPV08710", "'refunded'");
    assertThat(effects).isEmpty();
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
