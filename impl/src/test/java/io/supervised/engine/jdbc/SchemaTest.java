package io.supervised.engine.jdbc;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.StartupException;
import io.supervised.engine.admin.cli.CheckStoreCommandTest;
import io.supervised.engine.admin.cli.CommandRunner;
import io.supervised.engine.base.database.DatabaseRole;
import io.supervised.engine.base.database.SchemaCheck;
import io.supervised.engine.base.database.SharedDatabase;
import io.supervised.engine.base.database.SqlErrors;
import io.supervised.engine.testing.LogCapture;
import io.supervised.launcher.DatabaseKind;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class SchemaTest {

  private final TestDatabase database = new TestDatabase();
  private final ByteArrayOutputStream output = new ByteArrayOutputStream();

  @AfterEach
  void close() throws SQLException {
    database.close();
  }

  @Test
  void one_error_lists_all_tables_that_a_user_without_ddl_rights_lacks() throws SQLException {
    DataSource restricted = withoutDdlRights();

    assertThatThrownBy(() -> check(restricted))
        .hasMessageContainingAll(
            "SUPV04500",
            "supervised schema h2",
            "supervised_entry, supervised_nodes, supervised_generation, supervised_tie_breaker");
  }

  @Test
  void the_printed_script_suffices_for_a_user_without_ddl_rights() throws Exception {
    DataSource restricted = withoutDdlRights();
    runScript("h2", database.source());

    check(restricted);
    assertThatMarksWork(restricted);
  }

  @Test
  void a_missing_table_of_the_tie_breaker_alone_does_not_fail_the_start() throws SQLException {
    DataSource restricted = withoutDdlRights();
    runScript("H2", database.source());
    database.execute("DROP TABLE supervised_tie_breaker");

    assertThatCode(() -> check(restricted)).doesNotThrowAnyException();
  }

  @ParameterizedTest
  @EnumSource
  @Tag("processes")
  void real_servers_accept_their_script(DatabaseKind kind) throws Exception {
    try (DatabaseServer server = new DatabaseServer(kind)) {
      runScript(kind.name(), server.source());
      assertThatMarksWork(server.source());
      CheckStoreCommandTest.passesWithoutNamingRealTables(server.pool());
      assertThatMissingKeyIsFound(
          server.source(),
          kind == DatabaseKind.POSTGRESQL
              ? "CONSTRAINT supervised_generation_pkey"
              : "PRIMARY KEY");
    }
  }

  @Test
  void a_table_without_its_primary_key_is_found() throws Exception {
    assertThat(
            new JdbcDatabase(DatabaseRole.DISCOVERY, database::source, true).tablesWithoutKey(SOON))
        .isEmpty();
    check(database.source());
    assertThatMissingKeyIsFound(database.source(), "PRIMARY KEY");
  }

  @Test
  void a_table_that_is_created_during_the_check_does_not_lack_its_key() throws SQLException {
    try (Connection real = database.source().getConnection()) {
      DatabaseMetaData creating = proxy(DatabaseMetaData.class, (proxy, method, arguments) -> {
        Object result = method.invoke(real.getMetaData(), arguments);
        if (result instanceof ResultSet) {
          Tables.TIE_BREAKER.createIfMissing(real);
        }
        return result;
      });
      Connection checking = proxy(
          Connection.class,
          (proxy, method, arguments) ->
              method.getName().equals("getMetaData") ? creating : method.invoke(real, arguments));

      assertThat(Tables.TIE_BREAKER.lacksKey(checking)).isFalse();
    }
  }

  private static <T> T proxy(Class<T> type, InvocationHandler handler) {
    return type.cast(
        Proxy.newProxyInstance(SchemaTest.class.getClassLoader(), new Class<?>[] {type}, handler));
  }

  private static void assertThatMissingKeyIsFound(DataSource source, String key) throws Exception {
    try (Connection connection = source.getConnection();
        Statement statement = connection.createStatement()) {
      statement.execute("ALTER TABLE supervised_generation DROP " + key);
    }
    List<String> tables = new ArrayList<>();
    for (SharedDatabase shared : inAllRoles(source)) {
      tables.addAll(shared.tablesWithoutKey(SOON));
    }
    assertThat(tables).containsExactly("supervised_generation");
  }

  @Test
  void an_unknown_dialect_is_a_usage_error_that_lists_the_known_ones() {
    assertThat(schema("postgress")).isEqualTo(2);
    assertThat(output.toString(UTF_8)).contains("postgress", "postgresql, mariadb");
  }

  @Test
  void sql_server_compares_ids_with_a_windows_collation() {
    assertThat(Tables.ENTRY.create(DialectName.SQLSERVER.dialect()))
        .contains("id VARCHAR(64) COLLATE Latin1_General_100_BIN2 NOT NULL PRIMARY KEY");
  }

  @Test
  void the_standard_script_sizes_the_column_and_an_untested_database_gets_one_warning()
      throws Exception {
    LogCapture log = new LogCapture("io.supervised.store");
    try (TestDatabase derby = TestDatabase.derby()) {
      runScript("standard", derby.source());
      assertThat(output.toString(UTF_8)).contains("content BLOB(1G) NOT NULL");
      assertThatMarksWork(derby.source());

      SchemaCheck.run(inAllRoles(derby.source()).subList(0, 2), "schema");

      assertThat(log.with("SUPV04506"))
          .singleElement()
          .asString()
          .contains("Apache Derby", "check-store");
      assertThat(log.with("SUPV04507")).isEmpty();
    } finally {
      log.close();
    }
  }

  @Test
  void a_standard_table_with_a_small_column_gets_a_warning_and_can_be_upgraded_in_steps()
      throws Exception {
    LogCapture log = new LogCapture("io.supervised.store");
    try (TestDatabase derby = TestDatabase.derby();
        Connection connection = derby.source().getConnection()) {
      derby.execute("CREATE TABLE supervised_entry (id VARCHAR(64) NOT NULL PRIMARY KEY,"
          + " cluster_name VARCHAR(200), newness VARCHAR(200), content BLOB(1M), status INTEGER)");

      SchemaCheck.run(List.of(new JdbcDatabase(DatabaseRole.STORE, derby::source, true)), "schema");
      EntryIndexes.addColumns(connection);

      assertThat(EntryIndexes.hasColumns(connection)).isTrue();
      String warning = log.with("SUPV04507").get(0);
      assertThat(warning).contains("1048576");
      derby.execute(warning.substring(warning.indexOf("ALTER TABLE")));
    } finally {
      log.close();
    }
  }

  @ParameterizedTest
  @EnumSource
  void an_in_process_database_is_refused_unless_it_is_allowed(DatabaseRole role) {
    assertThatThrownBy(() ->
            SchemaCheck.run(List.of(new JdbcDatabase(role, database::source, false)), "schema"))
        .isInstanceOf(StartupException.class)
        .hasMessageContainingAll("SUPV04501", role.key());

    assertThatCode(() ->
            SchemaCheck.run(List.of(new JdbcDatabase(role, database::source, true)), "schema"))
        .doesNotThrowAnyException();
  }

  @ParameterizedTest
  @CsvSource({
    "jdbc:h2:mem:test, true",
    "jdbc:h2:./data/shop, true",
    "jdbc:derby:memory:shop, true",
    "jdbc:hsqldb:mem:shop, true",
    "jdbc:sqlite:shop.db, true",
    "jdbc:h2:tcp://db/mem:test, false",
    "jdbc:derby://db:1527/shop, false",
    "jdbc:hsqldb:hsql://db/shop, false",
    "jdbc:postgresql://db/shop, false"
  })
  void in_process_databases_are_recognised_by_their_url(String url, boolean inProcess) {
    assertThat(JdbcDatabase.isInProcess(url)).isEqualTo(inProcess);
  }

  @ParameterizedTest
  @CsvSource({"42P05, true", "26000, true", "42501, false"})
  void errors_that_pgbouncer_causes_name_the_driver_setting(String state, boolean advised) {
    String text = SqlErrors.describe(new SQLException("prepared statement \"S_2\"", state));
    assertThat(text.contains("prepareThreshold=0")).isEqualTo(advised);
  }

  private DataSource withoutDdlRights() throws SQLException {
    database.execute("CREATE USER node PASSWORD 'node'");
    database.execute("GRANT SELECT, INSERT, UPDATE, DELETE ON SCHEMA public TO node");
    try (Connection owner = database.source().getConnection()) {
      String url = owner.getMetaData().getURL();
      return TestDatabase.sourceOf(() -> DriverManager.getConnection(url, "node", "node"));
    }
  }

  private static List<SharedDatabase> inAllRoles(DataSource source) {
    return Stream.of(DatabaseRole.values())
        .<SharedDatabase>map(role -> new JdbcDatabase(role, () -> source, true))
        .toList();
  }

  private static void check(DataSource source) {
    SchemaCheck.run(inAllRoles(source), "schema");
  }

  private static void assertThatMarksWork(DataSource source) throws Exception {
    for (SharedDatabase shared : inAllRoles(source)) {
      String mark = shared.writeMark(SOON);
      assertThat(shared.hasMark(mark, SOON)).isTrue();
      shared.removeMark(mark, SOON);
      assertThat(shared.hasMark(mark, SOON)).isFalse();
    }
  }

  private int schema(String dialect) {
    PrintStream out = new PrintStream(output, true, UTF_8);
    return CommandRunner.run(false, out, out, "schema", dialect);
  }

  private void runScript(String dialect, DataSource source) throws SQLException {
    assertThat(schema(dialect)).isZero();
    try (Connection connection = source.getConnection();
        Statement statement = connection.createStatement()) {
      for (String sql : output.toString(UTF_8).split(";\n", -1)) {
        if (!sql.isBlank()) {
          statement.execute(sql);
        }
      }
    }
  }
}
