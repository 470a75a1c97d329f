package io.supervised.engine.jdbc.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.ibm.ws.rsadapter.jdbc.WSJdbcConnection;
import io.supervised.engine.jdbc.TestDatabase;
import io.supervised.engine.registry.TestFrames;
import io.supervised.engine.registry.store.Intercepted;
import io.supervised.engine.registry.store.Store;
import io.supervised.engine.registry.store.backend.TransactionalRows;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import javax.sql.DataSource;
import org.h2.jdbc.JdbcConnection;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The state row is the first statement of a transaction, on a server that enlists a connection only then. */
class EnlistmentTest {

  private final TestDatabase database = new TestDatabase();
  private Store store;
  private TransactionalRows committed;
  private JdbcConnection physical;

  @BeforeEach
  void createRow() throws SQLException {
    store = DatabaseStore.in(database::source, "shop", 4, Clock.systemUTC(), true);
    store.open("a");
    committed = store.transactionalRows().orElseThrow();
    assertThat(committed.replace("order", null, TestFrames.running(1))).isTrue();
    physical = database.source().getConnection().unwrap(JdbcConnection.class);
  }

  @AfterEach
  void close() throws SQLException {
    physical.close();
    store.close();
    database.close();
  }

  @Test
  void open_liberty_records_no_incident() throws SQLException {
    WSJdbcConnection handle = new WSJdbcConnection(physical, true);
    assertFollowsTransaction(handle);
    assertThat(handle.incidents()).isZero();
  }

  @Test
  void an_unknown_handle_is_recognized_by_its_refusal() throws SQLException {
    assertFollowsTransaction(Intercepted.of(
        Connection.class,
        new WSJdbcConnection(physical, true),
        (operation, arguments, real) -> real.proceed()));
  }

  @Test
  void nothing_is_written_on_a_connection_that_never_enlists() throws SQLException {
    assertThatThrownBy(() -> update(new WSJdbcConnection(physical, false)))
        .hasMessageContaining("SUPV01010");
    assertThat(committed.read("order")).isEqualTo(TestFrames.running(1));
  }

  private void assertFollowsTransaction(Connection handle) throws SQLException {
    assertThat(update(handle)).isTrue();
    assertThat(committed.read("order")).isEqualTo(TestFrames.running(1));
    physical.commit();
    assertThat(committed.read("order")).isEqualTo(TestFrames.running(2));
  }

  private static boolean update(Connection handle) throws SQLException {
    DataSource source = TestDatabase.sourceOf(() -> handle);
    return DatabaseStore.in(() -> source, "shop", 4, Clock.systemUTC(), true)
        .transactionalRows()
        .orElseThrow()
        .updateInTransaction("order", TestFrames.running(2));
  }
}
