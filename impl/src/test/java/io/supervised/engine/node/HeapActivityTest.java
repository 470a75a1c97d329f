package io.supervised.engine.node;

import static io.supervised.engine.node.HeapActivity.REMEMBERED_CALLS;
import static io.supervised.engine.node.HeapActivity.SIGNIFICANT_BYTES;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class HeapActivityTest {

  private final AtomicLong used = new AtomicLong(100 * SIGNIFICANT_BYTES);
  private final HeapActivity heap = new HeapActivity(used::get);

  @Test
  void slow_allocation_is_no_activity() {
    for (int call = 0; call < 100; call++) {
      used.addAndGet(SIGNIFICANT_BYTES / 4);
      assertThat(heap.isRecent()).isFalse();
    }
  }

  @Test
  void fast_allocation_and_a_collection_count_for_some_calls() {
    for (long change : new long[] {SIGNIFICANT_BYTES, -SIGNIFICANT_BYTES}) {
      used.addAndGet(change);
      for (int call = 0; call < REMEMBERED_CALLS; call++) {
        assertThat(heap.isRecent()).isTrue();
      }
      assertThat(heap.isRecent()).isFalse();
    }
  }
}
