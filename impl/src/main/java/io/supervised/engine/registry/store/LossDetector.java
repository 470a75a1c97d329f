package io.supervised.engine.registry.store;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.supervised.engine.problem.Problem;
import io.supervised.engine.registry.store.EntryTable.Row;
import io.supervised.engine.registry.store.Timeline.Stamp;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/**
 * Detects that the database has lost rows which no node holds in memory, and which {@link RollbackDetector} therefore cannot repair.
 *
 * <p>Before a node relies on the table alone for a row, it raises the <em>floor</em> to a stamp that was committed after that row. The floor is
 * a reserved row, which all nodes remember. A {@link Timeline} that lacks the floor proves a loss. The node that sees this marks the floor as lost,
 * so that the loss survives a restart of all nodes. An operator accepts it with a stamp of {@link Timeline#OPERATOR} and a new
 * floor. Thread-safe.
 */
final class LossDetector {

  private static final String LOST = "lost:";
  private static final int ATTEMPTS = 20;
  private static final long HISTORY_NANOS = Duration.ofHours(1).toNanos();

  private final EntryTable table;
  private final String timelineId;
  private final String floorKey;
  private final String floorId;
  private final long origin = System.nanoTime();

  /** The last stamp of the timeline, by the time since {@link #origin} at which this node last began to read it. */
  private final NavigableMap<Long, Stamp> history = new ConcurrentSkipListMap<>();

  private Stamp floor = Stamp.NONE;

  /** Counts the changes of {@link #problem}, so that a slow query cannot undo one. */
  private long changes;

  private long lastAcceptance;
  private boolean markPending;
  private volatile @Nullable Problem problem;

  LossDetector(EntryTable table) {
    this.table = table;
    this.timelineId = EntryTable.BOOKKEEPING.id(RollbackDetector.key(table));
    this.floorKey = "floor:" + table.origin().cluster();
    this.floorId = EntryTable.BOOKKEEPING.id(floorKey);
  }

  /**
   * The result of {@link #read}.
   *
   * @param contents by id
   * @param floor the newness of the floor's row; null if there is none
   */
  record Reading(
      Map<String, byte[]> contents,
      Timeline timeline,
      @Nullable String floor) {}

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
    all.addAll(List.of(timelineId, floorId));
    Map<String, byte[]> contents = table.contents(connection, all);
    byte[] floorRow = reserved(contents, floorId);
    Reading reading = new Reading(
        contents,
        Timeline.decode(reserved(contents, timelineId)),
        floorRow == null ? null : new String(floorRow, US_ASCII));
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

  private synchronized void observe(Reading reading, Stamp required, long changesBefore) {
    if (changes != changesBefore) {
      return;
    }
    String stored = reading.floor();
    long acceptance = reading.timeline().lastOf(Timeline.OPERATOR).orElse(0);
    if (acceptance > lastAcceptance) { // it covers all that this node has seen before
      lastAcceptance = acceptance;
      changes++;
      markPending = false;
      floor = Stamp.NONE;
    } else if (reading.timeline().lacks(required)) {
      markPending = true;
      floor = Stamp.NONE;
    }
    if (stored != null && !markPending) {
      remember(Stamp.parse(stored.replace(LOST, "")));
    }
    boolean lost = markPending || (stored != null && stored.startsWith(LOST));
    if (lost == (problem == null)) {
      changes++;
      problem = lost ? new Problem("store-lost-rows", report(), 1, Instant.now()) : null;
    }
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

  /** Records a loss that this node has detected, for the other nodes. The stamp is a new one. */
  void mark(Connection connection, Stamp stamp) throws SQLException {
    replaceFloor(connection, LOST + stamp);
  }

  /** Makes the loss of a stamp a loss of rows. Leaves an unaccepted loss marked. */
  void raiseFloor(Connection connection, Stamp stamp) throws SQLException {
    remember(stamp);
    write(
        connection,
        stored -> stored != null
                && (stored.startsWith(LOST) || Stamp.parse(stored).number() >= stamp.number())
            ? stored
            : stamp.toString());
  }

  /** Ends a marked loss. The stamp is a new one. */
  void accept(Connection connection, Stamp stamp) throws SQLException {
    replaceFloor(connection, stamp.toString());
    read(connection, List.of());
  }

  private void replaceFloor(Connection connection, String next) throws SQLException {
    write(connection, stored -> next);
    synchronized (this) {
      changes++;
      markPending = false;
    }
  }

  private interface Update {
    String of(@Nullable String stored);
  }

  private void write(Connection connection, Update update) throws SQLException {
    RowStatements statements = RowStatements.own(EntryTable.BOOKKEEPING, connection);
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      String stored = read(connection, List.of()).floor();
      String next = update.of(stored);
      if (next.equals(stored)) {
        return;
      }
      var unused = statements.replace( // the next reading shows the outcome
          new Row(floorId, next, EntryChange.write(floorKey, next.getBytes(US_ASCII))), stored);
    }
    throw new SQLException("the floor row changed during each of " + ATTEMPTS + " attempts");
  }

  /** Present until an operator has accepted the loss. */
  Optional<Problem> problem() {
    return Optional.ofNullable(problem);
  }
}
