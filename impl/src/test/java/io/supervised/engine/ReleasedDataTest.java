package io.supervised.engine;

import static io.supervised.engine.ReleasedBank.ACCOUNTS;
import static io.supervised.engine.ReleasedBank.CARDS;
import static io.supervised.engine.ReleasedBank.CARD_EXPIRY;
import static io.supervised.engine.ReleasedBank.KEYS;
import static io.supervised.engine.ReleasedBank.WRITTEN;
import static io.supervised.engine.ReleasedLoans.ANNOUNCING;
import static io.supervised.engine.ReleasedLoans.DELETED;
import static io.supervised.engine.ReleasedLoans.NUMBERS;
import static io.supervised.engine.ReleasedLoans.REMINDED;
import static io.supervised.engine.testing.TestTimeouts.SOON;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import io.supervised.DuplicateValueException;
import io.supervised.Entities;
import io.supervised.IdempotencyConflictException;
import io.supervised.Reminder;
import io.supervised.engine.ReleasedBank.Account;
import io.supervised.engine.ReleasedBank.Archive;
import io.supervised.engine.ReleasedBank.Card;
import io.supervised.engine.ReleasedBank.Confirmation;
import io.supervised.engine.ReleasedBank.Customer;
import io.supervised.engine.ReleasedBank.Notice;
import io.supervised.engine.ReleasedBank.Office;
import io.supervised.engine.ReleasedBank.Payment;
import io.supervised.engine.ReleasedBank.Savings;
import io.supervised.engine.ReleasedDeposits.Balance;
import io.supervised.engine.ReleasedDeposits.Deposit;
import io.supervised.engine.ReleasedLoans.Contract;
import io.supervised.engine.ReleasedLoans.Delivered;
import io.supervised.engine.ReleasedLoans.Instalment;
import io.supervised.engine.ReleasedLoans.Loan;
import io.supervised.engine.ReleasedLoans.Money;
import io.supervised.engine.ReleasedLoans.Paid;
import io.supervised.engine.ReleasedLoans.Row;
import io.supervised.engine.ReleasedLoans.Stage;
import io.supervised.engine.base.format.GoldenFile;
import io.supervised.engine.base.wire.Digests;
import io.supervised.engine.feature.unique.Claim;
import io.supervised.engine.feature.unit.LostRequests;
import io.supervised.engine.jdbc.DatabaseServer;
import io.supervised.engine.jdbc.SummarySchema;
import io.supervised.engine.registry.store.backend.FailurePolicy;
import io.supervised.engine.testing.BackupCluster;
import io.supervised.launcher.DatabaseKind;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import javax.sql.DataSource;
import org.h2.jdbcx.JdbcDataSource;
import org.h2.tools.RunScript;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The journals, tables and backups that the releases wrote for {@link ReleasedBank} open whole. */
@Tag("nodes")
class ReleasedDataTest {
  private static final String WITHOUT_ENTITIES = "95a146de";
  private static final String WITH_ENTITIES = "796a1f22";
  private static final String WITH_LOANS = "06f1e28b";
  private static final String WITH_UNITS = "52950ac9";
  private static final String WITH_PAUSES = "0b7fe460";
  private static final String WITH_REASONS = "b355b744";
  private static final String WITH_JOBS = "adb286b6";

  private static final String INDEX_ROWS =
      "SELECT i::text FROM supervised_index i WHERE summary IS NOT NULL ORDER BY state_id, term";

  /**
   * What the releases hash into the tag of a loan's summary: its format, the installation of the trigger, the fields
   * and the bean.
   */
  private static final String SUMMARY_TAG =
      "1 %s [id, 465ed947bb4d, a74a6f34f6c5, ae84696cdeca, 4a7aa89f23ad, 0b929a0e17ac] [loan]";

  @TempDir
  private Path directory;

  @ParameterizedTest
  @ValueSource(
      strings = {
        WITHOUT_ENTITIES,
        WITH_ENTITIES,
        WITH_LOANS,
        WITH_UNITS,
        WITH_PAUSES,
        WITH_REASONS,
        WITH_JOBS
      })
  @Tag("gate")
  void a_journal_opens(String release) throws IOException {
    Files.write(directory.resolve("only-1-1.journal"), released(release, "bank.journal"));
    try (ReleasedBank bank = new ReleasedBank()) {
      assertStoreWhole(release, bank, bank.start(directory));
    }
  }

  @Test
  void a_table_without_indexes_opens() throws IOException, SQLException {
    JdbcDataSource database = new JdbcDataSource();
    database.setURL("jdbc:h2:mem:released-bank");
    try (Connection connection = database.getConnection();
        ReleasedBank bank = new ReleasedBank()) {
      createTable(connection);
      assertWhole(WITHOUT_ENTITIES, bank, bank.start(database, FailurePolicy.DEFAULT));
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {WITH_ENTITIES, WITH_LOANS, WITH_UNITS, WITH_PAUSES, WITH_REASONS, WITH_JOBS})
  void the_indexed_table_of_a_strict_store_opens(String release) throws IOException, SQLException {
    JdbcDataSource database = new JdbcDataSource();
    database.setURL("jdbc:h2:mem:released-strict-bank-" + release);
    try (Connection connection = database.getConnection();
        ReleasedBank bank = new ReleasedBank()) {
      RunScript.execute(
          connection, new StringReader(new String(released(release, "bank.sql"), US_ASCII)));
      assertStoreWhole(release, bank, bank.start(database, ReleasedBank.STRICT));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {WITH_LOANS, WITH_UNITS, WITH_PAUSES, WITH_REASONS, WITH_JOBS})
  @Tag("processes")
  void the_tables_of_postgresql_open_and_their_index_rows_stay(String release)
      throws IOException, SQLException {
    try (DatabaseServer server = new DatabaseServer(DatabaseKind.POSTGRESQL);
        ReleasedBank bank = new ReleasedBank()) {
      DataSource database = restored(release, server);
      List<String> written = summarizedIndexRows(database);

      ClusterSupervisor node = bank.start(database, ReleasedBank.STRICT);

      awaitIndexTable(node);
      assertQueriesFindTheLoans(bank.loans());
      assertThat(summarizedIndexRows(database)).isNotEmpty().isEqualTo(written);
      assertStoreWhole(release, bank, node);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {WITH_LOANS, WITH_UNITS, WITH_PAUSES, WITH_REASONS, WITH_JOBS})
  @Tag("processes")
  void queries_are_answered_from_the_kept_summaries_alone(String release)
      throws IOException, SQLException {
    try (DatabaseServer server = new DatabaseServer(DatabaseKind.POSTGRESQL);
        ReleasedBank bank = new ReleasedBank()) {
      DataSource database = restored(release, server);
      execute(
          database,
          "SET LOCAL session_replication_role = replica;" // bypasses the trigger
              + " UPDATE supervised_entry SET content = '' WHERE status = 2 AND summary_tag IS NOT NULL");

      awaitIndexTable(bank.start(database, ReleasedBank.STRICT));

      assertThat(bank.loans().query().orderBy("rate").page(Row.class, null, 100).rows())
          .isEqualTo(rows(NUMBERS));
    }
  }

  /**
   * Loads the dump. A node distrusts the summaries of restored tables, whose trigger is another, so they get the tag that the release would have given
   * them here.
   */
  private static DataSource restored(String release, DatabaseServer server)
      throws IOException, SQLException {
    DataSource database = server.pool();
    execute(database, new String(released(release, "bank.postgresql"), UTF_8));
    String tag;
    try (Connection connection = database.getConnection()) {
      String installation = SummarySchema.installation(connection).orElseThrow();
      tag = Digests.hex(SUMMARY_TAG.formatted(installation), Long.BYTES);
    }
    execute(database, """
        UPDATE supervised_index SET summary = overlay(summary PLACING decode('%s', 'hex') FROM 1);
        UPDATE supervised_entry SET summary_tag = %d WHERE summary_tag IS NOT NULL""".formatted(tag, Long.parseUnsignedLong(tag, 16)));
    return database;
  }

  /** Until then, the node would scan its entities. */
  private static void awaitIndexTable(ClusterSupervisor node) {
    new ArchiveProbe(node)
        .registry()
        .archive()
        .ifPresent(archive -> await().atMost(SOON).until(archive::isIndexed));
  }

  private static void execute(DataSource database, String script) throws SQLException {
    try (Connection connection = database.getConnection();
        Statement statement = connection.createStatement()) {
      statement.execute(script);
    }
  }

  private static List<String> summarizedIndexRows(DataSource database) throws SQLException {
    List<String> rows = new ArrayList<>();
    try (Connection connection = database.getConnection();
        Statement statement = connection.createStatement();
        ResultSet found = statement.executeQuery(INDEX_ROWS)) {
      while (found.next()) {
        rows.add(found.getString(1));
      }
    }
    return rows;
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        WITHOUT_ENTITIES,
        WITH_ENTITIES,
        WITH_LOANS,
        WITH_UNITS,
        WITH_PAUSES,
        WITH_REASONS,
        WITH_JOBS
      })
  void a_backup_is_restored(String release) throws IOException {
    Path backup = Files.write(directory.resolve("bank.backup"), released(release, "bank.backup"));
    try (ReleasedBank bank = new ReleasedBank()) {
      ClusterSupervisor node = bank.start(options -> options);
      BackupCluster.command(node, 0, "restore", backup);
      assertWhole(release, bank, node);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {WITH_PAUSES, WITH_REASONS, WITH_JOBS})
  void an_interrupted_restore_keeps_its_pause_and_is_resumed(String release, @TempDir Path store)
      throws IOException {
    Files.write(store.resolve("only-1-1.journal"), released(release, "restoring.journal"));
    Path backup = Files.write(directory.resolve("bank.backup"), released(release, "bank.backup"));
    try (ReleasedBank bank = new ReleasedBank()) {
      ClusterSupervisor node = bank.start(store);
      assertThatThrownBy(() -> bank.office().call(Office::notices))
          .hasMessageContaining("SUPV01790");

      BackupCluster.command(node, 0, "restore", backup);

      assertWhole(release, bank, node);
    }
  }

  private static boolean hasUnits(String release) {
    return List.of(WITH_UNITS, WITH_PAUSES, WITH_REASONS, WITH_JOBS).contains(release);
  }

  /** Unlike a backup, a store also has the claims of open units. */
  private static void assertStoreWhole(String release, ReleasedBank bank, ClusterSupervisor node) {
    LostRequests requests = bank.deposits.lostRequests();
    List<Claim> stored = requests.heldClaims();
    assertThat(stored).hasSize(hasUnits(release) ? 4 : 0);
    assertWhole(release, bank, node);
    assertThat(stored)
        .as("this version gives a value the same slot")
        .allMatch(claim -> requests.requestedSlots().contains(claim.slot()));
    await().atMost(SOON).untilAsserted(() -> assertThat(requests.heldClaims()).isEmpty());
  }

  private static void assertWhole(String release, ReleasedBank bank, ClusterSupervisor node) {
    List<String> cards = release.equals(WITHOUT_ENTITIES) ? List.of() : CARDS;
    List<Integer> loans = release.equals(WITH_LOANS) || hasUnits(release) ? NUMBERS : List.of();
    await()
        .atMost(SOON)
        .until(() -> node.countPassivatedChildren() == 1 + cards.size() + loans.size());
    if (!loans.isEmpty()) {
      awaitIndexTable(node);
      assertQueriesFindTheLoans(bank.loans());
      assertCursorsContinue(release, bank.loans());
      assertAdaptedValuesAndCronReminder(bank.loans());
    }
    if (hasUnits(release)) {
      assertOnlyTheDecidedUnitCommits(bank.deposits);
      assertOnlyCommittedValuesAreTaken(bank.deposits.entities());
    }
    assertThat(bank.cards().ids()).containsExactlyInAnyOrderElementsOf(cards);
    assertThat(node.child(Archive.class, "archive").call(Archive::postings))
        .isEqualTo(ReleasedBank.allPostings());
    assertThat(node.child(Savings.class, "savings").call(Savings::arguments))
        .containsExactly("EUR");
    assertThat(bank.office().call(Office::reminders))
        .extracting(Reminder::name, Reminder::parked)
        .containsExactly(tuple("audit", true));
    for (String name : ACCOUNTS) {
      assertOwnerAndReminders(name, bank.account(name));
      assertKeysMatchTheirRetries(bank.account(name));
    }
    assertPendingDeliveriesHappenOnce(bank);
    if (!loans.isEmpty()) {
      assertCronReminderFiresAndEventsArrive(bank);
    }
    if (!cards.isEmpty()) {
      assertEntitiesKeepKeysRemindersAndExpiry(bank);
    }
  }

  private static void assertOnlyTheDecidedUnitCommits(ReleasedDeposits stored) {
    stored.awaitOpenUnits();
    stored.lostRequests().end();
    await().atMost(SOON).untilAsserted(() -> assertThat(stored.units().open()).isEmpty());

    Entities<Deposit> deposits = stored.entities();
    assertThat(ReleasedDeposits.payDecided(deposits.get("decided")))
        .as("a retry")
        .isEqualTo(80);
    assertThat(deposits.query().page(Balance.class, null, 100).rows())
        .containsExactly(
            new Balance("created", "created", 110),
            new Balance("decided", "decided", 80),
            new Balance("paid", "taken", 110),
            new Balance("rival", "rival", 100),
            new Balance("undecided", "undecided", 100),
            new Balance("unpaid", "unpaid", 100));
    assertThat(deposits.get("paid").reminders())
        .extracting(Reminder::name)
        .containsExactly("interest");
    assertThat(deposits.get("unpaid").reminders()).isEmpty();
  }

  private static void assertOnlyCommittedValuesAreTaken(Entities<Deposit> deposits) {
    Deposit rival = deposits.get("rival");
    for (String taken : List.of("taken", "created", "unpaid")) {
      assertThatThrownBy(() -> rival.rename(taken)).isInstanceOf(DuplicateValueException.class);
    }
    for (String free : List.of("wanted", "paid", "deleted", "rival")) {
      rival.rename(free);
      assertThat(deposits.query().equalTo("alias", free).ids()).containsExactly("rival");
    }
  }

  private static void assertQueriesFindTheLoans(Entities<Loan> loans) {
    assertThat(loans.query().orderBy("rate").page(Row.class, null, 100).rows())
        .isEqualTo(rows(NUMBERS));
    assertThat(loans.query().equalTo("branch", "Zürich").orderBy("ends").ids())
        .containsExactly("9", "6", "3", "0");
    assertThat(loans
            .query()
            .contains("tags", "rest-3")
            .equalTo("stage", Stage.GRANTED)
            .ids())
        .containsExactly("11", "3", "7");
    assertThat(loans.query().greaterThan("rate", new BigDecimal("0.8")).count()).isEqualTo(3);
  }

  private static void assertCursorsContinue(String release, Entities<Loan> loans) {
    GoldenFile cursors = new GoldenFile(release, "cursors");
    Map<String, List<Integer>> remaining = Map.of(
        "id", List.of(3, 4, 5, 6, 7, 8, 9),
        "rate", List.of(6, 5, 4, 3, 2, 1, 0),
        "stage", List.of(8, 1, 11, 3, 5, 7, 9));
    ReleasedLoans.pagedQueries(loans)
        .forEach((label, query) -> assertThat(query
                .page(Row.class, new String(cursors.bytes(label), UTF_8), 100)
                .rows())
            .as(label)
            .isEqualTo(rows(remaining.get(label))));
  }

  private static List<Row> rows(List<Integer> numbers) {
    return numbers.stream().map(Row::number).toList();
  }

  private static void assertAdaptedValuesAndCronReminder(Entities<Loan> loans) {
    for (int number : NUMBERS) {
      Contract contract = Contract.number(number);
      assertThat(loans.get(number).contract()).isEqualTo(contract);
      assertThat(loans.get(number).sign("key", number, contract)).isEqualTo(contract.principal());
    }
    assertThat(loans.get(REMINDED).reminders())
        .extracting(Reminder::name, Reminder::due)
        .containsExactly(tuple("collect", WRITTEN.plus(Duration.ofHours(2))));

    loans.get(0).move("Bern");
    assertThat(loans.query().equalTo("branch", "Zürich").ids()).containsExactly("3", "6", "9");
  }

  /** Four hours have passed since the data was written, which was at one o'clock in the zone of the reminder. */
  private static void assertCronReminderFiresAndEventsArrive(ReleasedBank bank) {
    Loan reminded = bank.loans().get(REMINDED);
    await().atMost(SOON).untilAsserted(() -> {
      assertThat(reminded.instalments()).containsExactly(new Instalment(new Money(50)));
      assertThat(reminded.reminders())
          .extracting(Reminder::due)
          .containsExactly(WRITTEN.plus(Duration.ofHours(26)));
      for (String child : List.of("loan/" + ANNOUNCING, "loan/" + DELETED)) {
        assertThat(bank.lending.delivered)
            .filteredOn(delivery -> delivery.child().equals(child))
            .containsExactly(
                new Delivered(new Paid(new Money(1)), child, WRITTEN),
                new Delivered(new Paid(new Money(2)), child, WRITTEN));
      }
      assertThat(bank.loans().count()).isEqualTo(NUMBERS.size());
    });
    assertThat(bank.loans().ifExists(DELETED)).isEmpty();
  }

  /** Four hours have passed since the data was written. */
  private static void assertEntitiesKeepKeysRemindersAndExpiry(ReleasedBank bank) {
    Card reminded = bank.cards().get(CARDS.get(1));
    await()
        .atMost(SOON)
        .untilAsserted(() -> assertThat(reminded.notices()).containsExactly(Notice.of("renewal")));
    assertThat(reminded.pay("key", Payment.number(1)))
        .isEqualTo(new Confirmation(1, BigDecimal.valueOf(1, 2)));
    assertThat(reminded.payments()).isEqualTo(1);
    assertThat(bank.cards().count()).isEqualTo(2);

    bank.advance(CARD_EXPIRY.minusHours(3));
    await()
        .atMost(SOON)
        .untilAsserted(() -> assertThat(bank.cards().ids()).containsExactly(CARDS.get(1)));
  }

  private static void assertOwnerAndReminders(String name, Account account) {
    Customer owner = account.owner();
    assertThat(owner)
        .usingRecursiveComparison()
        .withStrictTypeChecking()
        .isEqualTo(Customer.of(name));
    assertThat(owner.sharesObjects()).isTrue();
    assertThat(account.reminders())
        .extracting(Reminder::name, Reminder::due, Reminder::period)
        .containsExactlyInAnyOrder(
            tuple("statement", WRITTEN.plus(Duration.ofHours(2)), Optional.empty()),
            tuple("interest", WRITTEN.plus(Duration.ofHours(3)), Optional.of(Duration.ofHours(3))));
  }

  private static void assertKeysMatchTheirRetries(Account account) {
    for (int number = 1; number <= KEYS; number++) {
      assertThat(account.pay("key-" + number, Payment.number(number)))
          .isEqualTo(new Confirmation(number, BigDecimal.valueOf(number, 2)));
    }
    assertThatThrownBy(() -> account.pay("key-1", Payment.number(2)))
        .isInstanceOf(IdempotencyConflictException.class);
    assertThat(account.payments()).isEqualTo(KEYS);
  }

  private static void assertPendingDeliveriesHappenOnce(ReleasedBank bank) {
    bank.office().run(Office::open);
    bank.advance(Duration.ofHours(4));
    for (String name : ACCOUNTS) {
      bank.account(name).report(bank.office(), "third");
      await().atMost(SOON).untilAsserted(() -> {
        assertThat(bank.account(name).notices())
            .containsExactlyInAnyOrder(Notice.of("statement"), Notice.of("interest"));
        assertThat(bank.office().call(Office::notices))
            .filteredOn(notice -> notice.text().startsWith(name))
            .isEqualTo(List.of("delivered", "first", "second", "third").stream()
                .map(text -> Notice.of(name + " " + text))
                .toList());
      });
    }
  }

  /** The file has a line for each row, with the content in hexadecimal digits. */
  private static void createTable(Connection connection) throws IOException, SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(
          "CREATE TABLE supervised_entry (id VARCHAR(64) NOT NULL PRIMARY KEY,"
              + " cluster_name VARCHAR(200) NOT NULL, newness VARCHAR(200) NOT NULL, content BLOB NOT NULL)");
    }
    try (PreparedStatement insert =
        connection.prepareStatement("INSERT INTO supervised_entry VALUES (?, ?, ?, ?)")) {
      for (String row :
          new String(released(WITHOUT_ENTITIES, "bank.rows"), US_ASCII).lines().toList()) {
        String[] columns = row.split(" ", -1);
        insert.setString(1, columns[0]);
        insert.setString(2, columns[1]);
        insert.setString(3, columns[2]);
        insert.setBytes(4, HexFormat.of().parseHex(columns[3]));
        insert.executeUpdate();
      }
    }
  }

  private static byte[] released(String release, String file) throws IOException {
    try (InputStream in = new GZIPInputStream(
        ReleasedDataTest.class.getResourceAsStream("/released/" + release + "/" + file + ".gz"))) {
      return in.readAllBytes();
    }
  }
}
