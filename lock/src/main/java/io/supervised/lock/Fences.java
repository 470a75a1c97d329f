package io.supervised.lock;

import io.supervised.Supervisor;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/** Keeps the fences of the calling lock or semaphore rising, also where its counter was lost. */
final class Fences {

  private Fences() {}

  /** The counter of a child without a saved state, which cannot know whether an earlier one has issued fences. */
  static long initial() {
    return at(Instant.now());
  }

  /** The next fence. It also exceeds those that were issued after a backup which has been restored. */
  static long after(long last, Supervisor supervisor) {
    long atLastRestore = supervisor.libraryNode().lastRestore().map(Fences::at).orElse(0L);
    return Math.max(last, atLastRestore) + 1;
  }

  /** No child issues one fence per microsecond, so this exceeds every fence issued before that time. */
  private static long at(Instant time) {
    return ChronoUnit.MICROS.between(Instant.EPOCH, time);
  }
}
