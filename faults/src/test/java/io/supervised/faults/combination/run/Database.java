package io.supervised.faults.combination.run;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.supervised.cdi.transaction.JtaDatabase;
import io.supervised.engine.jdbc.DatabaseServer;
import io.supervised.engine.jdbc.TestDatabase;
import io.supervised.engine.registry.store.Intercepted;
import io.supervised.launcher.DatabaseKind;
import java.io.IOException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.sql.DataSource;

/** The database of a cluster, behind a JTA data source whose connections a disturbance can break. Thread-safe. */
public final class Database implements AutoCloseable {

  /** What happens to a request. */
  public enum Fate {
    ANSWERED,
    REQUEST_LOST,
    REPLY_LOST
  }

  /** Decides the fate of each request. */
  public interface Link {
    Link INTACT = commits -> Fate.ANSWERED;

    Fate fateOf(boolean commits);
  }

  private final AutoCloseable server;
  private final DataSource direct;
  private final DataSource pool;
  private final Set<Object> borrowed = ConcurrentHashMap.newKeySet();
  private volatile Link link = Link.INTACT;

  Database(Store store) throws IOException {
    if (store == Store.STRICT_POSTGRESQL) {
      DatabaseServer postgres = new DatabaseServer(DatabaseKind.POSTGRESQL);
      server = postgres;
      direct = postgres.source();
    } else {
      TestDatabase h2 = new TestDatabase();
      server = h2;
      direct = h2.source();
    }
    pool = TestDatabase.poolOf(this::connect);
    try (Connection connection = direct.getConnection();
        Statement statement = connection.createStatement()) {
      statement.execute("CREATE TABLE payment (till VARCHAR(20), transfer VARCHAR(20))");
    } catch (SQLException failed) {
      throw new IOException(failed);
    }
  }

  /** The data source of a node, which sends no request while that node is paused or dead. */
  DataSource sourceFor(ProcessState process, Delays delays) {
    Intercepted.Interceptor node = (method, arguments, request) -> {
      if (!isRequest(method.getName())) {
        return request.proceed();
      }
      delays.apply();
      process.awaitResumption();
      if (process.isDead()) {
        throw new SQLException("the process has ended", "08006");
      }
      Object reply = request.proceed();
      delays.apply();
      return reply;
    };
    return new JtaDatabase(() -> Intercepted.of(Connection.class, borrow(), node)).source();
  }

  int borrowedConnections() {
    return borrowed.size();
  }

  /** Sends all requests over another link while an action runs. */
  public void over(Link faulty, Runnable action) {
    link = faulty;
    try {
      action.run();
    } finally {
      link = Link.INTACT;
    }
  }

  /** Returns the first column of a query, with one character for each byte. */
  public List<String> select(String query) {
    try (Connection connection = direct.getConnection();
        Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(query)) {
      List<String> values = new ArrayList<>();
      while (rows.next()) {
        values.add(new String(rows.getBytes(1), ISO_8859_1));
      }
      return values;
    } catch (SQLException failed) {
      throw new IllegalStateException(failed);
    }
  }

  private Connection borrow() throws SQLException {
    Object loan = new Object();
    Connection connection = TestDatabase.overriding(pool.getConnection(), "close", pooled -> {
      if (borrowed.remove(loan)) {
        pooled.close();
      }
    });
    borrowed.add(loan);
    return connection;
  }

  private static boolean isRequest(String method) {
    return method.equals("commit") || method.startsWith("execute");
  }

  private Connection connect() throws SQLException {
    if (link.fateOf(false) != Fate.ANSWERED) {
      throw new SQLException("connection refused", "08001");
    }
    Connection real = direct.getConnection();
    return Intercepted.of(Connection.class, real, (method, arguments, request) -> {
      String name = method.getName();
      Fate fate = isRequest(name)
          ? link.fateOf(
              name.equals("commit") || (!name.equals("executeQuery") && real.getAutoCommit()))
          : Fate.ANSWERED;
      if (fate == Fate.ANSWERED) {
        return request.proceed();
      }
      try (real) {
        if (fate == Fate.REPLY_LOST) {
          request.proceed();
        }
      }
      throw new SQLException("connection lost", "08006");
    });
  }

  @Override
  public void close() {
    try {
      server.close();
    } catch (Exception failed) {
      throw new IllegalStateException(failed);
    }
  }
}
