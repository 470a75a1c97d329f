package io.supervised.job.core;

import io.supervised.job.rows.Rows;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.ToLongFunction;

/** What all parts of one {@link QueueMachine} share. */
final class QueueState {

  /** The most rows of one kind that a turn reads for its upkeep. */
  static final int SLICE = 1_000;

  final Rows rows;
  final Header header;
  final Watches watches = new Watches();
  final Activity activity = new Activity();

  /** Those of the present turn. */
  long now;

  long retention;

  /** No upkeep is due before this time. */
  long due;

  /** When the first scheduled job was due that is not in its lane yet. */
  long overdueFrom = Header.NEVER;

  QueueState(Rows rows) {
    this.rows = rows;
    byte[] stored = rows.get(Keys.HEADER);
    this.header = stored == null ? new Header() : Header.decode(stored);
  }

  /** Begins a turn, or continues it after a worker has declared a retention. */
  void follow(Surroundings outside) {
    long before = retention;
    now = outside.now();
    retention = header.retention == 0 ? outside.retention() : header.retention;
    if (retention != before) {
      dueBy(now);
    }
  }

  long stamp() {
    return header.stamp(now);
  }

  void dueBy(long time) {
    due = Math.min(due, time);
  }

  /** Ended work is removed in whole minutes, so that one turn does much of it. */
  void expiresBy(long time) {
    long minute = 60_000_000;
    dueBy(time <= now ? now : Math.ceilDiv(time, minute) * minute);
  }

  /** Visits all rows with a prefix. The visitor may change them. */
  void forEach(String prefix, Consumer<Rows.Row> visitor) {
    String end = Keys.endOf(prefix);
    for (List<Rows.Row> slice = rows.ascending(prefix, end, SLICE);
        !slice.isEmpty();
        slice = rows.ascending(Rows.after(slice.getLast().key()), end, SLICE)) {
      slice.forEach(visitor);
    }
  }

  /**
   * Handles the rows of a range that are due, as far as this turn has room, and notes when the next one is.
   *
   * @param timeOf when a row is due, which must increase with its key
   * @param next gets that time of the first row that remains
   */
  void handleDue(
      String from,
      String to,
      ToLongFunction<String> timeOf,
      Consumer<Rows.Row> handler,
      LongConsumer next) {
    Rows.Row first = rows.first(from, to);
    if (first == null) {
      return;
    }
    boolean isDue = timeOf.applyAsLong(first.key()) <= now;
    for (Rows.Row row : isDue ? rows.ascending(from, to, SLICE) : List.of(first)) {
      long time = timeOf.applyAsLong(row.key());
      if (time > now || rows.isBusy()) {
        next.accept(time);
        return;
      }
      handler.accept(row);
      first = row;
    }
    Rows.Row rest = rows.first(Rows.after(first.key()), to);
    if (rest != null) {
      next.accept(timeOf.applyAsLong(rest.key()));
    }
  }
}
