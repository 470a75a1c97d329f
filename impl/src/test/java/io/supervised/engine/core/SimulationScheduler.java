package io.supervised.engine.core;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** The simulated clock and its task queue. Tasks of the same millisecond run in the order in which they were scheduled. */
final class SimulationScheduler {

  private @Nullable Entry[] firsts = new Entry[4_096];
  private @Nullable Entry[] lasts = new Entry[4_096];
  private int now;
  private long scheduled;

  private static final class Entry {
    private final Runnable task;
    private @Nullable Entry next;

    Entry(Runnable task) {
      this.task = task;
    }
  }

  /** The time of the last task. */
  long now() {
    return now;
  }

  /** The number of tasks scheduled so far. */
  long scheduled() {
    return scheduled;
  }

  void schedule(long at, Runnable task) {
    int moment = Math.toIntExact(at);
    ensureCapacity(moment);
    Entry entry = new Entry(task);
    Entry last = lasts[moment];
    if (firsts[moment] == null || last == null) {
      firsts[moment] = entry;
    } else {
      last.next = entry;
    }
    lasts[moment] = entry;
    scheduled++;
  }

  private void ensureCapacity(int moment) {
    if (moment >= firsts.length) {
      int length = Math.max(moment + 1, 2 * firsts.length);
      firsts = Arrays.copyOf(firsts, length);
      lasts = Arrays.copyOf(lasts, length);
    }
  }

  /** Removes the next task if it is due by {@code end}, and advances the clock to it. */
  @Nullable
  Runnable next(long end) {
    int last = (int) Math.min(end, firsts.length - 1);
    for (int moment = now; moment <= last; moment++) {
      Entry entry = firsts[moment];
      if (entry != null) {
        now = moment;
        firsts[moment] = entry.next;
        return entry.task;
      }
    }
    return null;
  }
}
