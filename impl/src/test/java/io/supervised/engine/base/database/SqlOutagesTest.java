package io.supervised.engine.base.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.agroal.api.AgroalDataSource;
import io.agroal.api.configuration.supplier.AgroalPropertiesReader;
import io.supervised.engine.jdbc.DatabaseServer;
import io.supervised.launcher.DatabaseKind;
import java.sql.BatchUpdateException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SqlOutagesTest {

  @ParameterizedTest
  @CsvSource({
    "08006, 0, true", "40P01, 0, true", "53100, 0, true", "57P03, 0, true", "HY000, 1021, true",
    "40002, 0, false", "23505, 0, false", "28P01, 0, false", "3D000, 0, false",
        "HY000, 1364, false",
    "72000, 1205, false", ", 0, false"
  })
  void the_state_decides_in_any_cause_and_in_a_batch(String state, int code, boolean outage) {
    SQLException failure = new SQLException("too many connections", state, code);
    SQLException batch = new BatchUpdateException();
    batch.setNextException(failure);

    assertThat(SqlOutages.hasCaused(new IllegalStateException(failure))).isEqualTo(outage);
    assertThat(SqlOutages.hasCaused(batch)).isEqualTo(outage);
  }

  @ParameterizedTest
  @CsvSource({
    "org.jboss.jca.core.connectionmanager.pool.mcp.SemaphoreConcurrentLinkedDequeManagedConnectionPool",
    "com.sun.enterprise.resource.pool.ConnectionPool",
    "org.apache.tomcat.dbcp.pool2.impl.GenericObjectPool"
  })
  void a_failure_that_begins_in_the_pool_of_a_server_passes_unlike_one_that_it_passes_on(
      String pool) {
    Exception timeout = new Exception();
    Exception refusal = new Exception(new SQLException("wrong password", "28P01"));
    for (Exception each : new Exception[] {timeout, refusal}) {
      each.setStackTrace(new StackTraceElement[] {new StackTraceElement(pool, "get", null, -1)});
    }

    assertThat(SqlOutages.hasCaused(new SQLException(timeout))).isTrue();
    assertThat(SqlOutages.hasCaused(new SQLException(refusal))).isFalse();
  }

  @Test
  void an_exhausted_pool_of_quarkus_passes_unlike_a_closed_one_or_a_wrong_url() throws Exception {
    try (AgroalDataSource pool = agroal("jdbc:h2:mem:outages");
        Connection only = pool.getConnection();
        AgroalDataSource wrong = agroal("jdbc:h2:mem:missing;IFEXISTS=TRUE")) {
      assertOutage(pool::getConnection);
      assertLasting(() -> execute(only, "SELECT * FROM missing"));
      assertLasting(wrong::getConnection);
    }
    AgroalDataSource closed = agroal("jdbc:h2:mem:outages");
    closed.close();
    assertLasting(closed::getConnection);
  }

  private static AgroalDataSource agroal(String url) throws SQLException {
    return AgroalDataSource.from(new AgroalPropertiesReader()
        .readProperties(Map.of("jdbcUrl", url, "maxSize", "1", "acquisitionTimeout", "PT2S")));
  }

  @Test
  @Tag("processes")
  void a_full_read_only_or_restarting_postgresql_passes() throws Exception {
    try (DatabaseServer server = new DatabaseServer(DatabaseKind.POSTGRESQL);
        Connection own = server.source().getConnection()) {
      execute(own, "CREATE ROLE shop LOGIN CONNECTION LIMIT 0", "CREATE TABLE t (id INT)");
      assertOutage(
          () -> DriverManager.getConnection(server.url().replace("user=test", "user=shop")));
      assertLasting(
          () -> DriverManager.getConnection(server.url().replace("user=test", "user=none")));
      assertLasting(() -> execute(own, "SELECT * FROM missing"));
      assertOutage(() -> execute(
          own,
          "SET temp_file_limit = 0",
          "SET work_mem = 64",
          "SELECT * FROM generate_series(1, 99999) ORDER BY random()"));
      assertOutage(() -> execute(own, "SET default_transaction_read_only = on", "DELETE FROM t"));
      assertOutage(() -> execute(own, "SET statement_timeout = 1", "SELECT pg_sleep(60)"));
      assertRestartPasses(server, own);
    }
  }

  @Test
  @Tag("processes")
  void a_full_read_only_or_restarting_mariadb_passes() throws Exception {
    try (DatabaseServer server = new DatabaseServer(DatabaseKind.MARIADB);
        Connection own = server.source().getConnection()) {
      execute(
          own,
          "SET max_heap_table_size = 16384",
          "CREATE TABLE t (id INT) ENGINE = MEMORY",
          "CREATE USER shop@localhost WITH MAX_USER_CONNECTIONS 1",
          "GRANT ALL ON test.* TO shop@localhost");
      String url = server.url().replace("user=root", "user=shop");
      assertOutage(() -> execute(own, "INSERT INTO t SELECT seq FROM seq_1_to_100000"));
      assertLasting(() -> execute(own, "SELEC 1"));
      assertLasting(() -> DriverManager.getConnection(url + "&password=wrong"));
      try (Connection shop = DriverManager.getConnection(url)) {
        assertOutage(() -> DriverManager.getConnection(url));
        execute(own, "SET GLOBAL read_only = 1");
        assertOutage(() -> execute(shop, "DELETE FROM t"));
      }
      assertRestartPasses(server, own);
    }
  }

  private static void assertRestartPasses(DatabaseServer server, Connection open) {
    server.stop(false);
    assertOutage(() -> execute(open, "SELECT 1"));
    assertOutage(() -> server.source().getConnection());
    server.startAgain();
    assertOutage(() -> execute(open, "SELECT 1"));
  }

  private static void execute(Connection connection, String... statements) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      for (String sql : statements) {
        statement.execute(sql);
      }
    }
  }

  private static void assertOutage(ThrowingCallable work) {
    assertThat((Throwable) catchThrowableOfType(SQLException.class, work))
        .matches(SqlOutages::hasCaused);
  }

  private static void assertLasting(ThrowingCallable work) {
    assertThat((Throwable) catchThrowableOfType(SQLException.class, work))
        .matches(failure -> !SqlOutages.hasCaused(failure));
  }
}
