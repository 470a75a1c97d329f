package io.supervised.engine.segment.hosting;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.child.state.WriteOutcome;
import io.supervised.engine.codec.snapshot.Snapshot;
import io.supervised.engine.core.member.GridView;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.registry.Version;
import io.supervised.engine.segment.SampleEntries;
import io.supervised.engine.segment.SegmentFixture;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** State writes that are being replicated to all members. */
@Tag("proves:state")
class PendingStateWritesTest {

  private static final GridView NEXT_GRID = new GridView(2, Set.of());

  private final List<String> trace = new ArrayList<>();
  private final List<Runnable> retries = new ArrayList<>();
  private boolean leased = true;
  private boolean hasQuorum = true; // is lost before the lease
  private final PendingStateWrites states = new PendingStateWrites(new RecordingContext());

  @Test
  void a_write_completes_only_once_it_is_replicated() {
    CompletableFuture<WriteOutcome> first = write(1);
    assertThat(first).isNotDone();
    assertThat(states.areDone()).isFalse();
    written(1);
    assertThat(first).isCompletedWithValue(WriteOutcome.REPLICATED);
    assertThat(states.areDone()).isTrue();
  }

  @Test
  void a_replicated_write_completes_earlier_writes_but_not_later_ones() {
    CompletableFuture<WriteOutcome> first = write(1);
    CompletableFuture<WriteOutcome> second = write(2);
    CompletableFuture<WriteOutcome> third = write(3);
    written(2);
    assertThat(first).isCompletedWithValue(WriteOutcome.REPLICATED);
    assertThat(second).isCompletedWithValue(WriteOutcome.REPLICATED);
    assertThat(third).isNotDone();
    assertThat(states.areDone()).isFalse();
  }

  @Test
  void the_next_activation_gets_the_state_in_flight() {
    assertThat(List.of(write(1), write(2))).noneMatch(CompletableFuture::isDone);
    assertThat(states.inFlight("x"))
        .map(kept -> kept.stateOf(new UUID(0, 1)).version())
        .contains(2);
    written(1);
    assertThat(states.inFlight("x")).isPresent();
    written(2);
    assertThat(states.inFlight("x")).isEmpty(); // it is in the grid
  }

  @Test
  void a_write_during_a_view_change_is_repeated() {
    CompletableFuture<WriteOutcome> outcome = write(1);
    states.written("x", version(1), SegmentFixture.GRID, NEXT_GRID);
    assertThat(outcome).isNotDone();
    assertThat(trace).containsExactly("put 1");
    retries.remove(0).run();
    assertThat(trace).containsExactly("put 1", "put 1");
    written(1);
    assertThat(outcome).isCompletedWithValue(WriteOutcome.REPLICATED);
  }

  @Test
  void waiting_callers_fail_when_the_lease_is_lost() {
    CompletableFuture<WriteOutcome> outcome = write(1);
    leased = false;
    written(1);
    assertThat(outcome).isCompletedWithValue(WriteOutcome.LEASE_LOST);
    CompletableFuture<WriteOutcome> other = write(2);
    states.failWaiters();
    assertThat(other).isCompletedWithValue(WriteOutcome.LEASE_LOST);
    assertThat(states.inFlight("x")).isPresent(); // the same holder may resume
  }

  @Test
  void a_write_after_the_lease_has_expired_fails_at_once_but_is_still_sent() {
    hasQuorum = false;
    assertThat(write(1)).isCompletedWithValue(WriteOutcome.LEASE_LOST);
    assertThat(trace).containsExactly("put 1");
    assertThat(states.areDone()).isFalse();
    written(1);
    assertThat(states.areDone()).isTrue();
  }

  @Test
  void a_write_that_another_holder_has_superseded_is_refused() {
    CompletableFuture<WriteOutcome> outcome = write(1);
    states.superseded("x", version(1));
    assertThat(outcome).isCompletedWithValue(WriteOutcome.SUPERSEDED);
    assertThat(states.areDone()).isTrue();
  }

  @Test
  void the_refusal_of_an_earlier_write_does_not_affect_later_ones() {
    CompletableFuture<WriteOutcome> first = write(1);
    CompletableFuture<WriteOutcome> second = write(2);
    states.superseded("x", version(1));
    assertThat(first).isCompletedWithValue(WriteOutcome.SUPERSEDED);
    assertThat(second).isNotDone();
    assertThat(states.areDone()).isFalse();
    written(2);
    assertThat(second).isCompletedWithValue(WriteOutcome.REPLICATED);
  }

  @Test
  void the_last_write_does_not_stay_in_flight_when_an_entry_of_the_same_holder_supersedes_it() {
    CompletableFuture<WriteOutcome> first = write(1);
    CompletableFuture<WriteOutcome> last = write(2);

    states.superseded("x", version(1), version(2));
    assertThat(first).isNotDone();
    states.superseded("x", version(2), version(3));

    assertThat(last).isCompletedWithValue(WriteOutcome.SUPERSEDED);
    assertThat(states.areDone()).isTrue();
  }

  private CompletableFuture<WriteOutcome> write(int number) {
    DesiredState kept =
        new DesiredState.SavedState(new UUID(0, 1), new Snapshot(number, new byte[] {1}));
    ChildEntry state = new ChildEntry(kept, version(number), version(number), null);
    return states.write("x", state).toCompletableFuture();
  }

  private void written(int number) {
    states.written("x", version(number), SegmentFixture.GRID, SegmentFixture.GRID);
  }

  private static Version version(int number) {
    return SampleEntries.version(1, number);
  }

  private final class RecordingContext implements PendingStateWrites.WriteContext {

    @Override
    public void put(String child, ChildEntry state) {
      trace.add("put " + state.written().sequence());
    }

    @Override
    public void later(Runnable retry) {
      retries.add(retry);
    }

    @Override
    public boolean mayWrite() {
      return leased;
    }

    @Override
    public boolean mayWait() {
      return hasQuorum;
    }

    @Override
    public boolean mayAcknowledge(GridView before, GridView after) {
      return leased && before.equals(after);
    }
  }
}
