package io.supervised.engine.node.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.StateUnavailableException;
import io.supervised.engine.core.ReturningNode;
import io.supervised.engine.registry.ReplicaGuard;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RejoinGuardTest {

  private final ReturningNode node = new ReturningNode();
  private int reloads;
  private boolean gridRefuses;

  @ParameterizedTest(name = "{0} of the other two nodes replaced")
  @CsvSource({"0, 0", "2, 1"})
  void a_returning_node_reloads_once_if_no_member_has_stayed(int replaced, int expected) {
    RejoinGuard guard = guard(Runnable::run);

    node.leaveAndReturn(replaced);
    assertReads(guard);
    guard.review();
    assertReads(guard);

    assertThat(reloads).isEqualTo(expected);
  }

  @Test
  void reads_are_refused_until_the_reload_has_ended() {
    List<Runnable> pending = new ArrayList<>();
    RejoinGuard guard = guard(pending::add);
    node.leaveAndReturn(2);

    assertRefuses(guard, "SUPV07117");
    pending.forEach(Runnable::run);

    assertReads(guard);
    assertThat(reloads).isOne();
  }

  @Test
  void a_failed_reload_is_reported_and_repeated_even_after_another_eviction() {
    RejoinGuard guard = guard(Runnable::run);
    gridRefuses = true;
    node.leaveAndReturn(2);

    assertRefuses(guard, "SUPV07119");
    node.leaveAndReturn(0);
    assertRefuses(guard, "SUPV07119");
    assertThat(guard.problem().orElseThrow().message()).contains("the data grid is busy");

    gridRefuses = false;
    guard.review();
    assertReads(guard);
    assertThat(guard.problem()).isEmpty();
    assertThat(reloads).isEqualTo(2);
  }

  private RejoinGuard guard(Executor executor) {
    return new RejoinGuard(
        ReplicaGuard.NONE,
        node::state,
        member -> false,
        archiving -> {},
        Optional.of(this::reload),
        executor);
  }

  private void reload() {
    reloads++;
    if (gridRefuses) {
      throw new IllegalStateException("the data grid is busy");
    }
  }

  private static void assertReads(RejoinGuard guard) {
    assertThat(guard.read(0, () -> "entry")).isEqualTo("entry");
  }

  private static void assertRefuses(RejoinGuard guard, String id) {
    assertThatThrownBy(() -> guard.read(0, () -> "entry"))
        .isInstanceOf(StateUnavailableException.class)
        .hasMessageContaining(id);
  }
}
