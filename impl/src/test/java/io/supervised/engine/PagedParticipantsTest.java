package io.supervised.engine;

import static io.supervised.engine.PagedBank.KEYS;
import static io.supervised.engine.PagedBank.PAYEES;
import static io.supervised.engine.PagedBank.PAYMENT;
import static io.supervised.engine.PagedBank.REMINDERS;
import static io.supervised.engine.PagedBank.SENDERS;
import static io.supervised.engine.testing.BackupCluster.command;
import static io.supervised.engine.testing.TestTimeouts.SOON;
import static java.util.function.UnaryOperator.identity;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.engine.admin.backup.BackupReader;
import io.supervised.engine.call.CallOptions;
import io.supervised.engine.child.ledger.Ledger;
import io.supervised.engine.cluster.ClusterOptions;
import io.supervised.engine.codec.snapshot.Snapshot;
import io.supervised.engine.node.options.Configuration;
import io.supervised.engine.registry.SavedChild;
import io.supervised.engine.testing.LogCapture;
import io.supervised.engine.testing.TestNodes;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The keys, reminders and receipts of entities that are backed up or moved during a unit of work. */
@Tag("nodes")
@Tag("gate")
@Tag("proves:backup")
class PagedParticipantsTest {

  /** Written by {@link PagedBank#main}. */
  private static final Path MISSING_PAGES =
      Path.of("src/test/resources/backup/missing-pages.backup");

  @TempDir
  private Path folder;

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void a_backup_has_the_pages_for_both_outcomes(boolean committed) throws IOException {
    try (PagedBank bank = new PagedBank("paged-source", identity())) {
      bank.lockPayees();
      if (committed) {
        bank.commitWithoutApplying();
      }
      command(bank.node, 0, "backup", backup());
      assertThat(command(bank.node, 0, "verify", backup())).doesNotContain("SUPV");
    }

    try (PagedBank bank = new PagedBank("paged-target", PagedParticipantsTest::withOtherSegments)) {
      command(bank.node, 0, "restore", backup());
      assertWhole(bank, committed);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void a_locked_entity_moves_with_its_pages(boolean committed) throws IOException {
    LogCapture log = new LogCapture();
    try (PagedBank bank = new PagedBank("paged-move", identity())) {
      ClusterSupervisor other = bank.start("b");
      await().atMost(SOON).until(() -> TestNodes.areBalanced(List.of(bank.node, other)));
      bank.lockPayees();
      PAYEES.forEach(payee -> move(bank, payee));
      bank.decide(committed);
      assertWhole(bank, committed);
      assertThat(log.with("SUPV00154", "SUPV03521", "SUPV04311", "SUPV04312")).isEmpty();
    } finally {
      log.close();
    }
  }

  @Test
  void a_file_without_the_pages_of_its_intents_is_reported_and_restored_whole() throws IOException {
    try (PagedBank bank = new PagedBank("paged-target", clockOfStoredData(), identity())) {
      for (String check : List.of("verify", "restore")) {
        assertThat(command(bank.node, 0, check, MISSING_PAGES, "--json"))
            .containsPattern("SUPV04311[^\"]*'account/keys'")
            .containsPattern("SUPV04311[^\"]*'account/receipts'")
            .containsPattern("SUPV04312[^\"]*'account/reminders'")
            .doesNotContain("account/payer");
      }
      assertWhole(bank, true);
    }
  }

  @Test
  void entities_that_were_restored_without_pages_are_reported_and_apply_their_unit()
      throws IOException {
    Path store = Files.createDirectory(folder.resolve("store"));
    Files.copy(
        MISSING_PAGES.resolveSibling("missing-pages.journal"),
        store.resolve("a-1798719306309-1.journal"));
    LogCapture log = new LogCapture();
    try (PagedBank bank = PagedBank.storedIn(store, clockOfStoredData())) {
      assertWhole(bank, true);
      assertThat(log.with("SUPV04311")).anyMatch(line -> line.contains("account/keys"));
      assertThat(log.with("SUPV04312")).anyMatch(line -> line.contains("account/reminders"));
      assertThat(log.with("SUPV00154", "SUPV03521")).isEmpty();
    } finally {
      log.close();
    }
  }

  @Test
  void a_ledger_that_fits_into_a_call_is_restored_although_a_unit_doubles_it() throws IOException {
    int keys = 1_000;
    int limit = 64 << 10;
    try (PagedBank bank = new PagedBank("paged-source", identity())) {
      bank.depositAll("keys", keys);
      bank.lockPayees();
      bank.commitWithoutApplying();
      command(bank.node, 0, "backup", backup());
    }
    assertThat(saved("keys").bytes().length).isGreaterThan(limit);

    CallOptions calls = new CallOptions(SOON, 10_000, limit, List.of());
    try (PagedBank bank = new PagedBank("paged-target", usual -> usual.with(calls))) {
      command(bank.node, 0, "restore", backup());
      assertThat(bank.depositAll("keys", keys)).isEqualTo(keys + PAYMENT);
      assertThat(bank.account("reminders").reminders()).hasSize(REMINDERS).contains("thanks");
    }
  }

  private static void move(PagedBank bank, String id) {
    String name = "account/" + id;
    int before = bank.lookup().segmentOf(name);
    bank.node.move(name, bank.node.find(name).orElseThrow().node().name().equals("a") ? "b" : "a");
    await().atMost(SOON).until(() -> bank.lookup().segmentOf(name) != before);
    assertThat(bank.ledger(id).units().intent()).isNotNull();
  }

  private void assertWhole(PagedBank bank, boolean committed) throws IOException {
    long paid = committed ? PAYMENT : 0;
    assertThat(bank.account("payer").add(0)).isEqualTo(-paid * PAYEES.size());
    assertThat(bank.depositAll("keys", KEYS)).isEqualTo(KEYS + paid);
    bank.account("keys").deposit("payment", PAYMENT);
    assertThat(bank.account("keys").add(0))
        .as("with the key of the unit")
        .isEqualTo(KEYS + PAYMENT);
    assertThat(bank.account("reminders").add(0)).isEqualTo(paid);
    assertThat(bank.account("reminders").reminders())
        .hasSize(REMINDERS)
        .contains(committed ? "thanks" : "day2")
        .doesNotContain(committed ? "day2" : "thanks");
    assertThat(bank.account("receipts").add(0)).isEqualTo(SENDERS + paid);
    command(bank.node, 0, "backup", backup(), "--overwrite");
    assertThat(Ledger.of(saved("receipts")).senders().receipts()).hasSize(SENDERS);
  }

  private Snapshot saved(String id) throws IOException {
    return TransferBank.children(backup()).stream()
        .filter(child -> child.name().equals("account/" + id))
        .findAny()
        .flatMap(SavedChild::readState)
        .orElseThrow()
        .state();
  }

  /** Begins when the backup was taken, because its keys expire after a day. */
  private static InstantSource clockOfStoredData() throws IOException {
    try (InputStream file = Files.newInputStream(MISSING_PAGES)) {
      Instant taken = BackupReader.read(file, child -> {}).header().taken();
      return InstantSource.offset(InstantSource.system(), Duration.between(Instant.now(), taken));
    }
  }

  private Path backup() {
    return folder.resolve("backup");
  }

  private static Configuration withOtherSegments(Configuration usual) {
    ClusterOptions cluster = usual.cluster();
    return usual.in(new ClusterOptions(
        cluster.name(),
        cluster.discovery(),
        cluster.segments() / 2,
        false,
        cluster.startTimeout()));
  }
}
