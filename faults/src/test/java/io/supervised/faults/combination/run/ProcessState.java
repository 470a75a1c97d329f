package io.supervised.faults.combination.run;

import java.util.concurrent.CompletableFuture;

/** Whether the process of a node would be running, paused or dead, although its threads run. Thread-safe. */
final class ProcessState {

  private volatile boolean dead;
  private volatile CompletableFuture<Void> resumed = CompletableFuture.completedFuture(null);

  void die() {
    dead = true;
  }

  boolean isDead() {
    return dead;
  }

  void pauseDuring(Runnable action) {
    resumed = new CompletableFuture<>();
    try {
      action.run();
    } finally {
      resumed.complete(null);
    }
  }

  /** Ignores interrupts, as a paused thread does. */
  void awaitResumption() {
    resumed.join();
  }
}
