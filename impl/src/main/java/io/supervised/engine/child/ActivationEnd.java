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
 * How far an activation is from its end, and how it ends: once, by whatever comes first, be it the order to stop, the end of its work loop,
 * a crash or a failed start.
 *
 * <p>There is a time limit for everything the child does on its way out; beyond that its threads are interrupted and soon abandoned, and
 * the activation counts as ended. Thread-safe.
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
  private Exit exit = Exit.CRASHED; // unless it turns out to be another
  private boolean byItself;
  private @Nullable Throwable cause;
  private PendingWork work = PendingWork.NONE;
  private long activeSince;
  private @Nullable Thread worker;
  private @Nullable InterruptibleTask loop;
  private @Nullable StopLimit limit; // once it ends

  /** The end of a child that has not started yet. */
  ActivationEnd(LiveChild child, ChildHost host, ChildTimers timers, ChildCalls calls) {
    this.child = child;
    this.host = host;
    this.timers = timers;
    this.calls = calls;
  }

  private ChildPlan plan() {
    return child.plan();
  }

  /** Whether the activation neither ends nor was told to. */
  boolean isAhead() {
    return !asked && (phase == Phase.STARTING || phase == Phase.ACTIVE);
  }

  /** Whether, besides, it has become active. */
  boolean isRunning() {
    return !asked && phase == Phase.ACTIVE;
  }

  /** Whether nobody knows what the instance has become, and nobody is to go on with that. */
  private synchronized boolean hasCrashed() {
    return byItself && exit.isCrash();
  }

  // ---- before it

  /** This thread is about to make the instance; false if that is not to be, and the activation has ended. */
  synchronized boolean permitsStart() {
    if (asked || !host.permission().isValid()) {
      exit = Exit.NOT_TRIED;
      complete();
      return false;
    }
    worker = Thread.currentThread();
    return true;
  }

  /** There is no instance: {@link #now} is to be called. */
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
   * The instance is made: the child becomes active, unless it was told to stop in the meantime. If false, {@link #now} is to be called.
   *
   * @param begin what an active child begins with; whatever ends it waits for that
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

  /** The work loop is about to begin. */
  synchronized void waitFor(InterruptibleTask begun) {
    loop = begun;
  }

  // ---- what leads to it

  /** The order to stop. */
  void ordered() {
    synchronized (this) {
      if (asked || phase == Phase.ENDED) {
        return;
      }
      asked = true;
      limit(plan().stopTimeout());
      if (phase != Phase.ACTIVE) {
        return; // it is starting or ending, and will find that it was asked
      }
      phase = Phase.ENDING;
      interruptLoop();
    }
    soon();
  }

  /** A called method has thrown what is no answer. Its caller hears of it after this. */
  void byCall(Throwable thrown) {
    byCall(
        thrown,
        plan().stopTimeout(),
        told -> ChildLog.LOG.callCrashed(plan().name(), child.node(), child.token(), told));
  }

  /** A call has crashed the child, which is to end within that time; the calls behind that one wait for the next activation. */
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

  /** The work loop has returned, or thrown something. */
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
      loop = null; // nobody needs to wait for it
    }
    return comesBy(how, why, plan().stopTimeout());
  }

  /** Whether the activation ends by this: false if it was ending already. */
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

  /** The time to end begins to run, unless it does already. */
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

  // ---- the way out

  /** On a thread of its own; if there is none, the time limit ends the activation. */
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

  /** The time to end is over. */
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

  /** Whether the worker waits for others, which have been interrupted, rather than runs code of the child. */
  private boolean isWaiting() {
    return (loop != null && !loop.isOver()) || awaitingCalls || calls.areRunning();
  }

  /** So is the time after the interrupt: whatever still runs is left to itself. */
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
    boolean stopped = asked && !byItself; // what has crashed before it was asked has crashed
    host.reports()
        .ended(
            child,
            stopped
                ? new Ending(Exit.ASKED, activeMillis, null)
                : new Ending(exit, activeMillis, cause, work));
    child.usedLedger().ifPresent(ledger -> ledger.scheduler().end());
  }
}
