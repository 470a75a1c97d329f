package io.supervised.engine.jdbc.arbiter;

import io.supervised.engine.jdbc.TestDatabase;
import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two nodes use the tie-breaker concurrently. */
class TieBreakerContentionTest {

  private final TestDatabase database = new TestDatabase();
  private final ConcurrentProposers nodes = new ConcurrentProposers();

  @AfterEach
  void close() throws SQLException {
    nodes.close();
    database.close();
  }

  @Test
  void two_halves_that_ask_at_the_same_time_decide_the_same_epoch() throws Exception {
    nodes.assertSameDecision(database.source());
  }

  @ParameterizedTest
  @ValueSource(
      ints = {
        Connection.TRANSACTION_READ_UNCOMMITTED,
        Connection.TRANSACTION_READ_COMMITTED,
        Connection.TRANSACTION_REPEATABLE_READ,
        Connection.TRANSACTION_SERIALIZABLE
      })
  void no_update_is_lost_at_any_isolation_level(int isolation) throws Exception {
    DataSource source = TestDatabase.sourceOf(() -> {
      Connection connection = database.connect();
      connection.setTransactionIsolation(isolation);
      return connection;
    });
    nodes.assertNoLostUpdate(source);
  }

  @Test
  void no_update_is_lost_if_the_database_supports_only_serializable_transactions()
      throws Exception {
    nodes.assertNoLostUpdate(TestDatabase.sourceOf(() -> {
      Connection connection = database.connect();
      connection.setTransactionIsolation(Connection.TRANSACTION_SERIALIZABLE);
      return TestDatabase.overriding(connection, "setTransactionIsolation", ignored -> {});
    }));
  }
}
