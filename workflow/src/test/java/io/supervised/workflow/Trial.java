package io.supervised.workflow;

import io.supervised.workflow.History.State;
import io.supervised.workflow.Program.Shape;
import io.supervised.workflow.Protocol.RunCommand;
import io.supervised.workflow.Protocol.SentSignal;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Runs one disturbed program as a workflow and as plain Java, and compares the two. */
final class Trial {

  private static final int MAX_TURNS = 1_000;
  private static final Duration DAY = Duration.ofDays(1);
  private static final Retry TWICE = new Retry(2, DAY, DAY);
  private static final Signal<String> PAID = new Signal<>("paid", String.class);

  enum Disturbance {
    CANCEL,
    CANCEL_IN_STEP,
    SIGNAL,
    CRASH,
    MOVE
  }

  /** What is wrong with one statement, until the run is stuck. */
  enum Defect {
    NONE,
    BUG,
    FAILS,
    FAILS_ONCE
  }

  record Event(int turn, Disturbance what) {}

  /** With {@code slowMail}, a due reminder overtakes the mail of the inbox. */
  record Scenario(
      List<Program> program, List<Event> events, Defect defect, String place, boolean slowMail) {}

  private final Scenario scenario;
  private final SimulatedRun run;
  private final List<String> effects = new ArrayList<>();
  private final Set<String> attempted = new HashSet<>();
  private final Set<String> inDoubt = new HashSet<>();
  private final Set<String> reachedOnEnd = new HashSet<>();
  private final List<String> violations = new ArrayList<>();
  private boolean cancelled;
  private boolean cancelledInTime;
  private boolean cancelInStep;
  private boolean crashing;
  private boolean corrected;
  private int signals;
  private int earlySignals;
  private int moves;

  final List<String> places = new ArrayList<>();
  int turns;

  Trial(Scenario scenario) {
    this.scenario = scenario;
    run = new SimulatedRun((steps, input) -> {
      new Durable(steps).execute(scenario.program(), "", false);
      return null;
    });
    drive();
    require(run.stored().ending != null, "a corrected run can be resumed or cancelled");
    require(run.extraWrites <= moves, "only a move costs a further write");
    new Plain().compare();
  }

  /** The first rule that the run has broken. */
  Optional<String> violation() {
    return violations.stream().findFirst();
  }

  private void require(boolean holds, String rule) {
    if (!holds) {
      violations.add(rule);
    }
  }

  private void drive() {
    Deque<Runnable> remedies =
        new ArrayDeque<>(List.of(() -> run.post(RunCommand.RESUME), this::cancel));
    for (; run.stored().ending == null && turns < MAX_TURNS; turns++) {
      scenario.events().stream().filter(event -> event.turn() == turns).forEach(this::inject);
      if (run.hasMail() && !(scenario.slowMail() && run.isDue())) {
        run.deliverMail();
      } else if (run.stored().blockage == null) {
        run.fireReminder(crashing);
        if (crashing && run.stored().pending() != null) {
          inDoubt.add(run.stored().pending().name);
        }
        crashing = false;
      } else if (remedies.isEmpty()) {
        return;
      } else {
        require(scenario.defect() != Defect.NONE, "only a defect leaves a run stuck");
        corrected = true;
        remedies.remove().run();
      }
    }
  }

  private void inject(Event event) {
    switch (event.what()) {
      case CANCEL -> cancel();
      case CANCEL_IN_STEP -> cancelInStep = true;
      case CRASH -> crashing = true;
      case MOVE -> {
        moves++;
        run.move();
      }
      case SIGNAL -> {
        earlySignals += cancelled ? 0 : 1;
        run.post(new SentSignal(PAID.name(), "key " + signals++, "payment"));
      }
    }
  }

  private void cancel() {
    cancelled = true;
    cancelInStep = false;
    cancelledInTime |= run.stored().failure == null && !hasBegunOnEnd();
    run.post(RunCommand.CANCEL);
  }

  private boolean hasBegunOnEnd() {
    return run.stored().operations.stream().anyMatch(each -> reachedOnEnd.contains(each.name));
  }

  private boolean has(Defect defect, String name) {
    return !corrected && scenario.defect() == defect && scenario.place().equals(name);
  }

  private void attempt(Shape shape, String name, boolean cleanUp) throws IOException {
    boolean repeated = inDoubt.contains(name) && shape == Shape.CALL;
    require(cleanUp || !cancelled || repeated, "no forward step begins after a cancellation");
    if (cancelInStep) {
      cancel();
    }
    if (has(Defect.FAILS, name)
        || (shape == Shape.CALL && has(Defect.FAILS_ONCE, name) && attempted.add(name))) {
      throw new IOException("down");
    } else if (shape == Shape.UNIT ? !crashing : !(repeated && effects.contains(name))) {
      effects.add(name);
    }
  }

  @Override
  public String toString() {
    return scenario + " had the effects " + effects + " and the operations "
        + run.stored().operations.stream().map(each -> each + " " + each.state).toList()
        + ", and is " + run.stored().status() + " " + run.stored().blockage;
  }

  private final class Durable extends Interpreter {
    private final Steps steps;
    private boolean ending;

    Durable(Steps steps) {
      this.steps = steps;
    }

    @Override
    boolean perform(Shape shape, String name, boolean cleanUp) {
      if (ending) {
        reachedOnEnd.add(name);
      }
      Body body = new Body(() -> attempt(shape, name, cleanUp));
      switch (shape) {
        case CALL -> steps.run(name, TWICE, key -> body.code.run());
        case UNIT -> steps.unit(name, () -> body.code.run());
        case SLEEP -> steps.sleep(name, DAY);
        default -> {
          return steps.await(name, PAID, DAY).isPresent();
        }
      }
      return false;
    }

    @Override
    void onFailure(Runnable compensation) {
      steps.onFailure(compensation);
    }

    @Override
    void onEnd(Runnable cleanUp) {
      steps.onEnd(() -> {
        ending = true;
        cleanUp.run();
      });
    }

    @Override
    void pass(String name, boolean cleanUp) {
      if (has(Defect.BUG, name)) {
        throw new ArithmeticException("a bug");
      }
    }
  }

  /** Hides the trial from the check of captured objects. */
  private static final class Body {
    final transient Steps.VoidUnit code;

    Body(Steps.VoidUnit code) {
      this.code = code;
    }
  }

  /** Takes from the journal only how far the forward operations have come, and which waits have timed out. */
  private final class Plain extends Interpreter {
    private final List<String> expected = new ArrayList<>();
    private final Deque<Runnable> afterFailure = new ArrayDeque<>();
    private final Deque<Runnable> cleanUps = new ArrayDeque<>();
    private boolean interrupted;
    private boolean endsWithSignal;
    private int taken;

    void compare() {
      Throwable thrown = thrownBy(() -> execute(scenario.program(), "", false));
      WorkflowStatus status = thrown == null ? WorkflowStatus.COMPLETED : WorkflowStatus.FAILED;
      boolean undone = thrown != null || afterFailure.size() > cleanUps.size();
      if (cancelledInTime
          && (interrupted
              || (undone && !endsWithSignal)
              || thrown instanceof ArithmeticException)) {
        status = WorkflowStatus.CANCELLED;
      }
      Deque<Runnable> registered = status == WorkflowStatus.COMPLETED ? cleanUps : afterFailure;
      boolean hidden = thrownBy(() -> registered.forEach(Runnable::run)) != null;
      require(!hidden, "a failed clean-up leaves the run stuck");
      require(effects.containsAll(expected), "every clean-up runs");
      require(effects.equals(expected), "the effects are those of plain Java");
      require(
          run.stored().ending != WorkflowStatus.CANCELLED || interrupted || undone,
          "a run is cancelled only if it was undone");
      require(run.stored().ending == status, "the outcome is that of plain Java");
    }

    private static Throwable thrownBy(Runnable code) {
      try {
        code.run();
        return null;
      } catch (RuntimeException | Error thrown) {
        return thrown;
      }
    }

    @Override
    boolean perform(Shape shape, String name, boolean cleanUp) {
      State state = run.stored().operations.stream()
          .filter(each -> each.name.equals(name))
          .map(each -> each.state)
          .findAny()
          .orElse(State.CANCELLED);
      boolean signalled = shape == Shape.AWAIT && state == State.DONE;
      if (!cleanUp && shape == Shape.AWAIT && state != State.TIMED_OUT && !corrected) {
        require(
            signalled == (!interrupted && taken < earlySignals),
            "signals and the cancellation keep their order");
      }
      if (!cleanUp && cancelled && state == State.CANCELLED) {
        interrupted = true;
        throw new Error("cancelled");
      }
      taken += signalled ? 1 : 0;
      endsWithSignal = cleanUp ? endsWithSignal : signalled;
      if (shape == Shape.CALL || shape == Shape.UNIT) {
        if (has(Defect.FAILS, name)) {
          throw new WorkflowFailure("down");
        }
        expected.add(name);
      }
      return signalled;
    }

    @Override
    void onFailure(Runnable compensation) {
      afterFailure.push(compensation);
    }

    @Override
    void onEnd(Runnable cleanUp) {
      afterFailure.push(cleanUp);
      cleanUps.push(cleanUp);
    }

    @Override
    void pass(String name, boolean cleanUp) {
      places.add(name);
      if (has(Defect.BUG, name)) {
        throw new ArithmeticException("a bug");
      }
    }
  }
}
