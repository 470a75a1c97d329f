package io.supervised.engine.child;

import io.supervised.StateUnavailableException;
import io.supervised.engine.bean.InstanceFactory.Instance;
import io.supervised.engine.commit.StateKeeper;
import io.supervised.engine.executor.InterruptibleTask;
import io.supervised.engine.log.ChildLog;
import io.supervised.engine.state.PendingWork;
import io.supervised.engine.state.UnreadableStateException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the phase of an activation and ends it exactly once, on the first of a stop request, the end of its work loop, a crash or a failed
 * start.
 *
 * <p>Everything that the child does while it stops has a time limit. After that, its threads are interrupted and soon abandoned, and the
 * activation counts as ended. Thread-safe.
 */
final class ActivationEnd {

  private enum Phase {
    STARTING,
    ACTIVE,
    ENDING,
    ENDED
  }

  private final LiveChild child;
  private final ChildHost host;
  private final ChildTimers timers;
  private final ChildCalls calls;

  private volatile Phase phase = Phase.STARTING;
  private volatile boolean asked;
  private volatile boolean timedOut;
  private volatile boolean awaitingCalls;
  private Exit exit = Exit.CRASHED; // unless another reason is set
  private boolean byItself;
  private @Nullable Throwable cause;
  private PendingWork work = PendingWork.NONE;
  private long activeSince;
  private @Nullable Thread worker;
  private @Nullable InterruptibleTask loop;
  private @Nullable StopLimit limit; // set when the end begins

  /** Creates the tracker for a child that has not started yet. */
  ActivationEnd(LiveChild child, ChildHost host, ChildTimers timers, ChildCalls calls) {
    this.child = child;
    this.host = host;
    this.timers = timers;
    this.calls = calls;
  }

  private ChildPlan plan() {
    return child.plan();
  }

  /** Whether the activation is starting or active, and no stop has been requested. */
  boolean isAhead() {
    return !asked && (phase == Phase.STARTING || phase == Phase.ACTIVE);
  }

  /** Whether the activation is active, and no stop has been requested. */
  boolean isRunning() {
    return !asked && phase == Phase.ACTIVE;
  }

  /** Whether a crash has left the instance in an unknown state, from which no work may continue. */
  private synchronized boolean hasCrashed() {
    return byItself && exit.isCrash();
  }

  // ---- start

  /** Registers this thread as the one that creates the instance; false if the start is not permitted, which ends the activation. */
  synchronized boolean permitsStart() {
    if (asked || !host.permission().isValid()) {
      exit = Exit.NOT_TRIED;
      complete();
      return false;
    }
    worker = Thread.currentThread();
    return true;
  }

  /** Records that no instance was created. The caller must then call {@link #now}. */
  synchronized void startFailed(Throwable why, PendingWork waiting) {
    work = waiting;
    worker = null;
    phase = phase == Phase.ENDED ? Phase.ENDED : Phase.ENDING;
    cause = why;
    exit = why instanceof UnreadableStateException || why instanceof StateUnavailableException
        ? Exit.NOT_TRIED
        : Exit.CRASHED;
  }

  /**
   * Makes the child active once its instance exists, unless a stop was requested meanwhile. If this returns false, the caller must call
   * {@link #now}.
   *
   * @param begin the first actions of an active child; any attempt to end the activation waits for them
   */
  synchronized boolean permitsActive(Runnable begin) {
    worker = null;
    if (asked || phase == Phase.ENDED) {
      phase = phase == Phase.ENDED ? Phase.ENDED : Phase.ENDING;
      return false;
    }
    phase = Phase.ACTIVE;
    activeSince = System.nanoTime();
    begin.run();
    return true;
  }

  /** Registers the work loop that is about to start. */
  synchronized void waitFor(InterruptibleTask begun) {
    loop = begun;
  }

  // ---- causes of the end

  /** Handles a stop request. */
  void ordered() {
    synchronized (this) {
      if (asked || phase == Phase.ENDED) {
        return;
      }
      asked = true;
      limit(plan().stopTimeout());
      if (phase != Phase.ACTIVE) {
        return; // it is starting or ending, and will see the request
      }
      phase = Phase.ENDING;
      interruptLoop();
    }
    soon();
  }

  /** Crashes the activation because a called method has thrown a fatal exception. The caller receives the exception afterwards. */
  void byCall(Throwable thrown) {
    byCall(
        thrown,
        plan().stopTimeout(),
        told -> ChildLog.LOG.callCrashed(plan().name(), child.node(), child.token(), told));
  }

  /** Ends a child that a call has crashed, within the given time. Queued calls wait for the next activation. */
  void byCall(Throwable why, Duration within, Consumer<Throwable> log) {
    if (comesBy(Exit.CRASHED_BY_CALL, why, within)) {
      host.await(child);
      host.failures().tell(plan().name(), why, log);
      soon();
    }
  }

  /** Ends the activation without a crash; waiting calls go to the next one, which reads the saved state. */
  void forReload() {
    if (comesBy(Exit.NOT_TRIED, null, plan().stopTimeout())) {
      host.await(child);
      soon();
    }
  }

  void noThreadForLoop(Throwable why) {
    ChildLog.LOG.noThreadForLoop(plan().name(), child.node(), child.token(), why);
    loopEnds(Exit.NOT_TRIED, null);
    soon();
  }

  /** Ends the work loop of a child that has terminated itself. */
  synchronized void stopLoop() {
    interruptLoop();
  }

  /** Handles the return or the exception of the work loop. */
  void loopEnded(@Nullable Throwable thrown) {
    if (child.isTerminating()) {
      return; // the activation has yet to deliver its outbox
    }
    if (loopEnds(thrown == null ? Exit.NORMAL : Exit.CRASHED, thrown)) {
      if (thrown != null) {
        host.failures()
            .tell(
                plan().name(),
                thrown,
                told -> ChildLog.LOG.crashed(plan().name(), child.node(), child.token(), told));
      }
      now();
    }
  }

  private synchronized boolean loopEnds(Exit how, @Nullable Throwable why) {
    if (phase == Phase.ACTIVE) {
      loop = null; // the stop need not wait for it
    }
    return comesBy(how, why, plan().stopTimeout());
  }

  /** Begins to end the activation for this reason; false if it is not active. */
  private synchronized boolean comesBy(Exit how, @Nullable Throwable why, Duration within) {
    if (phase != Phase.ACTIVE) {
      return false;
    }
    phase = Phase.ENDING;
    byItself = true;
    exit = how;
    cause = why;
    StateKeeper keeper = child.keeper();
    if (keeper != null && how.isCrash()) {
      keeper.freeze();
    }
    limit(within);
    interruptLoop();
    return true;
  }

  /** Starts the stop timeout, unless it is already running. */
  private void limit(Duration time) {
    if (limit == null) {
      limit = new StopLimit(host.threads(), this::interrupt, this::abandon);
      limit.begin(time);
    }
  }

  private void interruptLoop() {
    if (loop != null) {
      loop.interrupt();
    }
  }

  // ---- stop

  /** Ends the activation on another thread. If none is available, the stop timeout ends it. */
  private void soon() {
    try {
      host.threads().execute(this::now);
    } catch (RuntimeException | Error noThread) {
      ChildLog.LOG.noThreadForEnd(plan().name(), child.node(), child.token(), noThread);
    }
  }

  /** Waits for the work loop and the running calls, then destroys the instance. */
  void now() {
    InterruptibleTask running;
    Instance ending;
    synchronized (this) {
      worker = Thread.currentThread();
      running = loop;
      ending = child.release();
    }
    timers.end();
    calls.close();
    try {
      if (running != null) {
        running.awaitEnd();
      }
      awaitingCalls = true;
      calls.awaitEnd(() -> !timedOut && !hasCrashed() && host.permission().isValid());
      stopAwaitingCalls();
      if (ending != null && !host.defersEndOf(ending)) {
        child.care().end(ending, child.keeper());
      }
    } catch (InterruptedException abandoned) {
      Thread.currentThread().interrupt();
    } catch (Throwable failed) {
      ChildLog.LOG.stopFailed(plan().name(), child.node(), child.token(), Thrown.printable(failed));
    }
    complete();
  }

  private synchronized void stopAwaitingCalls() {
    awaitingCalls = false;
  }

  /** Interrupts the child's threads when the stop timeout expires. */
  private synchronized void interrupt() {
    timedOut = true;
    interruptLoop();
    StateKeeper keeper = child.keeper();
    if (keeper != null) {
      keeper.replication().timeOut();
    }
    calls.interrupt();
    if (worker != null && !isWaiting()) {
      worker.interrupt();
    }
  }

  /** Whether the worker is waiting for other, interrupted threads instead of running code of the child. */
  private boolean isWaiting() {
    return (loop != null && !loop.isOver()) || awaitingCalls || calls.areRunning();
  }

  /** Abandons the threads that still run when the grace period after the interrupt expires. */
  private synchronized void abandon() {
    if (phase == Phase.ENDED) {
      return;
    }
    Thread stuck = stuck();
    if (stuck != null) {
      ChildLog.LOG.abandoned(
          plan().name(), child.node(), child.token(), plan().stopTimeout(), StackOf.thread(stuck));
    }
    if (worker != null) {
      worker.interrupt();
    }
    complete();
  }

  private @Nullable Thread stuck() {
    Thread looping = loop == null ? null : loop.thread();
    if (looping != null) {
      return looping;
    }
    Thread calling = calls.thread();
    return calling == null ? worker : calling;
  }

  private synchronized void complete() {
    worker = null;
    if (phase == Phase.ENDED) {
      return;
    }
    boolean wasActive = activeSince != 0;
    phase = Phase.ENDED;
    if (limit != null) {
      limit.cancel();
    }
    child.closeRecord(); // an abandoned instance leaves its checkpoint too
    long activeMillis = wasActive
        ? TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - activeSince)
        : Ending.NEVER_ACTIVE;
    boolean stopped = asked && !byItself; // a crash before the stop request remains a crash
    host.reports()
        .ended(
            child,
            stopped
                ? new Ending(Exit.ASKED, activeMillis, null)
                : new Ending(exit, activeMillis, cause, work));
    child.usedLedger().ifPresent(ledger -> ledger.scheduler().end());
  }
}
