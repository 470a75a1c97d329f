package io.supervised.engine.segment;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.Restart;
import io.supervised.Token;
import io.supervised.engine.child.activation.ExitReason;
import io.supervised.engine.codec.snapshot.Snapshot;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.registry.StoredSpec;
import io.supervised.engine.registry.Version;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Ownership of a child's state: the activations that may save it, and those that inherit it. */
class StateOwnershipTest {

  private static final Snapshot STATE = new Snapshot(1, new byte[] {1});

  @Test
  void activations_of_the_same_start_operation_share_the_state() {
    SegmentFixture fixture = SegmentFixture.started("x");
    assertThat(isSaved(fixture, fixture.tokenOf("x"))).isTrue();
    assertThat(startIdOfState(fixture)).isEqualTo(new UUID(0, 1)).isEqualTo(fixture.startId);
    fixture.restart("x", 2);
    assertThat(fixture.startId).isEqualTo(new UUID(0, 1)); // restarted, and still the same child
  }

  @Test
  void the_state_of_a_declared_child_belongs_to_no_start_operation() {
    SegmentFixture fixture =
        new SegmentFixture(1, new DeclaredChild("x", SampleEntries.declared(), 0)).open();
    assertThat(isSaved(fixture, fixture.tokenOf("x"))).isTrue();
    assertThat(startIdOfState(fixture))
        .isEqualTo(DesiredState.NO_OPERATION)
        .isEqualTo(fixture.startId);
  }

  @Test
  void a_state_is_saved_while_the_child_is_stopping() {
    SegmentFixture fixture = SegmentFixture.started("x");
    fixture.slowToStop = true;
    fixture.segment.close();
    assertThat(isSaved(fixture, fixture.tokenOf("x"))).isTrue();
    fixture.stops("x");
    assertThat(isSaved(fixture, fixture.tokenOf("x"))).isFalse();
  }

  @Test
  void a_late_write_of_a_previous_activation_is_refused() {
    SegmentFixture fixture = SegmentFixture.started("x");
    Token previous = fixture.tokenOf("x");
    fixture.restart("x", 2);
    assertThat(isSaved(fixture, previous)).isFalse();
    assertThat(isSaved(fixture, fixture.tokenOf("x"))).isTrue();
  }

  @Test
  void the_state_is_deleted_when_a_child_is_terminated_or_ends_permanently() {
    SegmentFixture fixture = SegmentFixture.started("x");
    Token token = fixture.tokenOf("x");
    assertThat(isSaved(fixture, token)).isTrue();
    fixture.slowToStop = true;
    fixture.terminate("x", 2);
    fixture.replicate();
    assertThat(fixture.states).isEmpty();
    assertThat(isSaved(fixture, token)).isTrue();
    assertThat(fixture.states).isEmpty();

    fixture.start("once", 3, "EUR", Restart.TEMPORARY);
    fixture.replicate();
    assertThat(fixture.save("once", fixture.tokenOf("once"), STATE).toCompletableFuture())
        .isCompletedWithValue(true);
    assertThat(fixture.states).containsKey("once");
    fixture.exits("once", ExitReason.NORMAL);
    fixture.replicate();
    assertThat(fixture.states).isEmpty();
  }

  /** If only the deletion of the state outlived the holder, the next one would run the child on an empty state. */
  @Test
  void the_state_is_kept_until_the_termination_is_acknowledged() {
    SegmentFixture fixture = SegmentFixture.started("x");
    assertThat(isSaved(fixture, fixture.tokenOf("x"))).isTrue();
    fixture.terminate("x", 2);
    assertThat(fixture.states).containsKey("x");

    fixture.replicateDuringViewChange();
    assertThat(fixture.states).containsKey("x");

    fixture.segment.retryWrite("x");
    fixture.replicate();
    assertThat(fixture.states).isEmpty();
  }

  @Test
  void the_state_is_kept_if_another_holder_overrules_the_termination() {
    SegmentFixture fixture = SegmentFixture.started("x");
    assertThat(isSaved(fixture, fixture.tokenOf("x"))).isTrue();
    DesiredState started = fixture.entry("x").desired();
    fixture.terminate("x", 2);

    Version later = SampleEntries.version(2, 1);
    fixture.segment.superseded("x", new ChildEntry(started, later, later, null));
    fixture.replicate();

    assertThat(fixture.states).containsKey("x");
  }

  @Test
  void the_last_write_of_a_terminated_child_completes_once_the_termination_is_replicated() {
    SegmentFixture fixture = SegmentFixture.started("x");
    fixture.slowToStop = true;
    fixture.terminate("x", 2);
    CompletableFuture<Boolean> saved = save(fixture, fixture.tokenOf("x"));
    assertThat(saved)
        .isNotDone(); // if the termination is lost with this node, the child resumes from before
    // the call
    fixture.replicate();
    assertThat(saved).isCompletedWithValue(true);
  }

  @Test
  void a_write_is_refused_after_another_holder_has_terminated_the_child() {
    SegmentFixture fixture = SegmentFixture.started("x");
    fixture.slowToStop = true;
    Version later = SampleEntries.version(2, 1);
    fixture.segment.superseded(
        "x", new ChildEntry(new DesiredState.Ended(new UUID(0, 2)), later, later, null));
    assertThat(isSaved(fixture, fixture.tokenOf("x"))).isFalse();
  }

  @Test
  void a_new_child_inherits_no_state_from_a_predecessor_that_is_still_stopping() {
    SegmentFixture fixture = SegmentFixture.started("x");
    Token previous = fixture.tokenOf("x");
    fixture.slowToStop = true;
    fixture.terminate("x", 2);
    fixture.start("x", 3, "USD");
    CompletableFuture<Boolean> late = save(fixture, previous);
    assertThat(fixture.states).isEmpty();
    fixture.replicate();
    assertThat(late).isCompletedWithValue(true);
    fixture.stops("x");
    assertThat(fixture.trace).endsWith("stop x", "start x USD");
    assertThat(fixture.startId).isEqualTo(new UUID(0, 3));
    assertThat(isSaved(fixture, fixture.tokenOf("x"))).isTrue();
    assertThat(startIdOfState(fixture)).isEqualTo(new UUID(0, 3));
  }

  @Test
  void the_crash_of_a_terminated_child_does_not_affect_its_successor() {
    SegmentFixture fixture = SegmentFixture.started("x");
    fixture.slowToStop = true;
    fixture.terminate("x", 2);
    fixture.start("x", 3, "USD", Restart.TEMPORARY);
    fixture.replicate();
    fixture.exits("x", ExitReason.CRASHED);
    assertThat(fixture.trace).endsWith("stop x", "start x USD");
  }

  @Test
  void a_child_restarts_if_another_holder_has_terminated_and_started_it_again() {
    SegmentFixture fixture = SegmentFixture.started("x");
    Version later = SampleEntries.version(2, 1);
    DesiredState startedAgain = new DesiredState.Started(
        new UUID(0, 2), StoredSpec.decoded(SampleEntries.spec("EUR", Restart.PERMANENT)));
    fixture.segment.superseded("x", new ChildEntry(startedAgain, later, later, null));
    assertThat(fixture.trace).endsWith("stop x", "start x EUR");
    assertThat(fixture.startId).isEqualTo(new UUID(0, 2));
  }

  private static boolean isSaved(SegmentFixture fixture, Token token) {
    return save(fixture, token).join();
  }

  private static CompletableFuture<Boolean> save(SegmentFixture fixture, Token token) {
    return fixture.save("x", token, STATE).toCompletableFuture();
  }

  private static UUID startIdOfState(SegmentFixture fixture) {
    ChildEntry state = Objects.requireNonNull(fixture.states.get("x"));
    return ((DesiredState.SavedState) state.desired()).startId();
  }
}
