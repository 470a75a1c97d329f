package io.supervised.engine.jdbc.table;

import static java.util.Collections.nCopies;

import io.supervised.engine.jdbc.table.EntryTable.Row;
import io.supervised.engine.jdbc.table.RowIndex.Column;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Sends all inserts, all updates and all deletes as one statement each.
 *
 * <p>MariaDB does not show an ordinary user who holds a lock. An application's transaction therefore first writes its connection id to a reserved
 * session row, where the next owner of the child reads it uncommitted.
 */
final class MariaDbStatements extends RowStatements {

  private static final String BRIEF_WAIT = "SET STATEMENT innodb_lock_wait_timeout = 1 FOR ";

  /** A scan of a small table would lock all its rows. */
  private static final String BY_KEY = "supervised_entry FORCE INDEX (PRIMARY)";

  private static final int LOCK_WAIT_TIMEOUT = 1205;
  private static final int NO_SUCH_THREAD = 1094;

  MariaDbStatements(EntryTable table, Connection connection) {
    super(table, connection);
  }

  @Override
  boolean insert(List<Row> rows) throws SQLException {
    List<Column> columns = table.columns();
    List<@Nullable Object> values = new ArrayList<>();
    for (Row row : rows) {
      values.addAll(List.of(row.id(), table.origin().cluster()));
      values.addAll(table.values(row, columns));
    }
    String sql =
        "INSERT INTO supervised_entry (id, cluster_name, " + EntryTable.join(columns, "%1$s")
            + ") VALUES " + list("(?, ?, " + EntryTable.join(columns, "?") + ")", rows);
    return rows.isEmpty() || execute(BRIEF_WAIT + sql, values) == rows.size();
  }

  @Override
  boolean update(List<Row> rows, Map<String, String> expected) throws SQLException {
    List<Column> columns = table.columns();
    List<List<@Nullable Object>> cells =
        rows.stream().map(row -> table.values(row, columns)).toList();
    List<@Nullable Object> values = new ArrayList<>();
    for (int column = 0; column < columns.size(); column++) {
      for (int row = 0; row < rows.size(); row++) {
        values.add(rows.get(row).id());
        values.add(cells.get(row).get(column));
      }
    }
    String sql = "UPDATE " + BY_KEY + " SET " + EntryTable.join(columns, "%1$s = " + byId(rows))
        + " WHERE newness = " + byId(rows) + " AND id IN (" + list("?", rows) + ")";
    values.addAll(pairs(rows, expected));
    rows.forEach(row -> values.add(row.id()));
    return rows.isEmpty() || execute(BRIEF_WAIT + sql, values) == rows.size();
  }

  @Override
  boolean delete(List<Row> rows, Map<String, String> expected) throws SQLException {
    List<Object> values = new ArrayList<>(List.of(EntryTable.RESERVED));
    String sql = "DELETE supervised_entry FROM " + BY_KEY + " WHERE (cluster_name = ? OR newness = "
        + byId(rows) + ") AND id IN (" + list("?, ?", rows) + ")";
    values.addAll(pairs(rows, expected));
    rows.forEach(row -> values.addAll(List.of(row.id(), session(row).id())));
    execute(BRIEF_WAIT + sql, values);
    return false; // the count includes session rows
  }

  private static List<String> pairs(List<Row> rows, Map<String, String> expected) {
    return rows.stream()
        .flatMap(row -> Stream.of(row.id(), expected.getOrDefault(row.id(), "")))
        .toList();
  }

  private static String byId(List<Row> rows) {
    return "CASE id" + " WHEN ? THEN ?".repeat(rows.size()) + " END";
  }

  private static String list(String element, List<Row> rows) {
    return String.join(", ", nCopies(rows.size(), element));
  }

  private static Row session(Row row) {
    return new Row("#" + row.id().substring(1), "", row.change());
  }

  @Override
  boolean updateInTransaction(Row row) throws SQLException {
    String nonce = Long.toString(ThreadLocalRandom.current().nextLong());
    execute(
        "INSERT INTO supervised_entry (id, cluster_name, newness, content)"
            + " VALUES (?, ?, CONCAT(CONNECTION_ID(), ':', ?), '')"
            + " ON DUPLICATE KEY UPDATE newness = VALUES(newness)",
        List.of(session(row).id(), EntryTable.RESERVED, nonce));
    StateTerms terms = row.terms();
    List<@Nullable Object> values = new ArrayList<>(List.of(row.newness(), table.content(row)));
    String marks = "";
    if (table.isIndexing()) {
      marks = ", " + StateTerms.TYPE + " = ?, " + StateTerms.DEFINITION + " = ?";
      values.add(terms == null ? null : terms.type());
      values.add(terms == null || terms.type() == null ? null : terms.definition());
    }
    values.addAll(List.of(row.id(), row.newness()));
    return 1
        == execute(
            "UPDATE supervised_entry SET newness = ?, content = ?" + marks
                + " WHERE id = ? AND BINARY newness < ?",
            values);
  }

  /** A previous owner may have locked only the session row so far. */
  @Override
  boolean claim(Row row, @Nullable String expected) throws SQLException {
    execute(
        BRIEF_WAIT + "DELETE FROM supervised_entry WHERE id = ?",
        List.of(session(row).id()));
    return replace(row, expected);
  }

  @Override
  boolean isLockTimeout(SQLException failure) {
    return failure.getErrorCode() == LOCK_WAIT_TIMEOUT;
  }

  @Override
  boolean endLockingSession(Row row) throws SQLException {
    String open = readSession(row, "UNCOMMITTED");
    if (open == null || open.equals(readSession(row, "COMMITTED"))) {
      return false;
    }
    try {
      execute("KILL " + Long.parseLong(open.substring(0, open.indexOf(':'))), List.of());
      return true;
    } catch (SQLException failed) {
      if (failed.getErrorCode() != NO_SUCH_THREAD) {
        throw failed;
      }
      return false;
    }
  }

  private @Nullable String readSession(Row row, String isolation) throws SQLException {
    execute("SET TRANSACTION ISOLATION LEVEL READ " + isolation, List.of()); // for one statement
    return table.newness(connection, List.of(session(row))).get(session(row).id());
  }
}
