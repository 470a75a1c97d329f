package io.supervised.engine.registry.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.registry.TestFrames;
import io.supervised.engine.registry.store.backend.EntryChange;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A change that has lost against a later holder's row is dropped only if no acknowledgement depends on it. */
class StaleReplicaWriteTest {

  private final WriteBacklog backlog = new WriteBacklog();
  private final EntryChange change = EntryChange.write("cart", TestFrames.running(1));
  private final List<String> outcomes = new ArrayList<>();

  @Test
  void a_write_of_the_data_grid_is_dropped_and_released() {
    Runnable done = () -> outcomes.add("done");
    backlog.add(new DirtyEntry.Waiter(change, done, done));

    assertThat(backlog.dropUnlessConfirming(change)).isTrue();
    assertThat(outcomes).containsExactly("done");
    assertThat(backlog.size()).isZero();
  }

  @Test
  void a_write_that_a_holder_confirms_is_kept_even_when_it_is_overdue() {
    backlog.add(
        new DirtyEntry.Waiter(change, () -> outcomes.add("stored"), () -> outcomes.add("overdue")));
    assertThat(backlog.dropUnlessConfirming(change)).isFalse();

    backlog.release("cart");
    assertThat(backlog.dropUnlessConfirming(change)).isFalse();
    assertThat(outcomes).containsExactly("overdue");
  }
}
