package io.supervised.engine.segment;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.EntryCodec;
import io.supervised.engine.segment.Registrar.Kind;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A termination that is repeated after its confirmation was lost, when the name already has another child. */
@Tag("proves:operations")
class RepeatedTerminationTest {

  private final SegmentFixture first = SegmentFixture.started("x");

  private void terminateAndStartAgain(long termination) {
    first.terminate("x", termination);
    first.start("x", 1_000 + termination, "EUR");
    first.replicate();
  }

  /** The next holder, which has only the encoded entry. */
  private SegmentFixture next() {
    SegmentFixture next = new SegmentFixture(2);
    next.registry.put("x", EntryCodec.read("x", EntryCodec.of(first.entry("x"))).orElseThrow());
    return next.open();
  }

  @Test
  void it_spares_all_later_children_at_the_next_holder() {
    terminateAndStartAgain(2);
    terminateAndStartAgain(3);
    first.passivate("x");
    first.replicate();
    SegmentFixture next = next();

    AsyncReply repeated = next.terminateAgain("x", 2);
    next.replicate();

    assertThat(repeated.kind()).isEqualTo(Kind.DONE);
    assertThat(next.entry("x").isPassivated()).isTrue();
  }

  @Test
  void its_outcome_is_unknown_if_the_holder_died_while_it_waited_for_durable_events() {
    first.deferredTermination = new CompletableFuture<>();
    first.terminate("x", 2);
    assertThat(first.trace).doesNotContain("defer x");
    first.replicate();
    assertThat(first.trace).contains("defer x");
    assertThat(first.terminateAgain("x", 2).kind()).isEqualTo(Kind.UNSETTLED);
    SegmentFixture next = next();

    AsyncReply repeated = next.terminateAgain("x", 2);
    next.replicate();

    assertThat(repeated.kind()).isEqualTo(Kind.CONFLICT);
    assertThat(next.entry("x").shouldRun()).isTrue();
  }

  @Test
  void it_keeps_its_result_once_the_wait_for_durable_events_is_recorded() {
    first.deferredTermination = new CompletableFuture<>();
    first.terminate("x", 2);
    first.replicate();
    first.deferredTermination.complete(true);
    first.replicate();
    SegmentFixture next = next();

    AsyncReply repeated = next.terminateAgain("x", 2);
    next.replicate();

    assertThat(repeated.kind()).isEqualTo(Kind.DONE);
    assertThat(next.entry("x").shouldRun()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void it_is_not_needed_if_the_segment_closes_around_the_commit(boolean closesFirst) {
    CompletableFuture<Boolean> committed = new CompletableFuture<>();
    first.deferredTermination = committed;
    AsyncReply reply = first.terminate("x", 2);
    first.replicate();
    List<Runnable> steps = List.of(first.segment::close, () -> committed.complete(true));

    steps.get(closesFirst ? 0 : 1).run();
    steps.get(closesFirst ? 1 : 0).run();

    assertThat(reply.kind()).isEqualTo(Kind.DONE);
  }

  @Test
  void it_is_needed_if_the_segment_closes_and_the_commit_is_not_confirmed() {
    first.deferredTermination = new CompletableFuture<>();
    AsyncReply reply = first.terminate("x", 2);
    first.replicate();

    first.segment.close();
    first.deferredTermination.complete(false);

    assertThat(reply.kind()).isEqualTo(Kind.UNSETTLED);
  }

  @Test
  void it_does_not_wait_for_the_successor_to_stop() {
    terminateAndStartAgain(2);

    assertThat(first.terminate("x", 2).kind()).isEqualTo(Kind.DONE);
    assertThat(first.trace).containsOnlyOnce("stop x");
  }

  @Test
  void it_keeps_its_result_after_another_operation_has_terminated_the_successor() {
    terminateAndStartAgain(2);
    first.terminate("x", 3);
    first.replicate();

    AsyncReply repeated = first.terminateAgain("x", 2);
    first.replicate();

    assertThat(repeated.kind()).isEqualTo(Kind.DONE);
    assertThat(first.entry("x").isPurgeable()).isTrue();
  }

  @Test
  void it_takes_effect_if_the_first_attempt_had_none() {
    terminateAndStartAgain(2);

    AsyncReply repeated = first.terminateAgain("x", 3);
    first.replicate();

    assertThat(repeated.kind()).isEqualTo(Kind.DONE);
    assertThat(first.segment.lacks("x")).isTrue();
  }

  @Test
  void it_is_refused_if_the_holder_may_have_forgotten_it() {
    for (long operation = 2; operation < 40; operation++) {
      terminateAndStartAgain(operation);
    }

    assertThat(first.terminateAgain("x", 2).kind()).isEqualTo(Kind.CONFLICT);
    assertThat(first.terminateAgain("x", 39).kind()).isEqualTo(Kind.DONE);
    assertThat(first.segment.lacks("x")).isFalse();
  }

  @Test
  void an_entry_drops_the_terminations_whose_tombstones_would_be_purged() {
    terminateAndStartAgain(2);
    first.now = first.now.plus(SegmentFixture.TOMBSTONE_RETENTION);
    first.passivate("x");
    first.replicate();

    ChildEntry passivated = first.entry("x");
    assertThat(passivated.history().entity().terminations().all()).isEmpty();
  }
}
