package io.supervised.lock;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.Child;
import io.supervised.Supervisor;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.DeliveryControl;
import io.supervised.engine.node.Node;
import io.supervised.engine.node.RegistryInspector;
import io.supervised.junit.SupervisedCluster;
import io.supervised.junit.TestCluster;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A rate limit ends once its periods have passed, and its callers cannot tell. */
@Tag("nodes")
@Tag("gate")
@SupervisedCluster(
    nodes = 1,
    discovery = false,
    beans = RateLimits.class,
    settings = {"supervised.segments=2", "supervised.names.remember-ended=1s"})
@Tag("proves:rate-limits")
class UnusedLimitsTest {

  private static final Rate TWO_A_DAY = new Rate(2, Duration.ofDays(1));

  @Test
  void a_limit_ends_after_the_longest_period_of_its_last_permit(TestCluster cluster) {
    RateLimits limits = cluster.node(0).get(RateLimits.class);
    Supervisor supervisor = cluster.node(0).supervisor();
    assertThat(limits.tryAcquire("short", Rate.perMinute(1))).isZero();
    assertThat(limits.tryAcquire("both", TWO_A_DAY)).isZero();
    cluster.elapse(Duration.ofMinutes(3));
    assertThat(supervisor.exists(RateLimitChild.BEAN + "-short")).isFalse();

    cluster.elapse(Duration.ofHours(12));
    assertThat(limits.tryAcquire("both", TWO_A_DAY)).isZero();
    assertThat(limits.tryAcquire("both", Rate.perMinute(1))).isZero();
    cluster.elapse(Duration.ofHours(23));
    assertThat(limits.tryAcquire("both", TWO_A_DAY)).isZero();
    assertThat(limits.tryAcquire("both", TWO_A_DAY)).isPositive();

    cluster.elapse(Duration.ofHours(25));
    assertThat(supervisor.exists(RateLimitChild.BEAN + "-both")).isFalse();
    Node node =
        DeliveryControl.node(cluster.node(0).get(ClusterSupervisor.class)).orElseThrow();
    await("the purge of their tombstones")
        .atMost(SOON)
        .untilAsserted(() -> assertThat(RegistryInspector.names(node))
            .doesNotContain(RateLimitChild.BEAN + "-short", RateLimitChild.BEAN + "-both"));
  }

  @Test
  void requests_that_queue_behind_the_end_share_the_next_limit(TestCluster cluster) {
    long day = TWO_A_DAY.period().toNanos();
    for (int round = 0; round < 20; round++) {
      Child<RateLimitChild> limit = cluster
          .node(0)
          .supervisor()
          .child(RateLimitChild.class, RateLimitChild.BEAN + "-" + round);
      CompletableFuture<?> end =
          limit.runAsync(child -> child.endIfUnused("end")).toCompletableFuture();
      List<CompletableFuture<Long>> delays = Stream.generate(
              () -> limit.callAsync(child -> child.acquire(2, day)).toCompletableFuture())
          .limit(5)
          .toList();

      assertThat(end).succeedsWithin(SOON);
      assertThat(delays.stream().map(CompletableFuture::join))
          .filteredOn(delay -> delay == 0)
          .hasSize(2);
    }
  }
}
