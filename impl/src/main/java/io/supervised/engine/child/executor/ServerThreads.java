package io.supervised.engine.child.executor;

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
import org.jspecify.annotations.Nullable;

/**
 * Submits tasks to the managed threads of a server, which may hold tasks back until the application has started, be exhausted, or be shut
 * down.
 *
 * <p>They are used only while they are known to work: from the time a probe has run on one of them until a task is rejected or has waited
 * too long. The waiting tasks and all later ones then run on the node's own threads, until another probe has run. A task is therefore never
 * lost, and a task that waits for another never waits for the server. Only the {@code submitter} thread ever runs code of the server.
 * Thread-safe.
 */
final class ServerThreads implements AutoCloseable {

  private static final long START_TIMEOUT_MILLIS = 500;
  private static final long CHECK_MILLIS = 50;
  private static final long PROBE_MILLIS = 1_000;
  private static final long LOG_INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);

  private final ServerExecutor serverExecutor;
  private final ClassLoader loader;
  private final Executor submitter;
  private final ScheduledExecutorService timer;
  private final Queue<SubmittedTask> submissions = new ConcurrentLinkedQueue<>();
  private final AtomicBoolean usable = new AtomicBoolean();
  private final AtomicBoolean checkScheduled = new AtomicBoolean();
  private volatile boolean closed;
  private long nextLogNanos = System.nanoTime();

  /**
   * Starts probing the managed executor.
   *
   * @param submitter a thread of the node that submits tasks to the server, which may block it indefinitely
   */
  ServerThreads(
      ServerExecutor serverExecutor,
      ClassLoader loader,
      Executor submitter,
      ScheduledExecutorService timer) {
    this.serverExecutor = serverExecutor;
    this.loader = loader;
    this.submitter = submitter;
    this.timer = timer;
    probe();
  }

  private void probe() {
    InterruptibleTask probe =
        new InterruptibleTask(() -> usable.set(!closed), loader, finished -> {});
    SubmittedTask submission = new SubmittedTask(probe, task -> {});
    try {
      submitter.execute(() -> {
        if (!trySubmit(submission, serverExecutor.tasks())) {
          schedule(this::probe, PROBE_MILLIS);
        }
      });
    } catch (RuntimeException | Error noThread) {
      ChildLog.LOG.trace("cannot probe the managed executor", noThread);
      schedule(this::probe, PROBE_MILLIS);
    }
  }

  /** Runs a finite task. If {@code fallback} is needed immediately and has no thread, its exception propagates. */
  void run(InterruptibleTask interruptible, Executor fallback) {
    run(interruptible, serverExecutor.tasks(), fallback);
  }

  /** Runs a task that may last as long as its child. */
  void runLoop(InterruptibleTask interruptible, Executor fallback) {
    run(interruptible, serverExecutor.loops(), fallback);
  }

  private void run(InterruptibleTask interruptible, Executor managed, Executor fallback) {
    SubmittedTask submission = new SubmittedTask(interruptible, fallback);
    if (!usable.get()) {
      submission.reclaim();
      return;
    }
    submissions.add(submission);
    scheduleCheck();
    try {
      submitter.execute(() -> submit(submission, managed));
    } catch (RuntimeException | Error noThread) {
      ChildLog.LOG.trace(
          "cannot submit a task to the managed executor, the node will run it", noThread);
    }
    if (closed) {
      reclaimAll();
    }
  }

  private void submit(SubmittedTask submission, Executor managed) {
    if (!submission.hasStarted() && !trySubmit(submission, managed)) {
      reclaimAll();
    }
  }

  private boolean trySubmit(SubmittedTask submission, Executor managed) {
    try {
      submission.submitTo(managed);
      return true;
    } catch (RuntimeException | Error refused) {
      ChildLog.LOG.tracef(refused, "the executor '%s' rejected a task", serverExecutor.name());
      markUnusable(refused);
      return false;
    }
  }

  private void markUnusable(Throwable reason) {
    if (usable.compareAndSet(true, false) && !closed) {
      report(reason);
      schedule(this::probe, PROBE_MILLIS);
    }
  }

  private synchronized void report(Throwable reason) {
    long now = System.nanoTime();
    if (now - nextLogNanos >= 0) {
      nextLogNanos = now + LOG_INTERVAL_NANOS;
      ChildLog.LOG.executorNotUsed(serverExecutor.name(), reason);
    }
  }

  private void scheduleCheck() {
    if (checkScheduled.compareAndSet(false, true)) {
      schedule(this::checkTimeouts, CHECK_MILLIS);
    }
  }

  private void checkTimeouts() {
    checkScheduled.set(false);
    SubmittedTask oldest = oldest();
    if (oldest != null
        && oldest.waitingNanos() > TimeUnit.MILLISECONDS.toNanos(START_TIMEOUT_MILLIS)) {
      markUnusable(new RejectedExecutionException(
          "a task has waited for " + START_TIMEOUT_MILLIS + " ms and has not started"));
      reclaimAll();
    }
    if (!submissions.isEmpty()) {
      scheduleCheck();
    }
  }

  private @Nullable SubmittedTask oldest() {
    SubmittedTask oldest = submissions.peek();
    while (oldest != null && oldest.hasStarted()) {
      submissions.poll();
      oldest = submissions.peek();
    }
    return oldest;
  }

  /**
   * Moves the waiting tasks to the node's own threads. A task that gets none stays queued, and runs on whichever thread is available first.
   */
  private void reclaimAll() {
    List<SubmittedTask> kept = new ArrayList<>();
    for (SubmittedTask submission = submissions.poll();
        submission != null;
        submission = submissions.poll()) {
      try {
        submission.reclaim();
      } catch (RuntimeException | Error noThread) {
        ChildLog.LOG.trace("a task has no thread yet", noThread);
        kept.add(submission);
      }
    }
    if (!closed) {
      submissions.addAll(kept);
    }
  }

  private void schedule(Runnable task, long millis) {
    ThreadPools.offer(timer, task, millis);
  }

  /** Stops using the managed threads. Tasks that have not started run on the node's own threads, if any remain. */
  @Override
  public void close() {
    closed = true;
    usable.set(false);
    reclaimAll();
  }

  /**
   * A task that is submitted to a managed executor. It never runs on the submitting thread, which may be one that must not block, although
   * some saturated executors try to run it there.
   */
  private static final class SubmittedTask implements Runnable {

    private final InterruptibleTask interruptible;
    private final Executor fallback;
    private final long since = System.nanoTime();
    private @Nullable Thread submittingThread;
    private boolean callerRunsAttempted;

    /**
     * Creates a handoff that has not been submitted.
     *
     * @param fallback runs the task if the managed executor does not
     */
    SubmittedTask(InterruptibleTask interruptible, Executor fallback) {
      this.interruptible = interruptible;
      this.fallback = fallback;
    }

    /**
     * Submits the task, and returns before it is known whether it runs.
     *
     * @throws RejectedExecutionException if it will not run; the executor may also throw other exceptions
     */
    void submitTo(Executor managed) {
      submittingThread = Thread.currentThread();
      try {
        managed.execute(this);
      } finally {
        submittingThread = null;
      }
      if (callerRunsAttempted) {
        throw new RejectedExecutionException(
            "the executor tried to run the task on the submitting thread");
      }
    }

    @Override
    public void run() {
      if (Thread.currentThread() == submittingThread) { // a stale value never equals another thread
        callerRunsAttempted = true;
      } else {
        interruptible.run();
      }
    }

    boolean hasStarted() {
      return interruptible.hasBegun();
    }

    /** The time for which the task has been waiting. */
    long waitingNanos() {
      return System.nanoTime() - since;
    }

    /** Runs the task on one of the node's own threads, unless it has started. */
    void reclaim() {
      if (!hasStarted()) {
        fallback.execute(interruptible);
      }
    }
  }
}
