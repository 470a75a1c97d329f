package io.supervised.engine.jdbc.query;

import io.supervised.engine.jdbc.Dialect;
import io.supervised.engine.jdbc.Statements;
import io.supervised.engine.jdbc.index.QueryLog;
import io.supervised.engine.jdbc.table.EntryTable;
import io.supervised.engine.jdbc.table.RowIndex;
import io.supervised.engine.jdbc.table.Sql;
import io.supervised.engine.jdbc.table.StateTerms;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Compares the terms with the states, in endless rounds, to find what neither the {@link IndexSeal} nor a definition shows: single rows that were
 * edited, and changes in the code that a migration calls. After the start of the node and after each disagreement, queries wait until a round is
 * complete or a sample has agreed. The connections must be in auto-commit mode. Thread-safe.
 */
final class IndexAudit {
  private static final int ROWS_PER_STEP = 512;
  private static final int KIB_PER_STEP = 512;

  /** In rows of the table of entries. Each KiB of a state counts as a further one. */
  private static final int SAMPLE = 10_000;

  private final EntryTable table;
  private final IndexWriter writer;
  private final Set<String> typeHashes;

  private String cursor = "";
  private long disagreements;

  /** What remains of the sample. */
  private volatile long unchecked = SAMPLE;

  /** Whether the present round has begun after the last reason for doubt. */
  private boolean wholeRound = true;

  private record Row(String id, boolean indexed, long kib) {}

  IndexAudit(EntryTable table, IndexWriter writer, Collection<IndexedType> types) {
    this.table = table;
    this.writer = writer;
    this.typeHashes = types.stream().map(type -> type.hash).collect(Collectors.toSet());
  }

  /** Whether queries may use the table. Never blocks. */
  boolean isSatisfied() {
    return unchecked <= 0;
  }

  /** Checks the next states, and returns whether that has completed a round. It pages by the primary key alone, as all databases can. */
  synchronized boolean step(Connection connection) throws SQLException {
    Dialect dialect = Dialect.of(connection);
    List<Row> rows = new ArrayList<>();
    Statements.query(
        connection,
        "SELECT id, CASE WHEN cluster_name = ? AND status = " + RowIndex.DEPENDENT + " THEN "
            + StateTerms.TYPE + " ELSE '' END, " + dialect.byteLength("content")
            + " FROM supervised_entry WHERE id > ? ORDER BY id" + dialect.limit(ROWS_PER_STEP),
        List.of(table.origin().cluster(), cursor),
        row -> rows.add(new Row(
            row.getString(1), typeHashes.contains(row.getString(2)), row.getLong(3) >> 10)));
    List<String> states = new ArrayList<>();
    int visited = 0;
    long kib = 0;
    for (; visited < rows.size() && kib < KIB_PER_STEP; visited++) {
      if (rows.get(visited).indexed()) {
        states.add(rows.get(visited).id());
        kib += rows.get(visited).kib();
      }
    }
    if (!check(connection, states)) {
      unchecked -= visited + kib;
    }
    boolean last = visited == rows.size() && visited < ROWS_PER_STEP;
    cursor = last ? "" : rows.get(visited - 1).id();
    if (last) {
      unchecked = wholeRound ? 0 : unchecked;
      wholeRound = true;
    }
    return last;
  }

  /** Checks the states whose terms satisfy one of some conditions, and returns whether any has disagreed. */
  synchronized boolean checkFound(Connection connection, List<Sql> terms) throws SQLException {
    Sql sql = Sql.join(" OR ", terms).within("SELECT state_id FROM supervised_index WHERE ", "");
    return check(
        connection, Statements.texts(connection, sql.text(), sql.values().toArray()));
  }

  private boolean check(Connection connection, List<String> states) throws SQLException {
    int corrected = writer.correct(connection, states);
    if (corrected > 0) {
      wholeRound &= !isSatisfied();
      unchecked = SAMPLE;
      if (Long.highestOneBit(disagreements + corrected) > disagreements) {
        QueryLog.LOG.statesIndexedAgain(corrected, disagreements + corrected);
      }
      disagreements += corrected;
    }
    return corrected > 0;
  }
}
