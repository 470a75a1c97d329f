package io.supervised.engine.segment;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.segment.Registrar.Kind;
import io.supervised.engine.segment.entity.SegmentPassivation;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The holder's answer to whether a child exists, which no failover may contradict. */
@Tag("proves:entities")
class HolderLookupTest {

  @Test
  void a_start_and_a_termination_are_reported_only_once_they_are_replicated() {
    SegmentFixture fixture = new SegmentFixture(1).open();
    assertThat(fixture.find("x").kind()).isEqualTo(Kind.ABSENT);

    fixture.start("x", 1, "EUR");
    AsyncReply started = fixture.find("x");
    assertThat(started.isPending()).isTrue();
    fixture.replicate();
    assertThat(started.kind()).isEqualTo(Kind.PRESENT);

    fixture.terminate("x", 2);
    AsyncReply terminated = fixture.find("x");
    assertThat(terminated.isPending()).isTrue();
    fixture.replicate();
    assertThat(terminated.kind()).isEqualTo(Kind.ABSENT);
  }

  @Test
  void a_lookup_neither_writes_nor_activates() {
    SegmentFixture fixture = SegmentFixture.started("x");
    assertThat(fixture.find("x").kind()).isEqualTo(Kind.PRESENT);
    fixture.passivate("x");
    fixture.replicate();
    assertThat(fixture.find("x").kind()).isEqualTo(Kind.PRESENT);
    fixture.terminate("x", 2);
    fixture.replicate();
    assertThat(fixture.find("x").kind()).isEqualTo(Kind.ABSENT);

    assertThat(fixture.writes).isEmpty();
    assertThat(fixture.trace).containsOnlyOnce("start x EUR");
  }

  @Test
  void the_tombstone_of_an_earlier_holder_is_replicated_once() {
    SegmentFixture fixture = new SegmentFixture(2);
    fixture.registry.put("x", SampleEntries.ended(1, 7));
    fixture.open();

    AsyncReply first = fixture.find("x");
    assertThat(first.isPending()).isTrue();
    fixture.replicate();

    assertThat(first.kind()).isEqualTo(Kind.ABSENT);
    assertThat(fixture.find("x").kind()).isEqualTo(Kind.ABSENT);
  }

  @Test
  void a_holder_without_a_lease_denies_nothing() {
    SegmentFixture fixture = new SegmentFixture(1).open();
    fixture.leased = false;

    assertThat(fixture.find("x").kind()).isEqualTo(Kind.UNSETTLED);
  }

  @Test
  void an_overdue_entity_is_expired_before_a_lookup_or_a_deletion_is_answered() {
    for (Function<SegmentFixture, AsyncReply> operation :
        List.<Function<SegmentFixture, AsyncReply>>of(
            fixture -> fixture.find("x"), fixture -> fixture.terminate("x", 2))) {
      SegmentFixture fixture = overdue();

      AsyncReply reply = operation.apply(fixture);
      fixture.replicate();

      assertThat(reply.kind()).isEqualTo(Kind.ABSENT);
      assertThat(fixture.entry("x").isPurgeable()).isTrue();
    }
  }

  @Test
  void a_call_does_not_wake_an_overdue_entity() {
    SegmentFixture fixture = overdue();

    var _ = new SegmentPassivation(fixture.segment).wake("x");
    fixture.replicate();

    assertThat(fixture.trace).containsOnlyOnce("start x EUR");
    assertThat(fixture.entry("x").isPurgeable()).isTrue();
  }

  private static SegmentFixture overdue() {
    SegmentFixture fixture = SegmentFixture.started("x");
    fixture.passivate("x");
    fixture.replicate();
    fixture.overdue = true;
    return fixture;
  }
}
