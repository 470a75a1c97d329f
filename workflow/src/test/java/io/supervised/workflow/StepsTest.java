package io.supervised.workflow;

import static io.supervised.workflow.WorkflowStatus.CANCELLED;
import static io.supervised.workflow.WorkflowStatus.COMPLETED;
import static io.supervised.workflow.WorkflowStatus.FAILED;
import static io.supervised.workflow.WorkflowStatus.RUNNING;
import static io.supervised.workflow.WorkflowStatus.STUCK;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import io.supervised.Keep;
import io.supervised.OverloadedException;
import io.supervised.SupervisedEntity;
import io.supervised.Supervisor;
import io.supervised.junit.SupervisedCluster;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

@SupervisedCluster(
    nodes = 1,
    settings = {"supervised.serialization.allow=io.supervised.workflow.StepsTest$Request"})
class StepsTest extends ScriptedRuns {

  private static final Retry THRICE = new Retry(3, DAY, DAY.multipliedBy(2));

  @Test
  void a_call_is_retried_with_backoff_and_one_key_and_then_fails_alike_in_every_replay() {
    List<String> keys = new CopyOnWriteArrayList<>();
    Set<String> seen = ConcurrentHashMap.newKeySet();
    play(steps -> {
      try {
        steps.run("charge", THRICE, key -> {
          keys.add(key);
          throw new SocketTimeoutException("slow");
        });
      } catch (WorkflowFailure failure) {
        seen.add(failure.step() + failure.getMessage() + failure.causedBy(IOException.class));
        steps.run("invoice", keys::add);
      }
    });
    cluster.elapse(Duration.ofHours(71));
    assertThat(history().operations())
        .extracting(History.Entry::attempts, History.Entry::failure)
        .containsExactly(tuple(2, Optional.of("java.net.SocketTimeoutException: slow")));

    cluster.elapse(Duration.ofHours(2));
    assertEnded(COMPLETED);
    assertThat(keys).hasSize(4).filteredOn(keys.get(0)::equals).hasSize(3);
    assertThat(seen).containsExactly("Optional[charge]slowtrue");
  }

  @Test
  void a_failure_ends_the_retries_and_compensates_in_reverse() {
    play(steps -> {
      steps.onFailure(() -> effect(steps, "first"));
      steps.onFailure(() -> effect(steps, "second", "third"));
      steps.run("charge", THRICE, key -> {
        throw new WorkflowFailure("declined");
      });
    });
    assertEnded(FAILED, "second", "third", "first");
    assertThatThrownBy(() -> resultOf(run))
        .cause()
        .isInstanceOf(WorkflowFailure.class)
        .hasMessage("declined");
  }

  @Test
  void a_unit_is_rolled_back_as_a_whole_and_the_next_step_can_query_a_committed_one() {
    play(steps -> {
      steps.unit("one", () -> stocks.get("tea").add(-1));
      steps.run(
          "count",
          key -> effects.add("found " + stocks.query().equalTo("available", 9).count()));
      steps.unit("both", () -> {
        stocks.get("tea").add(-1);
        stocks.get("milk").add(-11);
      });
    });
    assertEnded(FAILED, "found 1");
    assertThat(history().failure()).contains("java.lang.IllegalStateException: sold out");
    assertThat(stocks.get("tea").available()).isEqualTo(9);
  }

  @SupervisedEntity
  public static class Quota {
    @Keep
    int left;

    public void take() {
      if (left == 0) {
        throw new OverloadedException("over the quota");
      }
      left--;
    }
  }

  @Test
  void a_refusal_by_the_application_fails_a_unit_and_a_call() {
    Quota quota = cluster.node(0).supervisor().entities(Quota.class).get("acme");
    for (Consumer<Steps> refused : List.<Consumer<Steps>>of(
        steps -> steps.run("take", Retry.NEVER, key -> quota.take()),
        steps -> steps.unit("take", () -> quota.take()),
        steps -> steps.unit("take", () -> {
          stocks.get("quota").add(-1);
          throw new OverloadedException("over the quota");
        }))) {
      start(refused);
      assertThatThrownBy(() -> resultOf(run))
          .cause()
          .hasMessage("over the quota")
          .matches(failure -> ((WorkflowFailure) failure).causedBy(OverloadedException.class));
    }
    assertThat(stocks.get("quota").available()).isEqualTo(10);
  }

  @Test
  void a_unit_starts_and_signals_another_run_only_if_it_commits() {
    Scripted.SCRIPTS.put("other", steps -> steps.await("wait", GO, DAY).orElseThrow());
    WorkflowRun<String, Object> other = workflows.of(Scripted.class, "other");
    play(steps -> {
      steps.unit("start", () -> other.start(""));
      steps.onFailure(() -> steps.unit("tell", () -> other.signal(GO, "key", "committed")));
      steps.unit("fail", () -> {
        other.signal(GO, "key", "rolled back");
        other.cancel();
        throw new IOException();
      });
    });
    assertEnded(FAILED);
    assertThat(resultOf(other)).isEqualTo("committed");
  }

  @Test
  void a_bug_compensates_nothing_and_keeps_the_run_until_it_is_resumed() {
    AtomicReference<String> number = new AtomicReference<>("none");
    play(steps -> {
      steps.onFailure(() -> effect(steps, "refund"));
      effect(steps, "charge");
      effect(steps, "ship " + Integer.parseInt(number.get()));
    });
    number.set("1");
    cluster.elapse(Duration.ofDays(31));
    assertStuck("SUPV08712", "NumberFormatException");
    assertThat(workflows.query(Scripted.class).equalTo("status", STUCK).ids()).containsExactly(id);
    run.resume();
    assertEnded(COMPLETED, "charge", "ship 1");
  }

  @Test
  void a_failed_compensation_runs_again_when_the_run_is_resumed() {
    play(steps -> {
      steps.onFailure(() -> effect(steps, "mail"));
      steps.onFailure(() -> steps.unit("take back", () -> stocks.get("tea").add(-11)));
      throw new WorkflowFailure("no");
    });
    assertStuck("SUPV08713");
    stocks.get("tea").add(1);
    run.resume();
    assertEnded(FAILED, "mail");
    assertThat(stocks.get("tea").available()).isZero();
  }

  @Test
  void a_running_step_delays_no_request_and_ends_before_a_cancellation() {
    CountDownLatch finish = new CountDownLatch(1);
    start(steps -> {
      steps.run("slow", key -> {
        effects.add("slow");
        finish.await();
      });
      steps.onFailure(() -> effect(steps, "undo"));
      effect(steps, "next");
    });
    await().atMost(PATIENCE).until(() -> !effects.isEmpty());
    run.signal(GO, "key", "unused");
    run.cancel();
    assertThat(run.history().orElseThrow().status()).isEqualTo(RUNNING);
    finish.countDown();

    assertEnded(CANCELLED, "slow", "undo");
    run.cancel();
    assertThatThrownBy(() -> resultOf(run))
        .cause()
        .matches(failure -> ((WorkflowFailure) failure).causedBy(CancellationException.class));
  }

  @Test
  void a_cancellation_ends_each_kind_of_wait_and_runs_the_clean_ups() {
    for (Consumer<Steps> wait : List.<Consumer<Steps>>of(
        steps -> steps.sleep("wait", DAY),
        steps -> steps.await("wait", GO, DAY),
        steps -> steps.run("wait", key -> steps.postpone(DAY)))) {
      play(steps -> {
        steps.onFailure(() -> effect(steps, "undo"));
        steps.onEnd(() -> effect(steps, "release"));
        try {
          wait.accept(steps);
        } catch (RuntimeException failure) {
          effect(steps, "fallback");
        }
      });
      run.cancel();
      assertEnded(CANCELLED, "release", "undo");
    }
  }

  @Test
  void early_signals_are_buffered_in_order_and_once_and_late_ones_are_refused() {
    play(steps -> {
      steps.sleep("pause", DAY);
      for (int at = 0; at < 3; at++) {
        effect(steps, steps.await("wait " + at, GO, DAY).orElse("timeout"));
      }
    });
    run.signal(GO, "1", "a");
    run.signal(GO, "1", "a");
    cluster.elapse(Duration.ofHours(23));
    assertThat(cluster.node(0).supervisor().entities(WorkflowInbox.class).count())
        .isZero();
    run.signal(GO, "1", "a");
    run.signal(GO, "2", "b");
    assertThat(effects).isEmpty();
    cluster.elapse(Duration.ofDays(2));
    assertEnded(COMPLETED, "a", "b", "timeout");

    run.signal(GO, "2", "b");
    assertThatThrownBy(() -> run.signal(GO, "3", "c")).hasMessageStartingWith("SUPV08707");
    assertThatThrownBy(() -> workflows.of(Scripted.class, "none").signal(GO, "1", "a"))
        .hasMessageStartingWith("SUPV08706");
  }

  @Test
  void a_timeout_misses_no_signal_that_is_still_in_the_inbox() {
    play(steps -> {
      steps.run(
          "send",
          key -> IntStream.range(0, 20)
              .forEach(at -> run.signal(
                  at == 19 ? GO : new Signal<>("other", String.class), "key" + at, "last")));
      effect(steps, steps.await("poll", GO, Duration.ZERO).orElse("missed"));
    });
    assertEnded(COMPLETED, "last");
  }

  @Test
  void the_mail_of_a_deleted_run_leaves_nothing_behind() {
    Supervisor supervisor = cluster.node(0).supervisor();
    supervisor
        .entities(WorkflowInbox.class)
        .get(UUID.randomUUID())
        .post("scripted/deleted", Protocol.RunCommand.CANCEL);
    cluster.elapse(DAY);
    assertThat(supervisor.entities(WorkflowInbox.class).count()).isZero();
    assertThat(supervisor.entities(Scripted.class).count()).isZero();
  }

  @Test
  void a_step_waits_for_a_rate_limit_without_using_an_attempt() {
    Iterator<Duration> delays = List.of(DAY, DAY, Duration.ZERO).iterator();
    play(steps -> steps.run("limited", Retry.NEVER, key -> {
      steps.postpone(delays.next());
      effects.add("sent");
    }));
    cluster.elapse(Duration.ofHours(47));
    assertThat(effects).isEmpty();
    cluster.elapse(DAY);
    assertEnded(COMPLETED, "sent");
  }

  @Test
  void the_text_of_an_exception_does_not_change_the_outcome_of_a_unit() {
    for (String text : List.of("SUPV-12", "SUPV04305: sold out", "SUPV08204: sold out")) {
      start(steps -> {
        steps.onFailure(() -> effect(steps, "refund"));
        steps.unit("take", () -> {
          throw new IllegalStateException(text);
        });
      });
      assertEnded(WorkflowStatus.FAILED, "refund");
    }
  }

  record Request(String item) {}

  @Test
  void a_failed_cast_in_a_step_is_retried_if_the_recorded_values_have_their_declared_types() {
    play(steps -> {
      Request request = steps.call("request", key -> new Request("tea"));
      List<Object> extras = steps.call("extras", key -> List.of("milk"));
      steps.run("ask", THRICE, key -> {
        effects.add(request.item());
        Object reply = effects.size() == 1 ? "busy" : extras;
        effects.add(((List<?>) reply).get(0).toString());
      });
    });
    cluster.advanceTime(DAY.multipliedBy(2));
    assertEnded(WorkflowStatus.COMPLETED, "tea", "tea", "milk");
  }
}
