package io.supervised.engine.jdbc;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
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

  record Index(String name, String columns) {

    /** What follows {@code CREATE INDEX} on all databases. */
    String definition() {
      return name + " ON supervised_entry (cluster_name, status, " + columns + ")";
    }
  }

  private static final List<Index> INDEXES = List.of(
      new Index("supervised_entry_due", "segment_no, due_at"),
      new Index("supervised_entry_bean", "bean_hash, supervisor_hash, type_hash"),
      new Index("supervised_entry_round", "round_no"));

  private EntryIndexes() {}

  /** The statements that index a new table, or with {@code upgrade}, that add the columns and indexes to a table that is in use. */
  public static String script(Dialect dialect, boolean upgrade) {
    return alter(dialect, upgrade ? COLUMNS : List.of()).stream()
            .map(dialect::scriptWithBriefWait)
            .collect(Collectors.joining())
        + INDEXES.stream()
            .map(index -> upgrade
                ? dialect.scriptToAddIndex(index)
                : dialect.createIndex(index, false) + ";\n")
            .collect(Collectors.joining());
  }

  private static List<String> alter(Dialect dialect, List<String> columns) {
    return columns.isEmpty()
        ? List.of()
        : dialect.addedColumns(columns).stream()
            .map(added -> "ALTER TABLE supervised_entry ADD " + added)
            .toList();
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
    Dialect dialect = Dialect.of(connection);
    for (String ddl : alter(dialect, missingColumns(connection))) {
      dialect.executeWithBriefWait(connection, ddl);
    }
  }

  /** Creates the missing indexes, without blocking writes where the database allows that. */
  public static void create(Connection connection) throws SQLException {
    Dialect dialect = Dialect.of(connection);
    List<String> usable = dialect.usableIndexes(connection);
    for (Index index : INDEXES) {
      if (!usable.contains(index.name())) {
        dialect.addIndex(connection, index);
      }
    }
  }

  /** A concurrent build of PostgreSQL waits for all older transactions, but no write queues behind it. A timeout would only discard its work. */
  static void buildConcurrently(Connection connection, String name, String create)
      throws SQLException {
    // an interrupted build leaves an invalid index
    Statements.execute(connection, "DROP INDEX CONCURRENTLY IF EXISTS " + name);
    Statements.execute(connection, create);
  }

  /** The column {@code index_name} of a result, in lower case. */
  static List<String> namesIn(ResultSet indexes) throws SQLException {
    List<String> names = new ArrayList<>();
    while (indexes.next()) {
      names.add(String.valueOf(indexes.getString("index_name")).toLowerCase(Locale.ROOT));
    }
    return names;
  }
}
