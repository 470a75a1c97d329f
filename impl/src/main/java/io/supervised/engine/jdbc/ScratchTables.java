package io.supervised.engine.jdbc;

import io.supervised.engine.base.database.SqlErrors;
import io.supervised.engine.base.reflect.Reflection;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import javax.sql.DataSource;

/**
 * Temporary copies of the {@link Tables}, with random names. Their data source renames the tables and indexes in every statement, so the nodes' own
 * code runs unchanged, and cannot reach the real tables. Thread-safe.
 */
public final class ScratchTables {

  private static final String REAL = "supervised_";
  private static final Duration LIMIT = Duration.ofSeconds(30);

  /** The types whose methods take SQL or the name of a table. The texts that a prepared statement takes are values. */
  private static final Set<Class<?>> RENAMING =
      Set.of(Connection.class, Statement.class, DatabaseMetaData.class);

  /** With this prefix, all names fit the 30 characters of Oracle before 12.2. */
  private final String prefix = "supv_" + UUID.randomUUID().toString().substring(0, 8) + "_";

  private final DataSource source;
  private final List<TableDefinition> created = new ArrayList<>();
  private volatile boolean dropped;

  /** {@code database} opens a new connection for each call. */
  public ScratchTables(Callable<Connection> database) {
    source = Reflection.proxy(DataSource.class, (self, method, arguments) -> {
      if (!method.getName().equals("getConnection")) {
        throw new UnsupportedOperationException(method.getName());
      }
      return renaming(Connection.class, database.call());
    });
  }

  /** Supports only {@code getConnection}. */
  public DataSource source() {
    return source;
  }

  /** Replaces the names of the real tables in a text with those of the copies. */
  public String rename(String text) {
    return text.replace(REAL, prefix)
        .replace(REAL.toUpperCase(Locale.ROOT), prefix.toUpperCase(Locale.ROOT));
  }

  public synchronized void create(TableDefinition table) throws Exception {
    new TransactionRunner(this::source, table).withoutSetup(LIMIT, table::createIfMissing);
    created.add(table);
  }

  /** Drops the tables that were created, and returns the name and the reason for each that remains. */
  public synchronized List<String> drop() {
    dropped = true;
    List<String> left = new ArrayList<>();
    for (TableDefinition table : created) {
      try {
        new TransactionRunner(this::source, table).autoCommitting(LIMIT, connection -> {
          try (Statement statement = connection.createStatement()) {
            return statement.execute(Dialect.of(connection).dropTable(table.name()));
          }
        });
      } catch (Exception failed) {
        left.add(rename(table.name()) + " (" + SqlErrors.describe(failed) + ")");
      }
    }
    created.clear();
    return left;
  }

  private Object renaming(Class<?> type, Object real) {
    return Reflection.proxy(type, (self, method, arguments) -> {
      for (int i = 0; i < method.getParameterCount(); i++) {
        if (arguments[i] instanceof String text) {
          if (dropped && text.startsWith("CREATE ")) { // the store creates a missing table again
            throw new SQLException("the scratch tables have been removed");
          }
          arguments[i] = rename(text);
        }
      }
      Object result = Reflection.forward(method, real, arguments);
      Class<?> returned = method.getReturnType();
      return RENAMING.contains(returned) ? renaming(returned, result) : result;
    });
  }
}
