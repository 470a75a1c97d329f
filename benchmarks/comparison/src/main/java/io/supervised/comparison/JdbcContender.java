package io.supervised.comparison;

import io.supervised.comparison.ycsb.JdbcRecords;
import io.supervised.comparison.ycsb.Records;
import java.nio.ByteBuffer;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ThreadLocalRandom;
import javax.sql.DataSource;

/** A row for each counter; a call is SELECT FOR UPDATE, UPDATE and COMMIT. An order is read and written as 1 kB, without serializing it. */
final class JdbcContender extends PooledContender {
  private static final int ORDER_BYTES = 1_024;

  private final Workload workload = Workload.ofThisNode();
  private final DataSource database = workload.pool(Workload.IN_FLIGHT);

  @Override
  public void create(int from, int to) throws Exception {
    try (Connection connection = database.getConnection();
        Statement create = connection.createStatement();
        PreparedStatement insert = connection.prepareStatement(
            "INSERT INTO counter SELECT id, ? FROM generate_series(?, ?) id")) {
      create.execute("CREATE TABLE IF NOT EXISTS counter (id int PRIMARY KEY, state bytea)");
      insert.setBytes(
          1, new byte[workload.work() == Workload.Work.ORDER ? ORDER_BYTES : Long.BYTES]);
      insert.setInt(2, from);
      insert.setInt(3, to - 1);
      insert.executeUpdate();
    }
    super.create(from, to);
  }

  @Override
  public long addNow(int counter, int amount) throws SQLException {
    try (Connection connection = database.getConnection()) {
      connection.setAutoCommit(false);
      long value = lockAndAdd(connection, counter, amount);
      connection.commit();
      return value;
    }
  }

  /** Locks in key order, which avoids deadlocks. */
  @Override
  public void transfer(int from, int to, int amount) throws SQLException {
    try (Connection connection = database.getConnection()) {
      connection.setAutoCommit(false);
      for (int account : new int[] {Math.min(from, to), Math.max(from, to)}) {
        lockAndAdd(connection, account, account == to ? amount : -amount);
      }
      connection.commit();
    }
  }

  private static long lockAndAdd(Connection connection, int counter, int amount)
      throws SQLException {
    try (PreparedStatement select =
            connection.prepareStatement("SELECT state FROM counter WHERE id = ? FOR UPDATE");
        PreparedStatement update =
            connection.prepareStatement("UPDATE counter SET state = ? WHERE id = ?")) {
      select.setInt(1, counter);
      ByteBuffer state;
      try (ResultSet row = select.executeQuery()) {
        row.next();
        state = ByteBuffer.wrap(row.getBytes(1));
      }
      state.putLong(0, state.getLong(0) + amount);
      update.setBytes(1, state.array());
      update.setInt(2, counter);
      update.executeUpdate();
      return state.getLong(0);
    }
  }

  @Override
  public long live(int number) throws SQLException {
    execute("INSERT INTO counter VALUES (?, ?)", number, new byte[ORDER_BYTES]);
    addNow(number, 1);
    long paid = addNow(number, 1);
    execute("DELETE FROM counter WHERE id = ?", number);
    return paid;
  }

  /** A semaphore is one of several advisory locks. They have no fence, and write nothing. */
  @Override
  public void hold(int permits) {
    int key = ThreadLocalRandom.current().nextInt(permits);
    try (Connection connection = database.getConnection();
        PreparedStatement lock = connection.prepareStatement("SELECT pg_advisory_lock(?)");
        PreparedStatement unlock = connection.prepareStatement("SELECT pg_advisory_unlock(?)")) {
      for (PreparedStatement statement : List.of(lock, unlock)) {
        statement.setLong(1, key);
        statement.execute();
      }
    } catch (SQLException failed) {
      throw new CompletionException(failed);
    }
  }

  private void execute(String sql, Object... values) throws SQLException {
    try (Connection connection = database.getConnection();
        PreparedStatement statement = connection.prepareStatement(sql)) {
      for (int index = 0; index < values.length; index++) {
        statement.setObject(index + 1, values[index]);
      }
      statement.executeUpdate();
    }
  }

  @Override
  public Records records() throws SQLException {
    return new JdbcRecords(database);
  }

  @Override
  public int page(Instant before) throws SQLException {
    try (Connection connection = database.getConnection();
        PreparedStatement select = connection.prepareStatement(
            "SELECT id, customer, placed FROM ticket WHERE status = ? AND placed < ? ORDER BY placed DESC LIMIT "
                + Ticket.PAGE)) {
      select.setString(1, Ticket.Status.OPEN.name());
      select.setObject(2, before.atOffset(ZoneOffset.UTC));
      List<SupervisedTickets.Found> page = new ArrayList<>();
      try (ResultSet rows = select.executeQuery()) {
        while (rows.next()) {
          page.add(new SupervisedTickets.Found(
              rows.getString(1),
              rows.getString(2),
              rows.getObject(3, OffsetDateTime.class).toInstant()));
        }
      }
      return page.size();
    }
  }
}
