package io.supervised.workflow;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * The workflow whose runs {@link ReleasedHandlersTest} continues. The id of a run names its {@link Form} and its
 * {@link Situation}. These and the names of the steps are part of the data, and must not change.
 */
public abstract class ReleasedTrip extends Workflow<String, String> {
  static final Duration WAIT = Duration.ofDays(1);
  private static final Retry LATER = new Retry(2, WAIT, WAIT);

  /** Where the original code has its clean-up. The last two run it only after an exception. */
  enum Form {
    FINALLY,
    RESOURCE,
    CATCH_THROWABLE,
    CATCH_FAILURE
  }

  /** How the {@code try} block ends. */
  enum Exit {
    NORMAL,
    FAILURE,
    CANCELLATION,
    BUG
  }

  /** Where a run is when it is stored. */
  @SuppressWarnings("ImmutableEnumChecker") // the list is immutable
  enum Situation {
    IN_TRY(Exit.NORMAL, "drive"),
    BEFORE_CLEAN_UP(Exit.NORMAL, "release"),
    IN_CLEAN_UP(Exit.NORMAL, "forget"),
    AFTER_CLEAN_UP(Exit.NORMAL, "report"),
    COMPLETED(Exit.NORMAL),
    CANCELLED_IN_CLEAN_UP(Exit.NORMAL, "forget", "erase"),
    CANCELLED_AFTER_CLEAN_UP(Exit.NORMAL, "report", "erase"),
    CLEAN_UP_FAILED(Exit.NORMAL, "erase"),
    FAILED_IN_CLEAN_UP(Exit.FAILURE, "forget"),
    FAILED_IN_COMPENSATION(Exit.FAILURE, "erase"),
    FAILED_AND_CANCELLED(Exit.FAILURE, "forget", "erase"),
    FAILED_TWICE(Exit.FAILURE, "erase"),
    CANCELLED_BEFORE_CLEAN_UP(Exit.CANCELLATION, "forget"),
    CANCELLED_IN_COMPENSATION(Exit.CANCELLATION, "erase"),
    CANCELLED_AND_CLEAN_UP_FAILED(Exit.CANCELLATION, "erase"),
    BUG_IN_CLEAN_UP(Exit.BUG, "forget"),
    BUG_AFTER_CLEAN_UP(Exit.BUG);

    final Exit exit;

    /** The steps that wait for their next attempt. */
    final List<String> held;

    Situation(Exit exit, String... held) {
      this.exit = exit;
      this.held = List.of(held);
    }

    boolean failsCleanUp() {
      return this == CLEAN_UP_FAILED
          || this == FAILED_TWICE
          || this == CANCELLED_AND_CLEAN_UP_FAILED;
    }
  }

  /** Holds the runs in their situations until it is repaired, and records what they do. Thread-safe. */
  @ApplicationScoped
  static class World {
    private final Map<String, List<String>> effects = new ConcurrentHashMap<>();
    private volatile boolean repaired;
    private volatile boolean corrected;

    void repair() {
      repaired = true;
    }

    void correctBug() {
      corrected = true;
    }

    boolean isBroken() {
      return !repaired;
    }

    boolean hasBug() {
      return !corrected;
    }

    List<String> effectsOf(String run) {
      return effects.computeIfAbsent(run, first -> new CopyOnWriteArrayList<>());
    }
  }

  /** The code that has stored the runs. */
  static class Original extends ReleasedTrip {
    private interface Resource extends AutoCloseable {
      @Override
      void close();
    }

    @Override
    void travel(Steps steps, Form form) {
      switch (form) {
        case FINALLY -> {
          try {
            drive(steps);
          } finally {
            cleanUp(steps);
          }
        }
        case RESOURCE -> {
          try (Resource _ = () -> cleanUp(steps)) {
            drive(steps);
          }
        }
        case CATCH_THROWABLE -> {
          try {
            drive(steps);
          } catch (Throwable any) {
            cleanUp(steps);
            throw any;
          }
        }
        case CATCH_FAILURE -> {
          try {
            drive(steps);
          } catch (WorkflowFailure failure) {
            cleanUp(steps);
            throw failure;
          }
        }
      }
    }
  }

  @Inject
  World world;

  @Override
  protected String run(Steps steps, String form) {
    step(steps, "rent");
    steps.onFailure(() -> step(steps, "refund"));
    travel(steps, Form.valueOf(form));
    step(steps, "report");
    return "done";
  }

  abstract void travel(Steps steps, Form form);

  static Situation situationOf(String run) {
    return Situation.valueOf(run.substring(run.indexOf('-') + 1));
  }

  void drive(Steps steps) {
    steps.onFailure(() -> step(steps, "erase"));
    step(steps, "drive");
    Exit exit = situationOf(steps.id()).exit;
    if (exit == Exit.FAILURE) {
      throw new WorkflowFailure("crashed");
    } else if (exit == Exit.CANCELLATION) {
      steps.sleep("stay", WAIT.multipliedBy(100));
    } else if (exit == Exit.BUG && world.hasBug()) {
      throw new ArithmeticException("a bug");
    }
  }

  void cleanUp(Steps steps) {
    step(steps, "release");
    step(steps, "forget");
  }

  private void step(Steps steps, String name) {
    String run = steps.id();
    Situation situation = situationOf(run);
    boolean fails = name.equals("forget") && situation.failsCleanUp();
    steps.run(name, fails ? Retry.NEVER : LATER, key -> {
      if (world.isBroken() && (fails || situation.held.contains(name))) {
        throw new IOException("down");
      }
      world.effectsOf(run).add(name);
    });
  }
}
