package io.supervised.engine.segment.hosting;

import io.supervised.engine.child.ActivationListener;
import io.supervised.engine.child.ActivationOutcome;
import io.supervised.engine.child.LiveChild;
import io.supervised.engine.segment.SegmentPassivation;
import io.supervised.engine.segment.SegmentSupervisor;
import java.time.Instant;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/** Forwards the lifecycle reports of children to their segments, and returns the segments' answers. Thread-safe. */
record ChildReportForwarder(SegmentHost host) implements ActivationListener {

  @Override
  public void started(LiveChild child) {
    forward(child, segment -> segment.started(child.plan().name(), child.token()));
  }

  @Override
  public void ended(LiveChild child, ActivationOutcome ending) {
    forward(child, segment -> segment.ended(child.plan().name(), child.token(), ending));
  }

  @Override
  public CompletionStage<Boolean> terminate(LiveChild child) {
    return host.ask(
        child.plan().segment(),
        false,
        segment ->
            new SegmentPassivation(segment).terminateItself(child.plan().name(), child.token()));
  }

  private void forward(LiveChild child, Consumer<SegmentSupervisor> report) {
    host.onHosted(child.plan().segment(), segment -> report.accept(segment.supervisor()));
  }

  @Override
  public CompletionStage<Boolean> tick(LiveChild child, String method, Instant time) {
    return host.ask(
        child.plan().segment(),
        false,
        segment -> segment.tick(child.plan().name(), child.token(), method, time));
  }
}
