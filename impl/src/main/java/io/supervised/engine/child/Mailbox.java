package io.supervised.engine.child;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The calls of one activation: one at a time, in the order in which they came, and beside that those that are concurrent; at most
 * {@code capacity} of them waiting or running beside.
 *
 * <p>While calls wait, one thread of the executor works them off. Who finds the mailbox idle may {@link #enter} it instead, and
 * make a call in a thread of its own. While it is on {@link #hold}, all that comes waits. Thread-safe.
 */
final class Mailbox {

  /** Stands for a queue that nothing was ever put in, as those of most children. */
  private static final Deque<Delivery> NEVER_USED = new ArrayDeque<>(0);

  private final int capacity;
  private final Executor executor;
  private final Consumer<Delivery> handler;
  private Deque<Delivery> waiting = NEVER_USED;
  private Deque<Delivery> later = NEVER_USED; // waits for the end of a hold
  private boolean busy;
  private int beside; // running at the same time
  private boolean held;
  private boolean ending;
  private boolean closed;
  private boolean extended; // the turn outlasts the thread that began it
  private boolean parked; // and that thread has left

  /** A mailbox that is open; {@code handler} performs or refuses a delivery, and throws nothing. */
  Mailbox(int capacity, Executor executor, Consumer<Delivery> handler) {
    this.capacity = capacity;
    this.executor = executor;
    this.handler = handler;
  }

  /** Takes a call in, or refuses it at once. */
  void add(Delivery delivery) {
    Refusal refusal = delivery.isConcurrent() ? startBeside(delivery) : queue(delivery);
    if (refusal != null) {
      delivery.refuse(refusal);
    }
  }

  private @Nullable Refusal startBeside(Delivery delivery) {
    synchronized (this) {
      if (closed) {
        return Refusal.NOT_HERE;
      }
      if (isFull()) {
        return Refusal.OVERLOADED;
      }
      if (isHeld()) {
        keepForLater(delivery);
        return null;
      }
      beside++;
    }
    CallerThread caller = delivery.callerThread();
    if (caller != null && caller.offer(() -> runBesideAsCaller(delivery, caller))) {
      return null;
    }
    try {
      executor.execute(() -> {
        handler.accept(delivery);
        leaveBeside();
      });
      return null;
    } catch (RejectedExecutionException | OutOfMemoryError noThread) {
      leaveBeside();
      return Refusal.OVERLOADED;
    }
  }

  private void runBesideAsCaller(Delivery delivery, CallerThread caller) {
    try {
      handler.accept(delivery);
    } finally {
      leaveBeside();
    }
    if (caller.hasDeclined()) {
      add(delivery);
    }
  }

  private void line(Delivery delivery) {
    if (waiting == NEVER_USED) {
      waiting = new ArrayDeque<>(1);
    }
    waiting.add(delivery);
  }

  private boolean keepForLater(Delivery delivery) {
    if (later == NEVER_USED) {
      later = new ArrayDeque<>(1);
    }
    return later.add(delivery);
  }

  private boolean isFull() {
    return waiting.size() + later.size() + beside >= capacity;
  }

  private @Nullable Refusal queue(Delivery delivery) {
    boolean idle;
    boolean refusable = !(delivery instanceof CallCompletion);
    synchronized (this) {
      if (closed && refusable) {
        return Refusal.NOT_HERE;
      }
      if (isFull() && refusable) {
        return Refusal.OVERLOADED;
      }
      if (isHeld() && !delivery.endsCall()) {
        keepForLater(delivery);
        return null;
      }
      line(delivery);
      idle = !busy;
      busy = true;
    }
    if (idle) {
      workOff();
    }
    return null;
  }

  private boolean isHeld() {
    return held || ending;
  }

  /** Nothing begins from now on but what ends a call that runs. */
  synchronized void hold() {
    held = true;
    holdBack();
  }

  /** The same since the child is about to end: a {@link #goOn} of somebody else does not change that. */
  synchronized void holdForEnd() {
    ending = true;
    holdBack();
  }

  private void holdBack() {
    waiting.removeIf(delivery -> !delivery.endsCall() && keepForLater(delivery));
  }

  /** What waits may begin. */
  void goOn() {
    release(() -> held = false);
  }

  /** The child does not end after all. */
  void goOnInstead() {
    release(() -> ending = false);
  }

  private void release(Runnable change) {
    List<Delivery> concurrent = new ArrayList<>();
    boolean idle;
    synchronized (this) {
      change.run();
      if (isHeld()) {
        return;
      }
      later.removeIf(delivery -> delivery.isConcurrent() && concurrent.add(delivery));
      later.forEach(this::line);
      later.clear();
      idle = !busy && !waiting.isEmpty();
      busy |= idle;
    }
    concurrent.forEach(this::add);
    if (idle) {
      workOff();
    }
  }

  /** Makes the caller the one whose call runs, if the mailbox is idle; it must {@link #leave} afterwards. */
  synchronized boolean enter() {
    if (closed || busy || isHeld()) {
      return false;
    }
    busy = true;
    return true;
  }

  void leave() {
    if (!rest()) {
      workOff();
    }
  }

  /** Called by the running call: the next one begins only after {@link #endTurn}. */
  synchronized void extendTurn() {
    extended = true;
  }

  synchronized boolean isTurnExtended() {
    return extended;
  }

  void endTurn() {
    synchronized (this) {
      extended = false;
      if (!parked) {
        return;
      }
      parked = false;
    }
    leave();
  }

  /** Lets the caller's concurrent call run; it must {@link #leaveBeside} afterwards. */
  synchronized boolean enterBeside() {
    if (closed || isHeld() || isFull()) {
      return false;
    }
    beside++;
    return true;
  }

  synchronized void leaveBeside() {
    beside--;
    notifyAll();
  }

  /** Whether a call runs, or is about to. */
  synchronized boolean isBusy() {
    return busy || beside > 0;
  }

  /** Takes no more, and gives away what waits and suits the next instance. */
  synchronized List<Delivery> bequeath() {
    closed = true;
    List<Delivery> left = new ArrayList<>();
    waiting.removeIf(call -> call.suitsNextInstance() && left.add(call));
    later.removeIf(call -> call.suitsNextInstance() && left.add(call));
    return left;
  }

  /** Takes what has waited for this instance, without running it yet; false if the mailbox is closed. */
  synchronized boolean inherit(List<Delivery> calls) {
    if (!closed) {
      calls.forEach(isHeld() ? this::keepForLater : this::line);
    }
    return !closed;
  }

  /** Refuses what waits and what comes from now on. What runs goes on. */
  void close() {
    synchronized (this) {
      closed = true;
    }
    refuseAll(Refusal.NOT_HERE);
  }

  /** How many have to wait. */
  synchronized int waiting() {
    return waiting.size() + later.size();
  }

  /** Waits until nothing runs, after {@link #close}. */
  synchronized void awaitIdle() throws InterruptedException {
    while (isBusy()) {
      wait();
    }
  }

  private void workOff() {
    while (!passToCaller() && !handOver()) {
      refuseAll(Refusal.OVERLOADED);
      if (rest()) {
        return;
      }
    }
  }

  /** Passes the turn directly to the caller of the next call, if it runs that call itself. */
  private synchronized boolean passToCaller() {
    Delivery next = waiting.peek();
    if (next == null) {
      return false;
    }
    CallerThread caller = next.callerThread();
    if (caller == null || !caller.offer(() -> runAsCaller(next, caller))) {
      return false;
    }
    waiting.remove();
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

  private boolean handOver() {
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
    return rest() || passToCaller() ? null : waiting.poll();
  }

  /** Whether the thread may leave, because the turn was extended or nothing waits. */
  private synchronized boolean rest() {
    if (extended) {
      parked = true;
      return true;
    }
    if (!waiting.isEmpty()) {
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
      refused.addAll(later);
      waiting.clear();
      later.clear();
    }
    refused.forEach(delivery -> delivery.refuse(reason));
  }
}
