package io.supervised.engine.hosting;

import java.util.concurrent.atomic.AtomicInteger;

/** Bounds the number of commands that are queued on a node. Thread-safe. */
final class CommandLimit {

  private final int most;
  private final AtomicInteger waiting = new AtomicInteger();

  CommandLimit(int most) {
    this.most = most;
  }

  /** Counts one more command; false if the limit is reached. */
  boolean enter() {
    return waiting.getAndUpdate(count -> count < most ? count + 1 : count) < most;
  }

  void leave() {
    waiting.decrementAndGet();
  }
}
