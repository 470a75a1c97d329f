package io.supervised.engine;

import static io.supervised.engine.TransferBank.ACCOUNTS;
import static io.supervised.engine.TransferBank.TOTAL;
import static io.supervised.engine.TransferBank.account;
import static io.supervised.engine.TransferBank.id;
import static io.supervised.engine.testing.BackupCluster.command;
import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.supervised.NotExecutedException;
import io.supervised.SupervisedException;
import io.supervised.engine.TransferBank.Account;
import io.supervised.engine.TransferBank.Mode;
import io.supervised.engine.jdbc.TestDatabase;
import io.supervised.engine.testing.LogCapture;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The total of a bank that keeps transferring money while a backup is restored into it. */
@Tag("nodes")
@Tag("proves:backup")
class ConsistentRestoreTest {

  @TempDir
  private Path folder;

  private final LogCapture log = new LogCapture();
  private final TestDatabase database = new TestDatabase();
  private final ExecutorService background = Executors.newCachedThreadPool();

  @AfterEach
  void stop() throws SQLException {
    background.shutdownNow();
    database.close();
    log.close();
  }

  @ParameterizedTest
  @EnumSource(names = {"MEMORY", "PARTITIONED_STRICT_DATABASE"})
  void reminders_callers_and_a_failover_tear_no_transfer(Mode mode) {
    try (TransferBank bank = bank(mode)) {
      List<ClusterSupervisor> nodes = bank.open("a", "b", "c");
      ClusterSupervisor a = nodes.get(0);
      bank.beginStandingOrders(a);
      command(a, 0, "backup", backup());
      CompletableFuture<Void> caller = CompletableFuture.runAsync(
          () -> {
            for (int from = 0; bank.paying.get(); from = (from + 2) % ACCOUNTS) {
              try {
                account(nodes.get(1), from).transfer(id(from + 1), 7);
              } catch (SupervisedException failed) {
                // the total is the same whether or not the transfer has happened
              }
            }
          },
          background);

      new SteppedRestore(a, backup(), true).halfway(() -> FaultInjection.crash(nodes.get(2)));

      bank.paying.set(false);
      caller.join();
      assertThat(total(a)).isEqualTo(TOTAL);
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"PARTITIONED_DIRECTORY", "PARTITIONED_STRICT_DATABASE"})
  void nothing_runs_after_an_interruption_even_on_new_nodes(Mode mode) {
    try (TransferBank bank = bank(mode)) {
      ClusterSupervisor first = bank.open("a").get(0);
      bank.beginStandingOrders(first);
      command(first, 0, "backup", backup());
      assertThatThrownBy(
              () -> new SteppedRestore(first, backup(), true).halfway(SteppedRestore::fail))
          .hasMessageContaining("SUPV01466");
      int payments = bank.payments.get();
      first.close();

      List<ClusterSupervisor> nodes = List.of(bank.start("a"), bank.start("b"));
      for (ClusterSupervisor node : nodes) {
        assertThat(node.health().ready()).isFalse();
        assertThat(node.health().started()).isTrue();
        assertThatThrownBy(() -> account(node, 0).add(1))
            .isExactlyInstanceOf(NotExecutedException.class)
            .hasMessageContaining("SUPV01790");
        assertThatThrownBy(() -> node.entities(Account.class).delete(id(0)))
            .isInstanceOf(NotExecutedException.class)
            .hasStackTraceContaining("SUPV00365");
      }
      assertThat(command(nodes.get(0), 1, "backup", backup(), "--overwrite")).contains("SUPV01480");
      assertThat(bank.payments).hasValue(payments);

      Future<Long> listener = background.submit(() -> contextInitialized(nodes.get(0)));
      await().atMost(SOON).until(() -> log.with("SUPV04821").size() == 1);
      command(nodes.get(1), 0, "restore", backup(), "--replace");
      assertThat(listener).succeedsWithin(SOON);
      assertThat(nodes).allMatch(node -> node.health().ready());
      await().atMost(SOON).until(() -> bank.payments.get() > payments);
      bank.paying.set(false);
      assertThat(total(nodes.get(0))).isEqualTo(TOTAL);
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"PARTITIONED_DIRECTORY", "PARTITIONED_STRICT_DATABASE"})
  void a_starting_application_waits_until_an_interrupted_restore_is_repeated(Mode mode) {
    try (TransferBank bank = bank(mode)) {
      ClusterSupervisor first = bank.open("a").get(0);
      command(first, 0, "backup", backup());
      assertThat(command(first, 0, "restore", backup(), "--replace")).doesNotContain("SUPV07208");
      account(first, ACCOUNTS).add(1);
      account(first, ACCOUNTS + 1).add(1);
      first.entities(Account.class).delete(id(ACCOUNTS + 1));
      assertThatThrownBy(
              () -> new SteppedRestore(first, backup(), true).halfway(SteppedRestore::fail))
          .hasMessageContaining("SUPV01466");
      first.close();

      ClusterSupervisor node = bank.create("a");
      node.startWhenNeeded();
      Future<Long> observer = background.submit(() -> account(node, 0).add(0));
      await().atMost(SOON).until(() -> log.with("SUPV04821").size() == 1);
      assertThat(command(node, 0, "status")).contains("restore-incomplete");
      assertThat(command(node, 0, "restore", backup(), "--replace"))
          .contains("is 1, including [account/" + id(ACCOUNTS) + "]");

      assertThat(observer).succeedsWithin(SOON).isEqualTo(TOTAL / ACCOUNTS);
    }
  }

  @Test
  @Tag("gate")
  void an_observer_of_a_later_event_cannot_credit_a_restored_account() {
    try (TransferBank bank = bank(Mode.MEMORY)) {
      ClusterSupervisor node = bank.open("a").get(0);
      command(node, 0, "backup", backup());
      account(node, 0).announce(id(1), 7);
      await().atMost(SOON).until(bank.observations::hasQueuedThreads);

      restoreAndThenAllowCredit(bank, node);

      assertThat(total(node)).isEqualTo(TOTAL);
    }
  }

  @Test
  @Tag("gate")
  void an_abandoned_call_cannot_credit_a_restored_account() {
    try (TransferBank bank = bank(Mode.MEMORY)) {
      ClusterSupervisor node = bank.open("a").get(0);
      command(node, 0, "backup", backup());
      account(node, 0).payStubbornly(id(1), 7);
      await().atMost(SOON).until(bank.observations::hasQueuedThreads);
      node.restartChild(node.entities(Account.class).child(id(0)).name());
      await().atMost(SOON).until(() -> !log.with("SUPV00153").isEmpty());

      restoreAndThenAllowCredit(bank, node);

      await().atMost(SOON).until(() -> bank.payments.get() == 1);
      assertThat(total(node)).isEqualTo(TOTAL);
    }
  }

  /** Releases the credit once the restore has ended, or is waiting for it. */
  private void restoreAndThenAllowCredit(TransferBank bank, ClusterSupervisor node) {
    CompletableFuture<Void> restore = CompletableFuture.runAsync(
        () -> new SteppedRestore(node, backup(), true).run(command -> {}), background);
    await().atMost(SOON).until(() -> restore.isDone() || !log.with("SUPV01486").isEmpty());
    bank.observations.release();
    restore.join();
  }

  @Test
  @Tag("gate")
  void a_new_cluster_does_not_overwrite_the_backup_that_it_waits_for() {
    try (TransferBank bank = bank(Mode.MEMORY)) {
      command(bank.open("a").get(0), 0, "backup", backup());
    }
    try (TransferBank bank = bank(Mode.MEMORY)) {
      ClusterSupervisor node = bank.start("a");
      for (int run = 0; run < 2; run++) {
        assertThat(command(node, 1, "backup", backup(), "--overwrite")).contains("SUPV01490");
      }
      command(node, 0, "restore", backup());
      assertThat(total(node)).isEqualTo(TOTAL);

      IntStream.range(0, ACCOUNTS)
          .forEach(number -> node.entities(Account.class).delete(id(number)));
      command(node, 0, "backup", backup(), "--overwrite");
    }
  }

  @Test
  @Tag("gate")
  void the_commands_explain_an_interrupted_restore() {
    try (TransferBank bank = bank(Mode.MEMORY)) {
      ClusterSupervisor node = bank.open("a").get(0);
      command(node, 0, "backup", backup());
      assertThatThrownBy(
              () -> new SteppedRestore(node, backup(), true).halfway(SteppedRestore::fail))
          .hasMessageContaining("SUPV01466");

      Path mixture = folder.resolve("mixture");
      command(node, 1, "backup", mixture);
      String plain = command(node, 1, "restore", backup());
      assertThat(command(node, 0, "restore", mixture, "--replace"))
          .contains("SUPV01492", "SUPV01460");
      assertThat(plain).contains("SUPV01491");
    }
  }

  @Test
  @Tag("gate")
  void a_child_that_has_moved_since_the_backup_is_not_reported_as_terminated() {
    try (TransferBank bank = bank(Mode.MEMORY)) {
      ClusterSupervisor node = bank.open("a").get(0);
      bank.beginStandingOrders(node);
      command(node, 0, "backup", backup());
      node.move(node.entities(Account.class).child(id(0)).name(), "a");

      command(node, 0, "restore", backup(), "--replace");

      bank.paying.set(false);
      assertThat(total(node)).isEqualTo(TOTAL);
      assertThat(log.with("SUPV04310")).noneMatch(line -> line.contains(id(0)));
    }
  }

  @Test
  @Tag("gate")
  void a_restore_gives_way_to_a_later_one() {
    try (TransferBank bank = bank(Mode.MEMORY)) {
      ClusterSupervisor node = bank.open("a").get(0);
      command(node, 0, "backup", backup());

      assertThatThrownBy(() -> new SteppedRestore(node, backup(), true).halfway(() -> {
            command(node, 0, "restore", backup(), "--replace");
            IntStream.range(0, ACCOUNTS).forEach(number -> account(node, number).add(1));
          }))
          .hasMessageContaining("SUPV00366");

      assertThat(total(node)).isEqualTo(TOTAL + ACCOUNTS);
    }
  }

  private TransferBank bank(Mode mode) {
    return new TransferBank("restored-bank", mode.settings(folder, database));
  }

  private Path backup() {
    return folder.resolve("backup");
  }

  private long total(ClusterSupervisor node) {
    return TransferBank.total(node, folder.resolve("scratch"));
  }

  /** Has the name by which a server calls a servlet listener. */
  private static long contextInitialized(ClusterSupervisor node) {
    return account(node, 0).add(0);
  }
}
