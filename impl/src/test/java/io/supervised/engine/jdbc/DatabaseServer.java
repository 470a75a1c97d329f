package io.supervised.engine.jdbc;

import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.supervised.engine.testing.TestPorts;
import io.supervised.launcher.DatabaseKind;
import io.supervised.launcher.DatabaseProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import javax.sql.DataSource;

/** A database server on a free port of loopback, with its log in {@code target}. */
public final class DatabaseServer extends DatabaseProcess {

  /** Skips the test if this machine has no such server, or the build no driver for it. */
  public DatabaseServer(DatabaseKind kind) throws IOException {
    this(kind, TestPorts.draw());
  }

  private DatabaseServer(DatabaseKind kind, int port) throws IOException {
    super(available(kind), port, Path.of("target", "database-" + port + ".log"));
  }

  private static DatabaseKind available(DatabaseKind kind) {
    try {
      DriverManager.getDriver(kind.url("127.0.0.1", 1));
    } catch (SQLException none) {
      abort("no driver for " + kind);
    }
    assumeTrue(kind.isInstalled(), kind + " is not installed");
    return kind;
  }

  public Connection connect() throws SQLException {
    return DriverManager.getConnection(url());
  }

  /** A data source that opens a new connection for each request. */
  public DataSource source() {
    return TestDatabase.sourceOf(this::connect);
  }

  /** A new {@linkplain TestDatabase#poolOf pool}, for tests that leave their sessions unchanged. */
  public DataSource pool() {
    return TestDatabase.poolOf(this::connect);
  }
}
