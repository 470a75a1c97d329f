package io.supervised.engine.jdbc.table;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.supervised.engine.jdbc.table.EntryTable.Row;
import io.supervised.engine.jdbc.table.Timeline.Stamp;
import io.supervised.engine.problem.Problem;
import io.supervised.engine.registry.log.StoreLog;
import io.supervised.engine.registry.store.backend.EntryChange;
import io.supervised.engine.registry.store.backend.RowLoss;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Detects that the database has lost rows which no node holds in memory, and which {@link RollbackDetector} therefore cannot repair.
 *
 * <p>Before a node relies on the table alone for a row, it raises the <em>floor</em> to a stamp that was committed after that row. The floor is
 * a reserved row, which all nodes remember. A {@link Timeline} that lacks the floor proves a loss. The node that sees this marks the floor as lost,
 * so that the loss survives a restart of all nodes. An operator accepts it with a stamp of {@link Timeline#OPERATOR} and a new
 * floor.
 *
 * <p>Deleting the rows of a cluster leaves the reserved rows intact, but removes the marker of the {@link TableMigration}. A further reserved row,
 * the <em>witness</em>, therefore records that the marker has existed. It holds the number of the last stamp at that time, so that an acceptance
 * invalidates it. A floor and a valid witness without a marker also prove a loss. Thread-safe.
 */
final class LossDetector {

  private static final String LOST = "lost:";
  private static final long HISTORY_NANOS = Duration.ofHours(1).toNanos();

  private final EntryTable table;
  private final String timelineId;
  private final String floorKey;
  private final String floorId;
  private final String witnessKey;
  private final String witnessId;
  private final boolean archives;
  private final long origin = System.nanoTime();

  /** The last stamp of the timeline, by the time since {@link #origin} at which this node last began to read it. */
  private final NavigableMap<Long, Stamp> history = new ConcurrentSkipListMap<>();

  private Stamp floor = Stamp.NONE;

  /** Counts the changes of {@link #problem}, so that a slow query cannot undo one. */
  private long changes;

  private long lastAcceptance;
  private boolean markPending;
  private volatile @Nullable Problem problem;
  private volatile Optional<Instant> lostSince = Optional.empty();

  /** {@code archives} says that the table may have the only copy of a passivated child. */
  LossDetector(EntryTable table, boolean archives) {
    this.archives = archives;
    this.witnessKey = witnessKey(table);
    this.witnessId = EntryTable.BOOKKEEPING.id(witnessKey);
    this.table = table;
    this.timelineId = EntryTable.BOOKKEEPING.id(RollbackDetector.key(table));
    this.floorKey = "floor:" + table.origin().cluster();
    this.floorId = EntryTable.BOOKKEEPING.id(floorKey);
  }

  static String witnessKey(EntryTable table) {
    return "witness:" + table.origin().cluster();
  }

  /**
   * The result of {@link #read}.
   *
   * @param contents by id
   * @param marker the content of the marker by its id; empty if there is none
   * @param floor the newness of the floor's row; null if there is none
   * @param witness the newness of the witness; null if there is none
   */
  record Reading(
      Map<String, byte[]> contents,
      Map<String, byte[]> marker,
      Timeline timeline,
      @Nullable String floor,
      @Nullable String witness) {

    private long acceptance() {
      return timeline.lastOf(Timeline.OPERATOR).orElse(0);
    }

    private boolean isWitnessed() {
      return witness != null && Long.parseLong(witness) >= acceptance();
    }

    boolean isMarkerLost() {
      return marker.isEmpty() && isWitnessed();
    }
  }

  /** Reads rows, and checks the floor in the last of the same statements, so that a lost row is never taken for current. */
  Reading read(Connection connection, Collection<String> ids) throws SQLException {
    Stamp required;
    long changesBefore;
    synchronized (this) {
      required = floor;
      changesBefore = changes;
    }
    long begun = System.nanoTime() - origin;
    List<String> all = new ArrayList<>(ids);
    all.addAll(List.of(witnessId, table.markerId(), timelineId, floorId));
    Map<String, byte[]> contents = table.contents(connection, all);
    byte[] marker = contents.remove(table.markerId());
    Reading reading = new Reading(
        contents,
        marker == null ? Map.of() : Map.of(table.markerId(), marker),
        Timeline.decode(reserved(contents, timelineId)),
        text(reserved(contents, floorId)),
        text(reserved(contents, witnessId)));
    observe(reading, required, changesBefore);
    history.put(
        begun - begun % Duration.ofSeconds(1).toNanos(), reading.timeline().last());
    history.headMap(begun - HISTORY_NANOS).clear();
    return reading;
  }

  private static byte @Nullable [] reserved(Map<String, byte[]> contents, String id) {
    byte[] content = contents.remove(id);
    return content == null ? null : EntryTable.BOOKKEEPING.decode(id, content).getValue();
  }

  private static @Nullable String text(byte @Nullable [] content) {
    return content == null ? null : new String(content, US_ASCII);
  }

  private static Row row(String id, String key, String text) {
    return new Row(id, text, EntryChange.write(key, text.getBytes(US_ASCII)));
  }

  /** Writes the witness, if a reading shows the marker without one. */
  void witness(Connection connection, Reading reading) throws SQLException {
    if (archives && !reading.marker().isEmpty() && !reading.isWitnessed()) {
      Row witness =
          row(witnessId, witnessKey, Long.toString(reading.timeline().last().number()));
      // fails only if another node has just written it
      var _ =
          RowStatements.own(EntryTable.BOOKKEEPING, connection).replace(witness, reading.witness());
    }
  }

  private synchronized void observe(Reading reading, Stamp required, long changesBefore) {
    if (changes != changesBefore) {
      return;
    }
    String stored = reading.floor();
    long acceptance = reading.acceptance();
    if (acceptance > lastAcceptance) { // it covers all that this node has seen before
      lastAcceptance = acceptance;
      changes++;
      markPending = false;
      floor = Stamp.NONE;
    } else if (reading.timeline().lacks(required)) {
      markPending = true;
      floor = Stamp.NONE;
    }
    if (archives && stored != null && !stored.startsWith(LOST) && reading.isMarkerLost()) {
      markPending = true;
    }
    if (stored != null && !markPending) {
      remember(Stamp.parse(stored.replace(LOST, "")));
    }
    boolean lost = markPending || (stored != null && stored.startsWith(LOST));
    if (lost == (problem == null)) {
      changes++;
      lostSince = lost ? lastSeenIn(reading.timeline()) : Optional.empty();
      problem = lost ? new Problem("store-lost-rows", report(), 1, Instant.now()) : null;
    }
  }

  /** When this node last saw a stamp that a timeline has. Empty unless the timeline lacks a later one that the node has seen. */
  private Optional<Instant> lastSeenIn(Timeline timeline) {
    Instant begin = Instant.now().minusNanos(System.nanoTime() - origin);
    return history.descendingMap().entrySet().stream()
        .dropWhile(seen -> !timeline.lacks(seen.getValue()))
        .filter(seen -> !timeline.lacks(seen.getValue()))
        .findFirst()
        .map(seen -> begin.plusNanos(seen.getKey()).truncatedTo(ChronoUnit.SECONDS));
  }

  /** As {@link RowLoss#lostSince}, for the present {@link #problem}. */
  Optional<Instant> lostSince() {
    return lostSince;
  }

  private static String report() {
    String message = StoreLog.LOG.lostRows();
    StoreLog.LOG.error(message);
    return message;
  }

  private synchronized void remember(Stamp stamp) {
    if (stamp.number() > floor.number()) {
      floor = stamp;
    }
  }

  /** The first stamp that this node has seen within the given time. */
  Optional<Stamp> firstStampWithin(Duration time) {
    return Optional.ofNullable(history.ceilingEntry(System.nanoTime() - origin - time.toNanos()))
        .map(Map.Entry::getValue);
  }

  synchronized boolean isMarkPending() {
    return markPending;
  }

  /**
   * Records a loss that this node has detected, for the other nodes. The stamp is a new one. Does nothing if the reading before the write
   * shows that an operator has accepted the loss meanwhile.
   */
  void mark(Connection connection, Stamp stamp) throws SQLException {
    String lost = LOST + stamp;
    if (write(connection, stored -> isMarkPending() ? Optional.of(lost) : Optional.empty())) {
      floorReplaced();
    }
  }

  /** Makes the loss of a stamp a loss of rows. Leaves an unaccepted loss marked. */
  void raiseFloor(Connection connection, Stamp stamp) throws SQLException {
    remember(stamp);
    write(
        connection,
        stored -> stored != null
                && (stored.startsWith(LOST) || Stamp.parse(stored).number() >= stamp.number())
            ? Optional.empty()
            : Optional.of(stamp.toString()));
  }

  /** Ends a marked loss. The stamp is a new one. */
  void accept(Connection connection, Stamp stamp) throws SQLException {
    write(connection, stored -> Optional.of(stamp.toString()));
    floorReplaced();
    read(connection, List.of());
  }

  private synchronized void floorReplaced() {
    changes++;
    markPending = false;
  }

  /** Returns true once the floor is what the function asks for, and false once the function asks for nothing. */
  private boolean write(Connection connection, Function<@Nullable String, Optional<String>> update)
      throws SQLException {
    RowStatements statements = RowStatements.own(EntryTable.BOOKKEEPING, connection);
    return ReservedRowUpdate.repeat("floor", () -> {
      String stored = read(connection, List.of()).floor();
      Optional<String> next = update.apply(stored);
      if (next.isEmpty() || next.get().equals(stored)) {
        return Optional.of(next.isPresent());
      }
      var _ = statements.replace( // the next reading shows the outcome
          row(floorId, floorKey, next.get()), stored);
      return Optional.empty();
    });
  }

  /** Present until an operator has accepted the loss. */
  Optional<Problem> problem() {
    return Optional.ofNullable(problem);
  }
}
