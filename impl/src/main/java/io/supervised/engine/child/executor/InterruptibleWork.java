package io.supervised.engine.child.executor;

import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The application's code on one thread that the node may interrupt. It records the interrupts, because the code can clear
 * the flag of its thread, and must still not commit what it has left half done. Thread-safe.
 */
public final class InterruptibleWork {

  private static final ThreadLocal<@Nullable InterruptibleWork> CURRENT = new ThreadLocal<>();

  private final @Nullable Object child;
  private final @Nullable BooleanSupplier ended;
  private @Nullable InterruptibleWork outer;
  private int interrupts;

  private InterruptibleWork(@Nullable Object child, @Nullable BooleanSupplier ended) {
    this.child = child;
    this.ended = ended;
  }

  /** A call, whose caller gets the result if the method completes despite an interrupt. */
  public static InterruptibleWork ofCall() {
    return new InterruptibleWork(null, null);
  }

  /** A loop, timer, reminder or message of a child, which may save its progress after the interrupt of a stop. */
  public static InterruptibleWork inBackground(Object child) {
    return new InterruptibleWork(child, null);
  }

  /** Work of a child that has failed for good once the condition holds, as at a time limit. */
  public static InterruptibleWork until(Object child, BooleanSupplier ended) {
    return new InterruptibleWork(child, ended);
  }

  /** An observer of events, whose notification is void once the condition holds. It belongs to no child. */
  public static InterruptibleWork ofObserver(BooleanSupplier ended) {
    return new InterruptibleWork(null, ended);
  }

  /** The innermost work on this thread; null on a thread of the application. */
  public static @Nullable InterruptibleWork current() {
    return CURRENT.get();
  }

  /** Whether this thread may be interrupted while the node keeps running, so that it must not run the call of another child. */
  public static boolean isLimitedOnThisThread() {
    InterruptibleWork work = CURRENT.get();
    while (work != null && (work.child == null || work.ended == null)) {
      work = work.outer;
    }
    return work != null;
  }

  /** Makes this the current work of the thread, until {@link #leave}. */
  public void enter() {
    outer = CURRENT.get();
    CURRENT.set(this);
  }

  public void leave() {
    CURRENT.set(outer);
  }

  /** Runs code as this work. */
  public void run(Runnable code) {
    enter();
    try {
      code.run();
    } finally {
      leave();
    }
  }

  /** Whether this is the background work of that child, and neither a call nor the work of its caller. */
  @SuppressWarnings("ReferenceEquality")
  public boolean isBackgroundOf(Object candidate) {
    return child == candidate;
  }

  public synchronized void interrupt(Thread thread) {
    interrupts++;
    thread.interrupt();
  }

  /**
   * Called on the thread of the work when it begins something that must be whole, such as a transaction. The result tells
   * whether the work has ended, or an interrupt was pending then or has arrived since.
   */
  public BooleanSupplier watch() {
    if (ended != null) {
      BooleanSupplier stopped = outer == null ? () -> false : outer.watch();
      return () -> ended.getAsBoolean() || stopped.getAsBoolean();
    }
    int handled = handledInterrupts();
    return () -> interrupts() > handled;
  }

  private synchronized int handledInterrupts() {
    return Thread.currentThread().isInterrupted() ? 0 : interrupts;
  }

  private synchronized int interrupts() {
    return interrupts;
  }
}
