package io.supervised.engine.child.executor;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.supervised.engine.base.thread.Batch;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ElasticPoolTest {

  private static final int FEW = 2;

  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
  private final List<Runnable> started = new ArrayList<>();
  private final List<Integer> done = new ArrayList<>();

  @AfterEach
  void end() {
    timer.shutdownNow();
  }

  @Test
  void a_few_workers_run_all_tasks_in_order() {
    ElasticPool pool = new ElasticPool(FEW, started::add, timer);
    for (int number = 0; number < 100; number++) {
      int task = number;
      pool.execute(() -> done.add(task));
    }
    assertThat(started).hasSize(FEW);
    started.get(0).run();
    assertThat(done).hasSize(100).isSorted();
  }

  @Test
  void a_task_that_fails_or_leaves_an_interrupt_does_not_affect_the_next_one() {
    ElasticPool pool = new ElasticPool(FEW, started::add, timer);
    pool.execute(() -> {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("as the test wants it");
    });
    pool.execute(() -> done.add(Thread.currentThread().isInterrupted() ? 1 : 0));
    started.get(0).run();
    assertThat(done).containsExactly(0);
  }

  @Test
  void blocked_tasks_get_a_thread_each_without_waiting_for_a_timer() {
    timer.shutdown();
    CountDownLatch last = new CountDownLatch(1);
    ElasticPool pool = new ElasticPool(FEW, task -> new Thread(task).start(), timer);
    for (int number = 0; number < 10 * FEW; number++) {
      pool.execute(() -> FakeServer.waitFor(last));
    }
    pool.execute(last::countDown);
    await().atMost(SOON).until(() -> last.getCount() == 0);
  }

  @Test
  void tasks_that_are_queued_together_share_a_flush() {
    ElasticPool pool = new ElasticPool(1, started::add, timer);
    timer.execute(() -> FakeServer.waitFor(new CountDownLatch(1))); // no flush becomes overdue
    Runnable flush = () -> done.add(0);
    for (int number = 1; number <= 3; number++) {
      int task = number;
      pool.execute(() -> done.add(Batch.defer(flush) ? task : -task));
    }
    started.get(0).run();
    assertThat(done).containsExactly(1, 2, 3, 0);
  }

  @Test
  void a_flush_does_not_wait_for_a_blocked_task_even_without_a_spare() {
    CountDownLatch flushed = new CountDownLatch(1);
    ElasticPool pool = new ElasticPool(1, started::add, timer);
    pool.execute(() -> done.add(Batch.defer(flushed::countDown) ? 1 : -1));
    pool.execute(() -> FakeServer.waitFor(flushed));
    started.get(0).run();
    assertThat(done).containsExactly(1);
    assertThat(flushed.getCount()).isZero();
  }

  @Test
  void a_worker_requests_a_spare_before_it_runs_a_task_ahead_of_others() {
    ElasticPool pool = new ElasticPool(1, started::add, timer);
    pool.execute(() -> done.add(started.size()));
    pool.execute(() -> done.add(started.size()));
    pool.execute(() -> done.add(started.size()));
    started.get(0).run();
    assertThat(done).containsExactly(2, 2, 2);
  }

  @Test
  void without_a_thread_a_task_is_refused_unless_it_may_wait() {
    AtomicBoolean free = new AtomicBoolean();
    Executor threads = task -> {
      if (!free.get()) {
        throw new RejectedExecutionException("no thread");
      }
      new Thread(task).start();
    };
    ElasticPool pool = new ElasticPool(FEW, threads, timer);
    assertThatThrownBy(() -> pool.execute(() -> {})).isInstanceOf(RejectedExecutionException.class);
    CountDownLatch ran = new CountDownLatch(1);
    pool.executeLater(ran::countDown);
    free.set(true);
    await().atMost(SOON).until(() -> ran.getCount() == 0);
  }

  @Test
  void queued_tasks_run_on_close_even_without_a_free_thread() {
    ElasticPool pool = new ElasticPool(FEW, started::add, timer);
    pool.execute(() -> done.add(1));
    pool.close(Runnable::run);
    assertThat(done).containsExactly(1);
    assertThatThrownBy(() -> pool.execute(() -> {})).isInstanceOf(RejectedExecutionException.class);
  }
}
