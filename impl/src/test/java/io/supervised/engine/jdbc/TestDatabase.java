package io.supervised.engine.jdbc;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import javax.sql.DataSource;
import org.h2.jdbcx.JdbcDataSource;

/** A private in-memory database. */
public final class TestDatabase implements AutoCloseable {

  private static final String DERBY = "jdbc:derby:memory:";

  private final String url;
  private final DataSource source;

  /** Creates an H2 database. */
  public TestDatabase() {
    url = "jdbc:h2:mem:" + UUID.randomUUID()
        + ";DB_CLOSE_DELAY=-1;LOCK_TIMEOUT=20000;QUERY_CACHE_SIZE=64";
    JdbcDataSource h2 = new JdbcDataSource();
    h2.setURL(url);
    source = h2;
  }

  private TestDatabase(String url) {
    this.url = url;
    this.source = sourceOf(() -> DriverManager.getConnection(url));
  }

  /** Creates a Derby database, which gets the standard dialect. */
  public static TestDatabase derby() {
    System.setProperty("derby.stream.error.file", "target/derby.log");
    String url = DERBY + UUID.randomUUID();
    try {
      DriverManager.getConnection(url + ";create=true").close();
    } catch (SQLException failed) {
      throw new IllegalStateException(failed);
    }
    return new TestDatabase(url);
  }

  public String url() {
    return url;
  }

  /** A data source that opens a new connection for each request. */
  public DataSource source() {
    return source;
  }

  public Connection connect() throws SQLException {
    return source.getConnection();
  }

  /** Runs a statement. */
  public void execute(String sql) throws SQLException {
    try (Connection connection = connect();
        Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  /** Supplies connections in a test. */
  public interface ConnectionSupplier {
    Connection connection() throws SQLException;
  }

  public static DataSource sourceOf(ConnectionSupplier supplier) {
    return (DataSource) Proxy.newProxyInstance(
        TestDatabase.class.getClassLoader(),
        new Class<?>[] {DataSource.class},
        (self, method, arguments) -> {
          if (method.getName().equals("getConnection")) {
            return supplier.connection();
          }
          throw new UnsupportedOperationException(method.getName());
        });
  }

  /** Reuses connections, because opening one takes a server much longer than a query. They end with the server. */
  public static DataSource poolOf(ConnectionSupplier server) {
    Queue<Connection> idle = new ConcurrentLinkedQueue<>();
    return sourceOf(() -> {
      Connection free = idle.poll();
      Connection real = free == null || free.isClosed() ? server.connection() : free;
      return overriding(real, "close", returned -> {
        if (!returned.isClosed() && !returned.getAutoCommit()) {
          returned.rollback();
          returned.setAutoCommit(true);
        }
        idle.add(returned);
      });
    });
  }

  /** The action that replaces a method of a connection. */
  public interface Replacement {
    void on(Connection connection) throws SQLException;
  }

  /** Wraps a connection, and replaces one method. */
  public static Connection overriding(Connection real, String name, Replacement replacement) {
    return (Connection) Proxy.newProxyInstance(
        TestDatabase.class.getClassLoader(),
        new Class<?>[] {Connection.class},
        (self, method, arguments) -> {
          if (method.getName().equals(name)) {
            replacement.on(real);
            return null;
          }
          try {
            return method.invoke(real, arguments);
          } catch (InvocationTargetException thrown) {
            throw thrown.getCause();
          }
        });
  }

  @Override
  public void close() throws SQLException {
    if (!url.startsWith(DERBY)) {
      execute("SHUTDOWN");
      return;
    }
    try {
      DriverManager.getConnection(url + ";drop=true").close();
    } catch (SQLException dropped) {
      if (!"08006".equals(dropped.getSQLState())) { // Derby reports success with this state
        throw dropped;
      }
    }
  }
}
