package io.supervised.engine.segment;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.registry.Version;
import io.supervised.engine.segment.Registrar.Kind;
import org.junit.jupiter.api.Test;

/** Acknowledgement of a decision after it has been replicated to all members. */
class ReplicatedDecisionTest {

  @Test
  void a_request_after_an_unacknowledged_write_is_answered() {
    SegmentFixture next = new SegmentFixture(2);
    next.registry.putAll(SegmentFixture.started("x").registry);
    next.open();
    next.replicateDuringViewChange(); // the report that it runs here, which no caller awaits

    AsyncReply reply = next.start("x", 2, "EUR");

    assertThat(reply.isPending()).isTrue();
    next.replicate();
    assertThat(reply.kind()).isEqualTo(Kind.PRESENT);
  }

  @Test
  void an_earlier_write_does_not_answer_a_later_request() {
    SegmentFixture next = new SegmentFixture(2);
    next.registry.putAll(SegmentFixture.started("x").registry);
    next.open();
    Version before = requireNonNull(next.writes.get("x")).written();
    next.replicateDuringViewChange();

    AsyncReply reply = next.start("x", 2, "EUR");
    next.segment.written("x", before, SegmentFixture.GRID, SegmentFixture.GRID);

    assertThat(reply.isPending()).isTrue();
  }
}
