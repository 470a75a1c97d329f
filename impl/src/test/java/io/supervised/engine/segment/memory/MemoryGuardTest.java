package io.supervised.engine.segment.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.child.executor.ActivationRoom;
import io.supervised.engine.segment.memory.HeapGauge.Level;
import io.supervised.engine.segment.memory.MemoryGuard.Scope;
import io.supervised.engine.testing.LogCapture;
import java.util.List;
import org.junit.jupiter.api.Test;

class MemoryGuardTest {

  private static final HeapReading A_TENTH_FREE = new HeapReading(900, 1000, 100, 1000, 9, 0);

  private long entries;
  private final MemoryGuard guard = new MemoryGuard(
      "a", 85, new ActivationRoom(), (bytes, urgent) -> false, () -> false, () -> entries, () -> 0);

  private Scope scope(Level level, long entryBytes) {
    entries = entryBytes;
    return guard.scope(level, A_TENTH_FREE);
  }

  @Test
  void a_heap_that_the_application_fills_stops_only_its_own_node() {
    assertThat(scope(Level.HIGH, 1)).isEqualTo(Scope.NONE);
    assertThat(scope(Level.HIGH, 20)).isEqualTo(Scope.NONE);
    assertThat(scope(Level.FULL, 20)).isEqualTo(Scope.NODE);
  }

  @Test
  void growing_entries_stop_the_cluster_until_they_shrink() {
    assertThat(scope(Level.HIGH, 300)).isEqualTo(Scope.NONE);
    assertThat(scope(Level.HIGH, 310)).isEqualTo(Scope.CLUSTER);
    assertThat(scope(Level.HIGH, 310)).isEqualTo(Scope.CLUSTER);
    assertThat(scope(Level.HIGH, 200)).isEqualTo(Scope.NONE);
  }

  @Test
  void entries_may_grow_below_the_limit() {
    scope(Level.NORMAL, 300);
    assertThat(scope(Level.NORMAL, 600)).isEqualTo(Scope.NONE);
  }

  @Test
  void an_unreadable_heap_switches_the_limit_off_with_a_warning() {
    LogCapture log = new LogCapture();
    try {
      assertThat(guard.checks(() -> new HeapPools(List.of(), List.of()), null)).isEmpty();
      assertThat(log.with("SUPV03334")).singleElement().asString().startsWith("WARN");
      assertThat(guard.refusal()).isEmpty();
    } finally {
      log.close();
    }
  }
}
