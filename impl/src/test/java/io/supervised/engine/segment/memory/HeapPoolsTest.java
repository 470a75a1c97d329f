package io.supervised.engine.segment.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The pools of OpenJ9 are as its sources define them. The heap has 1,000 bytes. */
class HeapPoolsTest {

  private static final long MAX = 1_000;

  @Test
  void the_old_pools_of_openj9_are_added_up_in_any_order() {
    MemoryPoolMXBean allocate = pool("nursery-allocate", false, 150, 200, 250, 10);
    MemoryPoolMXBean survivor = pool("nursery-survivor", false, 50, 50, 50, 50);
    MemoryPoolMXBean small = pool("tenured-SOA", true, 400, 500, 950, 0);
    MemoryPoolMXBean large = pool("tenured-LOA", true, 20, 25, 50, 0);
    List<MemoryPoolMXBean> pools = new ArrayList<>(List.of(large, allocate, small, survivor));
    List<GarbageCollectorMXBean> collectors = List.of(
        collector("scavenge", 90, allocate, survivor),
        collector("global", 3, allocate, survivor, small, large));

    for (int seed = 0; seed < 20; seed++) {
      Collections.shuffle(pools, new Random(seed));
      assertThat(new HeapPools(pools, collectors).read(380, MAX))
          .isEqualTo(new HeapReading(430, 750, 380, MAX, 3, 3));
    }
  }

  @Test
  void the_survivors_of_the_balanced_policy_are_not_old() {
    MemoryPoolMXBean survivor = pool("balanced-survivor", true, 70, 70, MAX, 70);
    MemoryPoolMXBean eden = pool("balanced-eden", false, 100, 250, 250, 5);
    MemoryPoolMXBean old = pool("balanced-old", true, 300, 300, MAX, 0);
    HeapPools pools = new HeapPools(
        List.of(survivor, eden, old),
        List.of(
            collector("partial gc", 9, eden, old),
            collector("global garbage collect", 1, eden, old)));

    assertThat(pools.read(500, MAX)).isEqualTo(new HeapReading(300, MAX, 500, MAX, 10, 1));
  }

  @Test
  void what_a_full_old_generation_has_left_in_the_young_one_counts() {
    MemoryPoolMXBean eden = pool("Eden Space", false, 200, 270, 270, 60);
    MemoryPoolMXBean old = pool("Tenured Gen", true, 690, 690, 690, 690);
    HeapPools pools =
        new HeapPools(List.of(eden, old), List.of(collector("MarkSweepCompact", 2, eden, old)));

    assertThat(pools.read(110, MAX).oldUsed()).isEqualTo(750);
  }

  @Test
  void a_heap_without_an_old_pool_or_without_counted_collections_is_refused() {
    MemoryPoolMXBean unknown = pool("arena", false, 1, 1, 1, 0);
    MemoryPoolMXBean old = pool("old", true, 1, 1, 1, 0);

    assertThatThrownBy(() -> new HeapPools(List.of(unknown), List.of(collector("any", 1, unknown))))
        .isInstanceOf(UnsupportedOperationException.class)
        .hasMessageContaining("arena");
    assertThatThrownBy(() -> new HeapPools(List.of(old), List.of(collector("any", -1, old))))
        .isInstanceOf(UnsupportedOperationException.class);
  }

  @Test
  void the_heap_of_this_jvm_is_readable() {
    HeapReading heap = HeapPools.ofThisJvm().read();

    assertThat(heap.oldMax()).isBetween(heap.heapMax() / 2, heap.heapMax());
  }

  private static MemoryPoolMXBean pool(
      String name, boolean threshold, long used, long committed, long max, long afterCollection) {
    return bean(
        MemoryPoolMXBean.class,
        Map.of(
            "getName",
            name,
            "getType",
            MemoryType.HEAP,
            "isUsageThresholdSupported",
            threshold,
            "getUsage",
            new MemoryUsage(0, used, committed, max),
            "getCollectionUsage",
            new MemoryUsage(0, afterCollection, committed, max)));
  }

  private static GarbageCollectorMXBean collector(
      String name, long count, MemoryPoolMXBean... pools) {
    return bean(
        GarbageCollectorMXBean.class,
        Map.of(
            "getName", name,
            "getCollectionCount", count,
            "getMemoryPoolNames",
                Stream.of(pools).map(MemoryPoolMXBean::getName).toArray(String[]::new)));
  }

  private static <T> T bean(Class<T> type, Map<String, Object> answers) {
    return type.cast(Proxy.newProxyInstance(
        null, new Class<?>[] {type}, (self, method, none) -> answers.get(method.getName())));
  }
}
