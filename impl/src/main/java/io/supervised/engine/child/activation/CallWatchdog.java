package io.supervised.engine.child.activation;

import io.supervised.engine.child.ChildWork;
import io.supervised.engine.child.FailureLog;
import io.supervised.engine.child.StackOf;
import io.supervised.engine.child.StuckCallException;
import io.supervised.engine.child.Thrown;
import io.supervised.engine.child.log.ChildLog;
import io.supervised.engine.child.log.WorkLog;
import io.supervised.engine.child.mailbox.RunningCalls;
import io.supervised.engine.child.mailbox.RunningCalls.Running;
import io.supervised.engine.child.mailbox.StuckCallLimits;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** Reports for how long the calls of an activation have been running, and handles those that are stuck. Thread-safe. */
record CallWatchdog(LiveChild child, FailureLog failures) {

  /** The queued and running calls. */
  ChildWork work() {
    Map<String, Long> methods = new TreeMap<>();
    child
        .calls()
        .running()
        .forEach(call ->
            methods.merge(methodOf(call), TimeUnit.NANOSECONDS.toMillis(call.nanos()), Math::max));
    return new ChildWork(child.mailbox().waiting(), methods);
  }

  /**
   * Logs each stuck call once, and replaces the child if a call exceeds the abandon limit. Returns whether any call is
   * running.
   */
  boolean check(StuckCallLimits limits) {
    RunningCalls running = child.calls().running();
    running.forEach(call -> {
      if (limits.isStuck(call.nanos())) {
        reportLong(call);
      }
      if (limits.shouldAbandon(call.nanos())) {
        abandon(call);
      }
    });
    return running.hasRunning();
  }

  /** Background work may take long by design, so it counts as stuck only if it holds up a call. */
  private void reportLong(Running call) {
    if (call.isBackground() && !child.mailbox().hasWaitingCall()) {
      if (call.markNoticed()) {
        failures.notice(
            child.bean().name(),
            "long work",
            () -> WorkLog.LOG.runsLong(methodOf(call), child.plan().name(), seconds(call)));
      }
    } else if (call.markReported()) {
      reportStuck(call);
    }
  }

  private String methodOf(Running call) {
    return Objects.requireNonNullElseGet(
        call.awaitedMethod(), () -> StackOf.method(call.thread(), child.bean().type()));
  }

  private void reportStuck(Running call) {
    String name = child.plan().name();
    String method = call.awaitedMethod();
    if (method == null) {
      ChildLog.LOG.stuck(
          name,
          child.node(),
          child.token(),
          seconds(call),
          Thrown.printable(StackOf.thread(call.thread())));
    } else {
      ChildLog.LOG.stuckStage(method, name, child.node(), seconds(call));
    }
  }

  /** Crashes the child, so that the next activation starts without waiting for the call. */
  private void abandon(Running call) {
    Duration time = seconds(call);
    Throwable stack = StackOf.thread(call.thread());
    ActivationEnd.FailureMessage replaced =
        (name, node, token, cause) -> ChildLog.LOG.replaced(name, node, token, time, stack);
    child.end().crashByStuckCall(new StuckCallException(time, stack), call.isExclusive(), replaced);
  }

  private static Duration seconds(Running call) {
    return Duration.ofNanos(call.nanos()).truncatedTo(ChronoUnit.SECONDS);
  }
}
