package io.supervised.engine.testing;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.MINUTES;

import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.FutureTask;

/** A fork-join pool in which no other worker can steal a task, so that a wait which runs other tasks always does. */
public final class SingleWorker implements AutoCloseable {

  private final ForkJoinPool pool = new ForkJoinPool(
      1,
      ForkJoinPool.defaultForkJoinWorkerThreadFactory,
      null,
      false,
      1,
      1,
      1,
      full -> true,
      1,
      MINUTES);

  public ForkJoinPool pool() {
    return pool;
  }

  /** Runs work on the worker, and never on the calling thread. */
  public <V> V call(Callable<V> work) throws Exception {
    FutureTask<V> task = new FutureTask<>(work);
    pool.execute(task);
    return task.get(SOON.toMillis(), MILLISECONDS);
  }

  /** A future whose waits run the tasks of this pool. */
  public <V> CompletableFuture<V> newFuture() {
    return new CompletableFuture<>() {
      @Override
      public Executor defaultExecutor() {
        return pool;
      }
    };
  }

  @Override
  public void close() {
    pool.shutdownNow();
  }
}
