package io.supervised.engine.child.activation;

import io.supervised.Run;
import io.supervised.engine.base.retry.Backoff;
import io.supervised.engine.child.bean.InstanceFactory.Instance;
import io.supervised.engine.child.commit.StateKeeper;
import io.supervised.engine.child.executor.InterruptibleTask;
import io.supervised.engine.child.executor.InterruptibleWork;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.OptionalLong;

/** Starts and runs the {@link Run} method of an activation. */
record WorkLoop(LiveChild child, ChildHost host, LogContext log, Instance instance, Method method) {

  /** The overdue work may itself be waiting for the loop. */
  private static final Duration MAX_DELAY = Duration.ofSeconds(1);

  /**
   * Starts the loop of an active child. A loop that crashes at once would never let a timer or reminder complete. It therefore waits briefly for
   * the work that was due throughout an activation which it has crashed.
   */
  void start() {
    OptionalLong crashed = child.plan().schedule().crashedLoopStart();
    if (crashed.isEmpty()) {
      startNow();
    } else {
      startAfterWorkDueAt(crashed.getAsLong(), System.nanoTime());
    }
  }

  private void startAfterWorkDueAt(long time, long waitingSince) {
    if (child.isRunning()
        && System.nanoTime() - waitingSince < MAX_DELAY.toNanos()
        && hasWorkOverdueBy(Duration.ofNanos(host.timerClock().nanoTime() - time))) {
      var _ = host.threads()
          .trySchedule(() -> startAfterWorkDueAt(time, waitingSince), Backoff.BUSY.millis());
    } else {
      startNow();
    }
  }

  private boolean hasWorkOverdueBy(Duration time) {
    StateKeeper keeper = child.keeper();
    long limit = child.now().minus(time).toEpochMilli();
    return child.timers().hasRunOverdueBy(time)
        || (keeper != null
            && keeper
                .ledger()
                .read(keeper.checkpoint())
                .nextLocal()
                .filter(due -> due.nextAttempt() <= limit)
                .isPresent());
  }

  private void startNow() {
    InterruptibleWork work = InterruptibleWork.inBackground(child);
    InterruptibleTask loop = host.threads().interruptible(() -> run(work));
    loop.interruptThrough(work);
    try {
      child
          .end()
          .startLoop(
              loop, () -> host.threads().executeLoop("run-" + child.plan().name(), loop));
    } catch (OutOfMemoryError noThread) {
      child.end().noThreadForLoop(noThread);
    }
  }

  private void run(InterruptibleWork work) {
    LogContext logged = log.enter();
    Throwable thrown = null;
    work.enter();
    try {
      instance.invoke(method, new Object[0]);
    } catch (InvocationTargetException failed) {
      // Invariant S7: whatever the loop throws ends only this activation.
      thrown = failed.getTargetException();
    } catch (Throwable unusable) {
      thrown = unusable;
    }
    work.leave();
    child.end().loopEnded(thrown);
    LogContext.leave(logged);
  }
}
