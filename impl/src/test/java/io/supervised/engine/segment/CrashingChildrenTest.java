package io.supervised.engine.segment;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.ChildInfo;
import io.supervised.ChildState;
import io.supervised.Restart;
import io.supervised.RestartLimit;
import io.supervised.Supervised;
import io.supervised.engine.child.activation.ExitReason;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.registry.StoredSpec;
import io.supervised.engine.registry.Version;
import io.supervised.engine.segment.Registrar.Kind;
import io.supervised.engine.segment.registrar.SegmentRegistrar;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Counting, reporting and giving up children that end by themselves. */
@Tag("proves:crashes")
class CrashingChildrenTest {

  @Test
  void the_termination_of_a_child_that_waits_for_its_restart_is_answered() {
    SegmentFixture crashed = SegmentFixture.started("x");
    crashed.exits("x", ExitReason.CRASHED_BY_CALL);

    CompletionStage<Registrar.Reply> reply =
        new SegmentRegistrar(crashed.segment).terminate("x", new UUID(0, 2), true);
    crashed.replicate();

    assertThat(reply).isCompletedWithValue(Registrar.Reply.of(Registrar.Kind.DONE));
  }

  @Test
  void calls_stop_waiting_for_a_restart_when_the_child_is_terminated() {
    SegmentFixture crashed = SegmentFixture.started("x");
    crashed.exits("x", ExitReason.CRASHED_BY_CALL);
    assertThat(crashed.released).isEmpty();

    var _ = new SegmentRegistrar(crashed.segment).terminate("x", new UUID(0, 2), true);

    assertThat(crashed.released).containsExactly("x");
  }

  @Test
  void a_crash_is_reported_with_its_cause_and_restart_delay() {
    SegmentFixture fixture = SegmentFixture.started("x");
    fixture.exits("x", ExitReason.CRASHED);
    assertThat(fixture.recorded.crashes).singleElement().satisfies(crash -> {
      assertThat(crash.child().name()).isEqualTo("x");
      assertThat(crash.child().token()).isEqualTo(fixture.tokenOf("x"));
      assertThat(crash.reason()).isEqualTo("java.lang.IllegalStateException: sick");
      assertThat(crash.cause()).containsInstanceOf(IllegalStateException.class);
      assertThat(crash.restarts()).isEqualTo(1);
      assertThat(crash.nextAttempt()).contains(Duration.ofMillis(100));
    });
  }

  @Test
  void a_child_that_exceeds_its_restart_limit_is_given_up_with_a_reason() {
    SegmentFixture fixture = givenUp("x");
    fixture.replicate();
    assertThat(fixture.trace).endsWith("start x EUR");
    assertThat(fixture.entry("x").child()).hasValueSatisfying(child -> {
      assertThat(child.state()).isEqualTo(ChildState.GIVEN_UP);
      assertThat(child.reason()).contains("java.lang.IllegalStateException: sick");
      assertThat(child.restarts()).isEqualTo(3);
    });
    assertThat(fixture.recorded.crashes).hasSize(4);
    assertThat(fixture.recorded.crashes.get(3).nextAttempt()).isEmpty();
    assertThat(fixture.recorded.givenUp).singleElement().satisfies(event -> {
      assertThat(event.child().name()).isEqualTo("x");
      assertThat(event.reason()).contains("sick");
    });
    assertThat(fixture.segment.givenUpReason("x"))
        .contains("java.lang.IllegalStateException: sick");
    assertThat(fixture.segment.lacks("x")).isFalse();
  }

  @Test
  void crashes_outside_the_window_do_not_count_towards_the_limit() {
    SegmentFixture fixture = SegmentFixture.started("x");
    for (int time = 0; time < 20; time++) {
      crashAndStart(fixture, "x");
      fixture.now = fixture.now.plus(SampleEntries.LIMIT.window().dividedBy(3)).plusMillis(1);
    }
    assertThat(fixture.recorded.givenUp).isEmpty();
  }

  @Test
  void a_work_loop_that_returns_too_often_is_given_up_without_a_crash() {
    SegmentFixture fixture = SegmentFixture.started("x");
    for (int time = 0; time < 3; time++) {
      fixture.exits("x", ExitReason.NORMAL);
      fixture.endBackoff("x");
    }
    fixture.exits("x", ExitReason.NORMAL);
    assertThat(fixture.recorded.crashes).isEmpty();
    assertThat(fixture.recorded.givenUp)
        .singleElement()
        .satisfies(event -> assertThat(event.reason()).isEqualTo("its work loop returned"));
  }

  @Test
  void a_start_that_the_node_could_not_attempt_is_retried_indefinitely() {
    SegmentFixture fixture = SegmentFixture.started("x");
    for (int time = 0; time < 20; time++) {
      fixture.exits("x", ExitReason.NOT_TRIED);
      fixture.endBackoff("x");
    }
    assertThat(fixture.trace).contains("pause x 100", "pause x 10000").endsWith("start x EUR");
    assertThat(fixture.recorded.crashes).isEmpty();
    assertThat(fixture.recorded.givenUp).isEmpty();
  }

  @Test
  void repeated_reloads_cause_no_long_wait_and_count_towards_no_limit() {
    SegmentFixture fixture = SegmentFixture.started("x");
    for (int time = 0; time < 20; time++) {
      fixture.exits("x", ExitReason.RELOADED);
      fixture.endBackoff("x");
    }
    assertThat(fixture.trace)
        .filteredOn(line -> line.startsWith("pause"))
        .hasSize(20)
        .allSatisfy(pause -> assertThat(Integer.parseInt(pause.substring("pause x ".length())))
            .isLessThanOrEqualTo(25));
    assertThat(fixture.recorded.givenUp).isEmpty();
  }

  @Test
  void a_child_without_a_limit_is_never_given_up() {
    SegmentFixture fixture =
        new SegmentFixture(1, new DeclaredChild("fixed", unlimited(), 0)).open();
    for (int time = 0; time < 50; time++) {
      crashAndStart(fixture, "fixed");
    }
    assertThat(fixture.recorded.givenUp).isEmpty();
    assertThat(fixture.trace).contains("pause fixed 10000");
  }

  @Test
  void crashes_caused_by_calls_have_a_short_backoff_of_their_own() {
    SegmentFixture fixture =
        new SegmentFixture(1, new DeclaredChild("fixed", unlimited(), 0)).open();
    for (int time = 0; time < 50; time++) {
      fixture.exits("fixed", ExitReason.CRASHED_BY_CALL);
      fixture.endBackoff("fixed");
    }
    assertThat(fixture.recorded.crashes)
        .hasSize(50)
        .allSatisfy(crash -> assertThat(crash.nextAttempt())
            .hasValueSatisfying(pause -> assertThat(pause).isLessThan(Duration.ofMillis(26))));
    fixture.exits("fixed", ExitReason.CRASHED);
    assertThat(fixture.trace).endsWith("pause fixed 100");
  }

  @Test
  void a_given_up_child_regains_its_restart_budget_when_a_node_joins() {
    SegmentFixture fixture = givenUp("x");
    fixture.replicate();
    fixture.segment.refreshed(Map.copyOf(fixture.registry));
    assertThat(fixture.trace).endsWith("start x EUR");
    for (int time = 0; time < 3; time++) {
      crashAndStart(fixture, "x");
    }
    assertThat(fixture.recorded.givenUp).hasSize(1);
    fixture.exits("x", ExitReason.CRASHED);
    assertThat(fixture.recorded.givenUp).hasSize(2);
  }

  @Test
  void a_child_without_a_limit_starts_though_a_node_with_other_limits_has_given_it_up() {
    ChildInfo report = new ChildInfo(
        "fixed",
        "cart",
        ChildState.GIVEN_UP,
        SampleEntries.ELSEWHERE,
        SampleEntries.token(1, 3),
        3,
        Instant.EPOCH);
    SegmentFixture fixture = new SegmentFixture(2, new DeclaredChild("fixed", unlimited(), 0));
    fixture.registry.put(
        "fixed",
        new ChildEntry(
            new DesiredState.AsDeclared(), Version.NONE, SampleEntries.version(1, 9), report));
    fixture.open();
    assertThat(fixture.trace).contains("start fixed ");
  }

  @Test
  void crashes_on_one_node_count_on_the_next() {
    SegmentFixture first = SegmentFixture.started("x");
    crashAndStart(first, "x");
    crashAndStart(first, "x");
    first.replicate();
    SegmentFixture next = new SegmentFixture(2);
    next.registry.putAll(first.registry);
    next.open();
    crashAndStart(next, "x");
    assertThat(next.recorded.givenUp).isEmpty();
    next.exits("x", ExitReason.CRASHED);
    assertThat(next.recorded.givenUp).hasSize(1);
  }

  @Test
  void a_crash_with_a_future_timestamp_counts_as_current_and_expires_with_the_window() {
    SegmentFixture first = SegmentFixture.started("x");
    first.now = first.now.plusSeconds(3_600);
    crashAndStart(first, "x");
    crashAndStart(first, "x");
    crashAndStart(first, "x");
    first.replicate();
    SegmentFixture next = new SegmentFixture(2);
    next.registry.putAll(first.registry);
    next.open();
    next.exits("x", ExitReason.CRASHED);
    assertThat(next.recorded.givenUp).hasSize(1);
    next.restart("x", 9);
    next.replicate();
    next.now = next.now.plusSeconds(6);
    crashAndStart(next, "x");
    assertThat(next.recorded.givenUp).hasSize(1);
  }

  @Test
  void a_child_stays_given_up_after_a_failover_or_a_lost_lease() {
    SegmentFixture first = givenUp("x");
    first.replicate();
    first.segment.close();
    first.open();
    assertThat(first.trace).endsWith("closed", "opened");
    SegmentFixture next = new SegmentFixture(2);
    next.registry.putAll(first.registry);
    next.open();
    assertThat(next.trace).containsExactly("opened");
    assertThat(next.segment.givenUpReason("x")).isPresent();
  }

  @Test
  void
      a_manual_restart_of_a_given_up_child_resets_its_budget_and_is_acknowledged_once_replicated() {
    SegmentFixture fixture = givenUp("x");
    fixture.replicate();
    AsyncReply reply = fixture.restart("x", 7);
    assertThat(reply.isPending()).isTrue();
    assertThat(fixture.segment.givenUpReason("x")).isEmpty();
    fixture.replicate();
    assertThat(reply.kind()).isEqualTo(Kind.DONE);
    assertThat(fixture.trace).endsWith("start x EUR");
    assertThat(fixture.entry("x").child()).hasValueSatisfying(child -> {
      assertThat(child.state()).isEqualTo(ChildState.ACTIVE);
      assertThat(child.reason()).isEmpty();
    });
    fixture.exits("x", ExitReason.CRASHED);
    assertThat(fixture.trace).endsWith("pause x 100");
  }

  @Test
  void a_given_up_child_can_be_terminated_and_started_again() {
    SegmentFixture fixture = givenUp("x");
    fixture.replicate();
    assertThat(fixture.start("x", 8, "EUR").kind()).isEqualTo(Kind.PRESENT);
    AsyncReply ended = fixture.terminate("x", 9);
    fixture.replicate();
    assertThat(ended.kind()).isEqualTo(Kind.DONE);
    fixture.start("x", 10, "USD");
    fixture.replicate();
    assertThat(fixture.trace).endsWith("start x USD");
    assertThat(fixture.entry("x").child()).map(ChildInfo::restarts).contains(0L);
  }

  @Test
  void a_crash_during_a_handoff_counts_on_the_next_holder() {
    SegmentFixture fixture = SegmentFixture.started("x");
    fixture.slowToStop = true;
    fixture.segment.close();
    fixture.exits("x", ExitReason.CRASHED);
    assertThat(fixture.trace).endsWith("stop x", "closed");
    assertThat(fixture.recorded.crashes).hasSize(1);
    fixture.replicate();
    SegmentFixture next = new SegmentFixture(2);
    next.registry.putAll(fixture.registry);
    next.open();
    assertThat(next.trace).contains("start x EUR");
    assertThat(next.entry("x").child()).map(ChildInfo::restarts).contains(1L);
  }

  @Test
  void nothing_counts_as_a_crash_on_a_node_that_is_shutting_down() {
    SegmentFixture fixture = SegmentFixture.started("x");
    fixture.shuttingDown = true;
    for (int time = 0; time < 9; time++) {
      crashAndStart(fixture, "x");
    }
    assertThat(fixture.recorded.crashes).isEmpty();
    assertThat(fixture.recorded.givenUp).isEmpty();
    assertThat(fixture.trace).endsWith("start x EUR");
  }

  @Test
  void a_temporary_child_that_crashes_during_a_handoff_is_terminated() {
    SegmentFixture fixture = new SegmentFixture(1).open();
    fixture.start("x", 1, "EUR", Restart.TEMPORARY);
    fixture.replicate();
    fixture.slowToStop = true;
    fixture.segment.close();
    fixture.exits("x", ExitReason.CRASHED);
    assertThat(fixture.trace).endsWith("stop x", "closed");
    fixture.replicate();
    assertThat(fixture.entry("x").shouldRun()).isFalse();
  }

  @Test
  void a_crash_during_termination_is_not_reported() {
    SegmentFixture fixture = SegmentFixture.started("x");
    fixture.slowToStop = true;
    AsyncReply ended = fixture.terminate("x", 9);
    fixture.exits("x", ExitReason.CRASHED);
    fixture.replicate();
    assertThat(ended.kind()).isEqualTo(Kind.DONE);
    assertThat(fixture.recorded.crashes).isEmpty();
  }

  @Test
  void a_move_is_reported_when_a_child_from_another_node_becomes_active() {
    SegmentFixture fixture = new SegmentFixture(2);
    fixture.registry.put("x", SampleEntries.ranElsewhere(Restart.PERMANENT));
    fixture.open();
    assertThat(fixture.recorded.moves).singleElement().satisfies(move -> {
      assertThat(move.from()).isEqualTo(SampleEntries.ELSEWHERE);
      assertThat(move.child().node()).isEqualTo(fixture.self());
      assertThat(move.child().token()).isEqualTo(fixture.tokenOf("x"));
    });
    crashAndStart(fixture, "x");
    assertThat(fixture.recorded.moves).hasSize(1);
  }

  private static void crashAndStart(SegmentFixture fixture, String child) {
    fixture.exits(child, ExitReason.CRASHED);
    fixture.endBackoff(child);
  }

  private static SegmentFixture givenUp(String child) {
    SegmentFixture fixture = SegmentFixture.started(child);
    for (int time = 0; time < 3; time++) {
      crashAndStart(fixture, child);
    }
    fixture.exits(child, ExitReason.CRASHED);
    return fixture;
  }

  private static StoredSpec unlimited() {
    return SampleEntries.stored(
        "", Restart.PERMANENT, new RestartLimit(Supervised.UNLIMITED, Duration.ofSeconds(5)));
  }
}
