package io.supervised.engine.base.thread;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.testing.SingleWorker;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class QueuedStagesTest {

  private final List<Integer> ran = new CopyOnWriteArrayList<>();

  private CompletableFuture<Void> queue(int stages, ForkJoinPool pool) {
    return CompletableFuture.allOf(IntStream.range(0, stages)
        .mapToObj(stage -> CompletableFuture.runAsync(() -> ran.add(stage), pool))
        .toArray(CompletableFuture<?>[]::new));
  }

  @Test
  void only_a_wait_after_the_work_runs_the_stages_in_their_order() throws Exception {
    try (SingleWorker worker = new SingleWorker()) {
      worker.call(() -> {
        var _ = queue(3, worker.pool());
        CompletableFuture<Boolean> last =
            worker.<Boolean>newFuture().completeAsync(() -> ran.add(3), worker.pool());
        QueuedStages.excludedFrom(
            () -> worker.newFuture().completeOnTimeout("", 20, MILLISECONDS).join());
        assertThat(ran).isEmpty();
        return last.join();
      });
    }
    assertThat(ran).containsExactly(0, 1, 2, 3);
  }

  @Test
  void other_workers_run_each_stage_once_while_the_work_waits_for_them() throws Exception {
    ForkJoinPool pool = new ForkJoinPool(1);
    FutureTask<Void> task =
        new FutureTask<>(() -> QueuedStages.excludedFrom(queue(1001, pool)::join));
    pool.execute(task);
    task.get(SOON.toSeconds(), SECONDS);
    pool.shutdown();
    assertThat(pool.awaitTermination(SOON.toSeconds(), SECONDS))
        .as("the workers are free")
        .isTrue();
    assertThat(ran).hasSize(1001).doesNotHaveDuplicates();
  }
}
