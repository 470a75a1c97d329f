package io.supervised.job.core;

import io.supervised.job.rows.Rows;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Tracks the pages of large values, so that each is deleted once nothing needs it, also if its request never arrives. */
final class ValuePages {

  private static final long RESERVATION = Duration.ofHours(1).toMillis() * 1_000;
  private static final int MOST_AT_ONCE = 100;

  private final QueueState state;

  ValuePages(QueueState state) {
    this.state = state;
  }

  private static String reservationOf(long page) {
    return Keys.of(Keys.GARBAGE, page + RESERVATION, page);
  }

  long reserve() {
    long page = state.stamp();
    state.rows.insert(reservationOf(page), Keys.NO_VALUE);
    return page;
  }

  /** False if its page is deleted, or soon may be. */
  boolean isUsable(@Nullable Value value) {
    return value == null
        || value.page() == 0
        || (state.now < value.page() + RESERVATION / 2
            && state.rows.get(reservationOf(value.page())) != null);
  }

  void retain(@Nullable Value usable) {
    if (usable != null && usable.page() != 0) {
      state.rows.delete(reservationOf(usable.page()));
    }
  }

  void release(@Nullable Value retained) {
    if (retained != null && retained.page() != 0) {
      state.rows.put(Keys.of(Keys.GARBAGE, state.now, retained.page()), Keys.NO_VALUE);
    }
  }

  /** The first pages that are garbage now, by the keys of their rows. */
  Map<String, Long> garbage() {
    return state
        .rows
        .ascending(Keys.GARBAGE, Keys.of(Keys.GARBAGE, state.now + 1), MOST_AT_ONCE)
        .stream()
        .collect(Collectors.toMap(Rows.Row::key, row -> Keys.lastNumberIn(row.key())));
  }

  long nextGarbage() {
    Rows.Row first = state.rows.first(Keys.GARBAGE, Keys.endOf(Keys.GARBAGE));
    return first == null ? Header.NEVER : Keys.numberAt(first.key(), 1);
  }
}
