package io.supervised.engine.jdbc;

import io.supervised.engine.jdbc.EntryIndexes.Index;
import io.supervised.engine.jdbc.Statements.RowAction;
import io.supervised.engine.registry.store.backend.OutboxRows.Row;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** The SQL of PostgreSQL. Its settings end with their transaction, because behind PgBouncer, those of a session would reach other clients. */
final class PostgreSqlDialect extends Dialect {

  private static final String BRIEF_WAIT = "SET LOCAL lock_timeout = '500ms'; ";

  /**
   * Finds the states that lack terms in {@link Tables#INDEX}. The status must not be a column: PostgreSQL drops a condition that the predicate
   * implies, and could then not seek by the later columns.
   */
  private static final String INDEX_OF_STATES =
      "CREATE INDEX %ssupervised_entry_states ON supervised_entry"
          + " (cluster_name, bean_hash, supervisor_hash) WHERE status = 2";

  /** It finds rows as {@link #queryOutbox} does. Their addresses alone are not unique if an operator has partitioned the table. */
  private static final String DELETE_FROM_OUTBOX =
      "DELETE FROM supervised_outbox WHERE ctid = ANY (ARRAY(SELECT (SELECT ctid"
          + OUTBOX_OF_SUBJECT
          + " = hash AND id = message) FROM unnest(?::text[], ?::text[]) wanted(hash, message)))"
          + " AND id || '' = ANY (?::text[])";

  @Override
  public boolean isTested() {
    return true;
  }

  // ---- tables

  @Override
  String bytesType() {
    return "BYTEA";
  }

  @Override
  String keyType(int length) {
    return bytesType();
  }

  @Override
  List<String> addedColumns(List<String> columns) {
    return List.of(String.join(", ADD ", columns));
  }

  @Override
  void executeWithBriefWait(Connection connection, String ddl) throws SQLException {
    Statements.execute(connection, BRIEF_WAIT + ddl);
  }

  @Override
  String scriptWithBriefWait(String ddl) {
    return "DO $$ BEGIN LOOP BEGIN " + BRIEF_WAIT + ddl
        + "; EXIT; EXCEPTION WHEN lock_not_available THEN PERFORM pg_sleep(5); END; END LOOP; END $$;\n";
  }

  // ---- indexes

  /** The index leaves out the states, which are most of the writes. */
  @Override
  String createIndex(Index index, boolean online) {
    return "CREATE INDEX " + (online ? "CONCURRENTLY " : "") + index.definition()
        + " WHERE status < 2";
  }

  @Override
  void addIndex(Connection connection, Index index) throws SQLException {
    EntryIndexes.buildConcurrently(connection, index.name(), createIndex(index, true));
  }

  @Override
  String scriptToAddIndex(Index index) {
    return createIndex(index, true) + ";\n";
  }

  @Override
  List<String> usableIndexes(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet indexes = statement.executeQuery("SELECT relname AS index_name FROM pg_index"
            + " JOIN pg_class ON pg_class.oid = indexrelid"
            + " WHERE indrelid = 'supervised_entry'::regclass AND indisvalid")) {
      return EntryIndexes.namesIn(indexes);
    }
  }

  @Override
  public String scriptForQueries(boolean online) {
    return super.scriptForQueries(online) + INDEX_OF_STATES.formatted(online ? "CONCURRENTLY " : "")
        + ";\n" + SummarySchema.script(this, online);
  }

  @Override
  public boolean hasSummaries() {
    return true;
  }

  @Override
  public void indexStates(Connection connection) throws SQLException {
    if (!usableIndexes(connection).contains("supervised_entry_states")) {
      EntryIndexes.buildConcurrently(
          connection, "supervised_entry_states", INDEX_OF_STATES.formatted("CONCURRENTLY "));
    }
  }

  // ---- transactions

  /** At no level do its reads see uncommitted rows or block writes. */
  @Override
  OptionalInt unsuitableLevel(Connection connection) {
    return OptionalInt.empty();
  }

  /** If the scan were serializable, the server could abort it or the transactions that write meanwhile. */
  @Override
  void beginScan(Connection connection) throws SQLException {
    connection.rollback(); // the pool's validation query may have begun a transaction
    Statements.execute(connection, "SET TRANSACTION ISOLATION LEVEL READ COMMITTED");
  }

  @Override
  Optional<String> transactionSettings(String level, Duration maxIdle) {
    return Optional.of("SET TRANSACTION ISOLATION LEVEL " + level + ";"
        + " SET LOCAL idle_in_transaction_session_timeout = "
        + Math.min(Integer.MAX_VALUE, maxIdle.toMillis()));
  }

  // ---- queries and writes

  @Override
  public String limit(int rows) {
    return " LIMIT " + rows;
  }

  @Override
  public String preferIndexBy(Connection connection, String column) throws SQLException {
    PostgreSqlPlans.preferIndexes(connection);
    return " ORDER BY " + column;
  }

  @Override
  public void queryByKeys(
      Connection connection, String select, List<String> keys, String suffix, RowAction action)
      throws SQLException {
    for (List<String> some : Statements.portions(keys)) {
      Object array = some.toArray(String[]::new);
      PostgreSqlPlans.query(
          connection, select + " = ANY (?::text[])" + suffix, List.of(array), action);
    }
  }

  @Override
  public RowWrites rowWrites() {
    return RowWrites.ARRAYS;
  }

  /**
   * The table is nearly always empty, so the server would keep a plan that scans all rows of the cluster, even with an index. A
   * subquery for each subject leaves it no such plan.
   */
  @Override
  public void queryOutbox(
      Connection connection,
      String columns,
      String cluster,
      List<String> subjects,
      String suffix,
      RowAction action)
      throws SQLException {
    PostgreSqlPlans.query(
        connection,
        "SELECT " + columns + " FROM unnest(?::text[]) wanted(hash), LATERAL (SELECT *"
            + OUTBOX_OF_SUBJECT + " = hash OFFSET 0) found" + suffix,
        List.of(subjects.toArray(String[]::new), cluster),
        action);
  }

  @Override
  public void deleteFromOutbox(Connection connection, String cluster, List<Row> rows)
      throws SQLException {
    String[] subjects = rows.stream().map(Row::subject).toArray(String[]::new);
    String[] ids = rows.stream().map(Row::id).toArray(String[]::new);
    PostgreSqlPlans.update(connection, DELETE_FROM_OUTBOX, List.of(cluster, subjects, ids, ids));
  }
}
