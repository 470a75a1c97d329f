package io.supervised.engine.executor;

import io.supervised.engine.log.ChildLog;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Tasks on lent threads, or on our own instead, so many at once that the server is not flooded. Thread-safe. */
final class BoundedExecutor implements Executor, AutoCloseable {

  private final ServerThreads threads;
  private final Executor own;
  private final ClassLoader loader;
  private final int most;
  private final Queue<Runnable> waiting;
  private final Set<InterruptibleTask> interruptibles = ConcurrentHashMap.newKeySet();
  private int running;

  /**
   * An empty lane.
   *
   * @param own runs what the lent threads don't, and throws if it can't
   * @param waiting takes in what is beyond the limit, or refuses to, and is guarded by this lane
   */
  BoundedExecutor(
      ServerThreads threads, Executor own, ClassLoader loader, int most, Queue<Runnable> waiting) {
    this.threads = threads;
    this.own = own;
    this.loader = loader;
    this.most = most;
    this.waiting = waiting;
  }

  /** Throws a {@link RejectedExecutionException} if the lane is full. */
  @Override
  public void execute(Runnable task) {
    if (enters(task)) {
      begin(task);
    }
  }

  /** False if it has to wait. */
  private synchronized boolean enters(Runnable task) {
    if (running < most) {
      running++;
      return true;
    }
    if (!waiting.offer(task)) {
      throw new RejectedExecutionException(most + " tasks are already running");
    }
    return false;
  }

  private void begin(Runnable task) {
    try {
      handOver(task);
    } catch (RuntimeException | Error noThread) {
      leave();
      throw noThread;
    }
  }

  private void handOver(Runnable task) {
    InterruptibleTask interruptible = new InterruptibleTask(task, loader, this::ended);
    interruptibles.add(interruptible);
    try {
      threads.run(interruptible, own);
    } catch (RuntimeException | Error noThread) {
      interruptibles.remove(interruptible);
      throw noThread;
    }
  }

  private synchronized void leave() {
    running--;
    notifyAll();
  }

  private void ended(InterruptibleTask interruptible) {
    interruptibles.remove(interruptible);
    for (Runnable next = next(); next != null; next = next()) {
      if (isHandedOn(next)) {
        return;
      }
      runHere(next);
    }
  }

  /** What waits takes the place of what has ended. */
  private synchronized @Nullable Runnable next() {
    Runnable next = waiting.poll();
    if (next == null) {
      leave();
    }
    return next;
  }

  private boolean isHandedOn(Runnable task) {
    try {
      handOver(task);
      return true;
    } catch (RuntimeException | Error noThread) {
      ChildLog.LOG.trace("no new thread is available, the task reuses the current one", noThread);
      return false;
    }
  }

  private void runHere(Runnable task) {
    try {
      new InterruptibleTask(task, loader, over -> {}).run();
    } catch (RuntimeException | Error failed) {
      ChildLog.LOG.debug("a task failed, queued tasks continue", failed);
    }
  }

  /** Waits until nothing runs, but no longer than that. */
  synchronized void awaitIdle(long millis) throws InterruptedException {
    long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
    for (long left = millis; running > 0 && left > 0; ) {
      wait(left);
      left = TimeUnit.NANOSECONDS.toMillis(end - System.nanoTime());
    }
  }

  /** Forgets what waits, and interrupts what runs. */
  @Override
  public void close() {
    synchronized (this) {
      waiting.clear();
    }
    interruptibles.forEach(InterruptibleTask::interrupt);
  }
}
