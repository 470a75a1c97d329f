package io.supervised.engine.node;

import java.util.function.LongSupplier;

/** Tells whether the use of the heap changes fast enough to be worth frequent checks. Not thread-safe. */
final class HeapActivity {

  /** Several times what a node at rest allocates between two calls. */
  static final long SIGNIFICANT_BYTES = 2 << 20;

  /** For how many calls a change counts, so that a short lull does not slow the checks down. */
  static final int REMEMBERED_CALLS = 10;

  private final LongSupplier usedBytes;
  private long used;
  private int remaining;

  HeapActivity(LongSupplier usedBytes) {
    this.usedBytes = usedBytes;
    this.used = usedBytes.getAsLong();
  }

  static HeapActivity ofThisJvm() {
    Runtime runtime = Runtime.getRuntime();
    return new HeapActivity(() -> runtime.totalMemory() - runtime.freeMemory());
  }

  /** Whether the use has changed significantly before this call or one of the last. */
  boolean isRecent() {
    long before = used;
    used = usedBytes.getAsLong();
    remaining = Math.abs(used - before) >= SIGNIFICANT_BYTES
        ? REMEMBERED_CALLS
        : Math.max(0, remaining - 1);
    return remaining > 0;
  }
}
