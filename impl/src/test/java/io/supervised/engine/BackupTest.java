package io.supervised.engine;

import static io.supervised.engine.testing.BackupCluster.account;
import static io.supervised.engine.testing.BackupCluster.add;
import static io.supervised.engine.testing.BackupCluster.command;
import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.supervised.ChildState;
import io.supervised.Durability;
import io.supervised.OutcomeUnknownException;
import io.supervised.Restart;
import io.supervised.Supervisor;
import io.supervised.Token;
import io.supervised.TransactionalState;
import io.supervised.engine.admin.backup.BackupContext;
import io.supervised.engine.admin.backup.ClusterBackup;
import io.supervised.engine.admin.backup.ClusterRestore;
import io.supervised.engine.admin.backup.RestoreResult;
import io.supervised.engine.child.bean.InstanceFactory;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.cluster.ClusterOptions;
import io.supervised.engine.node.options.AdminOptions;
import io.supervised.engine.registry.store.Store;
import io.supervised.engine.segment.directory.Directory;
import io.supervised.engine.testing.BackupCluster;
import io.supervised.engine.testing.TestNodes;
import io.supervised.engine.testing.TestPorts;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Backups that are restored into a cluster of another name and size. */
@Tag("nodes")
class BackupTest {

  /** The count of each child is its position in this list plus one. */
  private static final List<String> CHILDREN =
      List.of("cart-1", "plain", "placed", "near", "moved", "total-0", "total-1", "gauge@a");

  @TempDir
  private Path directory;

  private final BackupCluster source = new BackupCluster("backup-source");
  private final BackupCluster target = new BackupCluster("backup-target");

  @AfterEach
  void stop_all() {
    source.close();
    target.close();
  }

  private Path populateAndBackUp(ClusterSupervisor node) {
    node.startChild(account("plain").argument("EUR").build());
    node.startChild(account("placed").onlyOn("a").build());
    node.startChild(account("near").nearTo("placed").build());
    node.startChild(account("moved").build());
    node.startChild(account("terminated").build());
    node.move("moved", "a");
    node.move("total-1", "a");
    node.terminateChild("terminated");
    node.terminateChild("total-2");
    CHILDREN.forEach(child -> add(node, child, CHILDREN.indexOf(child) + 1));
    await().atMost(SOON).until(() -> !node.localChildren().contains("cart-1"));
    Path file = directory.resolve("backup");
    command(node, 0, "backup", file);
    return file;
  }

  private static void assertCounts(Supervisor node, int added) {
    assertThat(CHILDREN)
        .allSatisfy(child ->
            assertThat(add(node, child, 0)).isEqualTo(CHILDREN.indexOf(child) + 1 + added));
  }

  private static Token token(Supervisor node) {
    return await()
        .atMost(SOON)
        .until(
            () -> node.find("plain").filter(child -> child.state() == ChildState.ACTIVE),
            Optional::isPresent)
        .orElseThrow()
        .token();
  }

  @Test
  void every_kind_of_child_is_restored_into_an_older_cluster_and_later_writes_last() {
    ClusterSupervisor a = target.start("a", directory.resolve("store"));
    ClusterSupervisor b = target.start("b", directory.resolve("store"));
    add(a, "total-0", 100);
    a.move("total-0", "b"); // also takes the number of the backup's first placement group
    ClusterSupervisor origin = source.start("a");
    Path file = populateAndBackUp(origin);
    origin.restartChild("plain");
    add(origin, "plain", 100);

    command(b, 0, "restore", file);

    assertThat(b.whereIs("cart-1")).isEmpty();
    assertThat(token(b)).isGreaterThan(token(origin));
    assertCounts(a, 0);
    assertCounts(b, 0);
    assertThat(List.of("plain", "placed", "near", "moved"))
        .allSatisfy(child -> assertThat(b.specOf(child)).isEqualTo(origin.specOf(child)));
    assertThat(a.localChildren()).contains("placed", "near", "moved", "total-1");
    assertThat(b.find("terminated")).isEmpty();
    assertThat(b.find("total-2")).isEmpty();

    CHILDREN.forEach(child -> add(b, child, 10));
    b.move("moved", "b");
    Token beforeRestart = token(b);
    target.close();
    ClusterSupervisor restarted = target.start("a", directory.resolve("store"));
    assertCounts(restarted, 10);
    await()
        .atMost(SOON)
        .untilAsserted(() -> assertThat(token(restarted)).isGreaterThan(beforeRestart));
    assertThat(command(restarted, 1, "restore", file)).contains("SUPV01463");
  }

  @ParameterizedTest
  @ValueSource(ints = {5, 200})
  void another_number_of_segments_keeps_states_placements_and_neighbours(int segments) {
    ClusterSupervisor origin = source.start("a");
    List<String> chain = List.of("anchor", "first", "second", "third");
    origin.startChild(account("anchor").build());
    for (int link = 1; link < chain.size(); link++) {
      origin.startChild(account(chain.get(link)).nearTo(chain.get(link - 1)).build());
    }
    chain.forEach(child -> add(origin, child, 7));
    Path file = populateAndBackUp(origin);
    UnaryOperator<ClusterOptions> resized = usual -> new ClusterOptions(
            usual.name(), usual.discovery(), segments, false, usual.startTimeout())
        .with(
            Store.in(directory.resolve("store"), usual.name(), segments, false, Clock.systemUTC()));
    ClusterSupervisor a = target.start("a", resized);
    ClusterSupervisor b = target.start("b", resized);

    command(b, 0, "restore", file);

    assertCounts(b, 0);
    assertThat(a.localChildren()).contains("placed", "near", "moved", "total-1");
    assertThat(token(b)).isGreaterThan(token(origin));
    target.close();
    ClusterSupervisor restarted = target.start("a", resized);
    assertCounts(restarted, 0);
    assertThat(restarted.find("total-2")).isEmpty();
    Directory names = restarted.slot.current().orElseThrow().directory();
    assertThat(chain).allSatisfy(child -> {
      assertThat(add(restarted, child, 0)).isEqualTo(7);
      assertThat(names.segmentOf(child)).isEqualTo(context(restarted).names().homeOf("anchor"));
    });
    assertThat(names.segmentOf("near")).isEqualTo(names.segmentOf("placed"));
  }

  @Test
  @Tag("gate")
  void nothing_is_overwritten_without_the_replace_option() throws IOException {
    ClusterSupervisor node = source.start("a");
    Path file = populateAndBackUp(node);
    byte[] saved = Files.readAllBytes(file);
    CHILDREN.forEach(child -> add(node, child, 10));
    add(node, "cart-new", 7);
    node.startChild(account("temporary").restart(Restart.TEMPORARY).build());
    add(node, "temporary", 8);
    node.move("plain", "a");

    command(node, 1, "backup", file);
    assertThat(file).hasBinaryContent(saved);
    assertThat(command(node, 1, "restore", file)).contains("SUPV01462");
    InputStream truncated = new ByteArrayInputStream(saved, 0, saved.length - 1);
    assertThatThrownBy(() -> new ClusterRestore(context(node)).restore(truncated, true))
        .hasMessageContaining("SUPV01453");
    assertCounts(node, 10);

    command(node, 0, "restore", file, "--replace");
    assertCounts(node, 0);
    assertThat(add(node, "cart-new", 0)).isEqualTo(7);
    assertThat(add(node, "temporary", 0)).isEqualTo(8);
  }

  @TransactionalState
  static class Booking extends BackupCluster.Counter {}

  @Test
  void an_application_with_transactional_state_is_referred_to_its_database() {
    Path file = directory.resolve("backup");
    assertThat(command(source.start("a"), 0, "backup", file)).doesNotContain("SUPV0148");
    try (TestNodes nodes = new TestNodes("backup-rows")) {
      ClusterSupervisor node = nodes.start(
          nodes
              .configuration()
              .with(new AdminOptions(
                  TestPorts.draw(), "127.0.0.1", Optional.of(BackupCluster.TOKEN), false))
              .named("a"),
          BackupCluster.kept(
              new SupervisedBean(
                  "booking", Booking.class, 1, false, false, InstanceFactory.of(Booking::new)),
              Durability.EACH_CALL));

      assertThat(command(node, 0, "backup", file, "--overwrite")).contains("SUPV01483", "booking");
      assertThat(command(node, 0, "restore", file)).contains("SUPV01484", "booking");
    }
  }

  @Test
  @Tag("gate")
  void a_backup_warns_of_a_restore_that_began_and_ended_meanwhile() throws IOException {
    ClusterSupervisor node = source.start("a");
    Path file = directory.resolve("backup");
    command(node, 0, "backup", file);
    AtomicBoolean restored = new AtomicBoolean();

    ClusterBackup backup = ClusterBackup.prepare(context(node), Optional::empty, percent -> {
      if (percent > 0 && !restored.getAndSet(true)) {
        command(node, 0, "restore", file);
      }
    });
    try (OutputStream out = Files.newOutputStream(file)) {
      backup.writeTo(out);
    }

    assertThat(command(node, 0, "verify", file)).contains("SUPV01489");
  }

  @Test
  void a_restore_that_is_interrupted_at_each_step_resumes_and_runs_no_child_before_its_end() {
    Path backup = populateAndBackUp(source.start("a"));
    ClusterSupervisor node = target.start("a");
    int commands = 2;
    for (; !restores(node, backup, commands); commands++) {
      assertThat(node.localChildren()).isEmpty();
      assertThat(node.health().ready()).isFalse();
      await().atMost(SOON).until(() -> command(node, 0, "status").contains("restore-incomplete"));
      assertThat(CHILDREN)
          .allSatisfy(child ->
              assertThatThrownBy(() -> add(node, child, 1)).hasMessageContaining("SUPV01790"));
    }
    assertThat(commands).isGreaterThan(CHILDREN.size());
    assertCounts(node, 0);
    await().atMost(SOON).until(() -> !command(node, 0, "status").contains("restore-incomplete"));
  }

  /** Runs a restore whose commands fail after the given number, and returns whether it completed. */
  private static boolean restores(ClusterSupervisor node, Path backup, int commands) {
    try {
      RestoreResult result = new SteppedRestore(node, backup, false).run(sent -> {
        if (sent >= commands) {
          SteppedRestore.fail();
        }
      });
      assertThat(result.warnings()).isEmpty();
      return true;
    } catch (OutcomeUnknownException interrupted) {
      assertThat(interrupted).hasMessageContaining("SUPV01466");
      return false;
    }
  }

  private static BackupContext context(ClusterSupervisor node) {
    return MaintenanceWiring.backups(node.slot.current().orElseThrow().parts());
  }

  @Test
  void format_1_restores_into_a_distributed_registry_and_reports_a_missing_node() {
    Path file = Path.of("src/test/resources/backup/format-1.backup");
    UnaryOperator<ClusterOptions> distributed = usual -> new ClusterOptions(
        usual.name(), usual.discovery(), usual.segments(), true, usual.startTimeout());
    ClusterSupervisor b = target.start("b", distributed);
    target.start("c", distributed);
    assertThat(command(b, 1, "restore", file)).contains("SUPV01468", "gauge@a");
    ClusterSupervisor a = target.start("a", distributed);
    add(a, "gauge@a", CHILDREN.size());
    assertCounts(b, 0);
    // with the terminated total-2, and the gauges of b and c
    assertThat(command(a, 0, "backup", directory.resolve("again"), "--json"))
        .contains("\"children\":" + (CHILDREN.size() + 3));
  }
}
