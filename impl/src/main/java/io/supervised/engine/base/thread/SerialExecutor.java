package io.supervised.engine.base.thread;

import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;

/** Runs tasks one at a time, in the order of their submission; each sees the effects of the earlier ones. Thread-safe. */
public final class SerialExecutor {

  private final ExecutorService thread;
  private final ReentrantLock running = new ReentrantLock();
  private final AtomicInteger unfinished = new AtomicInteger();
  private final Set<Runnable> flushes = new HashSet<>();

  /** {@code thread} must have a single thread and an unbounded queue, and no other user. */
  public SerialExecutor(ExecutorService thread) {
    this.thread = thread;
  }

  /**
   * Queues a task for the thread.
   *
   * @throws java.util.concurrent.RejectedExecutionException after the thread's shutdown
   */
  public void execute(Runnable task) {
    unfinished.incrementAndGet();
    thread.execute(() -> Batch.within(
        this::defer,
        () -> Batch.run(() -> {
          running.lock();
          runAndUnlock(task);
        })));
  }

  /** The queued tasks form a batch. Called only on the thread. */
  private boolean defer(Runnable flush) {
    if (unfinished.get() == 0 || thread.isShutdown()) {
      return false;
    }
    try {
      if (flushes.add(flush)) {
        thread.execute(() -> {
          flushes.remove(flush);
          flush.run();
        });
      }
      return true;
    } catch (RejectedExecutionException stopped) {
      return false;
    }
  }

  /**
   * As {@link #execute}, but runs the task on the calling thread if no other is queued or running, which saves waking the thread. It
   * never waits for another task. The task must not block, or need a lock that is held while one of the caller's is acquired.
   */
  public void dispatch(Runnable task) {
    Batch.run(() -> runOrQueue(task));
  }

  /** Whether the caller is within one of the tasks. */
  public boolean isCurrent() {
    return running.isHeldByCurrentThread();
  }

  private void runOrQueue(Runnable task) {
    if (!thread.isShutdown() && unfinished.get() == 0 && running.tryLock()) {
      if (unfinished.compareAndSet(0, 1)) {
        runAndUnlock(task);
        return;
      }
      running.unlock();
    }
    execute(task);
  }

  private void runAndUnlock(Runnable task) {
    try {
      task.run();
    } finally {
      unfinished.decrementAndGet();
      running.unlock();
    }
  }
}
