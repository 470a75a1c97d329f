package io.supervised.engine.child.activation;

import io.supervised.TimeLimitExceededException;
import io.supervised.engine.base.thread.Futures;
import io.supervised.engine.child.StackOf;
import io.supervised.engine.child.commit.CallCommit;
import io.supervised.engine.child.commit.CallMode;
import io.supervised.engine.child.commit.StageExpiredException;
import io.supervised.engine.child.executor.ChildThreads;
import io.supervised.engine.child.executor.InterruptibleWork;
import io.supervised.engine.child.log.WorkLog;
import java.lang.reflect.InvocationTargetException;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Applies a {@link io.supervised.TimeLimit} to one run of background work, on the thread that has created it. Thread-safe. */
final class LimitedRun {

  private final LiveChild child;
  private final ChildThreads threads;
  private final CallMode mode;
  private final String work;
  private final Duration limit;
  private final long begun = System.nanoTime();
  private final Thread thread = Thread.currentThread();
  private final InterruptibleWork interruptible;
  private @Nullable Future<?> timer;
  private volatile boolean expired;
  private boolean ended;

  /**
   * Creates a run that has not begun.
   *
   * @param work its name in messages
   */
  LimitedRun(LiveChild child, ChildThreads threads, CallMode mode, String work, Duration limit) {
    this.child = child;
    this.threads = threads;
    this.mode = mode;
    this.work = work;
    this.limit = limit;
    this.interruptible = InterruptibleWork.until(child, () -> expired);
  }

  /** Runs a method. Any failure for its time limit appears as an exception of the method. */
  @Nullable
  Object invoke(CallCommit.Body method) throws IllegalAccessException, InvocationTargetException {
    Object result;
    begin();
    try {
      result = method.invoke();
    } catch (InvocationTargetException thrown) {
      throw end() && isReplaced(thrown.getTargetException())
          ? new InvocationTargetException(exceeded(thrown.getTargetException()))
          : thrown;
    } catch (IllegalAccessException | RuntimeException | Error unusable) {
      var _ = end();
      throw unusable;
    }
    boolean late = end();
    if (result instanceof CompletionStage<?> stage) {
      return limit(stage, late);
    } else if (late) {
      throw new InvocationTargetException(exceeded(null));
    }
    return result;
  }

  /** Runs a scheduled task. */
  void run(Runnable task) {
    begin();
    try {
      task.run();
    } catch (RuntimeException | Error thrown) {
      if (end() && isReplaced(thrown)) {
        throw exceeded(thrown);
      }
      throw thrown;
    }
    if (end()) {
      throw exceeded(null);
    }
  }

  private synchronized void begin() {
    interruptible.enter();
    timer = threads.trySchedule(this::expire, limit.toMillis());
  }

  private synchronized void expire() {
    if (!ended) {
      expired = true;
      thread.interrupt();
      timer = threads.trySchedule(this::giveUp, child.plan().stopTimeout().toMillis());
    }
  }

  private void giveUp() {
    synchronized (this) {
      if (ended) {
        return;
      }
    }
    child
        .end()
        .crashByStuckCall(
            exceeded(StackOf.thread(thread)),
            true,
            (name, node, token, cause) -> WorkLog.LOG.limitIgnored(name, node, work, limit, cause));
  }

  /** Returns whether the limit has expired. Its interrupt must not reach the commit, which records the failure. */
  private synchronized boolean end() {
    interruptible.leave();
    ended = true;
    if (timer != null) {
      timer.cancel(false);
    }
    if (expired) {
      var _ = Thread.interrupted();
    }
    return expired;
  }

  /**
   * An exception that crashes the child remains, because the instance may be inconsistent. It then only names the limit. A
   * cancellation is the node's own refusal of a commit.
   */
  private boolean isReplaced(Throwable thrown) {
    if ((mode.atomic() && thrown instanceof Exception)
        || thrown instanceof CancellationException
        || !child.end().isCrash(thrown)) {
      return true;
    }
    thrown.addSuppressed(exceeded(null));
    return false;
  }

  /** The bean's own stage is left alone, because others may wait for it. */
  private <T> CompletionStage<T> limit(CompletionStage<T> stage, boolean late) {
    CompletableFuture<T> limited = new CompletableFuture<>();
    var _ = stage.whenComplete(
        (value, thrown) -> Futures.complete(limited, value, late ? exceeded(thrown) : thrown));
    long left = limit.toMillis() - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begun);
    Future<?> expiry =
        limited.isDone() ? null : threads.trySchedule(() -> expireStage(limited), left);
    if (expiry != null) {
      var _ = limited.whenComplete((value, thrown) -> expiry.cancel(false));
    }
    return limited;
  }

  /** The completion may commit on the completing thread, which must not be that of the timer. */
  private void expireStage(CompletableFuture<?> limited) {
    threads.callbacks().execute(() -> {
      if (limited.completeExceptionally(new StageExpiredException(exceeded(null)))) {
        WorkLog.LOG.stagePending(work, child.plan().name(), limit);
      }
    });
  }

  private TimeLimitExceededException exceeded(@Nullable Throwable cause) {
    return WorkLog.LOG.limitExceeded(work, child.plan().name(), limit, cause);
  }
}
