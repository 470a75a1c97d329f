package io.supervised.engine.segment;

import io.supervised.ChildInfo;
import io.supervised.ChildState;
import io.supervised.Token;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.event.ChildEvent;
import io.supervised.event.CrashEvent;
import io.supervised.event.GivenUpEvent;
import io.supervised.event.MoveEvent;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reports the lifecycle events of a child to the application and the log. */
record ChildEventReporter(SegmentContext context, ChildRecord child) {

  /** Handles a start; reports a move if the child ran on another node before. */
  void started(Token activation, Instant begun, ChildEntry before) {
    ChildInfo report = before.report();
    if (report != null && hasRun(before, report) && !report.node().equals(context.self())) {
      MoveEvent event = new MoveEvent(child.event(activation), report.node());
      context.events().moved(event, begun, wasMovedByUser(before, report));
    }
  }

  /**
   * Whether a user has moved the child here from another segment and it has not run since. Which node held this segment
   * meanwhile does not matter.
   */
  private static boolean wasMovedByUser(ChildEntry entry, ChildInfo report) {
    return entry.moves() > 0 && report.state() == ChildState.MOVING;
  }

  private static boolean hasRun(ChildEntry entry, ChildInfo report) {
    return switch (report.state()) {
      case ACTIVE, RESTARTING -> true;
      case MOVING -> !entry.written().equals(entry.decided()); // after a handoff
      case STARTING, GIVEN_UP -> false;
    };
  }

  /** Reports a crash, with the delay of the restart if there is one. */
  void crashed(Token activation, @Nullable Throwable cause, Optional<Duration> next) {
    ChildEvent event = child.event(activation);
    context
        .events()
        .crashed(new CrashEvent(
            event, child.reason(), Optional.ofNullable(cause), child.restarts().total(), next));
  }

  void givenUp(Token activation) {
    ChildEvent event = child.event(activation);
    SegmentLog.LOG.givenUp(event.name(), child.spec().limit(), child.reason());
    context
        .events()
        .givenUp(new GivenUpEvent(event, child.reason(), child.restarts().total()));
  }

  void givenUpWithGroup(Token activation, String reason) {
    ChildEvent event = child.event(activation);
    SegmentLog.LOG.givenUpWithGroup(event.name(), reason);
    context.events().givenUp(new GivenUpEvent(event, reason, child.restarts().total()));
  }
}
