package io.supervised.engine;

import static io.supervised.engine.ReleasedBank.ACCOUNTS;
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
import io.supervised.engine.ReleasedBank.Confirmation;
import io.supervised.engine.ReleasedBank.Customer;
import io.supervised.engine.ReleasedBank.Notice;
import io.supervised.engine.ReleasedBank.Office;
import io.supervised.engine.ReleasedBank.Payment;
import io.supervised.engine.ReleasedBank.Savings;
import io.supervised.engine.testing.BackupCluster;
import java.io.IOException;
import java.io.InputStream;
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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The journal, table and backup that release 95a146de wrote for {@link ReleasedBank} open whole. */
@Tag("nodes")
class ReleasedDataTest {

  @TempDir
  private Path directory;

  @Test
  void a_journal_opens() throws IOException {
    Files.write(directory.resolve("only-1-1.journal"), released("bank.journal"));
    try (ReleasedBank bank = new ReleasedBank()) {
      assertWhole(bank, bank.start(directory));
    }
  }

  @Test
  void a_table_opens() throws IOException, SQLException {
    JdbcDataSource database = new JdbcDataSource();
    database.setURL("jdbc:h2:mem:released-bank");
    try (Connection connection = database.getConnection();
        ReleasedBank bank = new ReleasedBank()) {
      createTable(connection);
      assertWhole(bank, bank.start(database));
    }
  }

  @Test
  void a_backup_is_restored() throws IOException {
    Path backup = Files.write(directory.resolve("bank.backup"), released("bank.backup"));
    try (ReleasedBank bank = new ReleasedBank()) {
      ClusterSupervisor node = bank.start(options -> options);
      BackupCluster.command(node, 0, "restore", backup);
      assertWhole(bank, node);
    }
  }

  private static void assertWhole(ReleasedBank bank, ClusterSupervisor node) {
    await().atMost(SOON).until(() -> node.countPassivatedChildren() == 1);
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
      for (String row : new String(released("bank.rows"), US_ASCII).lines().toList()) {
        String[] columns = row.split(" ", -1);
        insert.setString(1, columns[0]);
        insert.setString(2, columns[1]);
        insert.setString(3, columns[2]);
        insert.setBytes(4, HexFormat.of().parseHex(columns[3]));
        insert.executeUpdate();
      }
    }
  }

  private static byte[] released(String file) throws IOException {
    try (InputStream in = new GZIPInputStream(
        ReleasedDataTest.class.getResourceAsStream("/released/95a146de/" + file + ".gz"))) {
      return in.readAllBytes();
    }
  }
}
