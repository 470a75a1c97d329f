package io.supervised.workflow;

import static io.supervised.workflow.WorkflowStatus.CANCELLED;
import static io.supervised.workflow.WorkflowStatus.COMPLETED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.supervised.SupervisedEntity;
import io.supervised.event.Durable;
import io.supervised.event.EntityEnded;
import io.supervised.junit.SupervisedCluster;
import io.supervised.workflow.Scripted.Page;
import jakarta.enterprise.event.Observes;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

@SupervisedCluster(nodes = 1, beans = ChangedCodeTest.Ends.class)
class ChangedCodeTest extends ScriptedRuns {

  private Consumer<Steps> release(Consumer<Steps> beforeWait) {
    return steps -> {
      beforeWait.accept(steps);
      steps.await("wait", GO, DAY);
      effect(steps, "last");
    };
  }

  private final Consumer<Steps> original = release(steps -> effect(steps, "a", "b"));

  private final Consumer<Steps> guarded = release(steps -> {
    effect(steps, "a", "b");
    if (steps.changed("fraud")) {
      effect(steps, "fraud");
    }
  });

  private void change(Consumer<Steps> from, Consumer<Steps> to) {
    play(from);
    deploy(to);
    run.signal(GO, "key", "go");
  }

  @Test
  void bodies_retries_and_later_steps_use_the_new_code() {
    play(steps -> steps.run("a", new Retry(2, DAY, DAY), key -> {
      throw new IOException();
    }));
    deploy(steps -> effect(steps, "a", "new"));
    cluster.elapse(Duration.ofHours(25));
    assertEnded(COMPLETED, "a", "new");

    change(original, steps -> steps.call("a", key -> "a new result"));
    assertStuck("SUPV08724");
  }

  @Test
  void finished_steps_can_be_reordered_and_any_can_be_removed() {
    change(original, release(steps -> effect(steps, "b", "a")));
    assertEnded(COMPLETED, "a", "b", "last");

    change(original, steps -> {
      effect(steps, "a");
      steps.removed("b");
      steps.removed("wait");
      effect(steps, "last");
    });
    assertEnded(COMPLETED, "a", "b", "last");
  }

  @Test
  void a_guarded_step_runs_only_in_runs_that_have_not_passed_it() {
    change(original, guarded);
    assertEnded(COMPLETED, "a", "b", "last");

    change(guarded, release(steps -> {
      steps.removed("fraud");
      effect(steps, "a", "b", "fraud");
    }));
    assertEnded(COMPLETED, "a", "b", "fraud", "last");
  }

  @Test
  void code_that_does_not_fit_stops_the_run_before_any_effect_until_it_fits_again() {
    assertHeals(original, release(steps -> effect(steps, "a", "renamed")), "'renamed'", "'b'");
    assertHeals(
        original, release(steps -> effect(steps, "a", "b", "unguarded")), "'unguarded'", "'wait'");
    assertHeals(original, release(steps -> effect(steps, "a")), "'wait'", "'b'");
    assertHeals(original, steps -> effect(steps, "a", "b"), "its end", "'wait'");
    assertHeals(original, steps -> steps.sleep("a", DAY), "sleep 'a'", "call 'a'");
    assertHeals(guarded, original, "'wait'", "change 'fraud'");
    assertHeals(
        original,
        steps -> {
          steps.onFailure(() -> effect(steps, "refund"));
          throw new WorkflowFailure("a new rule");
        },
        "WorkflowFailure",
        "'a'");
  }

  private void assertHeals(
      Consumer<Steps> from, Consumer<Steps> to, String reached, String recorded) {
    change(from, to);
    assertStuck("SUPV08710", reached, recorded);
    assertThat(effects).isSubsetOf("a", "b", "fraud");
    byte[] exported = run.export();
    assertThatThrownBy(() -> workflows.checkReplay(Scripted.class, exported))
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining(reached);

    effects.clear();
    deploy(from);
    workflows.checkReplay(Scripted.class, exported);
    cluster.advanceTime(Duration.ofMinutes(6));
    assertEnded(COMPLETED, "last");
    assertThat(workflows.query(Scripted.class).notEqualTo("status", COMPLETED).count())
        .isZero();
  }

  @Test
  void another_type_argument_stops_the_run_before_any_effect() {
    Consumer<Steps> integers = release(steps -> {
      Map<String, Page<List<? extends Number>>> ids =
          steps.call("ids", key -> Map.of("a", new Page<>(List.of(7))));
      assertThat(ids).hasSize(1);
    });
    change(integers, release(steps -> {
      Map<String, Page<List<Long>>> ids = steps.call("ids", key -> Map.of());
      assertThat(ids).hasSize(1);
    }));
    assertStuck("SUPV08726", "'ids'", "Integer", "Long");
    assertThatThrownBy(() -> workflows.checkReplay(Scripted.class, run.export()))
        .hasMessageContaining("SUPV08726");
    deploy(integers);
    cluster.advanceTime(Duration.ofMinutes(6));
    assertEnded(COMPLETED, "last");
  }

  private <T> Consumer<Steps> passing(T id, Function<T, String> format) {
    return steps -> {
      steps.onFailure(() -> effect(steps, "refund"));
      List<T> ids = steps.call("ids", key -> List.of(id));
      steps.await("wait", GO, DAY);
      steps.run("use", Retry.NEVER, key -> effects.add(format.apply(ids.get(0))));
    };
  }

  @Test
  void another_type_argument_that_only_a_step_meets_triggers_no_refund() {
    change(passing(7, Integer::toHexString), passing(7L, Long::toHexString));
    assertStuck("SUPV08726", "'ids'");
    deploy(passing(7, Integer::toHexString));
    run.resume();
    assertEnded(COMPLETED, "7");
  }

  @SupervisedEntity
  public static class OfIntegers extends Workflow<List<Integer>, Boolean> {
    @Override
    protected Boolean run(Steps steps, List<Integer> ids) {
      return ids.contains(7);
    }
  }

  @SupervisedEntity
  public static class OfLongs extends Workflow<List<Long>, Boolean> {
    @Override
    protected Boolean run(Steps steps, List<Long> ids) {
      return ids.contains(7L);
    }
  }

  @Test
  void another_type_argument_of_the_input_does_not_fit() {
    WorkflowRun<List<Integer>, Boolean> integers = workflows.of(OfIntegers.class, "1");
    integers.start(List.of(7));
    assertThat(resultOf(integers)).isTrue();
    assertThatThrownBy(() -> workflows.checkReplay(OfLongs.class, integers.export()))
        .hasMessageContaining("SUPV08726");
  }

  /** Has no scope, so that only this test deploys it. */
  public static class Ends {
    static final List<String> IDS = new CopyOnWriteArrayList<>();

    void observe(@Observes @Durable EntityEnded ended) {
      if (ended.type().equals("ofLongs")) {
        IDS.add(ended.id());
      }
    }
  }

  @Test
  void the_check_of_a_replay_announces_no_end() {
    WorkflowRun<List<Long>, Boolean> longs = workflows.of(OfLongs.class, "deleted");
    longs.start(List.of());
    workflows.checkReplay(OfLongs.class, longs.export());
    cluster.elapse(Duration.ofMinutes(1));
    cluster.node(0).supervisor().entities(OfLongs.class).delete("deleted");
    await().atMost(PATIENCE).until(() -> Ends.IDS.contains("deleted"));
    assertThat(Ends.IDS).containsOnly("deleted");
  }

  @Test
  void a_run_can_be_cancelled_after_a_release_has_thrown_a_failure_too_early() {
    change(original, steps -> {
      throw new WorkflowFailure("a new rule");
    });
    assertStuck("SUPV08710");
    run.cancel();
    assertStuck("SUPV08710");
    deploy(original);
    run.resume();
    assertEnded(CANCELLED, "a", "b");
  }
}
