package io.supervised.engine.child.mailbox;

import io.supervised.engine.base.thread.TaskClock;
import io.supervised.engine.child.ledger.JoinedCall;
import io.supervised.engine.child.ledger.UnitId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Runs the calls of one activation one at a time in arrival order, and concurrent calls alongside them. At most {@code capacity} calls are
 * queued or running concurrently. When a call ends, the reads that are waiting {@linkplain Delivery#passesWrites pass}
 * the writes ahead of them.
 *
 * <p>While calls are queued, one thread of the executor drains them. A caller that finds the mailbox idle may {@link #enter} it instead,
 * and run the call on its own thread. While the mailbox is on {@link #hold}, new calls wait. While a unit of work has {@linkplain #reserve reserved} it, only the calls of that unit run. Thread-safe.
 */
public final class Mailbox {

  /** Shared placeholder for a queue that has never been used, which is the case for most children. */
  private static final Deque<Delivery> NEVER_USED = new ArrayDeque<>(0);

  /** Bounds how long a lender overlooks that the mailbox has closed. */
  private static final long LOAN_CHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

  private static final int UNCOUNTED = -1;

  private final int capacity;
  private final Executor executor;
  private final Consumer<Delivery> handler;
  private Deque<Delivery> waiting = NEVER_USED;
  private Deque<Delivery> deferred = NEVER_USED; // waits for the end of a hold
  private Deque<Delivery> aside = NEVER_USED; // waits for a background slot
  private @Nullable Delivery exempt; // from the hold
  private int readWindow; // how many of the waiting calls were there when the last write ended
  private boolean joinedMayWait; // spares the other mailboxes the search
  private boolean busy;
  private int runningConcurrent; // running concurrent calls
  private boolean held;
  private boolean stopping;
  private boolean closed;
  private boolean extended; // the turn outlasts the thread that began it
  private boolean parked; // and that thread has left
  private @Nullable Reservation reservation;

  /** The units that may use the turn while its owner {@linkplain #lend lends} it; otherwise null. */
  private @Nullable Predicate<UnitId> loan;

  /** Creates an open mailbox; {@code handler} performs or refuses a delivery, and must not throw. */
  public Mailbox(int capacity, Executor executor, Consumer<Delivery> handler) {
    this.capacity = capacity;
    this.executor = executor;
    this.handler = handler;
  }

  /** Accepts a call, or refuses it immediately. */
  public void add(Delivery delivery) {
    Refusal refusal = delivery.isConcurrent() ? startConcurrent(delivery) : enqueue(delivery);
    if (refusal != null) {
      delivery.refuse(refusal);
    }
  }

  private @Nullable Refusal startConcurrent(Delivery delivery) {
    synchronized (this) {
      if (closed) {
        return Refusal.NOT_HERE;
      }
      if (isFull()) {
        return Refusal.OVERLOADED;
      }
      if (isHeld() || reservation != null) {
        defer(delivery);
        return null;
      }
      runningConcurrent++;
    }
    CallerThread caller = delivery.callerThread();
    if (caller != null && caller.offer(() -> runConcurrentAsCaller(delivery, caller))) {
      return null;
    }
    try {
      executor.execute(() -> {
        handler.accept(delivery);
        leaveConcurrent();
      });
      return null;
    } catch (RejectedExecutionException | OutOfMemoryError noThread) {
      leaveConcurrent();
      return Refusal.OVERLOADED;
    }
  }

  private void runConcurrentAsCaller(Delivery delivery, CallerThread caller) {
    try {
      handler.accept(delivery);
    } finally {
      leaveConcurrent();
    }
    if (caller.hasDeclined()) {
      add(delivery);
    }
  }

  @SuppressWarnings("ReferenceEquality")
  private void append(Delivery delivery) {
    if (waiting == NEVER_USED) {
      waiting = new ArrayDeque<>(1);
    }
    joinedMayWait = delivery.joins() != null || (joinedMayWait && !waiting.isEmpty());
    waiting.add(delivery);
  }

  @SuppressWarnings("ReferenceEquality")
  private boolean defer(Delivery delivery) {
    if (deferred == NEVER_USED) {
      deferred = new ArrayDeque<>(1);
    }
    return deferred.add(delivery);
  }

  private boolean isFull() {
    return waiting.size() + deferred.size() + runningConcurrent >= capacity;
  }

  private @Nullable Refusal enqueue(Delivery delivery) {
    boolean idle;
    boolean refusable = !(delivery instanceof CallCompletion);
    synchronized (this) {
      if (closed && refusable) {
        return Refusal.NOT_HERE;
      }
      if (reservation != null && reservation.refuses(delivery)) {
        return Refusal.CONFLICT;
      }
      // The calls that fill the mailbox may be waiting for the unit that holds it.
      if (isFull()
          && refusable
          && !delivery.settlesUnit()
          && (reservation == null || !reservation.admits(delivery))) {
        // Invariant S8: the mailbox is bounded.
        return Refusal.OVERLOADED;
      }
      if (isHeld() && !delivery.endsCall()) {
        defer(delivery);
      } else {
        append(delivery);
      }
      idle = claimTurn();
    }
    if (idle) {
      scheduleDrain();
    }
    return null;
  }

  /** Takes the turn for the next delivery, if the turn is free and a delivery may run. */
  private boolean claimTurn() {
    boolean claimed = !busy && peek() != null;
    busy |= claimed;
    return claimed;
  }

  /** The next delivery that may run. A unit is exempt from a hold, which may be waiting for its end. */
  private @Nullable Delivery peek() {
    Predicate<UnitId> only = reservation != null ? reservation::admits : loan;
    if (only == null) {
      return exempt != null && waiting.isEmpty() && !stopping && deferred.contains(exempt)
          ? exempt
          : joinedMayWait ? oldestJoinedOrFirst() : waiting.peek();
    }
    Delivery first = firstAdmitted(waiting, only);
    return first != null ? first : firstAdmitted(deferred, only);
  }

  /** A joined call passes the calls that yield to it, because its unit keeps other entities locked while it waits. */
  private @Nullable Delivery oldestJoinedOrFirst() {
    Delivery next = waiting.peek();
    UnitId oldest = null;
    for (Delivery each : waiting) {
      JoinedCall joined = each.joins();
      if (joined != null
          && !joined.opens()
          && !each.keepsItsPlace()
          && (oldest == null || joined.id().precedes(oldest))) {
        next = each;
        oldest = joined.id();
      }
      if (!each.yieldsToUnits()) {
        return next;
      }
    }
    joinedMayWait = oldest != null;
    return next;
  }

  private @Nullable Delivery firstAdmitted(Deque<Delivery> queue, Predicate<UnitId> only) {
    for (Delivery each : queue) {
      JoinedCall joined = each.joins();
      if (each.settlesUnit()
          || each instanceof CallCompletion
          || (joined != null && only.test(joined.id()))
          || (reservation == null && each.overtakesLender())) {
        return each;
      }
    }
    return null;
  }

  /** Moves the next read to the front. One that has arrived after the last write waits, so that no write starves. */
  private void advanceRead() {
    if (readWindow == UNCOUNTED) {
      readWindow = waiting.size();
    }
    if (readWindow < 2 || reservation != null || loan != null) {
      return;
    }
    int left = readWindow;
    for (Delivery each : waiting) {
      if (each.passesWrites()) {
        waiting.remove(each);
        waiting.addFirst(each);
        return;
      } else if (--left == 0 || !each.yieldsToReads()) {
        break;
      }
    }
    readWindow = 0;
  }

  private void remove(Delivery next) {
    readWindow =
        next.passesWrites() || next.settlesUnit() ? Math.max(0, readWindow - 1) : UNCOUNTED;
    if (!waiting.remove(next)) {
      deferred.remove(next);
    }
  }

  /** Called in the turn, or before the first call: admits only the calls of a unit until {@link #cancelReservation}. */
  public void reserve(Reservation unit) {
    List<Delivery> refused = new ArrayList<>(0);
    synchronized (this) {
      reservation = unit;
      waiting.removeIf(call -> unit.refuses(call) && refused.add(call));
      deferred.removeIf(call -> unit.refuses(call) && refused.add(call));
    }
    refused.forEach(call -> call.refuse(Refusal.CONFLICT));
  }

  /** Null unless a unit holds the mailbox. */
  public synchronized @Nullable Reservation reservation() {
    return reservation == null || loan == null
        ? reservation
        : new Reservation(
            reservation.holder(), reservation.admitsHolder(), reservation.admitsHolder());
  }

  /** Called in the turn. */
  public void cancelReservation() {
    release(() -> reservation = null);
  }

  /**
   * Lets other units use the turn of the running call, which keeps its place ahead of all other calls. Blocks until the call has the turn again.
   *
   * @param pauseNanos for how long any unit may begin
   * @param preferred the units that may begin after that time too
   * @param limitNanos for how long the call waits for the end of a unit
   * @return false if the call must end without using the instance, because a unit still holds it or the mailbox is closed
   */
  public boolean lend(long pauseNanos, Predicate<UnitId> preferred, long limitNanos) {
    long start = TaskClock.current().nanoTime();
    synchronized (this) {
      loan = any -> true;
    }
    leave();
    synchronized (this) {
      boolean interrupted = await(() -> closed, start + pauseNanos);
      loan = preferred;
      interrupted =
          interrupted || await(() -> closed || (!busy && reservation == null), start + limitNanos);
      loan = none -> false;
      while (busy) {
        interrupted |= await(() -> !busy, TaskClock.current().nanoTime() + LOAN_CHECK_NANOS);
      }
      loan = null;
      busy = true;
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
      return reservation == null && !closed && !interrupted;
    }
  }

  /** Waits for a condition or a time, and returns whether the thread was interrupted. */
  private synchronized boolean await(BooleanSupplier condition, long until) {
    try {
      while (!condition.getAsBoolean() && until - TaskClock.current().nanoTime() > 0) {
        TaskClock.current()
            .timedWait(this, Math.min(until - TaskClock.current().nanoTime(), LOAN_CHECK_NANOS));
      }
      return false;
    } catch (InterruptedException stop) {
      return true;
    }
  }

  private boolean isHeld() {
    return held || stopping;
  }

  /** Holds all deliveries except those that complete a running call. */
  public synchronized void hold() {
    held = true;
    deferWaiting();
  }

  /** The deliveries that wait for the end of a hold, in their order. */
  public synchronized List<Delivery> held() {
    return List.copyOf(deferred);
  }

  /** Gives the next turn to one of the {@link #held} deliveries. */
  public void admit(Delivery delivery) {
    synchronized (this) {
      exempt = delivery;
      if (!claimTurn()) {
        return;
      }
    }
    scheduleDrain();
  }

  /** Holds deliveries because the child is about to stop. A {@link #resume} for another hold does not release them. */
  public synchronized void holdForStop() {
    stopping = true;
    deferWaiting();
  }

  private void deferWaiting() {
    waiting.removeIf(delivery -> !delivery.endsCall() && defer(delivery));
  }

  /** Ends a {@code hold}, so that the held calls can start. */
  public void resume() {
    release(() -> held = false);
  }

  /** Ends a {@code holdForStop}, because the stop was cancelled. */
  public void cancelStop() {
    release(() -> stopping = false);
  }

  private void release(Runnable change) {
    List<Delivery> concurrent = new ArrayList<>();
    boolean idle;
    synchronized (this) {
      change.run();
      if (isHeld()) {
        return;
      }
      deferred.removeIf(delivery -> delivery.isConcurrent() && concurrent.add(delivery));
      deferred.forEach(this::append);
      deferred.clear();
      idle = claimTurn();
    }
    concurrent.forEach(this::add);
    if (idle) {
      scheduleDrain();
    }
  }

  /** Gives the caller the turn if the mailbox is idle; it must {@link #leave} afterwards. */
  public synchronized boolean enter() {
    if (!isFree()) {
      return false;
    }
    busy = true;
    readWindow = UNCOUNTED;
    return true;
  }

  /** Whether a new call would get the turn at once. */
  public synchronized boolean isFree() {
    return !(closed || busy || isHeld() || reservation != null || loan != null);
  }

  /** As {@link #enter}, for a step that {@linkplain Delivery#settlesUnit settles a unit}. */
  public synchronized boolean enterToSettle() {
    boolean free = !closed && !busy;
    busy |= free;
    return free;
  }

  /** Takes the turn if nothing runs, even during a hold, so that nothing begins until {@link #leave}. */
  public synchronized boolean pauseIfIdle() {
    boolean idle = !isBusy();
    busy |= idle;
    return idle;
  }

  public void leave() {
    if (!tryReleaseThread()) {
      scheduleDrain();
    }
  }

  /** Called by the running call: the next one begins only after {@link #endTurn}. */
  public synchronized void extendTurn() {
    extended = true;
  }

  public synchronized boolean isTurnExtended() {
    return extended;
  }

  public void endTurn() {
    synchronized (this) {
      extended = false;
      if (!parked) {
        return;
      }
      parked = false;
    }
    leave();
  }

  /** Lets the caller's concurrent call run; it must {@link #leaveConcurrent} afterwards. */
  public synchronized boolean enterConcurrent() {
    if (closed || isHeld() || isFull() || reservation != null) {
      return false;
    }
    runningConcurrent++;
    return true;
  }

  public synchronized void leaveConcurrent() {
    runningConcurrent--;
    notifyAll();
  }

  /** Whether a call runs, or is about to. */
  public synchronized boolean isBusy() {
    return busy || runningConcurrent > 0 || loan != null;
  }

  /** Closes the mailbox, and removes and returns the queued calls that the next instance can run. */
  public synchronized List<Delivery> drainForSuccessor() {
    closed = true;
    List<Delivery> drained = new ArrayList<>();
    waiting.removeIf(call -> call.canRunOnNextInstance() && drained.add(call));
    deferred.removeIf(call -> call.canRunOnNextInstance() && drained.add(call));
    return drained;
  }

  /** Queues the calls that have waited for this instance, without running them yet; false if the mailbox is closed. */
  public synchronized boolean acceptFromPredecessor(List<Delivery> calls) {
    if (!closed) {
      calls.forEach(isHeld() ? this::defer : this::append);
    }
    return !closed;
  }

  /** Refuses the queued calls and all later ones. Running calls continue. */
  public void close() {
    synchronized (this) {
      closed = true;
    }
    refuseAll(Refusal.NOT_HERE);
  }

  /** Keeps background work until {@link #takeAside}, while calls pass it; false if the mailbox is closed. */
  @SuppressWarnings("ReferenceEquality")
  public synchronized boolean setAside(Delivery work) {
    if (aside == NEVER_USED) {
      aside = new ArrayDeque<>(1);
    }
    return !closed && aside.add(work);
  }

  /** Removes the oldest work of a kind that was set aside. */
  public synchronized Optional<Delivery> takeAside(Delivery.Background kind) {
    Optional<Delivery> oldest =
        aside.stream().filter(work -> work.background() == kind).findFirst();
    oldest.ifPresent(aside::remove);
    return oldest;
  }

  public synchronized void removeAnswered() {
    List.of(waiting, deferred, aside).forEach(queue -> queue.removeIf(Delivery::isAnswered));
  }

  /** The number of queued and held calls. */
  public synchronized int waiting() {
    return waiting.size() + deferred.size() + aside.size();
  }

  /** Whether a call is queued, as opposed to background work. */
  public synchronized boolean hasWaitingCall() {
    return waiting.stream().anyMatch(each -> each.hasCaller() && each.background() == null);
  }

  /** Waits until nothing runs, after {@link #close}. */
  public synchronized void awaitIdle() throws InterruptedException {
    while (isBusy()) {
      TaskClock.current().await(this);
    }
  }

  private void scheduleDrain() {
    while (!passToCaller() && !submitDrain()) {
      refuseAll(Refusal.OVERLOADED);
      if (tryReleaseThread()) {
        return;
      }
    }
  }

  /** Passes the turn directly to the caller of the next call, if it runs that call itself. */
  private synchronized boolean passToCaller() {
    Delivery next = peek();
    if (next == null) {
      return false;
    }
    CallerThread caller = next.callerThread();
    if (caller == null || !caller.offer(() -> runAsCaller(next, caller))) {
      return false;
    }
    remove(next);
    return true;
  }

  private void runAsCaller(Delivery delivery, CallerThread caller) {
    try {
      handler.accept(delivery);
      if (caller.hasDeclined()) {
        synchronized (this) {
          waiting.addFirst(delivery);
        }
      }
    } finally {
      leave();
    }
  }

  private boolean submitDrain() {
    try {
      executor.execute(this::run);
      return true;
    } catch (RejectedExecutionException | OutOfMemoryError noThread) {
      return false;
    }
  }

  private void run() {
    for (Delivery next = next(); next != null; next = next()) {
      handler.accept(next);
    }
  }

  private synchronized @Nullable Delivery next() {
    Delivery next = tryReleaseThread() || passToCaller() ? null : peek();
    if (next != null) {
      remove(next);
    }
    return next;
  }

  /** Whether the thread may leave, because the turn was extended or nothing waits. */
  private synchronized boolean tryReleaseThread() {
    if (extended) {
      parked = true;
      return true;
    }
    advanceRead();
    if (peek() != null) {
      return false;
    }
    busy = false;
    notifyAll();
    return true;
  }

  private void refuseAll(Refusal reason) {
    List<Delivery> refused;
    synchronized (this) {
      refused = new ArrayList<>(waiting);
      refused.addAll(deferred);
      refused.addAll(aside);
      aside.clear();
      waiting.clear();
      deferred.clear();
    }
    refused.forEach(delivery -> delivery.refuse(reason));
  }
}
