package io.supervised.engine.segment;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.ChildState;
import io.supervised.engine.child.activation.ExitReason;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.segment.Registrar.Kind;
import io.supervised.engine.segment.Registrar.Reply;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Users' commands to a segment, and their acknowledgement. */
@Tag("proves:operations")
class SegmentRegistrarTest {

  // ---- starting

  @Test
  void a_child_starts_and_is_acknowledged_once_its_entry_is_replicated() {
    SegmentFixture fixture = new SegmentFixture(1).open();
    AsyncReply reply = fixture.start("x", 1, "EUR");
    assertThat(reply.isPending()).isTrue();
    assertThat(fixture.trace).containsExactly("opened");
    fixture.replicate();
    assertThat(reply.kind()).isEqualTo(Kind.DONE);
    assertThat(fixture.trace).containsExactly("opened", "start x EUR");
  }

  @Test
  void a_repeated_start_is_idempotent() {
    SegmentFixture fixture = new SegmentFixture(1).open();
    AsyncReply first = fixture.start("x", 1, "EUR");
    AsyncReply again = fixture.start("x", 1, "EUR");
    fixture.replicate();
    assertThat(first.kind()).isEqualTo(Kind.DONE);
    assertThat(again.kind()).isEqualTo(Kind.DONE);
    assertThat(fixture.start("x", 1, "EUR").kind()).isEqualTo(Kind.DONE);
    assertThat(fixture.trace).containsOnlyOnce("start x EUR");
  }

  @Test
  void an_equal_child_is_present_and_another_one_a_conflict() {
    SegmentFixture fixture = new SegmentFixture(1).open();
    fixture.start("x", 1, "EUR");
    AsyncReply equal = fixture.start("x", 2, "EUR");
    assertThat(equal.isPending()).isTrue(); // an unreplicated start cannot be acknowledged
    fixture.replicate();
    assertThat(equal.kind()).isEqualTo(Kind.PRESENT);
    Reply conflict = fixture.start("x", 3, "USD").reply();
    assertThat(conflict.kind()).isEqualTo(Kind.CONFLICT);
    assertThat(conflict.detail()).isEqualTo("EUR");
  }

  @Test
  void the_reply_for_a_present_child_names_its_node() {
    SegmentFixture fixture = SegmentFixture.started("x");
    assertThat(fixture.start("x", 2, "EUR").reply().asNode()).isEqualTo(fixture.self());
  }

  @Test
  void arguments_with_different_bytes_may_be_equal() {
    SegmentFixture fixture = SegmentFixture.started("x");
    assertThat(fixture.start("x", 2, "eur").kind()).isEqualTo(Kind.PRESENT);
  }

  @Test
  void a_change_during_the_comparison_of_arguments_is_taken_into_account() {
    SegmentFixture fixture = SegmentFixture.started("x");
    fixture.slowToCompare = true;
    AsyncReply equal = fixture.start("x", 2, "eur");
    AsyncReply other = fixture.start("x", 3, "usd");
    fixture.terminate("x", 4);
    fixture.compare();
    assertThat(equal.isPending()).isTrue(); // it is the first to start the child again
    fixture.compare();
    fixture.replicate();
    assertThat(equal.kind()).isEqualTo(Kind.DONE);
    assertThat(other.kind()).isEqualTo(Kind.CONFLICT);
    assertThat(fixture.trace).endsWith("start x eur");
  }

  @Test
  void a_start_is_unsettled_if_the_segment_closes_during_the_comparison() {
    SegmentFixture fixture = SegmentFixture.started("x");
    fixture.slowToCompare = true;
    AsyncReply equal = fixture.start("x", 2, "eur");
    fixture.segment.close();
    fixture.compare();
    assertThat(equal.kind()).isEqualTo(Kind.UNSETTLED);
  }

  @Test
  void a_declared_child_is_present_without_having_been_started() {
    SegmentFixture fixture = new SegmentFixture(1, SampleEntries.FIXED).open();
    assertThat(fixture.trace).containsExactly("start fixed ", "opened");
    assertThat(fixture.start("fixed", 1, "").kind()).isEqualTo(Kind.PRESENT);
  }

  @Test
  void a_write_during_a_view_change_is_repeated_before_it_is_acknowledged() {
    SegmentFixture fixture = new SegmentFixture(1).open();
    AsyncReply reply = fixture.start("x", 1, "EUR");
    fixture.replicateDuringViewChange();
    assertThat(reply.isPending()).isTrue();
    assertThat(fixture.again).containsExactly("x");
    fixture.segment.retryWrite("x");
    fixture.replicate();
    assertThat(reply.kind()).isEqualTo(Kind.DONE);
  }

  @Test
  void a_child_is_listed_as_soon_as_its_start_is_acknowledged() {
    SegmentFixture fixture = new SegmentFixture(1).open();
    AsyncReply reply = fixture.start("x", 1, "EUR");
    ChildEntry first = fixture.writes.get("x");
    fixture.replicate();
    assertThat(reply.kind()).isEqualTo(Kind.DONE);
    assertThat(first)
        .isNotNull()
        .satisfies(entry -> assertThat(entry.child()).hasValueSatisfying(child -> {
          assertThat(child.state()).isEqualTo(ChildState.STARTING);
          assertThat(child.token()).isEqualTo(fixture.tokenOf("x"));
        }));
  }

  @Test
  void a_start_whose_holder_died_before_it_was_settled_is_settled_by_the_next() {
    SegmentFixture first = new SegmentFixture(1).open();
    AsyncReply lost = first.start("x", 1, "EUR");
    SegmentFixture next = new SegmentFixture(2);
    next.registry.putAll(first.writes); // the writes arrived, but were not acknowledged
    next.open();
    assertThat(lost.isPending()).isTrue();
    AsyncReply again = next.start("x", 1, "EUR");
    assertThat(again.isPending()).isTrue();
    next.replicate();
    assertThat(again.kind()).isEqualTo(Kind.DONE);
    assertThat(next.trace).containsOnlyOnce("start x EUR");
  }

  @Test
  void a_node_without_a_lease_acknowledges_nothing() {
    SegmentFixture fixture = new SegmentFixture(1).open();
    fixture.leased = false;
    assertThat(fixture.start("x", 1, "EUR").kind()).isEqualTo(Kind.UNSETTLED);
    assertThat(fixture.terminate("x", 2).kind()).isEqualTo(Kind.UNSETTLED);
    assertThat(fixture.writes).isEmpty();
  }

  @Test
  void a_pending_start_is_unsettled_when_the_segment_closes() {
    SegmentFixture fixture = new SegmentFixture(1).open();
    AsyncReply reply = fixture.start("x", 1, "EUR");
    fixture.segment.close();
    assertThat(reply.kind()).isEqualTo(Kind.UNSETTLED);
    assertThat(fixture.trace).containsExactly("opened", "closed");
  }

  @Test
  void an_unsettled_start_is_settled_once_the_lease_is_regained() {
    SegmentFixture fixture = new SegmentFixture(1).open();
    fixture.start("x", 1, "EUR");
    fixture.segment.close();
    fixture.leased = false;
    fixture.replicateDuringViewChange();
    fixture.leased = true;
    fixture.open();
    AsyncReply again = fixture.start("x", 1, "EUR");
    fixture.replicate();
    assertThat(again.kind()).isEqualTo(Kind.DONE);
    assertThat(fixture.trace).endsWith("start x EUR");
  }

  @Test
  void a_child_that_may_not_run_on_this_node_is_registered_and_waits_for_another() {
    SegmentFixture fixture = new SegmentFixture(1).open();
    fixture.suited = false;
    AsyncReply reply = fixture.start("x", 1, "EUR");
    fixture.replicate();
    assertThat(reply.kind()).isEqualTo(Kind.DONE);
    assertThat(fixture.trace).containsExactly("opened");
    assertThat(fixture.segment.lacks("x")).isFalse();
  }

  @Test
  void commands_for_a_name_that_was_placed_elsewhere_are_redirected_permanently() {
    SegmentFixture fixture = new SegmentFixture(1, SampleEntries.FIXED).open();
    AsyncReply placed = fixture.place("x", 70);
    AsyncReply again = fixture.place("x", 70);
    assertThat(placed.isPending()).isTrue();
    fixture.replicate();
    assertThat(placed.kind()).isEqualTo(Kind.DONE);
    assertThat(again.kind()).isEqualTo(Kind.DONE);
    for (AsyncReply reply :
        List.of(fixture.start("x", 1, "EUR"), fixture.terminate("x", 2), fixture.place("x", 71))) {
      assertThat(reply.kind()).isEqualTo(Kind.ELSEWHERE);
      assertThat(reply.reply().asNumber()).isEqualTo(70);
    }
    assertThat(fixture.place("fixed", 70).kind()).isEqualTo(Kind.CONFLICT);
    assertThat(fixture.segment.lacks("x")).isFalse();
    SegmentFixture next = new SegmentFixture(2);
    next.registry.putAll(fixture.registry);
    next.open();
    assertThat(next.start("x", 1, "EUR").kind()).isEqualTo(Kind.ELSEWHERE);
    assertThat(next.place("x", 70).isPending()).isTrue();
    assertThat(next.segment.lacks("x")).isFalse();
  }

  @Test
  void each_constraint_has_one_group_up_to_the_limit() {
    SegmentFixture fixture = new SegmentFixture(1).open();
    AsyncReply first = fixture.group("on=a");
    AsyncReply second = fixture.group("on=b");
    AsyncReply again = fixture.group("on=a");
    AsyncReply third = fixture.group("on=c");
    fixture.replicate();
    assertThat(first.reply().asNumber()).isZero();
    assertThat(second.reply().asNumber()).isEqualTo(1);
    assertThat(again.reply().asNumber()).isZero();
    assertThat(third.kind()).isEqualTo(Kind.CONFLICT);
    assertThat(third.reply().detail()).contains("on=a", "on=b");
  }

  // ---- terminating

  @Test
  void a_termination_is_unconfirmed_until_this_holder_has_replicated_it() {
    SegmentFixture fixture = SegmentFixture.started("x");
    assertThat(fixture.segment.isEndUnconfirmed("x")).isFalse();
    fixture.terminate("x", 2);
    assertThat(fixture.segment.isEndUnconfirmed("x")).isTrue();
    fixture.replicate();
    assertThat(fixture.segment.isEndUnconfirmed("x")).isFalse();

    SegmentFixture next = new SegmentFixture(2);
    next.registry.putAll(fixture.registry);
    next.open();
    next.segment.confirmEnd("x");
    assertThat(next.segment.isEndUnconfirmed("x")).isTrue();
    next.replicate();
    assertThat(next.segment.isEndUnconfirmed("x")).isFalse();
    assertThat(next.segment.isEndUnconfirmed("unknown")).isFalse();
  }

  @Test
  void a_termination_completes_once_it_is_replicated_and_the_child_has_stopped() {
    SegmentFixture fixture = SegmentFixture.started("x");
    fixture.slowToStop = true;
    AsyncReply reply = fixture.terminate("x", 2);
    assertThat(fixture.segment.lacks("x")).isTrue();
    fixture.replicate();
    assertThat(reply.isPending()).isTrue();
    fixture.stops("x");
    assertThat(reply.kind()).isEqualTo(Kind.DONE);
    assertThat(fixture.entry("x").desired())
        .isEqualTo(new DesiredState.Ended(new UUID(0, 2), true));
  }

  @Test
  void a_repeated_termination_is_idempotent_and_another_one_finds_the_child_absent() {
    SegmentFixture fixture = SegmentFixture.started("x");
    fixture.terminate("x", 2);
    fixture.replicate();
    AsyncReply again = fixture.terminate("x", 2);
    AsyncReply other = fixture.terminate("x", 3);
    fixture.replicate();
    assertThat(again.kind()).isEqualTo(Kind.DONE);
    assertThat(other.kind()).isEqualTo(Kind.ABSENT);
    assertThat(fixture.terminate("nobody", 4).kind()).isEqualTo(Kind.ABSENT);
  }

  @Test
  void the_next_holder_replicates_a_termination_again_before_it_acknowledges_it() {
    SegmentFixture fixture = new SegmentFixture(2, SampleEntries.FIXED);
    fixture.registry.put("fixed", SampleEntries.ended(1, 7));
    fixture.open();
    assertThat(fixture.trace).containsExactly("opened");
    AsyncReply again = fixture.terminate("fixed", 7);
    assertThat(again.isPending()).isTrue();
    fixture.replicate();
    assertThat(again.kind()).isEqualTo(Kind.DONE);
    assertThat(fixture.entry("fixed").written()).isGreaterThan(SampleEntries.version(2, 0));
  }

  @Test
  void a_passivated_child_can_be_terminated() {
    SegmentFixture fixture = SegmentFixture.started("x");
    fixture.passivate("x");
    fixture.replicate();
    AsyncReply ended = fixture.terminate("x", 2);
    fixture.replicate();
    AsyncReply other = fixture.terminate("x", 3);
    fixture.replicate();
    assertThat(ended.kind()).isEqualTo(Kind.DONE);
    assertThat(other.kind()).isEqualTo(Kind.ABSENT);
    assertThat(fixture.entry("x").desired())
        .isEqualTo(new DesiredState.Ended(new UUID(0, 2), true));
  }

  @Test
  void a_new_start_waits_until_the_terminated_child_has_stopped() {
    SegmentFixture fixture = SegmentFixture.started("x");
    fixture.slowToStop = true;
    AsyncReply ended = fixture.terminate("x", 2);
    AsyncReply begun = fixture.start("x", 3, "USD");
    fixture.replicate();
    assertThat(ended.isPending()).isTrue();
    fixture.stops("x");
    assertThat(ended.kind()).isEqualTo(Kind.DONE);
    assertThat(begun.kind()).isEqualTo(Kind.DONE);
    assertThat(fixture.trace).endsWith("stop x", "start x USD");
  }

  @Test
  void tokens_of_a_name_increase_across_termination_and_a_new_start() {
    SegmentFixture fixture =
        SegmentFixture.started("x"); // the fixture throws if a token does not increase
    fixture.terminate("x", 2);
    fixture.replicate();
    fixture.start("x", 3, "EUR");
    fixture.replicate();
    assertThat(fixture.tokenOf("x")).isEqualTo(SampleEntries.token(1, 1));
  }

  // ---- restarting

  @Test
  void a_restart_stops_the_child_first_and_skips_the_backoff() {
    SegmentFixture fixture = SegmentFixture.started("x");
    assertThat(fixture.restart("x", 5).kind()).isEqualTo(Kind.DONE);
    assertThat(fixture.trace).endsWith("start x EUR", "stop x", "start x EUR");
    fixture.exits("x", ExitReason.CRASHED);
    assertThat(fixture.restart("x", 6).kind()).isEqualTo(Kind.DONE);
    assertThat(fixture.trace).endsWith("pause x 100", "start x EUR");
  }

  @Test
  void a_restart_is_done_when_the_old_instance_has_stopped() {
    SegmentFixture fixture = SegmentFixture.started("x");
    fixture.slowToStop = true;
    AsyncReply reply = fixture.restart("x", 5);
    assertThat(reply.isPending()).isTrue();
    fixture.stops("x");
    assertThat(reply.kind()).isEqualTo(Kind.DONE);
    assertThat(fixture.trace).endsWith("stop x", "start x EUR");
  }

  @Test
  void a_repeated_restart_is_idempotent() {
    SegmentFixture fixture = SegmentFixture.started("x");
    fixture.slowToStop = true;
    AsyncReply first = fixture.restart("x", 5);
    AsyncReply again = fixture.restart("x", 5);
    fixture.stops("x");
    assertThat(first.kind()).isEqualTo(Kind.DONE);
    assertThat(again.kind()).isEqualTo(Kind.DONE);
    assertThat(fixture.restart("x", 5).kind()).isEqualTo(Kind.DONE);
    assertThat(fixture.trace).containsOnlyOnce("stop x");
    fixture.slowToStop = false;
    fixture.restart("x", 6);
    assertThat(fixture.restart("x", 5).kind()).isEqualTo(Kind.DONE);
    assertThat(fixture.trace).filteredOn("stop x"::equals).hasSize(2);
  }

  @Test
  void a_pending_restart_is_unsettled_when_the_segment_closes() {
    SegmentFixture fixture = SegmentFixture.started("x");
    fixture.slowToStop = true;
    AsyncReply reply = fixture.restart("x", 5);
    fixture.segment.close();
    assertThat(reply.kind()).isEqualTo(Kind.UNSETTLED);
  }

  @Test
  void a_child_that_terminates_itself_gets_the_reply_before_it_has_stopped() {
    SegmentFixture fixture = SegmentFixture.started("x");
    fixture.slowToStop = true;
    AsyncReply ended = fixture.terminateItself("x", 2);
    assertThat(ended.isPending()).isTrue(); // until it is replicated
    fixture.replicate();
    assertThat(ended.kind()).isEqualTo(Kind.DONE);
    assertThat(fixture.terminateItself("x", 2).kind()).isEqualTo(Kind.DONE);
    assertThat(fixture.trace).endsWith("stop x");
    fixture.stops("x");
    assertThat(fixture.segment.lacks("x")).isTrue();
  }

  @Test
  void a_child_that_restarts_itself_gets_the_reply_before_it_has_stopped() {
    SegmentFixture fixture = SegmentFixture.started("x");
    fixture.slowToStop = true;
    assertThat(fixture.restartItself("x", 2).kind()).isEqualTo(Kind.DONE);
    fixture.stops("x");
    assertThat(fixture.trace).endsWith("stop x", "start x EUR");
  }
}
