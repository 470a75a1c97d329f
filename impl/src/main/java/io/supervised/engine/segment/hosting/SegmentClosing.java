package io.supervised.engine.segment.hosting;

import io.supervised.engine.child.timer.OwedRun;
import io.supervised.engine.segment.InFlightWrites;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/**
 * Closes a segment, from the close command until another node may take it: the children replicate their states while
 * they still run, then they stop, then the last writes reach the other members. For the thread of the segments.
 */
final class SegmentClosing {

  private static final long ENTRY_WRITE_TIMEOUT_MILLIS = 200;

  private final SegmentThreads threads;
  private final Duration stateWriteTimeout;
  private final InFlightWrites writes;
  private final PendingStateWrites states;
  private final BooleanSupplier staysHere;
  private final Runnable release;
  /** The first step of a close. */
  final PreReplication preReplication;

  private long closings;
  private boolean leaving; // all children have stopped; waiting for the last writes

  /**
   * Creates an instance without a pending close.
   *
   * @param staysHere whether this node opens the segment next, and may do so already
   * @param release reports that another node may take the segment
   */
  SegmentClosing(
      SegmentThreads threads,
      Duration stateWriteTimeout,
      InFlightWrites writes,
      PendingStateWrites states,
      BooleanSupplier staysHere,
      Runnable release) {
    this.threads = threads;
    this.stateWriteTimeout = stateWriteTimeout;
    this.writes = writes;
    this.states = states;
    this.staysHere = staysHere;
    this.release = release;
    this.preReplication = new PreReplication(threads::execute, threads::after);
  }

  /** Finishes the previous close, because the segment is about to reopen. */
  void reopen() {
    release();
    preReplication.opened();
    closings++; // cancels the timers of the previous close
  }

  /** Called when the lease is about to expire: no call may delay its child by waiting for replication. */
  void onLeaseExpiring() {
    preReplication.closeNow();
    states.failWaiters();
  }

  /**
   * Called when all children have stopped. Releases the segment once the last writes are replicated or have timed out.
   */
  void stopped(boolean mayWrite) {
    leaving = true;
    if (!mayWrite) {
      states.failWaiters();
    }
    releaseIfWritten();
    if (leaving) {
      closings++;
      scheduleUnlessReopened(ENTRY_WRITE_TIMEOUT_MILLIS, () -> stopWaitingForReports(mayWrite));
      scheduleUnlessReopened(stateWriteTimeout.toMillis(), this::release);
    }
  }

  /** Runs a task after a delay, unless the segment has been reopened meanwhile. */
  private void scheduleUnlessReopened(long millis, Runnable task) {
    long present = closings;
    threads.after(millis, () -> {
      if (present == closings) {
        task.run();
      }
    });
  }

  /**
   * To be called after each write, and when the node regains quorum. A segment that stays here is released at once,
   * because this node knows its own writes in flight.
   */
  void releaseIfWritten() {
    // Invariant S5: the last states are written before the segment moves.
    if (leaving && (staysHere.getAsBoolean() || (writes.isEmpty() && states.areDone()))) {
      release();
    }
  }

  /**
   * Stops waiting for reports. A late report costs less than a child that runs nowhere, but a late state costs more. So does
   * a late record of a due run, which the next holder would skip.
   */
  private void stopWaitingForReports(boolean mayWrite) {
    writes.retain(entry -> mayWrite && OwedRun.isIn(entry.history().ticks()));
    releaseIfWritten();
  }

  private void release() {
    if (leaving) {
      leaving = false;
      states.failWaiters();
      release.run();
    }
  }
}
