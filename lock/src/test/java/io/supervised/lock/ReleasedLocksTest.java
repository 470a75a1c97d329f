package io.supervised.lock;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.testing.ReleasedBackup;
import io.supervised.junit.SupervisedCluster;
import io.supervised.junit.TestCluster;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The locks and rate limits that the releases stored keep their fences and permits. */
@Tag("nodes")
@Tag("gate")
@SupervisedCluster(
    nodes = 1,
    discovery = false,
    beans = {FencedLocks.class, RateLimits.class},
    settings = {"supervised.admin.port=17780", ReleasedBackup.TOKEN_SETTING, "supervised.segments=4"
    })
@Tag("proves:locks")
class ReleasedLocksTest {
  private static final Rate THREE_A_DAY = new Rate(3, Duration.ofDays(1));

  @ParameterizedTest
  @ValueSource(strings = {"0b7fe460", "b355b744", "adb286b6"})
  void stored_locks_and_rate_limits_continue(String release, TestCluster cluster)
      throws InterruptedException {
    ReleasedBackup backup =
        new ReleasedBackup(cluster.node(0).get(ClusterSupervisor.class), release, "locks");
    FencedLocks locks = cluster.node(0).get(FencedLocks.class);
    RateLimits limits = cluster.node(0).get(RateLimits.class);
    if (ReleasedBackup.isWriting()) {
      locks.tryLock("stock", Duration.ZERO).orElseThrow().close();
      assertThat(locks.tryLock("stock", Duration.ZERO)).isPresent();
      assertThat(limits.tryAcquire("mail", THREE_A_DAY)).isZero();
      assertThat(limits.tryAcquire("mail", THREE_A_DAY)).isZero();
      backup.write();
      return;
    }

    backup.restore();

    assertThat(backup.command("state", "fencedLock-stock"))
        .containsPattern("\"fence\": ?2\\b")
        .contains("node-0", "thread ");
    assertThat(backup.command("locks"))
        .as("the locks of a former cluster's nodes")
        .contains("\"held\":0");
    try (Hold next = locks.tryLock("stock", Duration.ZERO).orElseThrow()) {
      assertThat(next.fence()).isGreaterThan(2);
    }
    assertThat(limits.tryAcquire("mail", THREE_A_DAY)).isZero();
    assertThat(limits.tryAcquire("mail", THREE_A_DAY)).isGreaterThan(Duration.ofHours(23));
    backup.setAge(Duration.ofHours(25));
    assertThat(limits.tryAcquire("mail", THREE_A_DAY)).isZero();
  }
}
