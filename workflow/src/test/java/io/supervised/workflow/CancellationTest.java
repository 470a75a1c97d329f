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

  private void release(Steps steps, AtomicBoolean down) {
    steps.run("release", Retry.NEVER, key -> {
      if (down.getAndSet(false)) {
        throw new IOException("down");
      }
      effects.add("release");
    });
  }

  private void playFailingRelease(Consumer<Steps> handler) {
    AtomicBoolean down = new AtomicBoolean(true);
    play(steps -> {
      steps.onFailure(() -> effect(steps, "refund"));
      steps.onEnd(() -> {
        try {
          release(steps, down);
        } catch (WorkflowFailure failure) {
          handler.accept(steps);
        }
      });
      cancelInStep(steps);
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

  @Test
  void a_step_that_has_handled_a_bug_must_be_declared_as_removed() {
    play(steps -> {
      try {
        var _ = Math.toIntExact(Long.MAX_VALUE);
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
      steps.onEnd(() -> effect(steps, "delete"));
      steps.onEnd(() -> effect(steps, "unlock"));
      cancelInStep(steps);
      steps.sleep("wait", DAY);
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

    deploy(steps -> steps.onEnd(() -> effect(steps, "rollback")));
    assertThatCode(() -> workflows.checkReplay(Scripted.class, stored)).doesNotThrowAnyException();
  }
}
