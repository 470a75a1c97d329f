package io.supervised.engine;

import static io.supervised.engine.ReleasedBank.ACCOUNTS;
import static io.supervised.engine.ReleasedBank.CARDS;
import static io.supervised.engine.ReleasedBank.CARD_EXPIRY;
import static io.supervised.engine.ReleasedBank.KEYS;
import static io.supervised.engine.ReleasedBank.WRITTEN;
import static io.supervised.engine.testing.TestTimeouts.SOON;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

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
import io.supervised.engine.registry.store.backend.FailurePolicy;
import io.supervised.engine.testing.BackupCluster;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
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

  @TempDir
  private Path directory;

  @ParameterizedTest
  @ValueSource(strings = {WITHOUT_ENTITIES, WITH_ENTITIES})
  void a_journal_opens(String release) throws IOException {
    Files.write(directory.resolve("only-1-1.journal"), released(release, "bank.journal"));
    try (ReleasedBank bank = new ReleasedBank()) {
      assertWhole(release, bank, bank.start(directory));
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

  @Test
  void the_indexed_table_of_a_strict_store_opens() throws IOException, SQLException {
    JdbcDataSource database = new JdbcDataSource();
    database.setURL("jdbc:h2:mem:released-strict-bank");
    try (Connection connection = database.getConnection();
        ReleasedBank bank = new ReleasedBank()) {
      RunScript.execute(
          connection, new StringReader(new String(released(WITH_ENTITIES, "bank.sql"), US_ASCII)));
      assertWhole(WITH_ENTITIES, bank, bank.start(database, ReleasedBank.STRICT));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {WITHOUT_ENTITIES, WITH_ENTITIES})
  void a_backup_is_restored(String release) throws IOException {
    Path backup = Files.write(directory.resolve("bank.backup"), released(release, "bank.backup"));
    try (ReleasedBank bank = new ReleasedBank()) {
      ClusterSupervisor node = bank.start(options -> options);
      BackupCluster.command(node, 0, "restore", backup);
      assertWhole(release, bank, node);
    }
  }

  private static void assertWhole(String release, ReleasedBank bank, ClusterSupervisor node) {
    List<String> cards = release.equals(WITHOUT_ENTITIES) ? List.of() : CARDS;
    await().atMost(SOON).until(() -> node.countPassivatedChildren() == 1 + cards.size());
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
    if (!cards.isEmpty()) {
      assertEntitiesKeepKeysRemindersAndExpiry(bank);
    }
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
