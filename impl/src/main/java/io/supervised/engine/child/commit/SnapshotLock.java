package io.supervised.engine.child.commit;

import java.util.function.BooleanSupplier;

/**
 * Its monitor orders the snapshots of one activation. While a call with a {@link CallReceipt} runs, concurrent calls wait with their
 * checkpoints, which would contain some of its changes without the receipt.
 */
final class SnapshotLock {
  private boolean reserved;

  synchronized void reserve() {
    reserved = true;
  }

  synchronized void release() {
    reserved = false;
    notifyAll();
  }

  synchronized void runUnreserved(Runnable checkpoint) throws InterruptedException {
    while (reserved) {
      wait();
    }
    checkpoint.run();
  }

  synchronized boolean runUnlessReserved(BooleanSupplier checkpoint) {
    return !reserved && checkpoint.getAsBoolean();
  }
}
