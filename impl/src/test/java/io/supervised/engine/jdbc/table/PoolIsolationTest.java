package io.supervised.engine.jdbc.table;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.jdbc.DatabaseServer;
import io.supervised.engine.jdbc.TestDatabase;
import io.supervised.engine.registry.EntryArchive;
import io.supervised.engine.registry.TestFrames;
import io.supervised.engine.registry.spill.SpillFile;
import io.supervised.engine.registry.store.backend.EntryChange;
import io.supervised.engine.registry.store.backend.FailurePolicy;
import io.supervised.engine.registry.store.backend.Origin;
import io.supervised.launcher.DatabaseKind;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The store's reads neither see uncommitted rows nor lock any, whatever the isolation level of the pool. */
class PoolIsolationTest {

  private final Set<Integer> returnedLevels = ConcurrentHashMap.newKeySet();

  @Test
  void no_read_sees_an_open_transaction() throws Exception {
    try (TestDatabase database = new TestDatabase();
        Connection application = database.source().getConnection();
        Statement statement = application.createStatement()) {
      TableBackend table = open(database.source(), Connection.TRANSACTION_READ_UNCOMMITTED);
      application.setAutoCommit(false);
      statement.execute("DELETE FROM supervised_entry");

      List<String> seen = new ArrayList<>();
      table.read((key, row) -> seen.add(key));
      archiveOf(table).forEach(count -> {}, (key, row) -> seen.add(key));
      seen.addAll(archiveOf(table).read(List.of("cart")).keySet());

      assertThat(seen).containsExactly("cart", "cart", "cart");
      assertThat(returnedLevels).containsExactly(Connection.TRANSACTION_READ_UNCOMMITTED);
    }
  }

  @Tag("processes")
  @ParameterizedTest
  @EnumSource(names = {"POSTGRESQL", "MARIADB"})
  void a_scan_of_the_table_locks_nothing(DatabaseKind kind) throws Exception {
    String isUnlocked = kind == DatabaseKind.POSTGRESQL
        ? "SELECT COUNT(*) = 0 FROM pg_locks WHERE mode = 'SIReadLock'"
        : "SELECT COUNT(*) > 0 FROM supervised_entry WHERE cluster_name = 'shop' FOR UPDATE SKIP LOCKED";
    try (DatabaseServer server = new DatabaseServer(kind)) {
      TableBackend table = open(server.source(), Connection.TRANSACTION_SERIALIZABLE);

      List<Boolean> unlocked = new ArrayList<>();
      table.read((key, row) -> unlocked.add(ask(server, isUnlocked)));
      archiveOf(table).forEach(count -> {}, (key, row) -> unlocked.add(ask(server, isUnlocked)));

      assertThat(unlocked).containsExactly(true, true);
      assertThat(returnedLevels).containsExactly(Connection.TRANSACTION_SERIALIZABLE);
    }
  }

  private TableBackend open(DataSource server, int level) throws Exception {
    DataSource pool = TestDatabase.sourceOf(() -> {
      Connection connection = server.getConnection();
      connection.setTransactionIsolation(level);
      return TestDatabase.overriding(connection, "close", returned -> {
        returnedLevels.add(returned.getTransactionIsolation());
        returned.close();
      });
    });
    TableBackend table =
        (TableBackend) new DatabaseLocation(() -> pool, new Origin("shop", 64), true)
            .open("a", new FailurePolicy(false, SOON), new SpillFile(Path.of("unused")))
            .backend();
    table.write(List.of(EntryChange.write("cart", TestFrames.running(1))));
    return table;
  }

  private static EntryArchive archiveOf(TableBackend table) {
    return table.archive("a", change -> CompletableFuture.completedStage(null));
  }

  private static boolean ask(DatabaseServer server, String question) {
    try (Connection connection = server.source().getConnection();
        Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery(question)) {
      return row.next() && row.getBoolean(1);
    } catch (SQLException failed) {
      throw new IllegalStateException(failed);
    }
  }
}
