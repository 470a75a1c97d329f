package io.supervised.engine.child.executor;

import io.supervised.engine.child.log.ChildLog;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Runs tasks on managed threads, or on the node's own as a fallback, and limits their concurrency so that the server is not flooded.
 * Thread-safe.
 */
final class BoundedExecutor implements Executor, AutoCloseable {

  private final ServerThreads threads;
  private final Executor fallback;
  private final ClassLoader loader;
  private final int maxConcurrent;
  private final Queue<Runnable> waiting;
  private final Set<InterruptibleTask> interruptibles = ConcurrentHashMap.newKeySet();
  private int running;

  /**
   * Creates an idle executor.
   *
   * @param fallback runs the tasks that the managed threads do not, and throws if it cannot
   * @param waiting queues or rejects the tasks beyond the limit; guarded by this executor
   */
  BoundedExecutor(
      ServerThreads threads,
      Executor fallback,
      ClassLoader loader,
      int maxConcurrent,
      Queue<Runnable> waiting) {
    this.threads = threads;
    this.fallback = fallback;
    this.loader = loader;
    this.maxConcurrent = maxConcurrent;
    this.waiting = waiting;
  }

  /** Throws a {@link RejectedExecutionException} if the limit is reached and the queue rejects the task. */
  @Override
  public void execute(Runnable task) {
    if (acquireOrQueue(task)) {
      begin(task);
    }
  }

  /** Returns false if the task was queued. */
  private synchronized boolean acquireOrQueue(Runnable task) {
    if (running < maxConcurrent) {
      running++;
      return true;
    }
    if (!waiting.offer(task)) {
      throw new RejectedExecutionException(maxConcurrent + " tasks are already running");
    }
    return false;
  }

  private void begin(Runnable task) {
    try {
      submit(task);
    } catch (RuntimeException | Error noThread) {
      releaseSlot();
      throw noThread;
    }
  }

  private void submit(Runnable task) {
    InterruptibleTask interruptible = new InterruptibleTask(task, loader, this::ended);
    interruptibles.add(interruptible);
    try {
      threads.run(interruptible, fallback);
    } catch (RuntimeException | Error noThread) {
      interruptibles.remove(interruptible);
      throw noThread;
    }
  }

  private synchronized void releaseSlot() {
    running--;
    notifyAll();
  }

  private void ended(InterruptibleTask interruptible) {
    interruptibles.remove(interruptible);
    for (Runnable next = next(); next != null; next = next()) {
      if (trySubmit(next)) {
        return;
      }
      runHere(next);
    }
  }

  /** Returns the queued task that takes over the slot of a finished one, or frees the slot. */
  private synchronized @Nullable Runnable next() {
    Runnable next = waiting.poll();
    if (next == null) {
      releaseSlot();
    }
    return next;
  }

  private boolean trySubmit(Runnable task) {
    try {
      submit(task);
      return true;
    } catch (RuntimeException | Error noThread) {
      ChildLog.LOG.trace("no new thread is available, the task reuses the current one", noThread);
      return false;
    }
  }

  private void runHere(Runnable task) {
    try {
      new InterruptibleTask(task, loader, finished -> {}).run();
    } catch (RuntimeException | Error failed) {
      ChildLog.LOG.debug("a task failed, queued tasks continue", failed);
    }
  }

  /** Waits until no task is running, for at most the given time. */
  synchronized void awaitIdle(long millis) throws InterruptedException {
    long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
    for (long left = millis; running > 0 && left > 0; ) {
      wait(left);
      left = TimeUnit.NANOSECONDS.toMillis(end - System.nanoTime());
    }
  }

  /** Discards the queued tasks and interrupts the running ones. */
  @Override
  public void close() {
    synchronized (this) {
      waiting.clear();
    }
    interruptibles.forEach(InterruptibleTask::interrupt);
  }
}
