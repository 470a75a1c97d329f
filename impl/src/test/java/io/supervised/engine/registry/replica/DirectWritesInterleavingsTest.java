package io.supervised.engine.registry.replica;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.engine.registry.RegistryKey;
import io.supervised.engine.registry.TestEntries;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jetbrains.lincheck.Lincheck;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("interleavings")
class DirectWritesInterleavingsTest {
  private static final String KEY = RegistryKey.stateOf("order");
  private static final byte[] STATE = TestEntries.state(1, 1, new byte[] {1});
  private static final int INTERLEAVINGS = 200;

  @Test
  void a_confirmed_write_is_part_of_a_concurrent_state_transfer() {
    Lincheck.runConcurrentTest(INTERLEAVINGS, () -> receiveDuringTransfer(false));
  }

  @Test
  void the_check_after_the_write_is_needed() {
    assertThatThrownBy(
            () -> Lincheck.runConcurrentTest(INTERLEAVINGS, () -> receiveDuringTransfer(true)))
        .hasStackTraceContaining("the new owner lacks");
  }

  private static void receiveDuringTransfer(boolean mutant) {
    SimulatedOwners grid = new SimulatedOwners();
    grid.checksOnlyBefore = mutant;
    AtomicBoolean confirmed = new AtomicBoolean();
    AtomicBoolean transferred = new AtomicBoolean();
    grid.holder().writes.write(KEY, STATE, confirmed::set);
    Thread receiver = new Thread(grid.network.remove());
    Thread transfer =
        new Thread(() -> transferred.set(grid.owners.get(1).transfer().containsKey(KEY)));
    receiver.start();
    transfer.start();
    try {
      receiver.join();
      transfer.join();
    } catch (InterruptedException stop) {
      throw new IllegalStateException(stop);
    }
    grid.deliverAll();
    if (confirmed.get() && !transferred.get()) {
      throw new IllegalStateException("the new owner lacks a confirmed write");
    }
  }
}
