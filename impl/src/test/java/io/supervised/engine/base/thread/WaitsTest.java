package io.supervised.engine.base.thread;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.MINUTES;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.supervised.engine.testing.SingleWorker;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

class WaitsTest {

  @Test
  void a_wait_runs_no_queued_task() throws Exception {
    try (SingleWorker worker = new SingleWorker()) {
      CompletableFuture<String> future = worker.newFuture();
      assertThat(worker.call(() -> {
            var _ = future.completeAsync(() -> "by the queued task", worker.pool());
            return catchThrowable(() -> Waits.get(future, 50, MILLISECONDS));
          }))
          .isInstanceOf(TimeoutException.class);
    }
  }

  @Test
  void a_pool_replaces_its_waiting_worker() throws Exception {
    ForkJoinPool pool = new ForkJoinPool(1);
    FutureTask<Boolean> onSameThread = new FutureTask<>(
        () -> Waits.join(CompletableFuture.supplyAsync(Thread::currentThread, pool))
            == Thread.currentThread());
    pool.execute(onSameThread);
    assertThat(onSameThread.get(SOON.toSeconds(), SECONDS)).isFalse();
    pool.shutdown();
  }

  @Test
  void a_pool_without_a_spare_worker_does_not_fail_the_wait() throws Exception {
    ForkJoinPool pool = new ForkJoinPool(
        1, ForkJoinPool.defaultForkJoinWorkerThreadFactory, null, false, 1, 1, 1, null, 1, MINUTES);
    FutureTask<Throwable> wait = new FutureTask<>(
        () -> catchThrowable(() -> Waits.get(new CompletableFuture<>(), 1, MILLISECONDS)));
    pool.execute(wait);
    assertThat(wait.get(SOON.toSeconds(), SECONDS)).isInstanceOf(TimeoutException.class);
    pool.shutdown();
  }

  @Test
  void failures_and_interrupts_are_reported_as_by_a_future() {
    CompletableFuture<String> failed = CompletableFuture.failedFuture(new IOException());
    assertThatThrownBy(() -> Waits.get(failed)).isInstanceOf(ExecutionException.class);
    assertThatThrownBy(() -> Waits.join(failed)).isInstanceOf(CompletionException.class);

    CompletableFuture<String> pending = new CompletableFuture<>();
    Thread.currentThread().interrupt();
    assertThatThrownBy(() -> Waits.get(pending)).isInstanceOf(InterruptedException.class);
    Thread.currentThread().interrupt();
    assertThat(Waits.join(pending.completeOnTimeout("late", 20, MILLISECONDS))).isEqualTo("late");
    assertThat(Thread.interrupted()).isTrue();
  }
}
