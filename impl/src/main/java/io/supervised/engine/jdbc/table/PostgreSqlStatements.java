package io.supervised.engine.jdbc.table;

import static java.util.Objects.requireNonNull;

import io.supervised.engine.jdbc.PostgreSqlPlans;
import io.supervised.engine.jdbc.Statements;
import io.supervised.engine.jdbc.table.EntryTable.Row;
import io.supervised.engine.jdbc.table.RowIndex.Column;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Types;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Sends all rows as arrays in one statement. A JDBC batch would not do: the server keeps the locks of its first statements while it waits for the
 * rest, and no timeout covers that wait.
 */
final class PostgreSqlStatements extends RowStatements {

  /** Applies until the end of the statement, so it is safe behind PgBouncer. */
  private static final String BRIEF_WAIT = "set_config('lock_timeout', '250ms', true) IS NOT NULL";

  private static final String DELETE = "DELETE FROM supervised_entry WHERE id = ANY (?::text[])"
      + " AND id || newness = ANY (?::text[]) AND " + BRIEF_WAIT;

  /** A state with more terms sends only those that differ, which is worth reading the stored ones. */
  private static final int MANY_TERMS = 256;

  /** Adds to an upsert the terms of the rows that it writes. A term that is already stored is not written. */
  private static final String WITH_TERMS = "WITH written AS (%s RETURNING id),"
      + " wanted AS (SELECT * FROM unnest(?::text[], ?::bytea[], ?::bytea[], ?::text[]) t (state_id, term, entity_id, entry_id)),"
      + " obsolete AS (DELETE FROM supervised_index"
      + " WHERE state_id = ANY (ARRAY(SELECT id FROM written WHERE id = ANY (?::text[])))"
      + " AND (state_id::text, term) NOT IN (SELECT state_id, term FROM wanted)),"
      + " missing AS (INSERT INTO supervised_index (state_id, term, entity_id, entry_id)"
      + " SELECT * FROM wanted WHERE state_id IN (SELECT id FROM written) ON CONFLICT (state_id, term) DO NOTHING)%s"
      + " SELECT COUNT(*) FROM written";

  private static final String REMOVED = ", removed AS (DELETE FROM supervised_index i"
      + " USING unnest(?::text[], ?::bytea[]) r (state_id, term)"
      + " WHERE i.state_id = r.state_id AND i.term = r.term AND r.state_id IN (SELECT id FROM written))";

  /** The column xmax names the transaction that has locked a row. */
  private static final String END_SESSION = "SELECT pg_terminate_backend(pid) FROM pg_stat_activity"
      + " WHERE usename = session_user AND wait_event = 'ClientRead'"
      + " AND backend_xid = (SELECT xmax FROM supervised_entry WHERE id = ?)";

  private static final Map<List<Column>, String> UPSERTS = new ConcurrentHashMap<>();

  PostgreSqlStatements(EntryTable table, Connection connection) {
    super(table, connection);
  }

  @Override
  boolean write(List<Row> rows, Map<String, String> expected) throws SQLException {
    Sql upsert = upsert(rows, expected);
    return PostgreSqlPlans.update(connection, upsert.text(), upsert.values()) == rows.size();
  }

  @Override
  boolean writeWithTerms(List<Row> rows, Map<String, String> expected) throws SQLException {
    List<Row> changed = rows.stream().filter(Row::changesTerms).toList();
    List<String> states = new ArrayList<>();
    List<String> entries = new ArrayList<>();
    List<byte[]> terms = new ArrayList<>();
    List<byte[]> ids = new ArrayList<>();
    List<String> sentWhole = new ArrayList<>();
    List<String> removedStates = new ArrayList<>();
    List<byte[]> removedTerms = new ArrayList<>();
    for (Row row : changed) {
      StateTerms state = requireNonNull(row.terms());
      Set<String> stored = Set.of();
      if (state.terms().size() > MANY_TERMS) {
        stored = StateTerms.read(connection, List.of(row.id())).getOrDefault(row.id(), stored);
      } else {
        sentWhole.add(row.id());
      }
      for (String term : state.terms()) {
        if (!stored.contains(term)) {
          states.add(row.id());
          entries.add(state.entryId());
          terms.add(StateTerms.bytes(term));
          ids.add(StateTerms.bytes(state.idKey()));
        }
      }
      for (String term : stored) {
        if (!state.terms().contains(term)) {
          removedStates.add(row.id());
          removedTerms.add(StateTerms.bytes(term));
        }
      }
    }
    Sql upsert = upsert(rows, expected);
    List<Object> values = new ArrayList<>(upsert.values());
    values.addAll(List.<Object>of(
        states.toArray(String[]::new),
        terms.toArray(byte[][]::new),
        ids.toArray(byte[][]::new),
        entries.toArray(String[]::new),
        sentWhole.toArray(String[]::new)));
    if (!removedTerms.isEmpty()) {
      values.addAll(List.<Object>of(
          removedStates.toArray(String[]::new), removedTerms.toArray(byte[][]::new)));
    }
    String sql = WITH_TERMS.formatted(upsert.text(), removedTerms.isEmpty() ? "" : REMOVED);
    AtomicInteger written = new AtomicInteger();
    PostgreSqlPlans.query(connection, sql, values, row -> written.set(row.getInt(1)));
    return written.get() == rows.size();
  }

  /** Unlike a join, this statement always uses the primary key, and locks the rows in the given order. */
  private Sql upsert(List<Row> rows, Map<String, String> expected) {
    List<Column> columns = table.columns();
    List<List<@Nullable Object>> cells =
        rows.stream().map(row -> table.values(row, columns)).toList();
    List<Object> values = new ArrayList<>(List.of(
        table.origin().cluster(),
        array(rows, Row::id),
        array(rows, row -> expected.getOrDefault(row.id(), ""))));

    for (int i = 0; i < columns.size(); i++) {
      int type = columns.get(i).type();
      @Nullable
      Object[] array = type == Types.VARBINARY ? new byte[rows.size()][] : new String[rows.size()];
      for (int row = 0; row < array.length; row++) {
        Object value = cells.get(row).get(i);
        array[row] = value instanceof Number ? value.toString() : value;
      }
      values.add(array);
    }
    values.add(array(rows, row -> row.id() + expected.getOrDefault(row.id(), "")));
    return new Sql(UPSERTS.computeIfAbsent(columns, PostgreSqlStatements::upsertOf), values);
  }

  private static String upsertOf(List<Column> columns) {
    String arrays = columns.stream()
        .map(column -> switch (column.type()) {
          case Types.VARBINARY -> ", ?::bytea[]";
          case Types.VARCHAR -> ", ?::text[]";
          default -> ", ?::text[]::bigint[]";
        })
        .collect(Collectors.joining("", "?::text[], ?::text[]", ""));
    String names = EntryTable.join(columns, "%1$s");
    return "INSERT INTO supervised_entry AS e (id, cluster_name, " + names + ")"
        + " SELECT id, ?, " + names + " FROM unnest(" + arrays + ") v (id, expected, " + names + ")"
        + " WHERE " + BRIEF_WAIT
        + " AND (v.expected = '' OR (SELECT true FROM supervised_entry s WHERE s.id = v.id))"
        + " ON CONFLICT (id) DO UPDATE SET " + EntryTable.join(columns, "%1$s = excluded.%1$s")
        + " WHERE e.id || e.newness = ANY (?::text[])";
  }

  @Override
  boolean delete(List<Row> rows, Map<String, String> expected) throws SQLException {
    List<Object> values =
        List.of(array(rows, Row::id), array(rows, row -> row.id() + expected.get(row.id())));
    return PostgreSqlPlans.update(connection, DELETE, values) == rows.size();
  }

  private static String[] array(List<Row> rows, Function<Row, String> column) {
    return rows.stream().map(column).toArray(String[]::new);
  }

  @Override
  boolean isLockTimeout(SQLException failure) {
    return "55P03".equals(failure.getSQLState());
  }

  @Override
  boolean endLockingSession(Row row) throws SQLException {
    return Statements.list(connection, END_SESSION, ended -> ended.getBoolean(1), row.id())
        .contains(true);
  }
}
