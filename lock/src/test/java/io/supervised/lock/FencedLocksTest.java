package io.supervised.lock;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.junit.SupervisedCluster;
import io.supervised.junit.TestCluster;
import io.supervised.junit.TestNode;
import io.supervised.launcher.TimeFactor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("nodes")
@SupervisedCluster(discovery = false, beans = FencedLocks.class)
@Tag("proves:locks")
class FencedLocksTest {

  private static final Duration LONG = TimeFactor.minutes(1);
  private static final int ROUNDS = 20;

  /** Is guarded by the lock alone. */
  private final List<Long> fences = new ArrayList<>();

  @Test
  void a_lock_has_one_holder_at_a_time_and_fences_grow(TestCluster cluster) throws Exception {
    ExecutorService callers = Executors.newFixedThreadPool(6);
    try {
      List<Callable<Void>> tasks = new ArrayList<>();
      for (TestNode node : cluster.nodes()) {
        tasks.add(() -> note(node));
        tasks.add(() -> note(node)); // two callers of one node exclude each other too
      }
      for (Future<Void> task : callers.invokeAll(tasks)) {
        task.get();
      }
    } finally {
      callers.shutdownNow();
    }
    assertThat(fences).hasSize(6 * ROUNDS).isSorted().doesNotHaveDuplicates();
  }

  private Void note(TestNode node) throws InterruptedException {
    for (int round = 0; round < ROUNDS; round++) {
      try (Hold hold = lock(node, LONG).orElseThrow()) {
        fences.add(hold.fence());
      }
    }
    return null;
  }

  @Test
  void who_waits_in_vain_gets_nothing_until_the_holder_is_done(TestCluster cluster)
      throws InterruptedException {
    Hold hold = lock(cluster.node(0), Duration.ZERO).orElseThrow();
    assertThat(lock(cluster.node(1), Duration.ofMillis(200))).isEmpty();
    hold.close();
    Hold next = lock(cluster.node(1), Duration.ZERO).orElseThrow();
    hold.close();
    assertThat(lock(cluster.node(2), Duration.ZERO)).as("after a second close").isEmpty();
    assertThat(next.fence()).isGreaterThan(hold.fence());
  }

  @Test
  void a_lock_is_free_when_the_node_of_its_holder_has_died(TestCluster cluster)
      throws InterruptedException {
    Hold lost = lock(cluster.node(0), Duration.ZERO).orElseThrow();
    cluster.node(0).kill();
    assertThat(lock(cluster.node(1), LONG).orElseThrow().fence()).isGreaterThan(lost.fence());
  }

  private static Optional<Hold> lock(TestNode node, Duration patience) throws InterruptedException {
    return node.get(FencedLocks.class).tryLock("stock", patience);
  }
}
