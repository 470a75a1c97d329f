package io.supervised.engine.base.thread;

import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Runs tasks one at a time, in the order of their submission; each sees the effects of the earlier ones. Thread-safe. */
public final class SerialExecutor {

  private final ExecutorService thread;
  private final Consumer<Throwable> failures;
  private final ReentrantLock running = new ReentrantLock();
  private final AtomicInteger unfinished = new AtomicInteger();
  private final Set<Runnable> flushes = new HashSet<>();

  /**
   * Creates an executor.
   *
   * @param thread must have a single thread and an unbounded queue, and no other user
   * @param failures receives whatever a task throws
   */
  public SerialExecutor(ExecutorService thread, Consumer<Throwable> failures) {
    this.thread = thread;
    this.failures = failures;
  }

  /** Queues a task for the thread; false if it will never run, because the thread has been shut down. */
  public boolean execute(Runnable task) {
    unfinished.incrementAndGet();
    try {
      thread.execute(() -> Batch.within(
          this::defer,
          () -> Batch.run(() -> {
            running.lock();
            runAndUnlock(task);
          })));
      return true;
    } catch (RejectedExecutionException stopped) {
      return false;
    }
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
  public boolean dispatch(Runnable task) {
    return tryRun(task) || execute(task);
  }

  /** As {@link #dispatch}, but never queues the task; false if it has not run. */
  public boolean tryRun(Runnable task) {
    if (!tryEnter()) {
      return false;
    }
    Batch.run(() -> runAndUnlock(task));
    return true;
  }

  /** {@linkplain #dispatch Dispatches} a question, and completes with its answer, or with {@code otherwise} if it throws or is never asked. */
  public <T> CompletableFuture<T> ask(Supplier<CompletionStage<T>> question, T otherwise) {
    return ask(true, question, otherwise);
  }

  /** As {@link #ask}, but always {@linkplain #execute queues} the question. */
  public <T> CompletableFuture<T> askLater(Supplier<CompletionStage<T>> question, T otherwise) {
    return ask(false, question, otherwise);
  }

  private <T> CompletableFuture<T> ask(
      boolean mayRunHere, Supplier<CompletionStage<T>> question, T otherwise) {
    CompletableFuture<T> answer = new CompletableFuture<>();
    Runnable task = () -> {
      try {
        var _ = question.get().thenAccept(answer::complete);
      } catch (RuntimeException | Error failed) {
        answer.complete(otherwise);
        throw failed;
      }
    };
    if (!(mayRunHere ? dispatch(task) : execute(task))) {
      answer.complete(otherwise);
    }
    return answer;
  }

  /** Whether the caller is within one of the tasks. */
  public boolean isCurrent() {
    return running.isHeldByCurrentThread();
  }

  private boolean tryEnter() {
    if (thread.isShutdown() || unfinished.get() != 0 || !running.tryLock()) {
      return false;
    } else if (unfinished.compareAndSet(0, 1)) {
      return true;
    }
    running.unlock();
    return false;
  }

  private void runAndUnlock(Runnable task) {
    try {
      task.run();
    } catch (RuntimeException | Error failed) {
      failures.accept(failed);
    } finally {
      unfinished.decrementAndGet();
      running.unlock();
    }
  }
}
