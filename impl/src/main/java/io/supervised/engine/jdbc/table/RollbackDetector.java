package io.supervised.engine.jdbc.table;

import io.supervised.engine.jdbc.table.EntryTable.Row;
import io.supervised.engine.jdbc.table.Timeline.Stamp;
import io.supervised.engine.registry.RegistryKey;
import io.supervised.engine.registry.log.StoreLog;
import io.supervised.engine.registry.store.backend.EntryChange;
import io.supervised.engine.registry.store.backend.EntryLookup;
import java.security.SecureRandom;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * Detects that the database has lost commits, without a statement on the write path.
 *
 * <p>A database that goes back in time loses all commits after some point. A node therefore stamps a reserved row, and then verifies the rows that
 * it wrote before. From then on, they cannot be lost without the stamp. The row holds the {@link Timeline}. Thread-safe.
 */
final class RollbackDetector {

  private static final int MAX_UNVERIFIED = 100_000;

  /** A writer stamps the timeline within about a second of a commit, and the other nodes see that within another. */
  private static final Duration STAMP_DELAY = Duration.ofSeconds(3);

  /** The number of checks after which the removal of a page is verified again. A node checks about once a second. */
  private static final int PAGE_RECHECK = 30;

  private record RemovedPage(Row row, long dueCheck) {}

  private final EntryTable table;
  private final LossDetector losses;
  private final Consumer<Map<String, byte[]>> marker;
  private final Runnable stale;

  private final AtomicBoolean rolledBack = new AtomicBoolean();
  private final AtomicBoolean markerSeen = new AtomicBoolean();

  /** Without the marker, a further deletion would go unnoticed. */
  private volatile boolean markerDeleted;

  /** By id, and without content. */
  private final Map<String, Row> unverified = new ConcurrentHashMap<>();

  /**
   * A synchronization that has read a page before its removal writes it back. Unlike an entry or a state, the page does
   * not name its child, so neither {@link PurgedRows} nor a later purge can tell that it is obsolete.
   */
  private final Queue<RemovedPage> removedPages = new LinkedBlockingQueue<>(MAX_UNVERIFIED);

  private final AtomicLong checks = new AtomicLong();

  private final AtomicReference<Timeline> seen = new AtomicReference<>(Timeline.decode(null));
  private volatile OptionalLong lastRollbackNanos = OptionalLong.empty();

  /** Changes with each rollback. The numbers of the lost stamps are used again, and a stamp from a dump must not pass for a later one. */
  private volatile long writer = new SecureRandom().nextLong();

  /**
   * Creates a detector.
   *
   * @param archives whether the table may have the only copy of a passivated child
   * @param stale runs when rows may be missing although the database has not provably gone back
   * @param marker receives the marker of the {@link TableMigration}, or no row, whenever the timeline is read
   */
  RollbackDetector(
      EntryTable table, boolean archives, Runnable stale, Consumer<Map<String, byte[]>> marker) {
    this.table = table;
    this.stale = stale;
    this.marker = marker;
    this.losses = new LossDetector(table, archives);
  }

  static String key(EntryTable table) {
    return "timeline:" + table.origin().cluster();
  }

  LossDetector losses() {
    return losses;
  }

  /** Notes that the database has committed a change, or has shown a newer one. */
  void committed(Row row, String newness) {
    EntryChange change = row.change();
    Row noted =
        new Row(row.id(), newness, new EntryChange(change.key(), new byte[0], change.removal()));
    if (unverified.size() < MAX_UNVERIFIED) {
      unverified.put(row.id(), noted);
    } else {
      stale.run();
    }
    if (change.removal() && RegistryKey.isPage(change.key())) {
      removedPages.offer(new RemovedPage(noted, checks.get() + PAGE_RECHECK));
    }
  }

  /**
   * Notes that a row was found missing or older. Another node may have purged it, even before this one has verified it,
   * if this one was cut off for long.
   */
  void regressed(Connection connection, String id) throws SQLException {
    Row row = unverified.get(id);
    if (row != null && (rolledBack.get() || !table.mayBePurged(connection, row))) {
      detected();
    } else {
      stale.run();
    }
  }

  /** Returns whether a loss was detected since the last call. */
  boolean hasRolledBack() {
    return rolledBack.getAndSet(false);
  }

  /** Only reads the reserved row if the node has written nothing since the last check. */
  void check(Connection connection, EntryLookup registry) throws SQLException {
    recheckDuePages();
    List<Row> rows = List.copyOf(unverified.values());
    if (rows.isEmpty()) {
      read(connection);
      if (!losses.isMarkPending()) {
        return;
      }
    }
    stampAndMark(connection);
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
          regressed(connection, row.id());
        }
      }
    }
    undeleted.sort(Comparator.comparing(Row::id));
    RowStatements.own(table, connection).apply(undeleted, stored);
    rows.forEach(row -> unverified.remove(row.id(), row));
  }

  private void recheckDuePages() {
    long check = checks.incrementAndGet();
    for (RemovedPage page = removedPages.peek();
        page != null && page.dueCheck() <= check;
        page = removedPages.peek()) {
      removedPages.remove();
      unverified.putIfAbsent(page.row().id(), page.row());
    }
  }

  /** Ensures that the loss of anything that was committed before, by any node, is detected. Records a loss that only this node knows. */
  void stampAndMark(Connection connection) throws SQLException {
    Stamp stamp = stamp(connection);
    if (losses.isMarkPending()) {
      losses.mark(connection, stamp);
    }
  }

  private Stamp stamp(Connection connection) throws SQLException {
    return stamp(connection, present -> present.stampedBy(writer));
  }

  /** Returns whether there was a loss to accept. */
  boolean acceptLoss(Connection connection) throws SQLException {
    read(connection);
    boolean lost = losses.problem().isPresent();
    if (lost) {
      losses.accept(
          connection, stamp(connection, present -> present.accepted(System.currentTimeMillis())));
      StoreLog.LOG.lossAccepted();
    }
    return lost;
  }

  private Stamp stamp(Connection connection, UnaryOperator<Timeline> stamping) throws SQLException {
    RowStatements statements = RowStatements.own(EntryTable.BOOKKEEPING, connection);
    return ReservedRowUpdate.repeat("timeline", () -> {
      Timeline present = read(connection);
      Timeline next = stamping.apply(present);
      String key = key(table);
      Row row = new Row(
          EntryTable.BOOKKEEPING.id(key),
          next.last().toString(),
          EntryChange.write(key, next.encode()));
      boolean stamped = statements.replace(
              row, present.stamps().isEmpty() ? null : present.last().toString())
          && seen.compareAndSet(present, next);
      return stamped ? Optional.of(next.last()) : Optional.empty();
    });
  }

  /**
   * Makes the loss of rows that were committed at least {@code age} ago a loss that memory cannot repair. Returns false instead if a repair may
   * have written them since, or the marker is missing.
   */
  boolean protect(Connection connection, Duration age) throws SQLException {
    read(connection);
    if (markerDeleted
        || lastRollbackNanos.stream().anyMatch(time -> System.nanoTime() - time < age.toNanos())) {
      return false;
    }
    Duration half = age.dividedBy(2);
    Optional<Stamp> covering =
        half.compareTo(STAMP_DELAY) < 0 ? Optional.empty() : losses.firstStampWithin(half);
    losses.raiseFloor(connection, covering.isPresent() ? covering.get() : stamp(connection));
    return true;
  }

  /** Makes the loss of any committed row a loss that memory cannot repair, for a node that loads only some rows or finds the marker lost. */
  void protectLoad(Connection connection, boolean skipsRows) throws SQLException {
    if (skipsRows || losses.read(connection, List.of()).isMarkerLost()) {
      losses.raiseFloor(connection, stamp(connection));
    }
  }

  private Timeline read(Connection connection) throws SQLException {
    Timeline before = seen.get();
    boolean hadMarker = markerSeen.get();
    LossDetector.Reading reading = losses.read(connection, List.of());
    marker.accept(reading.marker());
    losses.witness(connection, reading);
    if (!reading.marker().isEmpty()) {
      markerSeen.set(true);
      markerDeleted = false;
    } else if (hadMarker && markerSeen.getAndSet(false)) {
      markerDeleted = true;
      detected();
    }
    if (before.stamps().stream().anyMatch(reading.timeline()::lacks)) {
      detected();
    }
    seen.compareAndSet(before, reading.timeline()); // another thread may have seen a later one
    return reading.timeline();
  }

  private void detected() {
    lastRollbackNanos = OptionalLong.of(System.nanoTime());
    writer = new SecureRandom().nextLong();
    rolledBack.set(true);
  }
}
