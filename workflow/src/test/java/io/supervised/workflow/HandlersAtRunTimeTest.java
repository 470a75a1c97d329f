package io.supervised.workflow;

import static io.supervised.workflow.WorkflowStatus.CANCELLED;
import static io.supervised.workflow.WorkflowStatus.COMPLETED;
import static io.supervised.workflow.WorkflowStatus.STUCK;
import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.AcceptUnsafe;
import io.supervised.workflow.Protocol.RunCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The steps in exception handlers that no deployment has seen. */
@Tag("proves:workflow-cancellation")
class HandlersAtRunTimeTest {

  private interface Resource extends AutoCloseable {
    @Override
    void close();
  }

  private final transient List<String> effects = new ArrayList<>();
  private transient SimulatedRun run;
  private transient Consumer<Steps> code;
  private String cancelledIn;

  private void step(Steps steps, String name) {
    steps.run(name, key -> {
      effects.add(name);
      if (name.equals(cancelledIn)) {
        run.post(RunCommand.CANCEL);
      } else if (name.equals("declined")) {
        throw new WorkflowFailure(name);
      }
    });
  }

  private void cancelIn(String step, WorkflowStatus expected, Consumer<Steps> first) {
    cancelIn(step, expected, (steps, input) -> {
      code = code == null ? first : code;
      code.accept(steps);
      return null;
    });
  }

  private void cancelIn(String step, WorkflowStatus expected, Replay.Code workflow) {
    cancelledIn = step;
    code = null;
    effects.clear();
    run = new SimulatedRun(workflow);
    continueTo(expected);
  }

  private void continueTo(WorkflowStatus expected) {
    while (run.hasMail() || run.stored().status() == WorkflowStatus.RUNNING) {
      if (run.hasMail()) {
        run.deliverMail();
      } else {
        run.fireReminder(false);
      }
    }
    assertThat(run.stored().status()).isEqualTo(expected);
  }

  private void assertStuckUntilPorted(String cancelled, Consumer<Steps> original) {
    cancelIn(cancelled, STUCK, original);
    assertThat(run.stored().blockage.reason())
        .contains("SUPV08754", "'release'", "HandlersAtRunTimeTest.java", "onEnd");
    assertThat(effects).doesNotContain("release");

    code = steps -> {
      steps.onEnd(() -> step(steps, "release"));
      step(steps, "work");
    };
    run.post(RunCommand.RESUME);
    continueTo(COMPLETED);
    assertThat(effects).containsExactly("work", "release");
  }

  @Test
  void a_step_that_follows_a_suspension_in_a_clean_up_stops_the_run_at_once() {
    assertStuckUntilPorted("none", steps -> {
      try {
        step(steps, "work");
      } finally {
        step(steps, "release");
      }
    });
    assertStuckUntilPorted("none", steps -> {
      try (Resource _ = () -> step(steps, "release")) {
        step(steps, "work");
      }
    });
    assertStuckUntilPorted("none", steps -> {
      try {
        step(steps, "work");
      } catch (Error any) {
        step(steps, "release");
        throw any;
      }
    });
    assertStuckUntilPorted("none", steps -> {
      try {
        step(steps, "work");
      } finally {
        if (steps.changed("release")) {
          step(steps, "release");
        }
      }
    });
  }

  @Test
  void a_cancellation_does_not_replace_a_step_in_finally_that_no_suspension_reaches() {
    assertStuckUntilPorted("work", steps -> {
      boolean begun = false;
      try {
        step(steps, "work");
        begun = true;
      } finally {
        if (begun) {
          step(steps, "release");
        }
      }
    });
  }

  @Test
  void a_clean_up_that_only_the_cancellation_reaches_stops_the_run() {
    cancelIn("rent", STUCK, steps -> {
      step(steps, "rent");
      try {
        step(steps, "work");
      } finally {
        step(steps, "release");
      }
    });
    assertThat(run.stored().blockage.reason()).startsWith("SUPV08754");
    assertThat(effects).containsExactly("rent");
  }

  @Test
  void clean_ups_without_steps_stop_no_run() {
    for (String cancelled : List.of("none", "rent", "work")) {
      cancelIn(cancelled, cancelled.equals("none") ? COMPLETED : CANCELLED, steps -> {
        List<String> log = new ArrayList<>();
        try (Resource _ = open(steps, log)) {
          step(steps, "work");
        } finally {
          log.add(steps.id());
        }
        step(steps, "report");
      });
    }
  }

  private Resource open(Steps steps, List<String> log) {
    step(steps, "begin");
    step(steps, "rent");
    return log::clear;
  }

  /** Kotlin's {@code runCatching} does the same. */
  @Test
  void an_alternative_after_a_caught_error_runs_only_after_a_failure() {
    Consumer<Steps> catching = steps -> {
      step(steps, "begin");
      try {
        step(steps, "declined");
      } catch (Throwable any) {
        step(steps, "alternative");
      }
      step(steps, "next");
    };
    cancelIn("none", COMPLETED, catching);
    assertThat(effects).containsExactly("begin", "declined", "alternative", "next");
    cancelIn("begin", CANCELLED, catching);
    assertThat(effects).containsExactly("begin");
  }

  private class Trip extends Workflow<Object, Object> {
    @Override
    protected Object run(Steps steps, Object input) {
      try {
        step(steps, "flight");
        step(steps, "hotel");
        step(steps, "declined");
        return "booked";
      } catch (WorkflowFailure failure) {
        step(steps, "undo hotel");
        step(steps, "undo flight");
        return "not booked";
      }
    }
  }

  @Test
  void a_cancellation_waits_for_an_undo_in_a_catch_block_that_ends_the_run() {
    cancelIn("flight", STUCK, steps -> new Trip().run(steps, ""));
    assertThat(run.stored().blockage.reason()).contains("SUPV08746", "Trip.run", "onFailure");

    code = steps -> {
      steps.onFailure(() -> step(steps, "undo flight"));
      step(steps, "flight");
      step(steps, "hotel");
    };
    run.post(RunCommand.RESUME);
    continueTo(CANCELLED);
    assertThat(effects).containsExactly("flight", "undo flight");
  }

  @Test
  void a_cancellation_does_not_cut_such_a_block_off() {
    cancelIn("undo hotel", STUCK, new Trip()::run);
    assertThat(run.stored().blockage.reason()).startsWith("SUPV08746");
  }

  @Test
  void an_undo_of_unknown_origin_before_a_throw_stops_the_cancellation() {
    cancelIn("flight", STUCK, steps -> {
      List<Runnable> undo = List.of(() -> step(steps, "undo"));
      try {
        step(steps, "flight");
        step(steps, "hotel");
      } catch (RuntimeException failure) {
        undo.forEach(Runnable::run);
        throw failure;
      }
    });
    assertThat(run.stored().blockage.reason()).startsWith("SUPV08746");
  }

  @Test
  void a_run_that_has_compensations_or_accepts_its_handler_is_cancelled() {
    cancelIn("flight", CANCELLED, steps -> {
      steps.onFailure(() -> step(steps, "refund"));
      new Trip().run(steps, "");
    });
    assertThat(effects).containsExactly("flight", "refund");

    Trip accepting = new Trip() {
      @Override
      @AcceptUnsafe("SUPV08746")
      protected Object run(Steps steps, Object input) {
        try {
          step(steps, "offer");
          step(steps, "answer");
          return "sold";
        } catch (WorkflowFailure failure) {
          step(steps, "regret");
          return "lost";
        }
      }
    };
    cancelIn("offer", CANCELLED, accepting::run);
    assertThat(effects).containsExactly("offer");
  }

  private class Shipment extends Workflow<Object, Object> {
    @Override
    protected Object run(Steps steps, Object input) {
      step(steps, "pack");
      try {
        step(steps, "mail");
      } catch (WorkflowFailure failure) {
        step(steps, "letter");
      }
      try {
        return steps.call("first carrier", key -> "first");
      } catch (WorkflowFailure failure) {
        effects.add(steps.id());
        return steps.call("second carrier", key -> "second");
      }
    }
  }

  @Test
  void alternatives_do_not_stop_a_cancellation() {
    cancelIn("pack", CANCELLED, new Shipment()::run);
    assertThat(effects).containsExactly("pack");
    cancelIn("mail", CANCELLED, new Shipment()::run);
    assertThat(effects).containsExactly("pack", "mail");
  }
}
