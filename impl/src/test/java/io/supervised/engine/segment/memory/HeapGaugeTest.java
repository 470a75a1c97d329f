package io.supervised.engine.segment.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.segment.memory.HeapGauge.Level;
import java.lang.ref.Reference;
import java.lang.ref.SoftReference;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** The heap has 100 bytes, so usages are percentages. */
class HeapGaugeTest {

  private final Reference<Object> sentinel = new SoftReference<>(this);
  private final HeapGauge gauge = new HeapGauge(85, () -> sentinel);
  private long oldMax = 100;
  private long collections;
  private long fullCollections;
  private long seconds;

  private Level read(int used) {
    return gauge.measure(
        new HeapReading(used, oldMax, 100L - used, 100, collections, fullCollections),
        TimeUnit.SECONDS.toNanos(++seconds));
  }

  private Level afterCollections(int count, int used) {
    for (int i = 1; i < count; i++) {
      collections++;
      read(used);
    }
    collections++;
    return read(used);
  }

  private Level afterFullCollection(int used) {
    fullCollections++;
    return afterCollections(1, used);
  }

  @Test
  void uncollected_garbage_does_not_count() {
    read(99);
    sentinel.clear();
    seconds += 30;
    assertThat(read(99)).isEqualTo(Level.NORMAL);
  }

  @Test
  void a_heap_that_collections_sometimes_bring_below_the_limit_is_normal() {
    sentinel.clear();
    for (int cycle = 0; cycle < 3; cycle++) {
      assertThat(afterCollections(4, 95)).isEqualTo(Level.NORMAL);
      assertThat(afterCollections(1, 80)).isEqualTo(Level.NORMAL);
    }
  }

  @Test
  void a_soft_cache_never_makes_the_heap_full() {
    assertThat(afterCollections(50, 95)).isEqualTo(Level.HIGH);
    sentinel.clear();
    assertThat(afterCollections(2, 95)).isEqualTo(Level.HIGH);
    assertThat(afterCollections(1, 30)).isEqualTo(Level.NORMAL);
  }

  @Test
  void what_survives_the_clearing_of_soft_references_makes_the_heap_full() {
    afterCollections(6, 90);
    sentinel.clear();
    assertThat(afterCollections(5, 90)).isEqualTo(Level.FULL);
    assertThat(read(84)).isEqualTo(Level.NORMAL);
  }

  @Test
  void one_full_collection_confirms_a_full_old_generation() {
    oldMax = 66;
    assertThat(afterFullCollection(60)).isEqualTo(Level.NORMAL);
    assertThat(afterFullCollection(66)).isEqualTo(Level.HIGH);
  }

  @Test
  void a_result_expires_without_collections_and_lasts_longer_once_it_is_confirmed_again() {
    read(10);
    sentinel.clear();
    assertThat(afterFullCollection(90)).isEqualTo(Level.FULL);
    seconds += 90;
    assertThat(read(90)).isEqualTo(Level.NORMAL);
    assertThat(afterCollections(1, 90)).isEqualTo(Level.FULL);
    seconds += 90;
    assertThat(read(90)).isEqualTo(Level.FULL);
  }
}
