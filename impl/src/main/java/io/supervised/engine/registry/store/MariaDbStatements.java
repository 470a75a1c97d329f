package io.supervised.engine.registry.store;

import static java.util.Collections.nCopies;

import io.supervised.engine.registry.store.EntryTable.Row;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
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

  private static final String INSERT =
      "INSERT INTO supervised_entry (id, cluster_name, newness, content) VALUES ";

  private static final int LOCK_WAIT_TIMEOUT = 1205;
  private static final int NO_SUCH_THREAD = 1094;

  MariaDbStatements(EntryTable table, Connection connection) {
    super(table, connection);
  }

  @Override
  boolean insert(List<Row> rows) throws SQLException {
    List<Object> values = new ArrayList<>();
    for (Row row : rows) {
      values.addAll(List.of(row.id(), table.origin().cluster(), row.newness(), table.content(row)));
    }
    return rows.isEmpty()
        || execute(BRIEF_WAIT + INSERT + list("(?, ?, ?, ?)", rows), values) == rows.size();
  }

  @Override
  boolean update(List<Row> rows, Map<String, String> expected) throws SQLException {
    List<Object> values = new ArrayList<>();
    String sql = "UPDATE " + BY_KEY + " SET newness = " + byId(rows, Row::newness, values)
        + ", content = " + byId(rows, table::content, values)
        + " WHERE newness = " + byId(rows, row -> expected.getOrDefault(row.id(), ""), values)
        + " AND id IN (" + list("?", rows) + ")";
    rows.forEach(row -> values.add(row.id()));
    return rows.isEmpty() || execute(BRIEF_WAIT + sql, values) == rows.size();
  }

  @Override
  boolean delete(List<Row> rows, Map<String, String> expected) throws SQLException {
    List<Object> values = new ArrayList<>(List.of(EntryTable.RESERVED));
    String sql = "DELETE supervised_entry FROM " + BY_KEY + " WHERE (cluster_name = ? OR newness = "
        + byId(rows, row -> expected.getOrDefault(row.id(), ""), values)
        + ") AND id IN (" + list("?, ?", rows) + ")";
    rows.forEach(row -> values.addAll(List.of(row.id(), session(row).id())));
    execute(BRIEF_WAIT + sql, values);
    return false; // the count includes session rows
  }

  private static String byId(List<Row> rows, Function<Row, Object> value, List<Object> values) {
    rows.forEach(row -> values.addAll(List.of(row.id(), value.apply(row))));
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
    execute(
        INSERT + "(?, ?, CONCAT(CONNECTION_ID(), ':', ?), '')"
            + " ON DUPLICATE KEY UPDATE newness = VALUES(newness)",
        List.of(
            session(row).id(),
            EntryTable.RESERVED,
            Long.toString(ThreadLocalRandom.current().nextLong())));
    return 1
        == execute(
            "UPDATE supervised_entry SET newness = ?, content = ? WHERE id = ? AND BINARY newness < ?",
            List.of(row.newness(), table.content(row), row.id(), row.newness()));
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
