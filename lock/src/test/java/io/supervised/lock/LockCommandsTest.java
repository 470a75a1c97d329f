package io.supervised.lock;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.Keep;
import io.supervised.SupervisedEntity;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.admin.cli.CommandRunner;
import io.supervised.junit.SupervisedCluster;
import io.supervised.junit.TestCluster;
import io.supervised.junit.TestNode;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("nodes")
@SupervisedCluster(
    nodes = 1,
    discovery = false,
    beans = {
      FencedLocks.class,
      FencedSemaphores.class,
      RateLimits.class,
      LockCommandsTest.Cart.class
    },
    settings = {
      "supervised.admin.port=17740",
      "supervised.admin.token=" + LockCommandsTest.TOKEN,
      "supervised.bean.fencedLock.passivate-after=PT1S"
    })
class LockCommandsTest {

  static final String TOKEN = "only-for-operators";

  @SupervisedEntity(name = "cart")
  static class Cart {
    @Keep
    boolean opened;

    void open() {
      opened = true;
    }
  }

  private TestNode node;

  @BeforeEach
  void lookUp(TestCluster cluster) {
    node = cluster.node(0);
  }

  @Test
  void the_held_permits_of_a_semaphore_are_listed_beside_the_locks() throws InterruptedException {
    try (Hold permit =
        node.get(FencedSemaphores.class).tryAcquire("licences", 3, SOON).orElseThrow()) {

      assertThat(command("locks", "--json"))
          .contains("\"semaphores\":[{\"name\":\"licences\",\"fence\":" + permit.fence());
      assertThat(command("locks", "other")).doesNotContain("licences");
    }
    assertThat(command("locks")).doesNotContain("licences");
  }

  @Test
  void an_operator_sees_the_holder_of_a_passivated_lock_and_releases_it()
      throws InterruptedException {
    Hold stuck = lock("stock/eu west");
    await().atMost(SOON).until(() -> node.supervisor().localChildren().isEmpty());
    assertThat(command("locks", "unknown", "--json")).contains("\"held\":0");
    assertThat(command("locks"))
        .contains(
            "stock/eu west", node.name(), "thread " + Thread.currentThread().getName(), "since");
    assertThat(command("explain", "fencedLock-stock/eu west", "--json"))
        .contains("\"fence\":" + stuck.fence());
    assertThat(command("unlock", "unknown")).contains("SUPV01411");
    assertThat(command("unlock", "stock/eu west", "--fence=" + (stuck.fence() + 1)))
        .contains("SUPV01412");
    assertThat(node.supervisor().localChildren()).isEmpty();

    command("unlock", "stock/eu west", "--fence=" + stuck.fence());
    assertThat(command("locks", "--json")).contains("\"held\":0");
    assertThat(lock("stock/eu west").fence()).isEqualTo(stuck.fence() + 1);
    stuck.close();
    assertThat(command("locks", "stock/eu west", "--json"))
        .contains("\"fence\":" + (stuck.fence() + 1));
  }

  @Test
  void fences_after_a_restore_exceed_those_issued_after_the_backup(
      TestCluster cluster, @TempDir Path directory) throws InterruptedException {
    String file = directory.resolve("backup").toString();
    Hold saved = lock("saved");
    command("backup", file);
    saved.close();
    long lastSaved = lock("saved").fence();
    long lastUnsaved = lock("unsaved").fence();
    node.stop();

    node = cluster.start();
    assertThat(command("restore", file, "--json")).contains("\"restored\":1");
    assertThat(lock("saved").fence()).isGreaterThan(lastSaved);
    assertThat(lock("unsaved").fence()).isGreaterThan(lastUnsaved);
  }

  @Test
  void a_holder_learns_that_an_operator_has_released_its_lock() throws InterruptedException {
    Hold watching = lock("watched");
    Hold asking = lock("asked");
    assertThat(watching.whenLost()).isNotDone();
    assertThat(asking.isHeld()).isTrue();
    await().atMost(SOON).until(() -> node.supervisor().localChildren().isEmpty());

    command("unlock", "watched");
    command("unlock", "asked");

    assertThat(watching.whenLost()).succeedsWithin(SOON);
    assertThat(asking.isHeld()).isFalse();
  }

  @Test
  void a_restore_keeps_the_permits_of_a_semaphore_and_raises_its_fences(
      TestCluster cluster, @TempDir Path directory) throws InterruptedException {
    String file = directory.resolve("backup").toString();
    permit("saved").close();
    permit("used").close();
    command("backup", file);
    long lastSaved = permit("saved").fence();
    long lastUnsaved = permit("unsaved").fence();
    node.stop();

    node = cluster.start();
    Hold current = permit("used");
    assertThat(command("restore", file, "--json")).contains("\"skipped\":0");
    assertThat(current.isHeld()).isTrue();
    assertThat(permit("saved").fence()).isGreaterThan(lastSaved);
    assertThat(permit("unsaved").fence()).isGreaterThan(lastUnsaved);
  }

  @Test
  void a_rate_limit_neither_prevents_a_restore_nor_forgets_its_permits(@TempDir Path directory) {
    String file = directory.resolve("backup").toString();
    RateLimits limits = node.get(RateLimits.class);
    Rate rate = new Rate(2, Duration.ofHours(1));
    assertThat(limits.tryAcquire("mail", rate)).isZero();
    command("backup", file);
    assertThat(limits.tryAcquire("mail", rate)).isZero();

    assertThat(command("restore", file, "--json")).contains("\"skipped\":0");
    assertThat(limits.tryAcquire("mail", rate)).isPositive();
  }

  @Test
  void a_restore_counts_no_lock_or_rate_limit_among_the_remaining_children(@TempDir Path directory)
      throws InterruptedException {
    String file = directory.resolve("backup").toString();
    command("backup", file);
    lock("newer").close();
    permit("newer").close();
    assertThat(node.get(RateLimits.class).tryAcquire("newer", Rate.perMinute(1), SOON))
        .isTrue();
    node.supervisor().entities(Cart.class).get("newer").open();

    assertThat(command("restore", file, "--replace"))
        .contains("notes:\nSUPV07208", "is 1, including [cart/newer]");
  }

  private Hold lock(String name) throws InterruptedException {
    return node.get(FencedLocks.class).tryLock(name, Duration.ZERO).orElseThrow();
  }

  private Hold permit(String name) throws InterruptedException {
    return node.get(FencedSemaphores.class).tryAcquire(name, 1, Duration.ZERO).orElseThrow();
  }

  private String command(String... words) {
    List<String> arguments = new ArrayList<>(List.of(words));
    arguments.add("--url=" + node.get(ClusterSupervisor.class).adminUrl().orElseThrow());
    arguments.add("--token=" + TOKEN);
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    PrintStream stream = new PrintStream(output, true, UTF_8);
    CommandRunner.run(false, stream, stream, arguments.toArray(String[]::new));
    return output.toString(UTF_8);
  }
}
