package io.supervised.engine.child.activation;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;
import static java.util.Objects.requireNonNullElseGet;

import io.supervised.ClusterNode;
import io.supervised.StateUnavailableException;
import io.supervised.StopReason;
import io.supervised.Token;
import io.supervised.engine.child.ChildPlan;
import io.supervised.engine.child.KeptSchedule;
import io.supervised.engine.child.StackOf;
import io.supervised.engine.child.Thrown;
import io.supervised.engine.child.WorkEnd;
import io.supervised.engine.child.bean.InstanceFactory.Instance;
import io.supervised.engine.child.commit.CommitContext;
import io.supervised.engine.child.commit.StateKeeper;
import io.supervised.engine.child.executor.InterruptibleTask;
import io.supervised.engine.child.log.ChildLog;
import io.supervised.engine.child.log.WorkLog;
import io.supervised.engine.child.mailbox.Delivery;
import io.supervised.engine.child.mailbox.RunningCalls;
import io.supervised.engine.codec.UnreadableStateException;
import io.supervised.engine.codec.snapshot.PendingWork;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the phase of an activation and ends it exactly once, on the first of a stop request, the end of its work loop,
 * a crash or a failed start.
 *
 * <p>Everything that the child does while it stops has a time limit. After that, its threads are interrupted and soon
 * abandoned. The activation counts as ended once its instance is destroyed. {@link WorkEnd} has the rules for the work that
 * still runs. Thread-safe.
 */
final class ActivationEnd implements CommitContext.Ending {

  private enum Phase {
    STARTING,
    ACTIVE,
    ENDING,
    ENDED
  }

  private final LiveChild child;
  private final ChildHost host;

  private volatile Phase phase = Phase.STARTING;
  private volatile boolean stopRequested;
  private volatile boolean timedOut;
  private volatile boolean awaitingCalls;

  /** Whether its segment is closing, and only waits for running calls before it requests the stop. */
  private volatile boolean announced;

  private volatile boolean leaseLost;

  /** Null until the stop is requested or the end begins. */
  private volatile @Nullable StopReason reason;

  /** The reason for an instance that is destroyed before the activation ends. */
  private volatile @Nullable StopReason discarding;

  /** Whether the call or work that has the turn has begun the end. */
  private volatile boolean endedByTurn;

  /** Whether code other than the work loop has learned of the stop. */
  private volatile boolean noticed;

  /** Whether a thread of its own destroys the instance, and then completes the end. */
  private boolean abandoned;

  private @Nullable Instance undestroyed;
  private ExitReason exit = ExitReason.CRASHED; // unless another reason is set
  private boolean selfInitiated;
  private @Nullable Throwable cause;
  private PendingWork work = PendingWork.NONE;
  private long activeSince;
  private @Nullable Thread worker;
  private volatile @Nullable InterruptibleTask loop;

  /** Null until the first fork. */
  private volatile @Nullable ForkedTasks forked;

  private @Nullable StopTimeout limit; // set when the end begins

  /** Creates the tracker for a child that has not started yet. */
  ActivationEnd(LiveChild child, ChildHost host) {
    this.child = child;
    this.host = host;
  }

  private ChildPlan plan() {
    return child.plan();
  }

  /** Whether the activation is starting or active, and no stop has been requested. */
  boolean isStartingOrActive() {
    return !stopRequested && (phase == Phase.STARTING || phase == Phase.ACTIVE);
  }

  /** Whether the activation is active, and no stop has been requested. */
  boolean isRunning() {
    return !stopRequested && phase == Phase.ACTIVE;
  }

  @Override
  public boolean isStopping() {
    return !isStartingOrActive();
  }

  /** Whether a crash has left the instance in an unknown state, from which no work may continue. */
  synchronized boolean hasCrashed() {
    return selfInitiated && exit.isCrash();
  }

  /** Whether the running calls can no longer be answered. */
  @Override
  public boolean hasFailed() {
    return timedOut || hasCrashed() || !child.hasRunPermit();
  }

  /** Null until the instance is to stop. */
  @Nullable
  StopReason stopReason() {
    if (leaseLost || !child.hasRunPermit()) {
      return StopReason.QUORUM_LOSS;
    }
    StopReason known = discarding != null ? discarding : reason;
    return known == null && announced ? host.handoffReason() : known;
  }

  /** How to treat the work that has the turn, if it fails now. */
  WorkEnd workEnd() {
    return WorkEnd.ofFailure(endedByTurn ? null : stopReason(), hasInterrupted() || noticed);
  }

  /** Whether this thread is to learn of a stop that is not requested yet. A loop without a grace period serves the last calls. */
  boolean isStopVisible() {
    return leaseLost || (announced && (host.stopsGracefully(child.bean()) || isInBackgroundWork()));
  }

  /** Records that the child's code on this thread has learned of the stop. */
  void noteNoticed() {
    InterruptibleTask running = loop;
    if (running == null || running.thread() != Thread.currentThread()) {
      noticed = true;
    }
  }

  private boolean isInBackgroundWork() {
    return child.calls().running().current().map(Delivery::background).isPresent();
  }

  /** Whether the grace period of the work that has the turn is over. */
  boolean hasInterrupted() {
    return timedOut || leaseLost;
  }

  boolean hasLostLease() {
    return leaseLost;
  }

  /** Destroys an instance other than the activation's last. */
  void discard(StopReason why, Runnable destruction) {
    discarding = why;
    try {
      destruction.run();
    } finally {
      discarding = null;
    }
  }

  // ---- start

  /**
   * Registers this thread as the one that creates the instance; false if the start is not permitted, which ends the
   * activation.
   */
  synchronized boolean tryBeginStart() {
    if (stopRequested || !child.hasRunPermit()) {
      exit = ExitReason.NOT_TRIED;
      complete();
      return false;
    }
    worker = Thread.currentThread();
    return true;
  }

  /** Records that no instance was created. The caller must then call {@link #finish}. */
  synchronized void startFailed(Throwable failure, PendingWork waiting) {
    work = waiting;
    worker = null;
    phase = phase == Phase.ENDED ? Phase.ENDED : Phase.ENDING;
    cause = failure;
    exit =
        failure instanceof UnreadableStateException || failure instanceof StateUnavailableException
            ? ExitReason.NOT_TRIED
            : ExitReason.CRASHED;
  }

  /** Releases the thread of the start until the entry is replicated. If it is not, {@link #tryActivate} refuses. */
  void resumeStartAfter(CompletionStage<Boolean> entry, Runnable rest) {
    synchronized (this) {
      worker = null;
    }
    var _ = entry.whenComplete((replicated, failure) -> {
      if (failure != null || !replicated) {
        refuseStart();
      }
      try {
        host.threads().execute(rest);
      } catch (RuntimeException | Error noThread) {
        ChildLog.LOG.noThreadForStop(plan().name(), child.node(), child.token(), noThread);
        refuseStart();
        complete();
      }
    });
  }

  private synchronized void refuseStart() {
    phase = phase == Phase.ENDED ? Phase.ENDED : Phase.ENDING;
    exit = ExitReason.NOT_TRIED;
    reason = reason == null ? StopReason.RESTART : reason;
  }

  /**
   * Makes the child active once its instance exists, unless a stop was requested meanwhile. If this returns false, the
   * caller must call {@link #finish}.
   *
   * @param begin the first actions of an active child; any attempt to end the activation waits for them
   */
  synchronized boolean tryActivate(Runnable begin) {
    worker = null;
    if (stopRequested || phase != Phase.STARTING) {
      phase = phase == Phase.ENDED ? Phase.ENDED : Phase.ENDING;
      return false;
    }
    phase = Phase.ACTIVE;
    activeSince = System.nanoTime();
    begin.run();
    return true;
  }

  /** Starts the work loop, unless the child is stopping. */
  synchronized void startLoop(InterruptibleTask task, Runnable start) {
    if (isRunning() && !leaseLost) {
      loop = task;
      start.run();
    }
  }

  /** Starts further background work, unless the child is stopping. */
  synchronized boolean fork(Consumer<Instance> work, LogContext log) {
    Instance instance = child.callable();
    if (instance == null || leaseLost) {
      return false;
    }
    ForkedTasks tasks = requireNonNullElseGet(forked, () -> new ForkedTasks(child, host, log));
    forked = tasks;
    return tasks.start(() -> work.accept(instance));
  }

  boolean isForkedWorkInterrupted() {
    return forked != null && forked.isInterrupted();
  }

  boolean hasForkedWork() {
    return forked != null && forked.isBusy();
  }

  // ---- causes of the end

  /** Tells long work to end, because a stop request will follow. */
  void announceStop() {
    announced = true;
  }

  /** Handles a stop request. */
  void requestStop(StopReason why) {
    synchronized (this) {
      if (stopRequested || phase == Phase.ENDED) {
        return;
      }
      // The reason comes first, because work that sees the request asks for it.
      reason = reason == null ? why : reason;
      stopRequested = true;
      startStopTimeout(plan().stopTimeout());
      if (phase != Phase.ACTIVE) {
        return; // it is starting or ending, and will see the request
      }
      phase = Phase.ENDING;
      interruptWork();
    }
    finishAsync();
  }

  /** Ends any grace period of the background work. A stop request follows, unless the child is already stopping. */
  synchronized void loseLease() {
    leaseLost = true;
    interruptWork();
  }

  /** Interrupts the background work that gets no grace period. */
  private void interruptWork() {
    WorkEnd rule = WorkEnd.ofStop(requireNonNull(stopReason()));
    if (rule.interruptsAtOnce(host.stopsGracefully(child.bean()))) {
      interruptLoop();
    }
    if (rule.interruptsAtOnce(true)) {
      child.calls().running().interruptBackground();
      interruptForkedWork();
    }
  }

  /** An exception that only passes through from another child must not take this one down. */
  @Override
  public boolean isCrash(Throwable thrown) {
    // Invariant S7: the crash of a child does not spread to its callers.
    return child.bean().policy().isCrash(thrown) && !host.chains().isPropagating(thrown);
  }

  @Override
  public void failState(Throwable failure) {
    crashByCall(failure, plan().stopTimeout(), hasTurn(), ChildLog.LOG::stateNotSavedAfterCall);
  }

  /**
   * Crashes the activation because a called method has thrown a fatal exception. The caller receives the exception
   * afterwards.
   */
  @Override
  public void crash(Throwable thrown) {
    if (workEnd().isFailure() || !(leaseLost || isInBackgroundWork())) {
      crashByCall(thrown, plan().stopTimeout(), hasTurn(), ChildLog.LOG::callCrashed);
    } else if (beginEnd(ExitReason.ASKED, null, plan().stopTimeout(), false)) {
      finishAsync(); // it has only reacted to the stop, but the instance may be inconsistent
    }
  }

  /** Ends a child at once, because a call has exceeded a time limit. */
  void crashByStuckCall(Throwable failure, boolean hasTurn, FailureMessage message) {
    crashByCall(failure, Duration.ZERO, hasTurn, message);
  }

  /** Whether this thread acts for the call that has the turn, as the completion of its stage does too. */
  private boolean hasTurn() {
    return child.calls().running().current().filter(Delivery::isConcurrent).isEmpty();
  }

  /** Ends a child that a call has crashed, within the given time. Queued calls wait for the next activation. */
  private void crashByCall(
      Throwable failure, Duration timeout, boolean byTurn, FailureMessage message) {
    if (beginEnd(ExitReason.CRASHED_BY_CALL, failure, timeout, byTurn)) {
      host.holdCalls(child);
      report(failure, message);
      finishAsync();
    }
  }

  /** A log message about the failure of an activation. */
  interface FailureMessage {
    void log(String child, ClusterNode node, Token token, Throwable cause);
  }

  private void report(Throwable failure, FailureMessage message) {
    String name = plan().name();
    host.failures()
        .report(
            name, "crash", failure, cause -> message.log(name, child.node(), child.token(), cause));
  }

  /** Ends the activation without a crash; waiting calls go to the next one, which reads the saved state. */
  void endForReload() {
    if (beginEnd(ExitReason.RELOADED, null, plan().stopTimeout(), hasTurn())) {
      host.holdCalls(child);
      finishAsync();
    }
  }

  void noThreadForLoop(Throwable failure) {
    ChildLog.LOG.noThreadForLoop(plan().name(), child.node(), child.token(), failure);
    beginEndAfterLoop(ExitReason.NOT_TRIED, null);
    finishAsync();
  }

  @Override
  public synchronized void stopLoop() {
    if (WorkEnd.STOP.interruptsAtOnce(host.stopsGracefully(child.bean()))) {
      interruptLoop();
    }
  }

  /** Handles the return or the exception of the work loop. */
  void loopEnded(@Nullable Throwable thrown) {
    if (child.isTerminating() || isStopVisible()) {
      // A stop request follows, after the outbox is delivered or the running calls have ended.
      return;
    }
    ExitReason own = thrown == null ? ExitReason.NORMAL : ExitReason.CRASHED;
    ExitReason how = child.hasRunPermit() ? own : ExitReason.ASKED;
    if (beginEndAfterLoop(how, how.isCrash() ? thrown : null)) {
      if (thrown != null && how.isCrash()) {
        report(thrown, ChildLog.LOG::crashed);
      }
      finish();
    }
  }

  private synchronized boolean beginEndAfterLoop(ExitReason how, @Nullable Throwable failure) {
    if (phase == Phase.ACTIVE) {
      loop = null; // the stop need not wait for it
    }
    return beginEnd(how, failure, plan().stopTimeout(), false);
  }

  /** Begins to end the activation for this reason; false if it is not active. */
  private synchronized boolean beginEnd(
      ExitReason how, @Nullable Throwable failure, Duration timeout, boolean byTurn) {
    if (phase != Phase.ACTIVE) {
      return false;
    }
    endedByTurn = byTurn && stopReason() == null;
    reason = switch (how) {
      case ASKED -> requireNonNullElse(stopReason(), StopReason.RESTART);
      case NORMAL -> StopReason.COMPLETION;
      case NOT_TRIED, RELOADED -> StopReason.RESTART;
      case CRASHED, CRASHED_BY_CALL -> StopReason.CRASH;
    };
    phase = Phase.ENDING;
    selfInitiated = true;
    exit = how;
    cause = failure;
    StateKeeper keeper = child.keeper();
    if (keeper != null && how.isCrash()) {
      keeper.freeze();
    }
    startStopTimeout(timeout);
    interruptWork();
    return true;
  }

  /** Starts the stop timeout, unless it is already running. */
  private void startStopTimeout(Duration time) {
    if (limit == null) {
      limit = new StopTimeout(host.threads(), this::interrupt, this::abandon);
      limit.begin(time);
    }
  }

  /** Lets the stop timeout expire at once, if it is running. */
  synchronized void expireStopTimeout() {
    if (limit != null && phase != Phase.ENDED && !timedOut) {
      limit.cancel();
      limit = null;
      startStopTimeout(Duration.ZERO);
    }
  }

  private void interruptLoop() {
    if (loop != null) {
      loop.interrupt();
    }
  }

  private void interruptForkedWork() {
    if (forked != null) {
      forked.interrupt();
    }
  }

  // ---- stop

  /** Ends the activation on another thread. If none is available, the stop timeout ends it. */
  private void finishAsync() {
    try {
      host.threads().execute(this::finish);
    } catch (RuntimeException | Error noThread) {
      ChildLog.LOG.noThreadForStop(plan().name(), child.node(), child.token(), noThread);
    }
  }

  /** Waits for the work loop and the running calls, then destroys the instance. */
  void finish() {
    InterruptibleTask running;
    boolean hasInstance;
    boolean isLate;
    synchronized (this) {
      worker = Thread.currentThread();
      running = loop;
      undestroyed = takeInstance();
      hasInstance = undestroyed != null;
      isLate = abandoned;
    }
    child.timers().end();
    child.mailbox().close();
    try {
      child.parts().forEach(ActivationPart::stopping);
      if (!isLate) {
        awaitWork(running);
      }
      if (hasInstance && !host.deferDestroy(this::takeInstance)) {
        child.lifecycle().saveAndDestroy(child.keeper());
      }
    } catch (InterruptedException expired) {
      abandon();
      Thread.currentThread().interrupt();
    } catch (Throwable failed) {
      reportStopFailure(failed);
    }
    synchronized (this) {
      worker = null;
      if (!abandoned) {
        complete();
      }
    }
  }

  private void awaitWork(@Nullable InterruptibleTask running) throws InterruptedException {
    if (running != null) {
      running.awaitEnd();
    }
    if (forked != null) {
      forked.awaitEnd();
    }
    awaitingCalls = true;
    child.calls().awaitEnd(() -> !hasFailed());
    stopAwaitingCalls();
  }

  private void reportStopFailure(Throwable failed) {
    ChildLog.LOG.stopFailed(plan().name(), child.node(), child.token(), Thrown.printable(failed));
  }

  /** Returns the instance to the one thread that is to destroy it; null for any other. */
  synchronized @Nullable Instance takeInstance() {
    Instance last = undestroyed == null ? child.detachInstance() : undestroyed;
    undestroyed = null;
    return last;
  }

  private synchronized void stopAwaitingCalls() {
    awaitingCalls = false;
  }

  /** Interrupts the child's threads when the stop timeout expires. */
  private synchronized void interrupt() {
    timedOut = true;
    interruptLoop();
    interruptForkedWork();
    StateKeeper keeper = child.keeper();
    if (keeper != null) {
      keeper.replication().timeOut();
    }
    child.calls().running().interrupt();
    if (worker != null && !isWaiting()) {
      worker.interrupt();
    }
  }

  /** Whether the worker is waiting for other, interrupted threads instead of running code of the child. */
  private boolean isWaiting() {
    return (loop != null && !loop.isDone())
        || hasForkedWork()
        || awaitingCalls
        || child.mailbox().isBusy();
  }

  /** Abandons the threads that still run when the grace period after the interrupt expires. */
  private synchronized void abandon() {
    if (phase == Phase.ENDED || abandoned) {
      return;
    }
    child.calls().abandonRunning();
    Thread stuck = stuckThread();
    if (awaitsOnlyStage()) {
      WorkLog.LOG.stageAbandoned(plan().name(), child.node(), plan().stopTimeout());
    } else if (stuck != null) {
      ChildLog.LOG.abandoned(
          plan().name(), child.node(), child.token(), plan().stopTimeout(), StackOf.thread(stuck));
    }
    if (worker != null) {
      worker.interrupt();
    }
    Instance last = host.deferDestroy(this::takeInstance) ? null : takeInstance();
    if (last == null || limit == null) {
      complete();
      return;
    }
    abandoned = true;
    limit.limitDestruction(this::complete);
    Throwable overrun = endedByTurn ? cause : null;
    try {
      host.threads().execute(() -> destroyAbandoned(last, overrun));
    } catch (RuntimeException | Error noThread) {
      ChildLog.LOG.noThreadForStop(plan().name(), child.node(), child.token(), noThread);
      complete();
    }
  }

  private void destroyAbandoned(Instance last, @Nullable Throwable overrun) {
    try {
      child.lifecycle().destroyAbandoned(last, overrun);
    } catch (Throwable failed) {
      reportStopFailure(failed);
    }
    complete();
  }

  /** No thread runs the child's code then, so a stack trace would show unrelated work. */
  private boolean awaitsOnlyStage() {
    RunningCalls calls = child.calls().running();
    return calls.hasRunning() && !calls.hasThread() && (loop == null || loop.thread() == null);
  }

  private @Nullable Thread stuckThread() {
    Thread looping = loop == null ? null : loop.thread();
    if (looping != null) {
      return looping;
    }
    Thread working = forked == null ? null : forked.anyThread();
    Thread calling = working == null ? child.calls().thread() : working;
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
        : ActivationOutcome.NEVER_ACTIVE;
    boolean stopped =
        stopRequested && !selfInitiated; // a crash before the stop request remains a crash
    KeptSchedule schedule = keptSchedule(activeMillis);
    ActivationOutcome outcome = stopped
        ? new ActivationOutcome(ExitReason.ASKED, activeMillis, null, PendingWork.NONE, schedule)
        : new ActivationOutcome(exit, activeMillis, cause, work, schedule);
    host.listener().ended(child, outcome);
    child.usedLedger().ifPresent(ledger -> ledger.scheduler().end());
  }

  private KeptSchedule keptSchedule(long activeMillis) {
    // A child that restarts while its segment closes would begin its overdue work only to be
    // stopped.
    if (announced || reason == StopReason.PASSIVATION || child.isTerminating()) {
      return KeptSchedule.NONE;
    }
    long start = host.timerClock().nanoTime() - TimeUnit.MILLISECONDS.toNanos(activeMillis);
    boolean byLoop = selfInitiated && exit == ExitReason.CRASHED;
    return new KeptSchedule(
        child.timers().dueTimes(), byLoop ? OptionalLong.of(start) : OptionalLong.empty());
  }
}
