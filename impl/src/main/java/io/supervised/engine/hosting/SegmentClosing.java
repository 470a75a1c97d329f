package io.supervised.engine.hosting;

import io.supervised.engine.registry.InFlightWrites;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Closes a segment, from the close command until another node may take it: the children replicate their states while
 * they still run, then they stop, then the last writes reach the other members. For the thread of the segments.
 */
final class SegmentClosing {

  private static final long PATIENCE_WITH_WRITES_MILLIS = 200;

  private final SegmentThreads threads;
  private final Duration patienceWithStates;
  private final InFlightWrites writes;
  private final PendingStateWrites states;
  private final BooleanSupplier staysHere;
  private final Runnable letGo;
  private final PreReplication ahead;
  private long closings;
  private boolean leaving; // all children have stopped; waiting for the last writes

  /**
   * Creates an instance without a pending close.
   *
   * @param staysHere whether this node opens the segment next, and may do so already
   * @param letGo reports that another node may take the segment
   */
  SegmentClosing(
      SegmentThreads threads,
      Duration patienceWithStates,
      InFlightWrites writes,
      PendingStateWrites states,
      BooleanSupplier staysHere,
      Runnable letGo) {
    this.threads = threads;
    this.patienceWithStates = patienceWithStates;
    this.writes = writes;
    this.states = states;
    this.staysHere = staysHere;
    this.letGo = letGo;
    this.ahead = new PreReplication(threads::execute, threads::after);
  }

  /** Finishes the previous close, because the segment is about to reopen. */
  void reopen() {
    letGo();
    ahead.opened();
    closings++; // cancels the timers of the previous close
  }

  /** Makes the children replicate their states, if there is time, and then stops them. */
  void begin(Supplier<List<CompletableFuture<Void>>> keptAhead, Runnable stop) {
    ahead.begin(keptAhead, stop);
  }

  /** Called when children of the segment also run on another node, so that closing it must not wait. */
  void hurry() {
    ahead.hurry();
  }

  /** Called when the lease is about to expire: no call may delay its child by waiting for replication. */
  void lapsed() {
    ahead.cutShort();
    states.lapsed();
  }

  /**
   * Called when all children have stopped. Releases the segment once the last writes are replicated or have timed out.
   */
  void stopped(boolean mayWrite) {
    leaving = true;
    if (!mayWrite) {
      states.lapsed();
    }
    letGoIfWritten();
    if (leaving) {
      closings++;
      inThisClosing(PATIENCE_WITH_WRITES_MILLIS, this::letGoOfReports);
      inThisClosing(patienceWithStates.toMillis(), this::letGo);
    }
  }

  /** Runs a task after a delay, unless the segment has been reopened meanwhile. */
  private void inThisClosing(long millis, Runnable task) {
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
  void letGoIfWritten() {
    if (staysHere.getAsBoolean() || (writes.areDone() && states.areDone())) {
      letGo();
    }
  }

  /**
   * Stops waiting for reports. A late report costs less than a child that runs nowhere, but a late state costs more.
   */
  private void letGoOfReports() {
    if (states.areDone()) {
      letGo();
    } else {
      writes.clear();
    }
  }

  private void letGo() {
    if (leaving) {
      leaving = false;
      states.lapsed();
      letGo.run();
    }
  }
}
