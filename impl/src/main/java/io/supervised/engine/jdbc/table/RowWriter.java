package io.supervised.engine.jdbc.table;

import static java.util.Objects.requireNonNull;

import io.supervised.engine.base.limit.BoundedMap;
import io.supervised.engine.jdbc.table.EntryTable.Row;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.DeletionMark;
import io.supervised.engine.registry.EntryCodec;
import io.supervised.engine.registry.RegistryKey;
import io.supervised.engine.registry.TombstoneHorizon;
import io.supervised.engine.registry.store.backend.EntryChange;
import io.supervised.engine.registry.store.backend.LockedRowsException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Writes a batch of rows by compare-and-set. Java decides which entry is newer and SQL only tests for equality, so the result
 * does not depend on the collation. Rows that this node wrote recently need no query. Thread-safe.
 */
final class RowWriter {

  private static final int CACHED_ROWS = 10_000;
  private static final int LOOKED_UP_ROWS = 2_000;
  private static final int ATTEMPTS = 3;

  private final EntryTable table;
  private final RollbackDetector timeline;
  private final boolean archives;
  private final Map<String, String> lastSeen = BoundedMap.cache(CACHED_ROWS);

  /** The newness that a lookup has found, or "" for a missing row. Unlike {@link #lastSeen}, it only serves as the first guess of one write. */
  private final Map<String, String> lookedUp = BoundedMap.cache(LOOKED_UP_ROWS);

  /** The keys whose last write found the row locked. A retry checks the lock first, so that many locked rows do not add up their waits. */
  private final Set<String> locked = ConcurrentHashMap.newKeySet();

  /** {@code archives} says that the table may have the only copy of a passivated child. */
  RowWriter(EntryTable table, RollbackDetector timeline, boolean archives) {
    this.archives = archives;
    this.table = table;
    this.timeline = timeline;
  }

  /** Notes the result of a lookup, by id, so that the next write of these rows needs no query. */
  void lookedUp(String id, byte @Nullable [] entry) {
    lookedUp.put(id, entry == null ? "" : EntryCodec.newness(entry));
  }

  /** As {@code StoreBackend.write}. */
  Map<String, String> write(Connection connection, List<EntryChange> changes) throws SQLException {
    RowStatements statements = RowStatements.own(table, connection);
    // all nodes lock rows in the same order
    List<Row> rows =
        changes.stream().map(table::row).sorted(Comparator.comparing(Row::id)).toList();
    if (changes.stream().map(EntryChange::key).anyMatch(locked::remove)) {
      requireUnlocked(connection, rows, false);
    }
    // Statements that commit separately must not store a state without its start or termination.
    Set<String> keys = changes.stream().map(EntryChange::key).collect(Collectors.toSet());
    Set<String> withState = changes.stream()
        .filter(change ->
            RegistryKey.isState(change.key()) && keys.contains(RegistryKey.childOf(change.key())))
        .filter(change -> !mayPrecedeEntry(change))
        .map(change -> RegistryKey.childOf(change.key()))
        .collect(Collectors.toSet());
    Map<Boolean, List<Row>> first = rows.stream()
        .collect(
            Collectors.partitioningBy(row -> withState.contains(row.change().key())));
    try {
      Map<String, String> later = writeRows(statements, first.getOrDefault(true, List.of()));
      later.putAll(writeRows(statements, first.getOrDefault(false, List.of())));
      return later;
    } catch (SQLException failed) {
      if (statements.isLockTimeout(failed)) {
        requireUnlocked(connection, rows, true);
      }
      throw failed;
    }
  }

  /** A {@link DeletionMark} stands for its tombstone, provided that the start of its entity was stored before it was acknowledged. */
  private boolean mayPrecedeEntry(EntryChange state) {
    return archives
        && !state.removal()
        && RowIndex.decode(state)
            .filter(entry -> DeletionMark.isMark(entry.desired()))
            .isPresent();
  }

  /** The entry of a child, and the key of the horizon that applies to it. */
  private record Archivable(ChildEntry entry, String horizonKey) {}

  /** Those of the rows that a horizon applies to and whose entries pass a test, by id. */
  private Map<String, Archivable> archivable(Stream<Row> rows, Predicate<ChildEntry> selected) {
    Map<String, Archivable> found = new HashMap<>();
    rows.filter(row -> archives && !row.change().removal())
        .forEach(row -> RowIndex.decode(row.change())
            .filter(selected)
            .flatMap(entry ->
                table.residentHorizonOf(row.change().key()).map(key -> new Archivable(entry, key)))
            .ifPresent(child -> found.put(row.id(), child)));
    return found;
  }

  /**
   * Returns the ids of the rows that are older than their horizon. No horizon hides the row of an archived child, so a node with a stale replica must
   * not write one that was purged. A live child's entry is never older than the horizon unless its row exists.
   */
  private Set<String> purged(Connection connection, Map<String, Archivable> children)
      throws SQLException {
    List<String> horizonIds = children.values().stream()
        .map(Archivable::horizonKey)
        .distinct()
        .map(table::id)
        .toList();
    Map<String, byte[]> horizons = table.decode(table.contents(connection, horizonIds));
    return children.entrySet().stream()
        .filter(child -> Optional.ofNullable(horizons.get(child.getValue().horizonKey()))
            .flatMap(row -> EntryCodec.read(TombstoneHorizon.RESIDENT_NAME, row))
            .filter(row -> TombstoneHorizon.of(row).hides(child.getValue().entry()))
            .isPresent())
        .map(Map.Entry::getKey)
        .collect(Collectors.toSet());
  }

  /** {@code blocked} says that one of the rows was locked just now. If it is no visible row, another transaction is inserting it. */
  private void requireUnlocked(Connection connection, List<Row> rows, boolean blocked)
      throws SQLException {
    Set<String> existing = table.newness(connection, rows).keySet();
    Set<String> free = table.unlocked(connection, rows);
    boolean inserted = blocked && free.containsAll(existing);
    Set<String> keys = rows.stream()
        .filter(row -> !free.contains(row.id()) && (inserted || existing.contains(row.id())))
        .map(row -> row.change().key())
        .collect(Collectors.toSet());
    if (!keys.isEmpty()) {
      locked.addAll(keys);
      throw new LockedRowsException(keys);
    }
  }

  /**
   * The insert of an archivable row commits only if the horizon still allows it afterwards. A node may have frozen since its first check, and from the
   * insert on, the lock of the row keeps other nodes from terminating the child.
   */
  private Map<String, String> writeRows(RowStatements statements, List<Row> all)
      throws SQLException {
    Connection connection = statements.connection;
    Map<String, Archivable> children = archivable(
        all.stream().filter(row -> EntryCodec.mayBePassivated(row.change().entry())),
        ChildEntry::isPassivated);
    // A new entity has just been looked up. Any other entry without a row may have been purged.
    List<Row> doubtful = all.stream()
        .filter(row -> !RegistryKey.isState(row.change().key()) && !lookedUp.containsKey(row.id()))
        .toList();
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      Set<String> purged = purged(connection, children);
      List<Row> rows = new ArrayList<>(all);
      rows.removeIf(row -> purged.contains(row.id()));
      Map<String, String> stored = stored(connection, rows, attempt == 0);
      Stream<Row> missing = doubtful.stream().filter(row -> !stored.containsKey(row.id()));
      Set<String> stale = purged(connection, archivable(missing, ChildEntry::shouldRun));
      rows.removeIf(row -> stale.contains(row.id()));
      Map<Boolean, List<Row>> guarded = rows.stream()
          .filter(row -> changes(row, stored))
          .map(row -> table
              .terms()
              .map(terms -> terms.attach(row, stored.get(row.id())))
              .orElse(row))
          .collect(Collectors.partitioningBy(
              row -> children.containsKey(row.id()) && !stored.containsKey(row.id())));
      if (statements.insertIf(
              guarded.getOrDefault(true, List.of()),
              () -> purged.containsAll(purged(connection, children)))
          && statements.apply(guarded.getOrDefault(false, List.of()), stored)) {
        return committed(rows, stored);
      }
    }
    throw new SQLException("the database left a row unchanged in " + ATTEMPTS + " attempts");
  }

  private Map<String, String> stored(Connection connection, List<Row> rows, boolean useCache)
      throws SQLException {
    Map<String, String> stored = new HashMap<>();
    List<Row> unknown = new ArrayList<>();
    for (Row row : rows) {
      String cached = lastSeen.get(row.id());
      String found = lookedUp.remove(row.id());
      String guess = cached != null || row.change().removal() ? cached : found;
      if (useCache && guess != null && guess.compareTo(row.newness()) < 0) {
        if (!guess.isEmpty()) {
          stored.put(row.id(), guess);
        }
      } else {
        unknown.add(row);
      }
    }
    stored.putAll(table.newness(connection, unknown));
    for (Row row : unknown) {
      String cached = lastSeen.remove(row.id());
      if (cached != null
          && !row.change().removal()
          && cached.compareTo(stored.getOrDefault(row.id(), "")) > 0) {
        timeline.regressed(connection, row.id());
      }
    }
    return stored;
  }

  private static boolean replaces(Row row, Map<String, String> stored) {
    return row.newness().compareTo(stored.getOrDefault(row.id(), "")) >= 0;
  }

  /** A row with the same newness was just read, and need not be written again. */
  private static boolean changes(Row row, Map<String, String> stored) {
    return replaces(row, stored)
        && (row.change().removal() || !row.newness().equals(stored.get(row.id())));
  }

  private Map<String, String> committed(List<Row> rows, Map<String, String> stored) {
    Map<String, String> later = new HashMap<>();
    for (Row row : rows) {
      timeline.committed(
          row,
          row.change().removal() || replaces(row, stored)
              ? row.newness()
              : requireNonNull(stored.get(row.id())));
      if (row.change().removal()) {
        lastSeen.remove(row.id());
      } else if (replaces(row, stored)) {
        lastSeen.put(row.id(), row.newness());
      } else {
        String newer = requireNonNull(stored.get(row.id()));
        lastSeen.put(row.id(), newer);
        // otherwise this holder has written it, or it is a decision of a previous holder
        if (writingGrant(newer).compareTo(writingGrant(row.newness())) > 0) {
          later.put(row.change().key(), newer);
        }
      }
    }
    return later;
  }

  /** The second half of a newness is the version of the write: a grant, then a sequence number. */
  private static String writingGrant(String newness) {
    int half = newness.length() / 2;
    return newness.substring(half, Math.max(half, newness.length() - 2 * Long.BYTES));
  }
}
