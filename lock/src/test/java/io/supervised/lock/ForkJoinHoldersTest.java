package io.supervised.lock;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.junit.SupervisedCluster;
import io.supervised.junit.TestCluster;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("nodes")
@Tag("gate")
@SupervisedCluster(nodes = 1, discovery = false, beans = FencedLocks.class)
class ForkJoinHoldersTest {

  private static final ThreadLocal<Boolean> WAITING = ThreadLocal.withInitial(() -> false);

  @Test
  void the_wait_for_a_lock_runs_no_other_task(TestCluster cluster) throws Exception {
    FencedLocks locks = cluster.node(0).get(FencedLocks.class);
    // With a parallelism of 1, CompletableFuture would replace the pool itself with new threads.
    Executor pool = stage -> ForkJoinPool.commonPool().execute(stage);
    FutureTask<List<CompletableFuture<Boolean>>> job = new FutureTask<>(() -> IntStream.range(0, 40)
        .mapToObj(number -> CompletableFuture.supplyAsync(
            () -> locksWithinOtherWait(locks, "lock-" + number), pool))
        .toList());
    pool.execute(job);

    assertThat(job.get()).map(CompletableFuture::join).containsOnly(false);
  }

  private static boolean locksWithinOtherWait(FencedLocks locks, String name) {
    boolean within = WAITING.get();
    WAITING.set(true);
    try {
      locks.tryLock(name, Duration.ofMinutes(1)).orElseThrow().close();
      return within;
    } catch (InterruptedException stop) {
      throw new IllegalStateException(stop);
    } finally {
      WAITING.set(within);
    }
  }
}
