package io.supervised.engine.segment;

import static io.supervised.engine.segment.SampleEntries.version;

import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.DesiredState;
import java.util.UUID;
import org.jetbrains.lincheck.datastructures.ModelCheckingOptions;
import org.jetbrains.lincheck.datastructures.Operation;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("interleavings")
class AbsenceInterleavingsTest {

  @Test
  void a_child_is_reported_absent_only_if_it_was_absent_at_some_point_during_the_query() {
    new ModelCheckingOptions()
        .threads(2)
        .actorsPerThread(2)
        .actorsBefore(1)
        .actorsAfter(0)
        .iterations(6)
        .invocationsPerIteration(80)
        .check(Segment.class);
  }

  /** A name that another holder decides about, so that it runs here or elsewhere, but is never absent. */
  public static class Segment {

    private static final DesiredState HERE =
        new DesiredState.Started(new UUID(0, 1), SampleEntries.declared());
    private static final DesiredState ELSEWHERE = new DesiredState.Placed(7);

    private final SegmentSupervisor segment = new SegmentFixture(1).open().segment;
    private boolean here;
    private int decisions = 1;

    public Segment() {
      decide();
    }

    @Operation(nonParallelGroup = "thread of the segments")
    public void decide() {
      here = !here;
      decisions++;
      segment.superseded(
          "x",
          new ChildEntry(
              here ? HERE : ELSEWHERE, version(decisions, 1), version(decisions, 1), null));
    }

    @Operation
    public boolean lacks() {
      return segment.lacks("x");
    }
  }
}
