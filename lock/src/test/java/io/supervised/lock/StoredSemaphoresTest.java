package io.supervised.lock;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.testing.ReleasedBackup;
import io.supervised.junit.SupervisedCluster;
import io.supervised.junit.TestCluster;
import io.supervised.junit.TestNode;
import java.time.Duration;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A semaphore that an earlier commit has stored keeps its fences, and drops the holders and waiters of former nodes. */
@Tag("nodes")
@SupervisedCluster(
    nodes = 1,
    discovery = false,
    beans = FencedSemaphores.class,
    settings = {"supervised.admin.port=17790", ReleasedBackup.TOKEN_SETTING, "supervised.segments=4"
    })
@Tag("proves:locks")
class StoredSemaphoresTest {

  private static final String CHILD = "fencedSemaphore-licences";

  @ParameterizedTest
  @ValueSource(strings = {"a944020f", "adb286b6"})
  void a_stored_semaphore_continues(String commit, TestCluster cluster)
      throws InterruptedException {
    TestNode node = cluster.node(0);
    ReleasedBackup backup =
        new ReleasedBackup(node.get(ClusterSupervisor.class), commit, "semaphores");
    FencedSemaphores semaphores = node.get(FencedSemaphores.class);
    if (ReleasedBackup.isWriting()) {
      assertThat(semaphores.tryAcquire("licences", 2, Duration.ZERO)).isPresent();
      assertThat(semaphores.tryAcquire("licences", 2, Duration.ZERO)).isPresent();
      node.supervisor()
          .child(SemaphoreChild.class, CHILD)
          .run(semaphore -> semaphore.acquire(UUID.randomUUID(), 2, "thread waiter", true));
      backup.write();
      return;
    }

    backup.restore();

    assertThat(backup.command("state", CHILD))
        .containsPattern("\"fence\": ?2\\b")
        .contains("node-0", "thread waiter");
    for (int permit = 0; permit < 2; permit++) {
      assertThat(
              semaphores.tryAcquire("licences", 2, Duration.ZERO).orElseThrow().fence())
          .isGreaterThan(2);
    }
    assertThat(semaphores.tryAcquire("licences", 2, Duration.ZERO)).isEmpty();
  }
}
