package io.supervised.engine.jdbc;

import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/** The indexes of {@link Tables#ENTRY} and their columns, which the tables of the level 2 release lack. The connections must be in auto-commit mode. */
public final class EntryIndexes {

  static final List<String> COLUMNS = List.of(
      "status INTEGER",
      "segment_no INTEGER",
      "indexed_newness VARCHAR(200)",
      "bean_hash VARCHAR(16)",
      "supervisor_hash VARCHAR(16)",
      "type_hash VARCHAR(16)",
      "due_at NUMERIC(19)",
      "round_no NUMERIC(19)");

  private record Index(String name, String columns) {

    /** PostgreSQL leaves out the states, which are most of the writes. MariaDB and MySQL always build online. */
    String create(Dialect dialect, boolean online) {
      boolean postgres = dialect == Dialect.POSTGRESQL;
      return "CREATE INDEX " + (postgres && online ? "CONCURRENTLY " : "") + name
          + " ON supervised_entry (cluster_name, status, " + columns + ")"
          + switch (dialect) {
            case POSTGRESQL -> " WHERE status < 2";
            case ORACLE -> online ? " ONLINE" : "";
            case SQLSERVER -> online ? " WITH (ONLINE = ON)" : "";
            default -> "";
          };
    }
  }

  private static final List<Index> INDEXES = List.of(
      new Index("supervised_entry_due", "segment_no, due_at"),
      new Index("supervised_entry_bean", "bean_hash, supervisor_hash, type_hash"),
      new Index("supervised_entry_round", "round_no"));

  /**
   * Finds the states that lack terms in {@link Tables#INDEX}. On other databases than PostgreSQL, the index by bean has the states. The status
   * must not be a column: PostgreSQL drops a condition that the predicate implies, and could then not seek by the later columns.
   */
  private static final String OF_STATES =
      "CREATE INDEX %ssupervised_entry_states ON supervised_entry"
          + " (cluster_name, bean_hash, supervisor_hash) WHERE status = 2";

  /** The error codes of the editions that cannot build an index online. */
  private static final Map<Dialect, Integer> NO_ONLINE_BUILD =
      Map.of(Dialect.ORACLE, 439, Dialect.SQLSERVER, 1712);

  private EntryIndexes() {}

  /** The statements that index a new table, or with {@code upgrade}, that add the columns and indexes to a table that is in use. */
  public static String script(Dialect dialect, boolean upgrade) {
    return alter(dialect, upgrade ? COLUMNS : List.of()).stream()
            .map(ddl -> BriefLockWait.script(dialect, ddl))
            .collect(Collectors.joining())
        + INDEXES.stream()
            .map(index -> index.create(dialect, upgrade))
            .map(ddl -> upgrade && blocksWhileWaiting(dialect)
                ? BriefLockWait.script(dialect, ddl)
                : ddl + ";\n")
            .collect(Collectors.joining());
  }

  /** The statements that only applications with indexed fields need; {@code online} as for {@link #script}. */
  public static String scriptForQueries(Dialect dialect, boolean online) {
    return (dialect.hasIndexTable() ? Tables.INDEX.script(dialect) : "")
        + (dialect == Dialect.POSTGRESQL
            ? OF_STATES.formatted(online ? "CONCURRENTLY " : "") + ";\n"
                + SummarySchema.script(online)
            : "");
  }

  /** Creates the index of {@link #scriptForQueries} if it is missing. */
  public static void createForQueries(Connection connection) throws SQLException {
    if (Dialect.of(connection) == Dialect.POSTGRESQL
        && !usable(connection, Dialect.POSTGRESQL).contains("supervised_entry_states")) {
      Statements.execute(connection, "DROP INDEX CONCURRENTLY IF EXISTS supervised_entry_states");
      Statements.execute(connection, OF_STATES.formatted("CONCURRENTLY "));
    }
  }

  /** A concurrent build of PostgreSQL waits for all older transactions, but no write queues behind it. A timeout would only discard its work. */
  private static boolean blocksWhileWaiting(Dialect dialect) {
    return dialect != Dialect.POSTGRESQL;
  }

  /** Standard SQL adds one column in each statement. */
  private static List<String> alter(Dialect dialect, List<String> columns) {
    String add = "ALTER TABLE supervised_entry ADD ";
    if (dialect == Dialect.STANDARD || columns.isEmpty()) {
      return columns.stream().map(column -> add + column).toList();
    }
    return List.of(add
        + switch (dialect) {
          case POSTGRESQL -> String.join(", ADD ", columns);
          case SQLSERVER -> String.join(", ", columns);
          default -> "(" + String.join(", ", columns) + ")";
        });
  }

  /** Causes no error in the database's log if the columns are missing, and works in a transaction. */
  public static boolean hasColumns(Connection connection) throws SQLException {
    return missingColumns(connection).isEmpty();
  }

  private static List<String> missingColumns(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet none = statement.executeQuery("SELECT * FROM supervised_entry WHERE 1 = 0")) {
      Set<String> names = new HashSet<>();
      for (int column = none.getMetaData().getColumnCount(); column > 0; column--) {
        names.add(none.getMetaData().getColumnLabel(column).toLowerCase(Locale.ROOT));
      }
      return COLUMNS.stream()
          .filter(column -> !names.contains(column.substring(0, column.indexOf(' '))))
          .toList();
    }
  }

  /** Adds the columns if they are missing. Waits only briefly for the lock, since all writes queue behind the statement. */
  public static void addColumns(Connection connection) throws SQLException {
    for (String ddl : alter(Dialect.of(connection), missingColumns(connection))) {
      BriefLockWait.execute(connection, ddl);
    }
  }

  /** Creates the missing indexes, without blocking writes where the database allows that. */
  public static void create(Connection connection) throws SQLException {
    Dialect dialect = Dialect.of(connection);
    Set<String> usable = usable(connection, dialect);
    for (Index index : INDEXES) {
      if (usable.contains(index.name())) {
        continue;
      }
      if (blocksWhileWaiting(dialect)) {
        build(connection, dialect, index);
      } else { // an interrupted build leaves an invalid index
        Statements.execute(connection, "DROP INDEX CONCURRENTLY IF EXISTS " + index.name());
        Statements.execute(connection, index.create(dialect, true));
      }
    }
  }

  private static void build(Connection connection, Dialect dialect, Index index)
      throws SQLException {
    try {
      BriefLockWait.execute(connection, index.create(dialect, true));
    } catch (SQLException failed) {
      if (!Objects.equals(NO_ONLINE_BUILD.get(dialect), failed.getErrorCode())) {
        throw failed;
      }
      JdbcLog.LOG.offlineBuild(index.name());
      BriefLockWait.execute(connection, index.create(dialect, false));
    }
  }

  private static Set<String> usable(Connection connection, Dialect dialect) throws SQLException {
    DatabaseMetaData database = connection.getMetaData();
    String table = database.storesUpperCaseIdentifiers() ? "SUPERVISED_ENTRY" : "supervised_entry";
    Set<String> names = new HashSet<>();
    try (Statement statement = connection.createStatement();
        ResultSet indexes = dialect == Dialect.POSTGRESQL
            ? statement.executeQuery("SELECT relname AS index_name FROM pg_index"
                + " JOIN pg_class ON pg_class.oid = indexrelid"
                + " WHERE indrelid = 'supervised_entry'::regclass AND indisvalid")
            : database.getIndexInfo(
                connection.getCatalog(), connection.getSchema(), table, false, true)) {
      while (indexes.next()) {
        names.add(String.valueOf(indexes.getString("index_name")).toLowerCase(Locale.ROOT));
      }
    }
    return names;
  }
}
