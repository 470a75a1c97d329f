package io.supervised.engine.jdbc.table;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import io.supervised.engine.jdbc.Dialect;
import io.supervised.engine.jdbc.SpareConnection;
import io.supervised.engine.jdbc.Statements;
import io.supervised.engine.jdbc.Statements.RowReader;
import io.supervised.engine.jdbc.Tables;
import io.supervised.engine.jdbc.TransactionRunner;
import io.supervised.engine.registry.store.backend.OutboxRows;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import javax.sql.DataSource;

/** The rows of one cluster in {@link Tables#OUTBOX}. Thread-safe. */
final class OutboxTable implements OutboxRows {

  private static final int PAGE_ROWS = 16;
  private static final int PAGE_BYTES = 1 << 20;
  private static final int SMALL_ROWS = 256;
  private static final int SMALL_BYTES = 8 << 10;
  private static final String COLUMNS = "id, node_id, created, subject, ";

  private static final int READING_CONNECTIONS = 2;

  private final Supplier<DataSource> dataSource;
  private final String cluster;
  private final Duration limit;
  private final TransactionRunner transactions;
  private final SpareConnection spare;
  private final TransactionRunner shortReads;
  private final Semaphore readers = new Semaphore(READING_CONNECTIONS, true);

  OutboxTable(
      Supplier<DataSource> dataSource, SpareConnection spare, String cluster, Duration limit) {
    this.spare = spare;
    this.shortReads = new TransactionRunner(spare, Tables.OUTBOX);
    this.dataSource = dataSource;
    this.cluster = cluster;
    this.limit = limit;
    this.transactions = new TransactionRunner(dataSource, Tables.OUTBOX);
  }

  @Override
  public void prepare() throws Exception {
    var _ = reading(() -> transactions.withoutSetup(limit, Tables.OUTBOX::createIfMissing));
  }

  @Override
  public boolean insert(List<Row> rows) throws SQLException {
    try (Connection connection = dataSource.get().getConnection()) {
      if (!Enlistment.isEnlisted(connection)) {
        return false;
      }
      insert(connection, rows);
      return true;
    }
  }

  void insert(Connection connection, List<Row> rows) throws SQLException {
    Statements.batch(
        connection,
        "INSERT INTO supervised_outbox (cluster_name, subject, id, node_id, created, content)"
            + " VALUES (?, ?, ?, ?, ?, ?)",
        rows,
        row -> List.of(cluster, row.subject(), row.id(), row.node(), row.created(), row.content()));
  }

  @Override
  public void reserveConnection() throws SQLException {
    spare.renew();
  }

  @Override
  public void releaseConnection() throws SQLException {
    spare.close();
  }

  @Override
  public Optional<String> lastId(String subject) throws Exception {
    return shortReads.autoCommitting(
        limit,
        connection ->
            select(connection, "id", List.of(subject), "id DESC", 1, row -> row.getString(1))
                .stream()
                .findAny());
  }

  @Override
  public Page read(String subject) throws Exception {
    List<Row> rows = reading(() -> transactions.autoCommitting(
        limit,
        connection -> select(
            connection,
            COLUMNS + "content",
            List.of(subject),
            "id",
            PAGE_ROWS,
            OutboxTable::rowOf)));
    int kept = 0;
    for (long bytes = 0; kept < rows.size() && bytes < PAGE_BYTES; kept++) {
      bytes += rows.get(kept).content().length;
    }
    return new Page(List.copyOf(rows.subList(0, kept)), kept < rows.size() || kept == PAGE_ROWS);
  }

  @Override
  public Map<String, List<Row>> readSmall(List<String> subjects) throws Exception {
    List<Row> rows = reading(() -> transactions.autoCommitting(
        limit,
        connection -> select(
            connection,
            COLUMNS + "CASE WHEN " + Dialect.of(connection).byteLength("content") + " <= "
                + SMALL_BYTES + " THEN content END",
            subjects,
            "id",
            SMALL_ROWS,
            OutboxTable::rowOf)));
    Map<String, List<Row>> small = new HashMap<>();
    if (rows.size() == SMALL_ROWS) {
      return small; // any subject may have further rows
    }
    subjects.forEach(subject -> small.put(subject, new ArrayList<>()));
    rows.forEach(row -> requireNonNull(small.get(row.subject())).add(row));
    small.values().removeIf(all -> all.stream().anyMatch(row -> row.content().length == 0));
    return small;
  }

  /** No stored content is empty, so that stands for one that the query has left out. */
  private static Row rowOf(ResultSet row) throws SQLException {
    return new Row(
        row.getString(4),
        row.getString(1),
        row.getString(2),
        row.getLong(3),
        requireNonNullElse(row.getBytes(5), new byte[0]));
  }

  private <T> List<T> select(
      Connection connection,
      String columns,
      List<String> subjects,
      String order,
      int rows,
      RowReader<T> reader)
      throws SQLException {
    Dialect dialect = Dialect.of(connection);
    String first = " ORDER BY " + order + dialect.limit(rows);
    List<T> found = new ArrayList<>();
    dialect.queryOutbox(
        connection, columns, cluster, subjects, first, row -> found.add(reader.read(row)));
    return found;
  }

  @Override
  public List<Header> listAfter(String subject, int rows) throws Exception {
    return reading(() -> transactions.autoCommitting(
        limit,
        connection -> Statements.list(
            connection,
            "SELECT subject, node_id, created FROM supervised_outbox"
                + " WHERE cluster_name = ? AND subject > ? ORDER BY subject"
                + Dialect.of(connection).limit(rows),
            row -> new Header(row.getString(1), row.getString(2), row.getLong(3)),
            cluster,
            subject)));
  }

  @Override
  public void delete(List<Row> rows) throws Exception {
    var _ = TransactionRunner.repeatingOnConflict(() ->
        transactions.autoCommitting(limit, connection -> {
          Dialect.of(connection).deleteFromOutbox(connection, cluster, rows);
          return true;
        }));
  }

  private <V> V reading(Callable<V> read) throws Exception {
    if (!readers.tryAcquire(limit.toNanos(), TimeUnit.NANOSECONDS)) {
      throw new SQLTimeoutException("the database has not answered earlier queries yet");
    }
    try {
      return read.call();
    } finally {
      readers.release();
    }
  }
}
