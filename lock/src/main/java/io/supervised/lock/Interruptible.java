package io.supervised.lock;

import io.supervised.SupervisedException;
import java.util.function.LongSupplier;

/** Reports the interruption of a call to a child as the blocking methods of the JDK do. */
final class Interruptible {

  private Interruptible() {}

  static long call(LongSupplier call) throws InterruptedException {
    try {
      return call.getAsLong();
    } catch (SupervisedException failed) {
      throwIfInterrupted(failed);
      throw failed;
    }
  }

  static void throwIfInterrupted(RuntimeException failed) throws InterruptedException {
    if (Thread.interrupted()) {
      InterruptedException interrupted = new InterruptedException(failed.getMessage());
      interrupted.initCause(failed);
      throw interrupted;
    }
  }
}
