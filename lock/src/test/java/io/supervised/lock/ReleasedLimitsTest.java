package io.supervised.lock;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.testing.ReleasedBackup;
import io.supervised.junit.SupervisedCluster;
import io.supervised.junit.TestCluster;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The rate limits that 0b7fe460 has passivated have no reminder. They keep their permits, and end after their next use. */
@Tag("nodes")
@Tag("gate")
@SupervisedCluster(
    nodes = 1,
    discovery = false,
    beans = {FencedLocks.class, RateLimits.class},
    settings = {
      "supervised.admin.port=17781",
      ReleasedBackup.TOKEN_SETTING,
      "supervised.segments=2",
      "supervised.bean.fencedLock.passivate-after=1s",
      "supervised.bean.supervisedRateLimit.passivate-after=1s"
    })
@Tag("proves:rate-limits")
class ReleasedLimitsTest {
  private static final Rate DAILY = new Rate(1, Duration.ofDays(1));
  private static final Rate WEEKLY = new Rate(1, Duration.ofDays(7));

  @Test
  void each_ends_after_its_next_use_and_a_lock_stays(TestCluster cluster)
      throws InterruptedException {
    ClusterSupervisor node = cluster.node(0).get(ClusterSupervisor.class);
    ReleasedBackup backup = new ReleasedBackup(node, "0b7fe460", "passivated-limits");
    RateLimits limits = cluster.node(0).get(RateLimits.class);
    if (ReleasedBackup.isWriting()) {
      cluster
          .node(0)
          .get(FencedLocks.class)
          .tryLock("stock", Duration.ZERO)
          .orElseThrow()
          .close();
      assertThat(limits.tryAcquire("hourly", new Rate(1, Duration.ofHours(1)))).isZero();
      assertThat(limits.tryAcquire("daily", DAILY)).isZero();
      assertThat(limits.tryAcquire("weekly", WEEKLY)).isZero();
      await().atMost(SOON).until(() -> node.countPassivatedChildren() == 4);
      backup.write();
      return;
    }

    backup.restore();
    backup.setAge(Duration.ofHours(23));
    assertThat(limits.tryAcquire("daily", DAILY)).isPositive();

    backup.setAge(Duration.ofHours(25));
    await().atMost(SOON).until(() -> !node.exists(RateLimitChild.BEAN + "-daily"));

    assertThat(limits.tryAcquire("weekly", WEEKLY)).isGreaterThan(Duration.ofDays(5));
    assertThat(node.isPassivated(LockChild.BEAN + "-stock")).isTrue();
  }
}
