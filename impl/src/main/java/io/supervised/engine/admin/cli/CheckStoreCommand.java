package io.supervised.engine.admin.cli;

import io.supervised.engine.base.database.SqlErrors;
import io.supervised.engine.base.thread.DaemonThreads;
import io.supervised.engine.jdbc.Dialect;
import io.supervised.engine.jdbc.JdbcLog;
import io.supervised.engine.jdbc.ScratchTables;
import io.supervised.engine.jdbc.table.StoreCheck;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Connects to a database with the user's driver, and reports a {@link StoreCheck}. */
@Command(
    name = "check-store",
    description = "Check a database in scratch tables, without a cluster.")
final class CheckStoreCommand extends Subcommand {

  @Parameters(paramLabel = "JDBC_URL", description = "The database to check.")
  String url = "";

  @Option(
      names = "--driver",
      paramLabel = "JAR",
      description = "A jar file of the JDBC driver. Repeat it for each file.")
  List<Path> jars = new ArrayList<>();

  @Option(
      names = "--user",
      paramLabel = "NAME",
      description = "A database user who may create and drop tables.")
  String user = "";

  @Option(
      names = "--password",
      paramLabel = "TEXT",
      description = "The user's password. Default: SUPERVISED_DATABASE_PASSWORD.")
  String password = System.getenv().getOrDefault("SUPERVISED_DATABASE_PASSWORD", "");

  record Report(
      String database,
      String dialect,
      String tables,
      String detail,
      boolean passed,
      List<StoreCheck.Result> checks) {}

  @Override
  public Integer call() throws IOException {
    Properties login = new Properties();
    if (!user.isEmpty()) {
      login.setProperty("user", user);
    }
    if (!password.isEmpty()) {
      login.setProperty("password", password);
    }
    try {
      Driver driver = driver();
      // stays open, because an embedded database may end with its last connection
      try (Connection first = driver.connect(url, login)) {
        return check(first, new ScratchTables(() -> driver.connect(url, login)));
      }
    } catch (SQLException | ServiceConfigurationError | LinkageError failed) {
      // the URL may contain a password
      throw new CommandFailure(
          ExitCodes.UNREACHABLE,
          JdbcLog.LOG.notConnected(SqlErrors.describe(failed).replace(url, "JDBC_URL")));
    }
  }

  /** The class loader stays open, because a driver may have threads of its own until the process ends. */
  private Driver driver() throws IOException, SQLException {
    List<URL> files = new ArrayList<>();
    for (Path jar : jars) {
      files.add(jar.toRealPath().toUri().toURL());
    }
    ClassLoader loader =
        new URLClassLoader(files.toArray(URL[]::new), getClass().getClassLoader());
    for (Driver driver : ServiceLoader.load(Driver.class, loader)) {
      if (driver.acceptsURL(url)) {
        return driver;
      }
    }
    throw new CommandFailure(ExitCodes.USAGE, JdbcLog.LOG.noDriver());
  }

  private int check(Connection connection, ScratchTables scratch) throws SQLException {
    Dialect dialect = Dialect.of(connection);
    String product = connection.getMetaData().getDatabaseProductName() + " "
        + connection.getMetaData().getDatabaseProductVersion();
    Runtime.getRuntime()
        .addShutdownHook(
            DaemonThreads.create(() -> drop(scratch), "supervised-check-store-end")); // for Ctrl+C
    List<StoreCheck.Result> results = new StoreCheck(scratch).run();
    boolean dropped = drop(scratch);
    boolean passed = results.stream().allMatch(StoreCheck.Result::hasPassed);
    String detail = dialect.isTested() ? "" : JdbcLog.LOG.untestedLacks();
    print(new Report(
        product, dialect.toString(), scratch.rename("supervised_*"), detail, passed, results));
    return passed && dropped ? ExitCodes.OK : ExitCodes.FAILED;
  }

  private boolean drop(ScratchTables scratch) {
    List<String> left = scratch.drop();
    if (!left.isEmpty()) {
      root().err.println(JdbcLog.LOG.scratchTablesLeft(String.join(", ", left)));
    }
    return left.isEmpty();
  }
}
