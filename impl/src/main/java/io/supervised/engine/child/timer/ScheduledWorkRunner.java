package io.supervised.engine.child.timer;

import io.supervised.engine.child.HostedChild;
import io.supervised.engine.child.bean.InstanceFactory.Instance;
import io.supervised.engine.child.bean.TimerPause;
import io.supervised.engine.child.log.ChildLog;
import io.supervised.engine.child.log.WorkLog;
import io.supervised.engine.child.mailbox.CallChains;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.List;

/** Runs scheduled work as a call without a caller. */
record ScheduledWorkRunner(HostedChild child, DeclaredTimers timers) {

  /** A piece of scheduled work. */
  interface Work {
    void runOn(Instance instance) throws InvocationTargetException, IllegalAccessException;
  }

  /** The same work, listed as a problem from a failure until its next success. */
  Work monitored(String method, Work work) {
    return instance -> {
      try {
        work.runOn(instance);
        timers.problems.runSucceeded(child.plan(), method);
      } catch (InvocationTargetException | RuntimeException | Error thrown) {
        if (child.workEnd().isFailure()) {
          timers.problems.runFailed(child.plan(), method, thrown);
        } else {
          child
              .stopReason()
              .ifPresent(why ->
                  WorkLog.LOG.cutShort(child.plan().name(), why, "a run of " + method + "()"));
        }
        throw thrown;
      }
    };
  }

  /**
   * The scheduled run of an {@code @Every} or {@code @Cron} method. A paused method keeps its schedule and its turns, and only the
   * invocation is left out, so that a pause lets no entity expire.
   */
  Work timer(Method method) {
    Work run = monitored(method.getName(), timers.recorded(child, method, result -> {}));
    return instance -> {
      if (TimerPause.since(child.plan().ticks().get(), method.getName()).isEmpty()) {
        run.runOn(instance);
      }
    };
  }

  /** Returns false if the stop of the child has cut the run short, so that it remains due. */
  boolean execute(Work work, Instance instance) {
    if (child.isTerminating()) {
      return true;
    }
    CallChains.Link before = timers.chains.enter(List.of(), child.plan().name());
    try {
      work.runOn(instance);
      return true;
    } catch (InvocationTargetException thrown) {
      logFailure(thrown.getTargetException());
    } catch (IllegalAccessException | RuntimeException | Error thrown) {
      logFailure(thrown);
    } finally {
      timers.chains.leave(before);
    }
    return child.workEnd().isFailure();
  }

  /** Logs a failure unless the child stops: a crash is logged when the activation ends. */
  void logFailure(Throwable thrown) {
    if (!child.isAboutToStop()) {
      timers.failures.report(
          child.bean().name(),
          "timer",
          thrown,
          printable -> ChildLog.LOG.timerFailed(
              child.plan().name(), child.node(), child.token(), printable));
    }
  }
}
