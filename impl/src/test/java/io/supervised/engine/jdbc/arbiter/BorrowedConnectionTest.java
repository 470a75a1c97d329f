package io.supervised.engine.jdbc.arbiter;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.engine.core.TieBreakerVote;
import io.supervised.engine.core.member.Epoch;
import io.supervised.engine.jdbc.TestDatabase;
import java.sql.Connection;
import java.sql.SQLException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The connections belong to the application, which may reuse them, however its pool implements closing. */
class BorrowedConnectionTest {

  private static final ClusterHalf HALF = new ClusterHalf(1);
  private static final ClusterHalf LARGE_HALF = new ClusterHalf(2, 120);

  private final TestDatabase database = new TestDatabase();
  private final Connection pooled;

  BorrowedConnectionTest() throws SQLException {
    pooled = database.connect();
  }

  @AfterEach
  void close() throws SQLException {
    pooled.close();
    database.close();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void a_connection_is_returned_with_its_original_settings(boolean autoCommit) throws Exception {
    pooled.setAutoCommit(autoCommit);
    pooled.setTransactionIsolation(Connection.TRANSACTION_SERIALIZABLE);
    JdbcTieBreaker tieBreaker = pooling(connection -> {});
    tieBreaker.ask(row -> TieBreakerVote.on(row, HALF.prepare(1)));
    assertThat(pooled.getAutoCommit()).isEqualTo(autoCommit);
    assertThat(pooled.getTransactionIsolation()).isEqualTo(Connection.TRANSACTION_SERIALIZABLE);
    assertThat(storedPromise()).isEqualTo(HALF.ballot(1));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void a_write_that_fails_half_way_leaves_nothing_even_if_closing_commits(boolean autoCommit)
      throws Exception {
    pooled.setAutoCommit(autoCommit);
    JdbcTieBreaker tieBreaker = pooling(Connection::commit);
    tieBreaker.ask(row -> TieBreakerVote.on(row, LARGE_HALF.prepare(1)));
    database.execute("ALTER TABLE supervised_tie_breaker ADD CHECK (part < 1)");
    assertThatThrownBy(() -> tieBreaker.ask(row -> TieBreakerVote.on(row, LARGE_HALF.accept(1))))
        .isInstanceOf(SQLException.class);
    assertThat(storedPromise()).isEqualTo(LARGE_HALF.ballot(1));
  }

  private JdbcTieBreaker pooling(TestDatabase.Replacement closing) {
    return new JdbcTieBreaker(
        () -> TestDatabase.sourceOf(() -> TestDatabase.overriding(pooled, "close", closing)),
        "shop",
        SOON,
        true);
  }

  private Epoch storedPromise() throws Exception {
    JdbcTieBreaker another = new JdbcTieBreaker(database::source, "shop", SOON, true);
    return another.ask(row -> new TieBreakerVote(row, null)).row().promised();
  }
}
