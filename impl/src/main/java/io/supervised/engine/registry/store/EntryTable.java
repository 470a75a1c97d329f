package io.supervised.engine.registry.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.supervised.engine.base.jdbc.TableDefinition;
import io.supervised.engine.base.jdbc.Tables;
import io.supervised.engine.registry.EntryCodec;
import io.supervised.engine.registry.store.JournalFormat.Origin;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The rows of one cluster in the table of entries. {@link RowWriter} decides which of them to replace.
 *
 * <p>A row holds the number of its format, the number of segments of the cluster, the length of the key, the key in UTF-8, and the entry.
 * All later versions must read this format. A change requires a new format number.
 *
 * @param origin the cluster that the rows belong to
 */
record EntryTable(Origin origin) {

  static final int FORMAT = 1;

  static final TableDefinition DEFINITION = Tables.ENTRY;

  /** The {@code cluster_name} of the rows that hold no entry. No cluster can have this name, so no version reads them as entries. */
  static final String RESERVED = "#store";

  private static final String UPDATE =
      "UPDATE supervised_entry SET newness = ?, content = ? WHERE id = ? AND newness = ?";
  private static final int FETCH_SIZE = 64;
  private static final int HEADER = 3 * Integer.BYTES;

  /** A power of two below Oracle's limit of 1,000 values in a list. */
  private static final int IDS_PER_QUERY = 512;

  /**
   * Reads all entries.
   *
   * @throws io.supervised.StartupException if one was written by a newer version, or for another number of segments
   */
  void read(Connection connection, BiConsumer<String, byte[]> action) throws SQLException {
    try (PreparedStatement query = connection.prepareStatement(
        "SELECT cluster_name, content, id FROM supervised_entry WHERE cluster_name = ?")) {
      query.setString(1, origin.cluster());
      query.setFetchSize(FETCH_SIZE);
      try (ResultSet rows = query.executeQuery()) {
        while (rows.next()) {
          if (origin.cluster().equals(rows.getString(1))) { // some databases compare names loosely
            decode(rows.getString(3), ByteBuffer.wrap(rows.getBytes(2)), action);
          }
        }
      }
    }
  }

  long count(Connection connection) throws SQLException {
    try (PreparedStatement query = connection.prepareStatement(
        "SELECT COUNT(*) FROM supervised_entry WHERE cluster_name = ?")) {
      query.setString(1, origin.cluster());
      try (ResultSet rows = query.executeQuery()) {
        return rows.next() ? rows.getLong(1) : 0;
      }
    }
  }

  Optional<byte[]> entry(Connection connection, String key) throws SQLException {
    String id = id(key.getBytes(UTF_8));
    Map<String, byte[]> found = new HashMap<>();
    try (PreparedStatement query =
        connection.prepareStatement("SELECT content FROM supervised_entry WHERE id = ?")) {
      query.setString(1, id);
      try (ResultSet rows = query.executeQuery()) {
        if (rows.next()) {
          decode(id, ByteBuffer.wrap(rows.getBytes(1)), found::put);
        }
      }
    }
    return Optional.ofNullable(found.get(key));
  }

  private void decode(String id, ByteBuffer content, BiConsumer<String, byte[]> action) {
    if (content.remaining() < HEADER) {
      throw StoreLog.LOG.damagedRow(id);
    }
    int number = content.getInt();
    if (number > FORMAT) {
      throw StoreLog.LOG.laterFormat("table supervised_entry", number, FORMAT);
    }
    int segments = content.getInt();
    if (segments != origin.segments()) {
      throw StoreLog.LOG.otherSegments("table supervised_entry", segments, origin.segments());
    }
    int length = content.getInt();
    if (length < 0 || length >= content.remaining()) {
      throw StoreLog.LOG.damagedRow(id);
    }
    byte[] key = new byte[length];
    content.get(key);
    byte[] value = new byte[content.remaining()];
    content.get(value);
    action.accept(new String(key, UTF_8), value);
  }

  /** A change with the values of its columns. */
  record Row(String id, String newness, EntryChange change) {}

  Row row(EntryChange change) {
    return new Row(id(change.key().getBytes(UTF_8)), EntryCodec.newness(change.entry()), change);
  }

  byte[] content(Row row) {
    byte[] key = row.change().key().getBytes(UTF_8);
    byte[] entry = row.change().entry();
    return ByteBuffer.allocate(HEADER + key.length + entry.length)
        .putInt(FORMAT)
        .putInt(origin.segments())
        .putInt(key.length)
        .put(key)
        .put(entry)
        .array();
  }

  /** Hashes the key, because a name can exceed the length of a primary key, and databases differ in which names they treat as equal. */
  private String id(byte[] key) {
    try {
      MessageDigest hash = MessageDigest.getInstance("SHA-256");
      hash.update(origin.cluster().getBytes(UTF_8));
      hash.update((byte) 0);
      return HexFormat.of().formatHex(hash.digest(key));
    } catch (NoSuchAlgorithmException impossible) { // every JDK has it
      throw new IllegalStateException(impossible);
    }
  }

  /** The stored newness, by id, of those rows that exist. */
  Map<String, String> newness(Connection connection, List<Row> rows) throws SQLException {
    return newness(connection, rows, "");
  }

  /** The ids of those rows that exist and are not locked. Needs auto-commit, and PostgreSQL or MariaDB. */
  Set<String> unlocked(Connection connection, List<Row> rows) throws SQLException {
    return newness(connection, rows, " FOR UPDATE SKIP LOCKED").keySet();
  }

  private Map<String, String> newness(Connection connection, List<Row> rows, String locking)
      throws SQLException {
    Map<String, String> stored = new HashMap<>();
    for (int from = 0; from < rows.size(); from += IDS_PER_QUERY) {
      int count = Math.min(IDS_PER_QUERY, rows.size() - from);
      int padded = Integer.highestOneBit(2 * count - 1); // few distinct statements to cache
      try (PreparedStatement query =
          connection.prepareStatement("SELECT id, newness FROM supervised_entry WHERE id IN (?"
              + ", ?".repeat(padded - 1) + ")" + locking)) {
        for (int i = 0; i < padded; i++) {
          query.setString(i + 1, rows.get(from + Math.min(i, count - 1)).id());
        }
        try (ResultSet found = query.executeQuery()) {
          while (found.next()) {
            stored.put(found.getString(1), found.getString(2));
          }
        }
      }
    }
    return stored;
  }

  /** Returns whether the driver reports that each row was inserted. */
  boolean insert(Connection connection, List<Row> rows) throws SQLException {
    return batch(
        connection,
        "INSERT INTO supervised_entry (id, cluster_name, newness, content) VALUES (?, ?, ?, ?)",
        rows,
        (insert, row) -> {
          insert.setString(1, row.id());
          insert.setString(2, origin.cluster());
          insert.setString(3, row.newness());
          insert.setBytes(4, content(row));
        });
  }

  /** Replaces the rows that have the expected newness; returns whether the driver reports that all had. */
  boolean update(Connection connection, List<Row> rows, Map<String, String> expected)
      throws SQLException {
    return batch(
        connection, UPDATE, rows, (update, row) -> bindUpdate(update, row, expected.get(row.id())));
  }

  /** Replaces one row, and returns whether it had the expected newness. */
  boolean update(Connection connection, Row row, String expected) throws SQLException {
    try (PreparedStatement update = connection.prepareStatement(UPDATE)) {
      bindUpdate(update, row, expected);
      return update.executeUpdate() == 1;
    }
  }

  private void bindUpdate(PreparedStatement update, Row row, @Nullable String expected)
      throws SQLException {
    update.setString(1, row.newness());
    update.setBytes(2, content(row));
    update.setString(3, row.id());
    update.setString(4, expected);
  }

  /** Locks a row, and returns its latest newness even if the transaction reads from a snapshot. */
  Optional<String> lock(Connection connection, Row row) throws SQLException {
    boolean sqlServer =
        connection.getMetaData().getDatabaseProductName().equals("Microsoft SQL Server");
    try (PreparedStatement query =
        connection.prepareStatement("SELECT newness FROM supervised_entry "
            + (sqlServer ? "WITH (UPDLOCK) WHERE id = ?" : "WHERE id = ? FOR UPDATE"))) {
      query.setString(1, row.id());
      try (ResultSet found = query.executeQuery()) {
        return found.next() ? Optional.of(found.getString(1)) : Optional.empty();
      }
    }
  }

  /** Deletes the rows that have the expected newness; returns whether the driver reports that all had. */
  boolean delete(Connection connection, List<Row> rows, Map<String, String> expected)
      throws SQLException {
    return batch(
        connection,
        "DELETE FROM supervised_entry WHERE id = ? AND newness = ?",
        rows,
        (delete, row) -> {
          delete.setString(1, row.id());
          delete.setString(2, expected.get(row.id()));
        });
  }

  /** Fails if the table cannot be written, for example because it is read-only. Leaves it unchanged. */
  void checkWritable(Connection connection) throws SQLException {
    Row probe = row(EntryChange.write(UUID.randomUUID().toString(), new byte[1]));
    insert(connection, List.of(probe));
    update(connection, List.of(probe), Map.of(probe.id(), probe.newness()));
    connection.rollback();
    if (!newness(connection, List.of(probe))
        .isEmpty()) { // a table without transactions, such as MyISAM
      delete(connection, List.of(probe), Map.of(probe.id(), probe.newness()));
    }
    connection.commit();
  }

  private interface Binder {
    void bind(PreparedStatement statement, Row row) throws SQLException;
  }

  private static boolean batch(Connection connection, String sql, List<Row> rows, Binder binder)
      throws SQLException {
    if (rows.isEmpty()) {
      return true;
    }
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      for (Row row : rows) {
        binder.bind(statement, row);
        statement.addBatch();
      }
      return Arrays.stream(statement.executeBatch()).filter(count -> count == 1).count()
          == rows.size();
    }
  }
}
