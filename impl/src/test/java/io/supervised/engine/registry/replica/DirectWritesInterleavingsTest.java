package io.supervised.engine.registry.replica;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.engine.registry.RegistryKey;
import io.supervised.engine.registry.TestEntries;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jetbrains.lincheck.datastructures.ModelCheckingOptions;
import org.jetbrains.lincheck.datastructures.Operation;
import org.jetbrains.lincheck.datastructures.Validate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("interleavings")
class DirectWritesInterleavingsTest {
  private static final String KEY = RegistryKey.stateOf("order");
  private static final byte[] STATE = TestEntries.state(1, 1, new byte[] {1});

  @Test
  void a_confirmed_write_is_part_of_a_concurrent_state_transfer() {
    check(Transfer.class);
  }

  @Test
  void the_check_after_the_write_is_needed() {
    assertThatThrownBy(() -> check(Mutant.class)).hasMessageContaining("the new owner lacks");
  }

  private static void check(Class<?> scenario) {
    new ModelCheckingOptions()
        .threads(2)
        .actorsPerThread(1)
        .actorsBefore(0)
        .actorsAfter(0)
        .iterations(6)
        .invocationsPerIteration(300)
        .check(scenario);
  }

  /** An owner receives a write while it begins a state transfer. */
  public static class Transfer {
    final SimulatedOwners grid = new SimulatedOwners();
    private final AtomicBoolean confirmed = new AtomicBoolean();
    private volatile boolean missed;

    public Transfer() {
      grid.holder().writes.write(KEY, STATE, confirmed::set);
    }

    @Operation
    public void deliver() {
      Runnable frame = grid.network.poll();
      if (frame != null) {
        frame.run();
      }
    }

    @Operation
    public void transfer() {
      if (!grid.owners.get(1).transfer().containsKey(KEY)) {
        missed = true;
      }
    }

    @Validate
    public void isSafe() {
      grid.deliverAll();
      if (confirmed.get() && missed) {
        throw new IllegalStateException("the new owner lacks a confirmed write");
      }
    }
  }

  /** The same without the second check of the topology. */
  public static class Mutant extends Transfer {
    public Mutant() {
      grid.checksOnlyBefore = true;
    }
  }
}
