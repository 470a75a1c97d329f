package io.supervised.engine.registry.store;

import io.supervised.engine.registry.store.EntryTable.Row;
import io.supervised.engine.registry.store.JournalFormat.Origin;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Detects that the database has lost commits, without a statement on the write path.
 *
 * <p>A database that goes back in time loses all commits after some point. A node therefore stamps a reserved row, and then verifies the rows that
 * it wrote before. From then on, they cannot be lost without the stamp. The row holds the last stamp of each writer, so the later stamps of other
 * nodes cannot hide a lost one. Thread-safe.
 */
final class RollbackDetector {

  private static final int MAX_WRITERS = 64;
  private static final int MAX_UNVERIFIED = 100_000;
  private static final int ATTEMPTS = 20;

  private final EntryTable reserved = new EntryTable(new Origin(EntryTable.RESERVED, 0));
  private final EntryTable table;
  private final String key;
  private final Runnable stale;
  private final long writer = new SecureRandom().nextLong();
  private final AtomicBoolean rolledBack = new AtomicBoolean();

  /** By id, and without content. */
  private final Map<String, Row> unverified = new ConcurrentHashMap<>();

  /** The writers by the numbers of their last stamps, as this node last saw them. */
  private final AtomicReference<NavigableMap<Long, Long>> seen =
      new AtomicReference<>(new TreeMap<>());

  /** {@code stale} runs when rows may be missing although the database has not provably gone back. */
  RollbackDetector(EntryTable table, Runnable stale) {
    this.table = table;
    this.key = "timeline:" + table.origin().cluster();
    this.stale = stale;
  }

  /** Notes that the database has committed a change, or has shown a newer one. */
  void committed(Row row, String newness) {
    EntryChange change = row.change();
    if (unverified.size() < MAX_UNVERIFIED) {
      unverified.put(
          row.id(),
          new Row(row.id(), newness, new EntryChange(change.key(), new byte[0], change.removal())));
    } else {
      stale.run();
    }
  }

  /** Notes that a write found its row missing or older. Unless the row was recent, another node may have purged it. */
  void regressed(Row row) {
    if (unverified.containsKey(row.id())) {
      rolledBack.set(true);
    } else {
      stale.run();
    }
  }

  /** Returns whether a loss was detected since the last call. */
  boolean hasRolledBack() {
    return rolledBack.getAndSet(false);
  }

  /** Only reads the reserved row if the node has written nothing since the last check. */
  void check(Connection connection, Store.Lookup registry) throws SQLException {
    List<Row> rows = List.copyOf(unverified.values());
    if (rows.isEmpty()) {
      read(connection);
      return;
    }
    stamp(connection);
    Map<String, String> stored = table.newness(connection, rows);
    List<Row> undeleted = new ArrayList<>();
    for (Row row : rows) {
      String present = stored.getOrDefault(row.id(), "");
      if (row.change().removal()) {
        // no proof of a loss: a node that leaves may write a purged entry again
        if (!present.isEmpty()
            && present.compareTo(row.newness()) <= 0
            && registry.get(row.change().key()) == null) {
          undeleted.add(row);
        }
      } else if (present.compareTo(row.newness()) < 0) {
        if (present.isEmpty() && registry.get(row.change().key()) == null) {
          stale.run();
        } else {
          rolledBack.set(true);
        }
      }
    }
    undeleted.sort(Comparator.comparing(Row::id));
    RowStatements.own(table, connection).apply(undeleted, stored);
    rows.forEach(row -> unverified.remove(row.id(), row));
  }

  /** Ensures that the loss of anything that was committed before, by any node, is detected. */
  void stamp(Connection connection) throws SQLException {
    RowStatements statements = RowStatements.own(reserved, connection);
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      NavigableMap<Long, Long> present = read(connection);
      NavigableMap<Long, Long> next = new TreeMap<>(present);
      next.values().remove(writer);
      next.put(present.isEmpty() ? 1 : present.lastKey() + 1, writer);
      if (next.size() > MAX_WRITERS) {
        next.pollFirstEntry();
      }
      if (statements.replace(row(next), present.isEmpty() ? null : row(present).newness())
          && seen.compareAndSet(present, next)) {
        return;
      }
    }
    throw new SQLException("the timeline row changed during each of " + ATTEMPTS + " attempts");
  }

  private NavigableMap<Long, Long> read(Connection connection) throws SQLException {
    NavigableMap<Long, Long> before = seen.get();
    NavigableMap<Long, Long> present = new TreeMap<>();
    Map<Long, Long> byWriter = new HashMap<>();
    ByteBuffer stamps = ByteBuffer.wrap(reserved.entry(connection, key).orElse(new byte[0]));
    while (stamps.hasRemaining()) {
      long number = stamps.getLong();
      long author = stamps.getLong();
      present.put(number, author);
      byWriter.put(author, number);
    }
    long dropped = present.size() == MAX_WRITERS ? present.firstKey() - 1 : 0;
    if (before.entrySet().stream()
        .anyMatch(stamp -> byWriter.getOrDefault(stamp.getValue(), dropped) < stamp.getKey())) {
      rolledBack.set(true);
    }
    seen.compareAndSet(before, present); // another thread may have seen a later one
    return present;
  }

  private Row row(NavigableMap<Long, Long> stamps) {
    ByteBuffer content = ByteBuffer.allocate(2 * Long.BYTES * stamps.size());
    stamps.forEach((number, author) -> content.putLong(number).putLong(author));
    Row row = reserved.row(EntryChange.write(key, content.array()));
    return new Row(row.id(), stamps.lastKey() + ":" + stamps.get(stamps.lastKey()), row.change());
  }
}
