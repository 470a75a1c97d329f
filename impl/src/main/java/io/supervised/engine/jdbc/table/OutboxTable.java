package io.supervised.engine.jdbc.table;

import io.supervised.engine.jdbc.Dialect;
import io.supervised.engine.jdbc.SpareConnection;
import io.supervised.engine.jdbc.Statements;
import io.supervised.engine.jdbc.Tables;
import io.supervised.engine.jdbc.TransactionRunner;
import io.supervised.engine.registry.store.backend.OutboxRows;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import javax.sql.DataSource;

/** The rows of one cluster in {@link Tables#OUTBOX}. Thread-safe. */
final class OutboxTable implements OutboxRows {

  private static final int PAGE_ROWS = 16;
  private static final int PAGE_BYTES = 1 << 20;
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
    EntryTable.batch(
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
  public boolean has(String subject) throws Exception {
    return shortReads.autoCommitting(
        limit,
        connection -> Statements.exists(
            connection,
            "SELECT id FROM supervised_outbox WHERE cluster_name = ? AND subject = ?",
            cluster,
            subject));
  }

  @Override
  public Page read(String subject) throws Exception {
    return reading(() -> transactions.autoCommitting(limit, connection -> {
      String select = "SELECT id, node_id, created, content FROM supervised_outbox"
          + " WHERE cluster_name = ? AND subject = ? ORDER BY id"
          + Dialect.of(connection).limit(PAGE_ROWS);
      try (PreparedStatement query = connection.prepareStatement(select);
          ResultSet found = Statements.bind(query, List.of(cluster, subject)).executeQuery()) {
        List<Row> rows = new ArrayList<>();
        long bytes = 0;
        while (bytes < PAGE_BYTES && found.next()) {
          byte[] content = found.getBytes(4);
          rows.add(
              new Row(subject, found.getString(1), found.getString(2), found.getLong(3), content));
          bytes += content.length;
        }
        return new Page(rows, rows.size() == PAGE_ROWS || bytes >= PAGE_BYTES);
      }
    }));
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

  /**
   * Each statement names a whole key, because a scan would wait for the uncommitted rows of other transactions on MariaDB.
   * All nodes lock rows in the same order.
   */
  @Override
  public void delete(List<Row> rows) throws Exception {
    List<Row> sorted = rows.stream()
        .sorted(Comparator.comparing(Row::subject).thenComparing(Row::id))
        .toList();
    var _ = TransactionRunner.repeatingOnConflict(() -> transactions.autoCommitting(
        limit,
        connection -> EntryTable.batch(
            connection,
            "DELETE FROM supervised_outbox WHERE cluster_name = ? AND subject = ? AND id = ?",
            sorted,
            row -> List.of(cluster, row.subject(), row.id()))));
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
