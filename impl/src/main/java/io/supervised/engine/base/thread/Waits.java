package io.supervised.engine.base.thread;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Waits for futures without running other tasks. The methods return and throw what those of a future do.
 *
 * <p>On a fork-join worker, {@link CompletableFuture#get} and {@link CompletableFuture#join} run queued tasks while
 * they wait. Those tasks would see the transaction, the request and all other thread-local values of the waiting code,
 * and would delay it beyond its timeout. {@code ArchitectureTest} therefore allows these methods only here.
 */
public final class Waits {

  private Waits() {}

  /** Code that blocks. */
  @FunctionalInterface
  public interface Blocking {
    void run() throws InterruptedException;
  }

  /** Runs code until it returns or is interrupted. An interrupt remains set for the caller. */
  public static void untilInterrupted(Blocking code) {
    try {
      code.run();
    } catch (InterruptedException stop) {
      Thread.currentThread().interrupt();
    }
  }

  /** Waits without a timeout. An interrupt does not end the wait, and remains set. */
  public static <V extends @Nullable Object> V join(CompletionStage<V> stage) {
    CompletableFuture<V> future = stage.toCompletableFuture();
    boolean interrupted = false;
    while (!future.isDone()) {
      try {
        if (interrupted) {
          Latch.of(future, Long.MAX_VALUE).block(); // a stopping pool refuses each managed wait
        } else {
          await(future, Long.MAX_VALUE);
        }
      } catch (InterruptedException deferred) {
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
    return future.join();
  }

  /** Waits without a timeout, until the thread is interrupted. */
  public static <V extends @Nullable Object> V get(Future<V> future)
      throws InterruptedException, ExecutionException {
    if (future instanceof CompletableFuture<?> helping && !helping.isDone()) {
      await(helping, Long.MAX_VALUE);
    }
    return future.get();
  }

  /** Waits until the timeout, or until the thread is interrupted. */
  public static <V extends @Nullable Object> V get(Future<V> future, long timeout, TimeUnit unit)
      throws InterruptedException, ExecutionException, TimeoutException {
    if (future instanceof CompletableFuture<?> helping && !helping.isDone()) {
      await(helping, Math.max(0, unit.toNanos(timeout)));
      if (!helping.isDone()) {
        throw new TimeoutException();
      }
    }
    return future.get(timeout, unit);
  }

  /** Empty after the timeout or an interrupt, which remains set. Throws an unchecked failure as it is. */
  public static <V> Optional<V> within(Duration timeout, CompletionStage<V> result) {
    try {
      return Optional.of(
          get(result.toCompletableFuture(), timeout.toNanos(), TimeUnit.NANOSECONDS));
    } catch (TimeoutException late) {
      return Optional.empty();
    } catch (InterruptedException stop) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    } catch (ExecutionException failed) {
      throw failed.getCause() instanceof RuntimeException cause
          ? cause
          : new CompletionException(failed);
    }
  }

  private static void await(CompletableFuture<?> future, long nanos) throws InterruptedException {
    Latch latch = Latch.of(future, nanos);
    try {
      TaskClock.current().block(latch);
    } catch (RejectedExecutionException noSpareWorker) {
      latch.block();
    }
  }

  private static final class Latch implements ForkJoinPool.ManagedBlocker {
    private final CountDownLatch done = new CountDownLatch(1);
    private final long nanos;

    private Latch(long nanos) {
      this.nanos = nanos;
    }

    static Latch of(CompletableFuture<?> future, long nanos) {
      Latch latch = new Latch(nanos);
      var _ = future.handle((value, failure) -> {
        latch.done.countDown();
        return latch;
      });
      return latch;
    }

    @Override
    public boolean block() throws InterruptedException {
      if (nanos == Long.MAX_VALUE) {
        done.await(); // a thread dump then shows that the wait has no timeout
      } else {
        var _ = done.await(nanos, TimeUnit.NANOSECONDS);
      }
      return true;
    }

    @Override
    public boolean isReleasable() {
      return done.getCount() == 0;
    }
  }
}
