package io.supervised.engine.jdbc.table;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.supervised.engine.jdbc.DatabaseServer;
import io.supervised.engine.jdbc.Dialect;
import io.supervised.engine.jdbc.DialectName;
import io.supervised.engine.registry.TestFrames;
import io.supervised.engine.registry.store.Intercepted;
import io.supervised.engine.registry.store.Store;
import io.supervised.engine.registry.store.backend.FailurePolicy;
import io.supervised.engine.registry.store.backend.TransactionalRows;
import io.supervised.engine.testing.LogCapture;
import io.supervised.launcher.DatabaseKind;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Clock;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the store on real database servers; the default build uses only H2. */
@Tag("processes")
class DatabaseServersTest {

  private static final int MANY = 3_000;
  private static final int LARGE = 1 << 20;

  @ParameterizedTest
  @EnumSource
  void the_store_works_with_the_limits_locks_and_errors_of_a_real_server(DatabaseKind kind)
      throws Exception {
    Map<String, byte[]> entries = new HashMap<>();
    for (int number = 0; number < MANY; number++) {
      entries.put("\u0004cart-" + number, TestFrames.running(number));
    }
    entries.put("large", new byte[LARGE]);
    try (DatabaseServer server = new DatabaseServer(kind)) {
      Store one = store(server);
      one.open("a");
      one.start(entries::forEach, _ -> null);
      one.catchUp();
      one.write("large", TestFrames.running(1)).toCompletableFuture().get();
      one.write("\u0004cart-7", TestFrames.running(1)).toCompletableFuture().get();
      one.close();
      assertThat(store(server).open("b")).containsAllEntriesOf(entries);
      rowsFollowTheTransaction(server);
      badRowsDoNotBlockOtherRows(server);
      if (kind == DatabaseKind.POSTGRESQL) {
        execute(server, "ALTER DATABASE postgres SET default_transaction_read_only = on");
        assertThatThrownBy(() -> store(server).open("a"))
            .hasMessageContainingAll("SUPV00426", "25006");
      }
    }
  }

  /** PostgreSQL would otherwise keep that plan while the table grows, until its next analysis. */
  @Test
  void postgresql_reads_by_the_primary_key_although_the_table_is_small() throws Exception {
    try (DatabaseServer server = new DatabaseServer(DatabaseKind.POSTGRESQL);
        Connection connection = server.source().getConnection()) {
      connection.setAutoCommit(false);
      EntryTable.DEFINITION.createIfMissing(connection);
      String scans =
          "SELECT seq_scan FROM pg_stat_xact_user_tables WHERE relname = 'supervised_entry'";
      long before = EntryTable.number(connection, scans);

      EntryTable.BOOKKEEPING.contents(connection, List.of("a", "b", "c", "d", "e", "f", "g", "h"));

      assertThat(EntryTable.number(connection, scans)).isEqualTo(before);
    }
  }

  /** Each query of entities makes this search. */
  @Test
  void postgresql_seeks_the_unindexed_states_instead_of_reading_the_whole_index() throws Exception {
    try (DatabaseServer server = new DatabaseServer(DatabaseKind.POSTGRESQL);
        Connection connection = server.source().getConnection();
        Statement statement = connection.createStatement()) {
      statement.execute(EntryTable.DEFINITION.create(DialectName.POSTGRESQL.dialect()));
      statement.execute(
          "INSERT INTO supervised_entry (id, cluster_name, newness, content, status, bean_hash, supervisor_hash)"
              + " SELECT n, 'shop', '', '', 2, 'a', 'b' FROM generate_series(1, 30000) n");
      Dialect.of(connection).indexStates(connection);
      statement.execute("ANALYZE supervised_entry");
      connection.setAutoCommit(false);
      String pages = "SELECT pg_stat_get_xact_blocks_fetched('supervised_entry_states'::regclass)";
      long before = EntryTable.number(connection, pages);

      statement.execute(
          "SELECT id FROM supervised_entry WHERE cluster_name = 'shop' AND status = 2 AND bean_hash IS NULL");

      assertThat(EntryTable.number(connection, pages) - before).isBetween(1L, 5L);
    }
  }

  private static void rowsFollowTheTransaction(DatabaseServer server) throws SQLException {
    TransactionalRows rows = store(server).transactionalRows().orElseThrow();
    assertThat(rows.replace("order", null, TestFrames.running(1))).isTrue();
    assertThat(rows.replace("order", null, TestFrames.running(2))).isFalse();
    assertThat(rows.replace("order", TestFrames.running(1), TestFrames.running(2)))
        .isTrue();
    assertThat(rows.replace("order", TestFrames.running(1), TestFrames.running(3)))
        .isFalse();
    assertThatThrownBy(() -> rows.updateInTransaction("order", TestFrames.running(3)))
        .hasMessageContaining("SUPV01010");
    try (Connection transaction = server.source().getConnection()) {
      TransactionalRows enlisted = enlisted(transaction);
      assertThat(enlisted.updateInTransaction("order", TestFrames.running(1))).isFalse();
      assertThat(enlisted.updateInTransaction("order", TestFrames.running(3))).isTrue();
      assertThat(rows.read("order")).isEqualTo(TestFrames.running(2));
      transaction.commit();
    }
    assertThat(rows.read("order")).isEqualTo(TestFrames.running(3));
    try (Connection transaction = server.source().getConnection()) {
      TransactionalRows enlisted = enlisted(claimingAutoCommit(transaction));
      assertThat(enlisted.updateInTransaction("order", TestFrames.running(4))).isTrue();
      transaction.rollback();
    }
    assertThat(rows.read("order")).isEqualTo(TestFrames.running(3));
  }

  /** Behaves like an enlisted connection of Open Liberty. */
  private static Connection claimingAutoCommit(Connection connection) {
    return Intercepted.of(Connection.class, connection, (operation, arguments, real) -> {
      if (operation.getName().equals("setAutoCommit") && arguments[0].equals(true)) {
        throw new SQLException("not allowed during a global transaction");
      }
      return operation.getName().equals("getAutoCommit") ? true : real.proceed();
    });
  }

  private static TransactionalRows enlisted(Connection transaction) throws SQLException {
    transaction.setAutoCommit(false);
    DataSource source = Intercepted.only(transaction);
    return DatabaseStore.in(() -> source, "shop", 64, Clock.systemUTC(), true)
        .transactionalRows()
        .orElseThrow();
  }

  /** One row is locked; the other exceeds a constraint, and the packet size of MariaDB. */
  private static void badRowsDoNotBlockOtherRows(DatabaseServer server) throws Exception {
    execute(server, "ALTER TABLE supervised_entry ADD CHECK (LENGTH(content) < 2000000)");
    LogCapture log = new LogCapture();
    Store store =
        store(server).with(new FailurePolicy(true, Duration.ofSeconds(1), Duration.ofSeconds(3)));
    store.open("a");
    store.start(none -> {}, _ -> null);
    store.catchUp();
    try (Connection transaction = server.source().getConnection()) {
      enlisted(transaction).updateInTransaction("order", TestFrames.running(4));
      var unused = store.write("order", TestFrames.running(5));
      unused = store.write("huge", Arrays.copyOf(TestFrames.running(1), 17 << 20));
      AtomicBoolean stored = new AtomicBoolean();
      store.storage().confirm("small", TestFrames.running(1), () -> stored.set(true), () -> {});
      await().atMost(SOON).untilTrue(stored);
      transaction.rollback();
      await()
          .atMost(SOON)
          .until(() -> log.with("SUPV01003").stream().anyMatch(line -> line.contains("'huge'")));
    } finally {
      store.close();
      log.close();
    }
    assertThat(log.with("SUPV"))
        .allSatisfy(line -> assertThat(line).hasSizeLessThan(1_000).doesNotContain("68756765"));
    assertThat(store(server).open("b")).containsEntry("order", TestFrames.running(5));
  }

  private static void execute(DatabaseServer server, String sql) throws SQLException {
    try (Connection connection = server.source().getConnection();
        Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  private static Store store(DatabaseServer server) {
    return DatabaseStore.in(server::source, "shop", 64, Clock.systemUTC(), true);
  }
}
