package io.supervised.engine.call.admission;

import java.util.concurrent.TimeUnit;

/** The assumptions that several limits share. */
final class Overload {

  /** If fewer children are late, the queue is theirs and not the node's, so calls to other children are not refused. */
  static final int MANY_CHILDREN = 16;

  /** The time that is kept for a reply to reach its caller, which includes a short garbage collection. */
  static final long REPLY_TIME = TimeUnit.MILLISECONDS.toNanos(100);

  /** Subtracted from the present, this gives a time before any that another thread has read. */
  static final long LONG_AGO = Long.MAX_VALUE / 2;

  /** An overload outlasts its last sign by this share of a deadline, because each refusal hides it for a moment. */
  private static final double LASTING_SHARE = 0.25;

  private Overload() {}

  /** When an overload counts as ended, if its last sign was at that time, and concerned a call with that timeout. */
  static long endAfter(long sign, long timeout) {
    return sign + (long) (timeout * LASTING_SHARE);
  }
}
