package io.supervised.engine.segment.hosting;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.Token;
import io.supervised.engine.codec.snapshot.Snapshot;
import io.supervised.engine.core.member.GridView;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.registry.Version;
import io.supervised.engine.registry.history.EntityFacts;
import io.supervised.engine.registry.history.GroupStatus;
import io.supervised.engine.registry.history.MoveHistory;
import io.supervised.engine.registry.history.SupervisionHistory;
import io.supervised.engine.segment.InFlightWrites;
import io.supervised.engine.segment.SegmentFixture;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** All children of a segment have stopped, and a last state write is in flight. A timer fires only if the test runs it. */
class SegmentClosingTest {

  private static final Version LAST = new Version(new Token(1, "", 1, 0), 1);

  private final List<Runnable> timers = new ArrayList<>();
  private final InFlightWrites writes = new InFlightWrites();
  private final SegmentThreads threads = new SegmentThreads(
      "closing-test-", Runnable::run, Runnable::run, (millis, task) -> timers.add(task));
  private final PendingStateWrites states = new PendingStateWrites(new StubContext());
  private boolean staysHere;
  private int releases;
  private final SegmentClosing closing = new SegmentClosing(
      threads, Duration.ofSeconds(10), writes, states, () -> staysHere, () -> releases++);

  @BeforeEach
  void stopWithStateInFlight() {
    DesiredState state =
        new DesiredState.SavedState(UUID.randomUUID(), new Snapshot(0, new byte[1]));
    assertThat(states.write("x", new ChildEntry(state, LAST, LAST, null))).isNotNull();
    closing.stopped(true);
    assertThat(releases).isZero();
  }

  @AfterEach
  void end() {
    threads.close();
  }

  @Test
  void the_segment_is_released_once_the_state_is_replicated() {
    closing.releaseIfWritten();
    assertThat(releases).isZero();
    states.written("x", LAST, SegmentFixture.GRID, SegmentFixture.GRID);
    closing.releaseIfWritten();
    assertThat(releases).isEqualTo(1);
  }

  @Test
  void a_node_that_regains_quorum_does_not_wait_for_its_own_writes() {
    staysHere = true;
    closing.releaseIfWritten();
    assertThat(releases).isEqualTo(1);
    assertThat(states.inFlight("x")).isPresent();
  }

  @ParameterizedTest
  @CsvSource({"poll#due, 0", "poll#waiting, 0", "poll, 1"})
  void a_slow_report_delays_the_release_only_if_it_leaves_a_run_to_the_successor(
      String tick, int released) {
    SupervisionHistory history = new SupervisionHistory(
        List.of(),
        Map.of(tick, Instant.EPOCH),
        GroupStatus.NONE,
        MoveHistory.NONE,
        EntityFacts.NONE);
    writes.add("x", new ChildEntry(new DesiredState.AsDeclared(), LAST, LAST, null, history));
    states.written("x", LAST, SegmentFixture.GRID, SegmentFixture.GRID);

    timers.getFirst().run();
    threads.offload(() -> "the timer has run").toCompletableFuture().join();
    assertThat(releases).isEqualTo(released);

    writes.done("x", LAST);
    closing.releaseIfWritten();
    assertThat(releases).isEqualTo(1);
  }

  private static final class StubContext implements PendingStateWrites.WriteContext {

    @Override
    public void put(String child, ChildEntry state) {}

    @Override
    public void later(Runnable retry) {}

    @Override
    public boolean mayWrite() {
      return true;
    }

    @Override
    public boolean mayWait() {
      return true;
    }

    @Override
    public boolean mayAcknowledge(GridView before, GridView after) {
      return true;
    }
  }
}
