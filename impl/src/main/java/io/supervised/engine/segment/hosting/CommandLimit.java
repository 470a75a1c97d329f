package io.supervised.engine.segment.hosting;

import java.util.concurrent.atomic.AtomicInteger;

/** Bounds the number of commands that are queued on a node. Thread-safe. */
final class CommandLimit {

  private final int max;
  private final AtomicInteger waiting = new AtomicInteger();

  CommandLimit(int max) {
    this.max = max;
  }

  /** Counts one more command; false if the limit is reached. */
  boolean enter() {
    return waiting.getAndUpdate(count -> count < max ? count + 1 : count) < max;
  }

  void leave() {
    waiting.decrementAndGet();
  }
}
