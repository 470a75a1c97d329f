package io.supervised.engine.hosting;

import io.supervised.engine.registry.InFlightWrites;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * From the order to close a segment to the moment at which another node may have it: children keep their states while they go on, then
 * they stop, then the last writes reach the others. For the thread of the segments.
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
  private boolean leaving; // nothing runs any more, and the last writes are waited for

  /**
   * Nothing is to be closed yet.
   *
   * @param staysHere whether this node opens the segment next, and may do so now
   * @param letGo tells that another node may have the segment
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

  /** The segment is about to be opened again: what was closed before is let go of. */
  void reopen() {
    letGo();
    ahead.opened();
    closings++; // what was due after the last one is due no more
  }

  /** Has children keep their states, if there is time, and stops them after that. */
  void begin(Supplier<List<CompletableFuture<Void>>> keptAhead, Runnable stop) {
    ahead.begin(keptAhead, stop);
  }

  /** Children of it run twice: when it is closed, there is no time. */
  void hurry() {
    ahead.hurry();
  }

  /** The lease is about to be over: no call may hold its child up by waiting for others to have its state. */
  void lapsed() {
    ahead.cutShort();
    states.lapsed();
  }

  /** Nothing runs any more: lets go once the last writes have reached the others, or have taken too long. */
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

  /** Unless the segment has been opened since. */
  private void inThisClosing(long millis, Runnable task) {
    long present = closings;
    threads.after(millis, () -> {
      if (present == closings) {
        task.run();
      }
    });
  }

  /** To be called after each write, and when the node has the quorum again: it knows itself what is still on its way to the others. */
  void letGoIfWritten() {
    if (staysHere.getAsBoolean() || (writes.areDone() && states.areDone())) {
      letGo();
    }
  }

  /** A report that is not written in time costs less than a child that runs nowhere; a state costs more. */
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
