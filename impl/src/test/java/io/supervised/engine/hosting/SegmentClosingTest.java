package io.supervised.engine.hosting;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.Token;
import io.supervised.engine.core.GridView;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.registry.InFlightWrites;
import io.supervised.engine.registry.Version;
import io.supervised.engine.segment.Room;
import io.supervised.engine.state.Snapshot;
import java.time.Duration;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Nothing of a segment runs any more, and a last state is on its way to the others; no time passes. */
class SegmentClosingTest {

  private static final Version LAST = new Version(new Token(1, "", 1, 0), 1);

  private final SegmentThreads threads =
      new SegmentThreads("closing-test-", Runnable::run, Runnable::run, (millis, never) -> {});
  private final PendingStateWrites states = new PendingStateWrites(new Desk());
  private boolean staysHere;
  private int letGo;
  private final SegmentClosing closing = new SegmentClosing(
      threads,
      Duration.ofSeconds(10),
      new InFlightWrites(),
      states,
      () -> staysHere,
      () -> letGo++);

  @BeforeEach
  void stop_what_ran() {
    DesiredState state = new DesiredState.Kept(UUID.randomUUID(), new Snapshot(0, new byte[1]));
    assertThat(states.write("x", new ChildEntry(state, LAST, LAST, null))).isNotNull();
    closing.stopped(true);
    assertThat(letGo).isZero();
  }

  @AfterEach
  void end() {
    threads.close();
  }

  @Test
  void another_node_gets_it_when_the_state_is_there() {
    closing.letGoIfWritten();
    assertThat(letGo).isZero();
    states.written("x", LAST, Room.GRID, Room.GRID);
    closing.letGoIfWritten();
    assertThat(letGo).isEqualTo(1);
  }

  @Test
  void a_node_that_has_the_quorum_again_does_not_wait_for_what_it_knows_itself() {
    staysHere = true;
    closing.letGoIfWritten();
    assertThat(letGo).isEqualTo(1);
    assertThat(states.inFlight("x")).isPresent();
  }

  private static final class Desk implements PendingStateWrites.Desk {

    @Override
    public void put(String child, ChildEntry state) {}

    @Override
    public void again(String child) {}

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
