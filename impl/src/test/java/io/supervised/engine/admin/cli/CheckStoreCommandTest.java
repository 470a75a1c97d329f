package io.supervised.engine.admin.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.jdbc.DialectName;
import io.supervised.engine.jdbc.ScratchTables;
import io.supervised.engine.jdbc.Tables;
import io.supervised.engine.jdbc.TestDatabase;
import io.supervised.engine.jdbc.table.StoreCheck;
import io.supervised.engine.registry.store.Intercepted;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;

public class CheckStoreCommandTest {

  private final ByteArrayOutputStream output = new ByteArrayOutputStream();

  @Test
  void derby_passes_and_keeps_only_its_own_tables() throws SQLException {
    try (TestDatabase derby = TestDatabase.derby()) {
      derby.execute(Tables.ENTRY.create(DialectName.STANDARD.dialect()));

      assertThat(run("check-store", derby.url()))
          .as(() -> output.toString(UTF_8))
          .isEqualTo(ExitCodes.OK);

      assertThat(output.toString(UTF_8))
          .contains("Apache Derby", "standard", "index table")
          .doesNotContain("failed", "skipped");
      assertThat(tables(derby.source())).containsExactly("supervised_entry");
    }
  }

  @Test
  void h2_passes() throws SQLException {
    try (TestDatabase h2 = new TestDatabase()) {
      passesWithoutNamingRealTables(h2.source());
    }
  }

  /** Also for the tests that have started a real server. */
  public static void passesWithoutNamingRealTables(DataSource source) throws SQLException {
    List<String> before = tables(source);
    List<String> statements = new CopyOnWriteArrayList<>();
    DataSource recording =
        Intercepted.of(DataSource.class, source, (operation, arguments, real) -> {
          if (operation.getName().matches("prepare.*|execute.*")
              && operation.getParameterCount() > 0) {
            statements.add(String.valueOf(arguments[0]));
          }
          return real.proceed();
        });
    ScratchTables scratch = new ScratchTables(recording::getConnection);

    assertThat(new StoreCheck(scratch).run()).hasSize(8).allMatch(StoreCheck.Result::hasPassed);

    assertThat(scratch.drop()).isEmpty();
    assertThat(tables(source)).isEqualTo(before);
    assertThat(statements).isNotEmpty().noneMatch(sql -> sql.contains("supervised_"));
  }

  @Test
  void a_small_column_and_a_missing_rollback_fail_only_their_checks() throws SQLException {
    try (TestDatabase h2 = new TestDatabase()) {
      ScratchTables scratch = new ScratchTables(() ->
          TestDatabase.overriding(h2.source().getConnection(), "rollback", Connection::commit));
      h2.execute(scratch.rename(
          Tables.ENTRY.create(DialectName.H2.dialect()).replace("BLOB", "BLOB(1M)")));

      assertThat(new StoreCheck(scratch).run())
          .filteredOn(result -> !result.hasPassed())
          .extracting(StoreCheck.Result::check)
          .satisfiesExactly(
              check -> assertThat(check).contains("rollback"),
              check -> assertThat(check).contains("4 MiB"),
              check -> assertThat(check).contains("outbox"));
    }
  }

  @Test
  void a_user_who_may_not_create_tables_fails_the_first_check() throws SQLException {
    try (TestDatabase h2 = new TestDatabase()) {
      h2.execute("CREATE USER node PASSWORD 'secret'");
      String url = h2.url().substring(0, h2.url().indexOf(';'));

      assertThat(run("check-store", url, "--user=node", "--password=secret", "--json"))
          .isEqualTo(ExitCodes.FAILED);
      assertThat(output.toString(UTF_8))
          .contains("\"passed\":false", "skipped")
          .doesNotContain("SUPV04510");

      assertThat(run("check-store", url, "--user=node", "--password=wrong"))
          .isEqualTo(ExitCodes.UNREACHABLE);
      assertThat(output.toString(UTF_8)).contains("SUPV04509");
    }
  }

  @Test
  void a_url_without_a_driver_is_a_usage_error_that_does_not_repeat_it() {
    assertThat(run("check-store", "jdbc:unknown:shop;password=secret")).isEqualTo(ExitCodes.USAGE);
    assertThat(output.toString(UTF_8)).contains("SUPV04508").doesNotContain("secret");
  }

  private static List<String> tables(DataSource source) throws SQLException {
    List<String> names = new ArrayList<>();
    try (Connection connection = source.getConnection();
        ResultSet tables =
            connection.getMetaData().getTables(connection.getCatalog(), null, "%", null)) {
      while (tables.next()) {
        names.add(tables.getString("TABLE_NAME").toLowerCase(Locale.ROOT));
      }
    }
    return names.stream().filter(name -> name.startsWith("sup")).toList();
  }

  private int run(String... arguments) {
    PrintStream out = new PrintStream(output, true, UTF_8);
    return CommandRunner.run(false, out, out, arguments);
  }
}
