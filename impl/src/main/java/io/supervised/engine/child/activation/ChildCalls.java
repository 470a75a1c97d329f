package io.supervised.engine.child.activation;

import io.supervised.engine.base.retry.Backoff;
import io.supervised.engine.base.thread.Batch;
import io.supervised.engine.base.thread.Waits;
import io.supervised.engine.child.bean.ForwardingInstance;
import io.supervised.engine.child.bean.InstanceFactory.Instance;
import io.supervised.engine.child.bean.ObservedInstance;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.commit.CallCommit.HeldReply;
import io.supervised.engine.child.commit.CallMode;
import io.supervised.engine.child.commit.CommitContext;
import io.supervised.engine.child.commit.Creation;
import io.supervised.engine.child.executor.BackgroundSlots;
import io.supervised.engine.child.executor.BackgroundSlots.Lane;
import io.supervised.engine.child.executor.BackgroundSlots.Slot;
import io.supervised.engine.child.executor.InterruptibleWork;
import io.supervised.engine.child.ledger.UnitId;
import io.supervised.engine.child.log.ChildLog;
import io.supervised.engine.child.mailbox.AsyncResults;
import io.supervised.engine.child.mailbox.CallCompletion;
import io.supervised.engine.child.mailbox.Callee;
import io.supervised.engine.child.mailbox.CallerThread;
import io.supervised.engine.child.mailbox.Delivery;
import io.supervised.engine.child.mailbox.Delivery.Background;
import io.supervised.engine.child.mailbox.Mailbox;
import io.supervised.engine.child.mailbox.Refusal;
import io.supervised.engine.child.mailbox.RunningCalls;
import io.supervised.engine.child.mailbox.RunningCalls.Running;
import io.supervised.engine.child.metrics.RecentCalls;
import io.supervised.engine.child.state.StateRules;
import io.supervised.engine.child.state.WriteOutcome;
import io.supervised.engine.metrics.LatencyHistogram;
import io.supervised.spi.Superseded;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Queues and runs the calls of one activation. Thread-safe. */
public final class ChildCalls implements Callee, CommitContext.Turn {

  /** A waiting call takes a thread, and keeps its own child active. */
  private static final Duration MAX_WAIT_FOR_ROOM = Duration.ofSeconds(2);

  private final LiveChild child;
  private final ChildHost host;
  private final LogContext log;
  private final Creation creation;
  private final Mailbox mailbox;
  private final @Nullable Superseded superseded;
  private final RunningCalls running = new RunningCalls();
  private final AsyncResults results = new AsyncResults();
  private final @Nullable RecentCalls recent; // if they are counted

  private volatile long lastUse; // when the last use began, or the activation
  private volatile boolean called;
  private volatile boolean awaited;
  private volatile @Nullable Slot slot; // of the background work that has the turn
  private boolean mayHoldReply; // of the call that has the turn
  private boolean slotOutlastsThread;
  private @Nullable CompletionStage<WriteOutcome> writeInSlot;
  private String stageMethod = "?"; // the last one that returned a stage in its turn

  /** Creates an empty mailbox for the activation. */
  ChildCalls(LiveChild child, ChildHost host, LogContext log, Creation creation) {
    this.child = child;
    this.host = host;
    this.log = log;
    this.creation = creation;
    this.superseded = child.bean().type().getAnnotation(Superseded.class);
    this.lastUse = host.timerClock().nanoTime();
    this.recent = host.countsCalls() ? host.metrics().newActivation(child.bean().name()) : null;
    this.mailbox = new Mailbox(host.mailboxCapacity(), host.threads().calls(), this::dispatch);
  }

  Mailbox mailbox() {
    return mailbox;
  }

  @Override
  public SupervisedBean bean() {
    return child.bean();
  }

  @Override
  public int waiting() {
    return mailbox.waiting();
  }

  @Override
  public boolean markCalled() {
    if (called) {
      return false;
    }
    called = true;
    return true;
  }

  void markAwaited() {
    awaited = true;
  }

  /** Whether a call has asked for the child while it was not running. */
  public boolean isAwaited() {
    return awaited;
  }

  @Override
  public void removeAnswered() {
    mailbox.removeAnswered();
  }

  @Override
  public void enqueue(Delivery call) {
    mailbox.add(call);
  }

  @Override
  public @Nullable CompletionStage<String> request(String text) {
    for (ActivationPart.Factory<?> feature : host.partFactories()) {
      CompletionStage<String> answer = feature.request(child, text);
      if (answer != null) {
        return answer;
      }
    }
    return null;
  }

  @Override
  public boolean performNow(Delivery call) {
    boolean concurrent = call.isConcurrent();
    // An instance that appears after the check could not have declined the thread.
    if (child.callable() == null
        || !acceptsThisThread()
        || !(concurrent ? mailbox.enterConcurrent() : mailbox.enter())) {
      return false;
    }
    try {
      handle(call, false);
    } finally {
      if (concurrent) {
        mailbox.leaveConcurrent();
      } else {
        mailbox.leave();
      }
    }
    return true;
  }

  @Override
  public boolean acceptsThisThread() {
    Instance instance = child.callable();
    return instance == null
        || (!InterruptibleWork.isLimitedOnThisThread() && instance.mayRunOnThisThread());
  }

  private void dispatch(Delivery call) {
    CallerThread caller = call.callerThread();
    Background kind = call.background();
    if (call instanceof SlotRequest.Granted granted) {
      handleInSlot(granted.work(), granted.slot());
      granted.request().submit();
    } else if (kind != null) {
      handleOrSetAside(call, kind);
    } else if (caller == null || caller.hasDeclined()) {
      handle(call, true);
    } else if (caller.isGone()) {
      call.refuse(Refusal.EXPIRED); // its caller no longer waits
    } else if (canRunOnCallerThread(call)) {
      handle(call, false);
    } else {
      caller.decline();
    }
  }

  private void handleOrSetAside(Delivery work, Background kind) {
    BackgroundSlots slots = host.threads().background();
    Lane lane = kind == Background.TIMER
        ? new Lane(bean().type(), Integer.MAX_VALUE)
        : host.deliveries().laneOf(bean());
    Slot free = slots.tryAcquire(lane);
    if (free != null) {
      handleInSlot(work, free);
    } else if (mailbox.setAside(work)) {
      work.markSetAside();
      new SlotRequest(mailbox, kind, slots, lane).submit();
    } else {
      work.refuse(Refusal.NOT_HERE);
    }
  }

  private void handleInSlot(Delivery work, Slot taken) {
    slot = taken;
    slotOutlastsThread = false;
    handle(work, true);
    CompletionStage<WriteOutcome> write = writeInSlot;
    writeInSlot = null;
    if (slotOutlastsThread) {
      return;
    } else if (write == null) {
      releaseSlot();
    } else {
      // The slot lasts until the write ends, or the writes of a burst would delay all calls.
      slot = null;
      var _ = write.whenComplete((outcome, failure) -> taken.release());
    }
  }

  private void releaseSlot() {
    Slot taken = slot;
    if (taken != null) {
      slot = null;
      taken.release();
    }
  }

  private boolean canRunOnCallerThread(Delivery call) {
    if (call.identity() != null && child.bean().state().isEmpty()) {
      return false; // it would join the caller's transaction, which can roll back after the receipt
    }
    try {
      return acceptsThisThread();
    } catch (RuntimeException unknown) {
      return false; // the mailbox's handler must not throw
    }
  }

  /** Never throws, or the mailbox would stall. */
  private void handle(Delivery call, boolean onNodeThread) {
    try {
      if (lacksRoom(call)) {
        if (call.isDirect()) {
          call.refuse(Refusal.NOT_HERE); // only the queued call knows its deadline
          return;
        }
        awaitRoom(call);
      }
      performOrRefuse(call, onNodeThread);
    } catch (RuntimeException | Error failed) {
      ChildLog.LOG.callBroken(child.plan().name(), failed);
    }
  }

  /** The call of a unit does not wait, because its locks keep other children from being passivated. */
  private boolean lacksRoom(Delivery call) {
    return host.room().isOverdrawn()
        && bean().passivates()
        && call.joins() == null
        && isWriting(call);
  }

  private void awaitRoom(Delivery call) {
    Duration wait = call.timeLeft()
        .map(left -> left.dividedBy(2))
        .filter(half -> half.compareTo(MAX_WAIT_FOR_ROOM) < 0)
        .orElse(MAX_WAIT_FOR_ROOM);
    Waits.untilInterrupted(() -> host.room().awaitPassivation(wait));
  }

  private boolean isWriting(Delivery call) {
    return call.method()
        .filter(method -> !host.modes(bean().type()).of(method).readOnly())
        .isPresent();
  }

  private void performOrRefuse(Delivery call, boolean onNodeThread) {
    Instance instance = child.callable();
    if (call instanceof CallCompletion completion) {
      completion.commit().run();
    } else if (instance == null) {
      call.refuse(Refusal.NOT_HERE);
    } else if (waitsForTermination(call) || child.life().waitsForSuccession(call)) {
      // A unit must not wait with its locks, which the last messages of the child may need.
      call.refuse(call.joins() == null ? Refusal.NOT_HERE : Refusal.CONFLICT);
    } else if (!child.hasRunPermit()) {
      // Invariant S2: another node may already run the child.
      call.refuse(Refusal.NO_LEASE);
    } else if (isLeftToEarlierRelease(call)) {
      // The next activation could not continue an attempt that has already locked this one.
      call.refuse(
          call.joins() != null && child.committing().isLocked()
              ? Refusal.CONFLICT
              : Refusal.NOT_HERE);
    } else if (host.isStoreRefusing() && needsStore(call)) {
      call.refuse(Refusal.NO_STORE);
    } else if (creation.refuses(call)) {
      call.refuse(Refusal.NO_SUCH_CHILD);
    } else if (call.countsAsUse()
        && !child.life().recordUse()
        && (call.hasCaller() || child.life().hasNothingToRetain())) {
      call.refuse(Refusal.NOT_HERE); // a caller sends it again, whereas a timer would be lost
    } else {
      perform(call, instance, onNodeThread);
    }
  }

  private boolean isLeftToEarlierRelease(Delivery call) {
    return superseded != null
        && call.isForBean()
        && host.rollout()
            .leavesToEarlierRelease(child.plan().name(), bean().name(), superseded.level());
  }

  private boolean waitsForTermination(Delivery call) {
    return child.isTerminating()
        && call.hasCaller()
        && !child.committing().isLocked()
        && child.life().postpones(call);
  }

  private boolean needsStore(Delivery call) {
    if (call.identity() != null) {
      return call.identity().leavesReceipt();
    }
    return child.bean().state().filter(StateRules::replicatesEachCall).isPresent()
        && isWriting(call);
  }

  private void perform(Delivery call, Instance instance, boolean onNodeThread) {
    InterruptibleWork work = onNodeThread ? workOf(call) : null;
    Running runningCall = running.begin(call, work);
    host.markCallStarted(); // in this order: a concurrent scan sees the call or the flag
    if (call.countsAsUse() && (call.hasCaller() || !creation.isPending())) {
      lastUse = host.timerClock().nanoTime();
    }
    if (!call.isConcurrent()) {
      mayHoldReply = call.acceptsHeldReply();
    }
    LogContext before = log.enter();
    if (work != null) {
      work.enter();
    }
    try {
      if (child.hasLostLease()) { // only now, or the call could miss its interrupt
        call.refuse(Refusal.NO_LEASE);
      } else {
        call.perform(new FilteredInstance(child, host.filters(), call, instance));
      }
    } finally {
      if (work != null) {
        work.leave();
      }
      LogContext.leave(before);
      running.end(runningCall);
    }
  }

  private InterruptibleWork workOf(Delivery call) {
    return call.background() == null
        ? InterruptibleWork.ofCall()
        : InterruptibleWork.inBackground(child);
  }

  /** {@linkplain Mailbox#lend Lends} the turn of the call on this thread, which does not count as stuck meanwhile. */
  public boolean lendTurn(long pauseNanos, Predicate<UnitId> preferred, long limitNanos) {
    boolean holds = mayHoldReply;
    Runnable resume = running.suspend();
    try {
      return mailbox.lend(pauseNanos, preferred, limitNanos);
    } finally {
      resume.run();
      mayHoldReply = holds;
    }
  }

  /** Applies the {@link StageDeadline} to the result that a method has just returned on this thread. */
  @Nullable
  Object limitStage(Method method, CallMode mode, @Nullable Object result) {
    if (!(result instanceof CompletionStage<?> stage)) {
      return result;
    } else if (!mode.concurrent()) {
      stageMethod = method.getName();
    }
    Delivery call = mode.atomic() && !mode.unit() ? running.current().orElse(null) : null;
    return call == null
        ? stage
        : new StageDeadline(child, host.threads(), method, mode).limit(stage, call);
  }

  @Override
  public Executor extendTurn() {
    // A pending stage takes no thread, so it counts only towards a limit that the bean has set.
    slotOutlastsThread = host.deliveries().laneOf(bean()).limit() < Integer.MAX_VALUE;
    mailbox.extendTurn();
    Running waiting =
        running.beginWait(stageMethod); // so that a stage that never completes is found
    return task -> host.threads().callbacks().execute(() -> {
      try {
        child.runInContext(task);
      } finally {
        running.end(waiting);
        releaseSlot();
        mailbox.endTurn();
      }
    });
  }

  @Override
  public void complete(Runnable completion, boolean concurrent) {
    Runnable commit = () -> child.runInContext(completion);
    if (concurrent) {
      host.threads().callbacks().execute(commit);
    } else {
      mailbox.add(new CallCompletion(commit, () -> completeLater(completion)));
    }
  }

  @Override
  public boolean mayHoldReply() {
    return mayHoldReply;
  }

  @Override
  public Executor replyExecutor(boolean keepTurn, boolean plain) {
    if (keepTurn) {
      mailbox.extendTurn();
    } else {
      results.countHeld(1); // nothing else makes a stop wait for this reply
    }
    return reply -> {
      Runnable last = () -> {
        try {
          reply.run();
        } finally {
          if (keepTurn) {
            mailbox.endTurn();
          } else {
            results.countHeld(-1);
          }
        }
      };
      if (!(plain && Batch.runAtEnd(last))) {
        host.threads().callbacks().execute(last);
      }
    };
  }

  /** If the node has stopped, the call has already failed with an unknown outcome. */
  private void completeLater(Runnable completion) {
    var _ = host.threads().trySchedule(() -> complete(completion, false), Backoff.BUSY.millis());
  }

  /** Whether a returned stage is pending, other than that of the call which has the turn. */
  boolean hasStagesOutsideTurn() {
    return results.count() > (mailbox.isTurnExtended() ? 1 : 0);
  }

  /** When the child was last used, by {@code TimerClock.nanoTime}; empty while work is in progress. */
  OptionalLong idleSince() {
    return isBusyFor(0) ? OptionalLong.empty() : OptionalLong.of(lastUse);
  }

  CallWatchdog watchdog() {
    return new CallWatchdog(child, host.failures());
  }

  // ---- statistics

  /** Records the duration of a call, if calls are counted. */
  @Nullable
  Object measure(Invocation call, CallFilter.Next next)
      throws IllegalAccessException, InvocationTargetException {
    return recent == null
        ? next.invoke(call)
        : ObservedInstance.observe(
            recent, (method, arguments) -> next.invoke(call), call.method(), call.arguments());
  }

  @Override
  public void commitBegan(CallMode mode, CompletionStage<WriteOutcome> write) {
    if (slot != null && !mode.concurrent()) {
      writeInSlot = write;
    }
    RecentCalls counted = recent;
    if (counted != null
        && !(mode.pipelined() || mode.unit() || mode.concurrent())
        && waiting() > 0) {
      long begun = System.nanoTime();
      var _ = write.thenRun(() -> counted.addCommitWait(begun, System.nanoTime()));
    }
  }

  /** The share of the last minute in which calls have waited for commits that pipelining would overlap. */
  double commitWait(long now) {
    boolean eachCall = bean().state().filter(StateRules::replicatesEachCall).isPresent();
    return recent != null && eachCall ? recent.commitWait(now) : 0;
  }

  /** Notes a pending result, and returns it. The {@link #replyExecutor} accounts for a {@link HeldReply}. */
  @Nullable
  Object track(@Nullable Object result) {
    if (result instanceof CompletionStage<?> stage && !(result instanceof HeldReply)) {
      results.add(stage);
    }
    return result;
  }

  /** The latencies of the last minute; empty if calls are not counted. */
  LatencyHistogram latencies(long now) {
    return recent == null ? LatencyHistogram.EMPTY : recent.latencies(now);
  }

  // ---- moves

  /** Whether a call or a scheduled task has been running for at least the given time. */
  boolean isBusyFor(long nanos) {
    return results.hasPendingFor(nanos)
        || (nanos == 0 ? mailbox.isBusy() : running.hasRunningFor(nanos));
  }

  // ---- at the end

  /** Whether a running call, a returned stage or a held reply has been unanswered for at least the given time. */
  boolean owesReplyFor(long nanos) {
    return running.hasRunningFor(nanos)
        || results.hasPendingFor(nanos)
        || results.holdsRepliesFor(nanos);
  }

  /** Waits for the running calls, and for returned stages for as long as the condition holds. */
  void awaitEnd(BooleanSupplier awaitStages) throws InterruptedException {
    mailbox.awaitIdle();
    results.await(awaitStages);
    mailbox.awaitIdle();
  }

  /** The running calls, for their interrupts. */
  RunningCalls running() {
    return running;
  }

  /** Leaves the calls that still run to the host, because the activation ends without them. */
  void abandonRunning() {
    releaseSlot();
    host.abandonedCalls().add(child.plan().name(), running);
  }

  /** The thread of any running call, or null. */
  @Nullable
  Thread thread() {
    Thread[] one = {null};
    running.forEach(call -> one[0] = call.thread());
    return one[0];
  }

  /** The instance as one delivery sees it. */
  private record FilteredInstance(
      LiveChild child, CallFilters filters, Delivery delivery, Instance instance)
      implements ForwardingInstance {

    @Override
    public @Nullable Object invoke(Method method, @Nullable Object[] arguments)
        throws IllegalAccessException, InvocationTargetException {
      return filters.invoke(new Invocation(child, delivery, method, arguments));
    }

    @Override
    public void run(Runnable task) {
      child.committing().run(task);
    }
  }
}
