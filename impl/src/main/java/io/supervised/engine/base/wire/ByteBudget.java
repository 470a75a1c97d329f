package io.supervised.engine.base.wire;

import java.util.concurrent.atomic.AtomicLong;

/**
 * The bytes that several queues may hold together. A queue may grow only while it is smaller than the free part, so one
 * that is stuck takes half, and leaves room for the others. Concurrent additions can exceed the limit. Thread-safe.
 */
public final class ByteBudget {

  private final long limit;
  private final AtomicLong used = new AtomicLong();

  public ByteBudget(long limit) {
    this.limit = limit;
  }

  public static ByteBudget quarterOfHeap() {
    return new ByteBudget(Runtime.getRuntime().maxMemory() / 4);
  }

  /** Whether a queue may grow to that many bytes. */
  public boolean allows(long queueBytes) {
    return queueBytes <= limit - used();
  }

  /** Takes bytes, or returns them if the number is negative. */
  public void add(long bytes) {
    used.addAndGet(bytes);
  }

  public long limit() {
    return limit;
  }

  public long used() {
    return used.get();
  }
}
