package io.supervised.lock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.testing.ReleasedBackup;
import io.supervised.junit.SupervisedCluster;
import io.supervised.junit.TestCluster;
import io.supervised.junit.TestNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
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

  /** Its sample had a holder and 20 waiters. */
  @Test
  void a_stored_line_has_only_its_first_waiters_and_holds_up_nobody(TestCluster cluster)
      throws InterruptedException {
    TestNode node = cluster.node(0);
    ReleasedBackup backup = new ReleasedBackup(
        node.get(ClusterSupervisor.class),
        Path.of("src/test/resources/released/line-1"),
        "semaphores");
    FencedSemaphores semaphores = node.get(FencedSemaphores.class);
    if (ReleasedBackup.isWriting()) {
      assertThat(semaphores.tryAcquire("licences", 1, Duration.ZERO)).isPresent();
      for (int waiter = 0; waiter < 20; waiter++) {
        Thread.ofVirtual()
            .name("waiter")
            .start(new FutureTask<>(
                () -> semaphores.tryAcquire("licences", 1, Duration.ofMinutes(1))));
      }
      await().until(() -> backup.command("state", CHILD).matches("(?s).*\"gaps\": ?\\[\\s*\\{.*"));
      backup.write();
      return;
    }

    backup.restore();

    assertThat(backup.command("state", CHILD).split("thread waiter", -1)).hasSize(1 + 4);
    assertThat(semaphores.tryAcquire("licences", 1, Duration.ZERO)).isPresent();
  }
}
