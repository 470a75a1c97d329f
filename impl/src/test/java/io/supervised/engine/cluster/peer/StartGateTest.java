package io.supervised.engine.cluster.peer;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.engine.testing.ForkLock;
import java.io.IOException;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;

@ResourceLock(ForkLock.LOCK)
class StartGateTest {

  private static final int STARTERS = 8;

  private final int port = FreeEndpoints.draw(1).get(0).port();

  @Test
  void one_node_passes_at_a_time() throws Exception {
    AtomicInteger inside = new AtomicInteger();
    AtomicInteger maxInside = new AtomicInteger();
    AtomicInteger passed = new AtomicInteger();
    List<Thread> starters = new ArrayList<>();
    for (int i = 0; i < STARTERS; i++) {
      starters.add(new Thread(() -> pass(inside, maxInside, passed)));
    }
    starters.forEach(Thread::start);
    for (Thread starter : starters) {
      starter.join();
    }
    assertThat(maxInside).hasValue(1);
    assertThat(passed).hasValue(STARTERS);
  }

  @Test
  void a_gate_held_by_another_program_is_skipped_after_the_timeout() throws Exception {
    try (ServerSocket foreign = new ServerSocket(port, 1, Loopback.address())) {
      assertThat(foreign.isBound()).isTrue();
      assertThat(StartGate.runExclusively(port, Duration.ofMillis(50), () -> "passed"))
          .isEqualTo("passed");
    }
  }

  @Test
  void a_failing_action_releases_the_gate() throws Exception {
    assertThatThrownBy(() -> StartGate.runExclusively(port, Duration.ofSeconds(5), () -> {
          throw new IOException("no");
        }))
        .hasMessage("no");
    new ServerSocket(port, 1, Loopback.address()).close();
  }

  private void pass(AtomicInteger inside, AtomicInteger maxInside, AtomicInteger passed) {
    try {
      StartGate.runExclusively(port, SOON, () -> {
        maxInside.accumulateAndGet(inside.incrementAndGet(), Math::max);
        Thread.onSpinWait();
        inside.decrementAndGet();
        return passed.incrementAndGet();
      });
    } catch (Exception failed) {
      throw new AssertionError(failed);
    }
  }
}
