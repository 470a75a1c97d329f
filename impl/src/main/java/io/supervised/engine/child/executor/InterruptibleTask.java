package io.supervised.engine.child.executor;

import io.supervised.engine.child.log.ChildLog;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A task that may run on a thread that the node does not own. It runs once, on the first thread that runs it, and is interrupted only while
 * it runs. Afterwards it clears the thread's interrupt flag and restores its context class loader. Thread-safe.
 */
public final class InterruptibleTask implements Runnable {

  private final Runnable task;
  private final ClassLoader loader;
  private final Consumer<InterruptibleTask> atEnd;
  private @Nullable Thread thread; // while it runs
  private Consumer<Thread> interrupter = Thread::interrupt;
  private boolean interrupted;
  private boolean begun;
  private boolean done;

  /**
   * Creates a task that has not started.
   *
   * @param loader the application's class loader
   * @param atEnd called afterwards on the same thread, which it may use for further work
   */
  InterruptibleTask(Runnable task, ClassLoader loader, Consumer<InterruptibleTask> atEnd) {
    this.task = task;
    this.loader = loader;
    this.atEnd = atEnd;
  }

  @Override
  public void run() {
    Thread current = Thread.currentThread();
    if (!tryBegin(current)) {
      return;
    }
    ClassLoader before = current.getContextClassLoader();
    current.setContextClassLoader(loader);
    try {
      task.run();
    } finally {
      current.setContextClassLoader(before);
      end();
      atEnd.accept(this);
    }
  }

  private synchronized boolean tryBegin(Thread current) {
    if (begun) {
      return false;
    }
    begun = true;
    thread = current;
    if (interrupted) {
      interrupter.accept(current);
    }
    return true;
  }

  private synchronized void end() {
    thread = null;
    done = true;
    if (Thread.interrupted()) {
      ChildLog.LOG.trace("a task ended while it was being interrupted");
    }
    notifyAll();
  }

  /** Has the work that this task runs record its interrupts. */
  public synchronized void interruptThrough(InterruptibleWork work) {
    interrupter = work::interrupt;
  }

  /** Interrupts the task. A task that has not started is interrupted when it starts; a finished one is not affected. */
  public synchronized void interrupt() {
    interrupted = true;
    if (thread != null) {
      interrupter.accept(thread);
    }
  }

  public synchronized boolean wasInterrupted() {
    return interrupted;
  }

  synchronized boolean hasBegun() {
    return begun;
  }

  public synchronized boolean isDone() {
    return done;
  }

  public synchronized void awaitEnd() throws InterruptedException {
    while (!done) {
      wait();
    }
  }

  /** The thread that runs the task; null if it is not running. */
  public synchronized @Nullable Thread thread() {
    return thread;
  }
}
