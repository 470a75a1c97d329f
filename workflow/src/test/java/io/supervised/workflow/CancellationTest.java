package io.supervised.workflow;

import static io.supervised.workflow.WorkflowStatus.CANCELLED;
import static io.supervised.workflow.WorkflowStatus.COMPLETED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.supervised.DeliveryPolicy;
import io.supervised.SupervisedEntity;
import io.supervised.Supervisor;
import io.supervised.junit.SupervisedCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The shapes of code and the limits of a node that {@link GeneratedWorkflowsTest} lacks. */
@SupervisedCluster(nodes = 1)
@Tag("proves:workflow-cancellation")
class CancellationTest extends ScriptedRuns {

  private void cancelInStep(Steps steps) {
    steps.run("cancel", key -> workflows.of(Scripted.class, steps.id()).cancel());
  }

  @Test
  void each_exit_of_a_try_block_cleans_up() {
    for (int exit : List.of(0, 1, 2, 3, 4)) {
      play(steps -> {
        for (String item : List.of("first", "second")) {
          try {
            effect(steps, item);
            cancelInStep(steps);
            if (exit == 0) {
              continue;
            } else if (exit == 1) {
              break;
            } else if (exit == 2) {
              throw new WorkflowFailure("declined");
            } else if (exit == 3) {
              return;
            }
          } finally {
            effect(steps, "after " + item);
          }
          return;
        }
        effect(steps, "next");
      });
      // The second round enters its try block before it reaches a step.
      assertEnded(
          exit == 3 || exit == 4 ? COMPLETED : CANCELLED,
          exit == 0
              ? new String[] {"first", "after first", "after second"}
              : new String[] {"first", "after first"});
    }
  }

  @Test
  void a_handler_of_errors_is_a_clean_up_only_if_it_throws_them_again() {
    play(steps -> {
      try {
        try {
          steps.sleep("wait", DAY);
        } catch (Throwable any) {
          effect(steps, "undo");
          throw any;
        }
      } catch (Throwable optional) {
        effect(steps, "fallback");
      }
      effect(steps, "erase");
    });
    run.cancel();
    assertEnded(CANCELLED, "undo");
  }

  @Test
  void a_run_without_a_reliable_result_is_cancelled_although_its_method_has_returned() {
    id = "unstorable";
    Scripted.SCRIPTS.put(id, steps -> Stream.empty());
    run = workflows.of(Scripted.class, id);
    run.start("");
    assertStuck("SUPV08714");
    run.cancel();
    assertEnded(CANCELLED);

    play(steps -> {
      List<String> items = new ArrayList<>();
      steps.run("add", key -> {
        workflows.of(Scripted.class, steps.id()).cancel();
        items.add("lost");
      });
      items.forEach(item -> effect(steps, item));
    });
    assertEnded(CANCELLED);
  }

  private AutoCloseable rent(Steps steps, String name, AtomicBoolean down) {
    effect(steps, "rent " + name);
    return () -> steps.run("return " + name, Retry.NEVER, key -> {
      if (down.getAndSet(false)) {
        throw new IOException("down");
      }
      effects.add("return " + name);
    });
  }

  @Test
  @SuppressWarnings("try") // the resources are only closed
  void a_resource_is_not_acquired_after_a_cancellation_and_is_closed_again_after_a_failure() {
    AtomicBoolean down = new AtomicBoolean(true);
    play(steps -> {
      try (AutoCloseable car = rent(steps, "car", down)) {
        cancelInStep(steps);
        try (AutoCloseable trailer = rent(steps, "trailer", down)) {
          effect(steps, "drive");
        }
      } catch (Exception failed) {
        throw new IllegalStateException(failed);
      }
    });
    assertStuck("SUPV08713", "down");
    run.resume();
    assertEnded(CANCELLED, "rent car", "return car");
  }

  private Consumer<Steps> printing(Consumer<Steps> preparation) {
    return steps -> {
      try {
        preparation.accept(steps);
        effect(steps, "print");
      } finally {
        effect(steps, "delete");
      }
    };
  }

  @Test
  void a_step_runs_after_its_clean_up_only_if_the_code_allows_that() {
    play(printing(steps -> {
      throw new ArithmeticException("a bug");
    }));
    assertStuck("SUPV08712");
    deploy(printing(steps -> {}));
    run.resume();
    assertStuck("SUPV08741", "'print'", "'delete'");
    deploy(printing(steps -> steps.removed("delete")));
    run.resume();
    assertEnded(COMPLETED, "delete", "print");
  }

  private void release(Steps steps, AtomicBoolean down) {
    steps.run("release", Retry.NEVER, key -> {
      if (down.getAndSet(false)) {
        throw new IOException("down");
      }
      effects.add("release");
    });
  }

  @Test
  void a_handler_outside_a_clean_up_does_not_hide_its_failure() {
    List<Consumer<Steps>> handlers =
        List.of(steps -> {}, steps -> effect(steps, "notify"), steps -> {
          throw new WorkflowFailure("order failed");
        });
    for (Consumer<Steps> handler : handlers) {
      for (boolean lastStep : List.of(false, true)) {
        AtomicBoolean down = new AtomicBoolean(true);
        play(steps -> {
          steps.onFailure(() -> effect(steps, "refund"));
          try {
            try {
              cancelInStep(steps);
              if (!lastStep) {
                effect(steps, "ship");
              }
            } finally {
              release(steps, down);
            }
          } catch (WorkflowFailure failure) {
            handler.accept(steps);
          }
        });
        assertStuck("SUPV08713", "down");
        run.resume();
        assertEnded(CANCELLED, "release", "refund");
      }
    }
  }

  private void playFailingRelease(Consumer<Steps> handler) {
    AtomicBoolean down = new AtomicBoolean(true);
    play(steps -> {
      steps.onFailure(() -> effect(steps, "refund"));
      try {
        cancelInStep(steps);
      } finally {
        try {
          release(steps, down);
        } catch (WorkflowFailure failure) {
          handler.accept(steps);
        }
      }
    });
  }

  @Test
  void a_handler_within_a_clean_up_settles_its_failure_unless_it_throws_another() {
    playFailingRelease(steps -> effect(steps, "alert"));
    assertEnded(CANCELLED, "alert", "refund");

    playFailingRelease(steps -> {
      throw new WorkflowFailure("not released");
    });
    assertStuck("SUPV08713", "not released");
    run.resume();
    assertEnded(CANCELLED, "release", "refund");
  }

  private static boolean failIf(AtomicBoolean bug) {
    if (bug.get()) {
      throw new ArithmeticException("a bug");
    }
    return true;
  }

  @Test
  @SuppressWarnings("try") // the resource is only closed
  void a_bug_on_the_line_of_a_clean_up_does_not_prevent_the_cancellation() {
    AtomicBoolean bug = new AtomicBoolean(true);
    play(steps -> {
      steps.onFailure(() -> effect(steps, "refund"));
      // The compiler attributes close() to the line of the try.
      try (var _ = Stream.of(failIf(bug))) {
        effect(steps, "ship");
      }
    });
    assertStuck("SUPV08712");
    run.cancel();
    assertEnded(CANCELLED, "refund");
  }

  @Test
  void a_corrected_run_neither_commits_nor_completes_after_its_rollback() {
    for (boolean commits : List.of(true, false)) {
      AtomicBoolean bug = new AtomicBoolean(true);
      play(steps -> {
        steps.onFailure(() -> effect(steps, "refund"));
        boolean done = false;
        try {
          done = failIf(bug);
        } finally {
          if (!done) {
            effect(steps, "rollback");
          } else if (commits) {
            effect(steps, "commit");
          }
        }
      });
      assertStuck("SUPV08712");
      bug.set(false);
      run.resume();
      assertStuck("SUPV08741", "'rollback'");
      run.cancel();
      assertEnded(CANCELLED, "rollback", "refund");
    }
  }

  @Test
  void a_step_that_has_handled_a_bug_must_be_declared_as_removed() {
    play(steps -> {
      try {
        failIf(new AtomicBoolean(true));
      } catch (ArithmeticException bug) {
        effect(steps, "alert");
        throw bug;
      }
    });
    assertStuck("SUPV08712");
    deploy(steps -> effect(steps, "ship"));
    run.cancel();
    assertStuck("SUPV08710", "'alert'");
    deploy(steps -> {
      steps.removed("alert");
      effect(steps, "ship");
    });
    run.resume();
    assertEnded(CANCELLED, "alert");
  }

  @Test
  void a_signal_without_room_is_refused_or_reported_and_lets_the_cancellation_pass() {
    String large = "x".repeat(400_000);
    play(steps -> {
      steps.onFailure(() -> effect(steps, "refund"));
      steps.call("document", key -> {
        workflows.of(Scripted.class, steps.id()).signal(GO, "before the result", large);
        return "d".repeat(700_000);
      });
      String reply = steps.await("reply", GO, DAY).orElseThrow();
      steps.onFailure(() -> effect(steps, "took " + reply.length()));
      steps.sleep("appeal", DAY);
    });
    assertStuck("SUPV08742");
    assertThatThrownBy(() -> run.signal(GO, "after it", large)).hasMessageStartingWith("SUPV08740");
    run.signal(GO, "smaller", "x".repeat(100_000));
    run.cancel();
    assertEnded(CANCELLED, "took 100000", "refund");
  }

  @SupervisedEntity
  @DeliveryPolicy(maxAttempts = 1, maxConcurrent = 1)
  public static class Queued extends Scripted {}

  @Test
  void a_passivation_leaves_no_doubt_about_a_step_until_that_begins() {
    Supervisor supervisor = cluster.node(0).supervisor();
    AtomicBoolean early = new AtomicBoolean(true);
    List<String> ids = List.of("one", "two");
    for (String each : ids) {
      Scripted.SCRIPTS.put(
          each,
          steps -> steps.call("send", key -> {
            steps.postpone(early.get() ? DAY : Duration.ZERO);
            ids.forEach(any -> workflows.of(Queued.class, any).cancel());
            return effects.add(isHandedOff(each) ? "a crash would hide this" : "sent");
          }));
      run = workflows.of(Queued.class, each);
      run.start("");
    }
    cluster.elapse(Duration.ofHours(23));
    await()
        .atMost(PATIENCE)
        .until(() -> ids.stream().allMatch(each -> supervisor.isPassivated("queued/" + each)));
    assertThat(ids).allMatch(this::isHandedOff);

    early.set(false);
    cluster.advanceTime(Duration.ofHours(2));
    // Either run may get the slot. It completes, because it is cancelled during its last step.
    await()
        .atMost(PATIENCE)
        .untilAsserted(() -> assertThat(ids)
            .map(
                each -> workflows.of(Queued.class, each).history().orElseThrow().status())
            .containsExactlyInAnyOrder(COMPLETED, CANCELLED));
    assertThat(effects).containsExactly("sent");
  }

  private boolean isHandedOff(String queued) {
    return cluster
        .node(0)
        .supervisor()
        .entities(Queued.class)
        .read(queued, RunAccess.Committed.class)
        .orElseThrow()
        .journal()
        .handedOff;
  }

  /** The file has a cancelled run whose inner clean-up has failed before the outer one ran. Never write it again. */
  @Test
  void a_stored_journal_with_a_premature_clean_up_is_replayed() throws IOException {
    Scripted.SCRIPTS.put("stored", steps -> {
      printing(inner -> {
            try {
              cancelInStep(steps);
              steps.sleep("wait", DAY);
            } finally {
              steps.run("unlock", Retry.NEVER, key -> {
                throw new IOException("down");
              });
            }
          })
          .accept(steps);
      return null;
    });
    Path file = Path.of("src/test/resources/io/supervised/workflow/cancelled.journal");
    assertThatCode(() -> workflows.checkReplay(Scripted.class, Files.readAllBytes(file)))
        .doesNotThrowAnyException();
  }

  /** The file has a run that a bug has made stuck, after its rollback ran. Never write it again. */
  @Test
  void a_stored_journal_remembers_the_clean_up_that_a_bug_has_run() throws IOException {
    byte[] stored =
        Files.readAllBytes(Path.of("src/test/resources/io/supervised/workflow/unwound.journal"));
    id = "unwound";
    deploy(steps -> {});
    assertThatThrownBy(() -> workflows.checkReplay(Scripted.class, stored))
        .hasMessageContainingAll("SUPV08741", "'rollback'");

    deploy(steps -> effect(steps, "rollback"));
    assertThatCode(() -> workflows.checkReplay(Scripted.class, stored)).doesNotThrowAnyException();
  }
}
