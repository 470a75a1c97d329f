package io.supervised.workflow;

import static io.supervised.workflow.WorkflowStatus.CANCELLED;
import static io.supervised.workflow.WorkflowStatus.COMPLETED;
import static io.supervised.workflow.WorkflowStatus.STUCK;
import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.testing.LogCapture;
import io.supervised.workflow.Protocol.RunCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** The steps in exception handlers that no deployment has seen. Each place is reported once, so each test has its own. */
@Isolated // another test silences the logger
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

  /** Returns the ids of the warnings. */
  private List<String> cancelIn(String step, WorkflowStatus expected, Consumer<Steps> first) {
    cancelledIn = step;
    code = first;
    effects.clear();
    LogCapture log = new LogCapture("io.supervised.workflow");
    try {
      run = new SimulatedRun((steps, input) -> {
        code.accept(steps);
        return null;
      });
      continueTo(expected);
      return Stream.of("SUPV08732", "SUPV08746")
          .filter(id -> !log.with(id).isEmpty())
          .toList();
    } finally {
      log.close();
    }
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
      assertThat(cancelIn(cancelled, cancelled.equals("none") ? COMPLETED : CANCELLED, steps -> {
            List<String> log = new ArrayList<>();
            try (Resource _ = open(steps, log)) {
              step(steps, "work");
            } finally {
              log.add(steps.id());
            }
            step(steps, "report");
          }))
          .doesNotContain("SUPV08732");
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

  @Test
  void a_catch_block_that_the_cancellation_passes_is_reported() {
    assertThat(cancelIn("flight", CANCELLED, steps -> {
          try {
            step(steps, "flight");
            step(steps, "hotel");
          } catch (WorkflowFailure failure) {
            step(steps, "undo");
          }
        }))
        .containsExactly("SUPV08746");
    assertThat(effects).containsExactly("flight");
  }

  @Test
  void a_catch_block_that_it_cuts_off_is_reported() {
    assertThat(cancelIn("undo hotel", CANCELLED, steps -> {
          List<Runnable> undo =
              List.of(() -> step(steps, "undo hotel"), () -> step(steps, "undo flight"));
          try {
            step(steps, "declined");
          } catch (RuntimeException failure) {
            undo.forEach(Runnable::run);
          }
        }))
        .containsExactly("SUPV08746");
    assertThat(effects).containsExactly("declined", "undo hotel");
  }

  @Test
  void a_catch_block_without_steps_and_one_that_has_ended_are_not_reported() {
    assertThat(cancelIn("quote", CANCELLED, steps -> {
          try {
            step(steps, "declined");
          } catch (WorkflowFailure failure) {
            step(steps, "fallback");
          }
          try {
            step(steps, "quote");
            step(steps, "order");
          } catch (WorkflowFailure failure) {
            throw new WorkflowFailure("no quote: " + failure.getMessage());
          }
        }))
        .isEmpty();
  }
}
