package io.supervised.engine.child.executor;

import io.supervised.engine.base.retry.Backoff;
import io.supervised.engine.base.thread.Batch;
import io.supervised.engine.base.thread.ThreadPools;
import io.supervised.engine.child.log.ChildLog;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Runs application code, which may block, without waking a thread for every task.
 *
 * <p>While a task is queued, a spare worker is starting. A worker that takes a task and leaves others queued requests the next spare
 * first, so no task depends on the end of another one. Blocking tasks therefore get a thread each, whereas running workers drain short
 * tasks before the spare arrives. At the thread limit, tasks wait in the queue.
 *
 * <p>The tasks that are queued together form a {@link Batch}: what they send is flushed once the last of them has been taken. Thread-safe.
 */
final class ElasticPool implements Executor {

  private static final long MAX_FLUSH_DELAY_MILLIS = 5;
  private static final long STALL_NANOS = TimeUnit.SECONDS.toNanos(2);

  private final int maxSpares;
  private final Executor threads;
  private final ScheduledExecutorService timer;
  private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
  private final AtomicInteger spares = new AtomicInteger();
  private final AtomicBoolean retryScheduled = new AtomicBoolean();
  private final List<Runnable> flushes = new ArrayList<>(); // guarded by itself
  private final AtomicBoolean flushScheduled = new AtomicBoolean();
  private final Runnable wakeUp = this::requestSpare;
  private final Runnable worker = this::work;
  private final Runnable drain = this::drain;
  private final Batch.Scope batch = this::defer;
  private volatile long lastTaken = System.nanoTime() - STALL_NANOS;
  private volatile boolean closed;

  /**
   * Creates a pool without workers.
   *
   * @param maxSpares how many workers may be starting at the same time
   * @param threads runs each worker on a thread of its own, or rejects it
   */
  ElasticPool(int maxSpares, Executor threads, ScheduledExecutorService timer) {
    this.maxSpares = maxSpares;
    this.threads = threads;
    this.timer = timer;
  }

  /**
   * Runs a task as soon as a thread is available.
   *
   * @throws RejectedExecutionException if the pool is closed, or if it gets no thread and no worker has taken a task for two seconds
   */
  @Override
  public void execute(Runnable task) {
    enqueue(task);
    if (!retryScheduled.get() && Batch.deferOnThisThread(wakeUp)) {
      return;
    }
    if (!requestSpare() && isStalled() && tasks.remove(task)) {
      throw new RejectedExecutionException("all threads are blocked");
    }
  }

  /** Like {@link #execute}, but only a closed pool rejects the task. */
  void executeLater(Runnable task) {
    enqueue(task);
    if (!Batch.deferOnThisThread(wakeUp)) {
      requestSpare();
    }
  }

  /** The flush is a task of its own, so it does not wait for a task that blocks. */
  private boolean defer(Runnable flush) {
    if (tasks.isEmpty() || closed) {
      return false;
    }
    synchronized (flushes) {
      if (flushes.contains(flush) || (flushes.add(flush) && flushes.size() > 1)) {
        return true;
      }
    }
    tasks.add(this::flush);
    requestSpare();
    return scheduleFlush();
  }

  /** Bounds the delay if the queue is long, or if no thread is available to drain it. */
  private boolean scheduleFlush() {
    try {
      if (!flushScheduled.get() && flushScheduled.compareAndSet(false, true)) {
        var _ = timer.schedule(this::flushOverdue, MAX_FLUSH_DELAY_MILLIS, TimeUnit.MILLISECONDS);
      }
      return true;
    } catch (RejectedExecutionException stopping) {
      flushScheduled.set(false);
      return false;
    }
  }

  private void flushOverdue() {
    flushScheduled.set(false);
    flush();
  }

  private void flush() {
    List<Runnable> due;
    synchronized (flushes) {
      due = List.copyOf(flushes);
      flushes.clear();
    }
    due.forEach(ElasticPool::run);
  }

  private void enqueue(Runnable task) {
    tasks.add(task);
    if (closed && tasks.remove(task)) {
      throw new RejectedExecutionException("the node has ended");
    }
  }

  private boolean isStalled() {
    return System.nanoTime() - lastTaken >= STALL_NANOS;
  }

  /** Returns false if a thread is needed and none is available. */
  private boolean requestSpare() {
    if (!reserveSpare()) {
      return true;
    }
    try {
      threads.execute(worker);
      return true;
    } catch (RuntimeException | Error noThread) {
      ChildLog.LOG.trace("no thread is available, tasks stay queued", noThread);
      spares.decrementAndGet();
      scheduleRetry();
      return false;
    }
  }

  private boolean reserveSpare() {
    for (int count = spares.get(); count < maxSpares; count = spares.get()) {
      if (spares.compareAndSet(count, count + 1)) {
        return true;
      }
    }
    return false;
  }

  private void scheduleRetry() {
    if (!closed && retryScheduled.compareAndSet(false, true)) {
      ThreadPools.offer(timer, this::retry, Backoff.BUSY.millis());
    }
  }

  private void retry() {
    retryScheduled.set(false);
    if (!tasks.isEmpty()) {
      requestSpare();
    }
  }

  private void work() {
    // before the first poll, so that this worker sees every task whose submitter relied on it
    spares.decrementAndGet();
    Batch.within(batch, drain);
  }

  private void drain() {
    for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
      lastTaken = System.nanoTime();
      if (spares.get() == 0 && !tasks.isEmpty() && !closed && !retryScheduled.get()) {
        requestSpare();
      }
      run(task);
    }
  }

  private static void run(Runnable task) {
    try {
      task.run();
    } catch (RuntimeException | Error failed) {
      ChildLog.LOG.debug("a task has failed, its worker continues", failed);
    } finally {
      if (Thread.interrupted()) {
        ChildLog.LOG.trace("a task ended while it was being interrupted");
      }
    }
  }

  /**
   * Rejects further tasks.
   *
   * @param last runs the tasks that are still queued, because callers wait for their outcome
   */
  void close(Executor last) {
    closed = true;
    if (!tasks.isEmpty()) {
      last.execute(this::drain);
    }
  }
}
