package io.supervised.engine.child.executor;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.child.executor.BackgroundSlots.Lane;
import io.supervised.engine.child.executor.BackgroundSlots.Slot;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class BackgroundSlotsTest {

  private final Queue<Runnable> ticks = new ArrayDeque<>();
  private final BackgroundSlots slots =
      new BackgroundSlots(800, Runnable::run, (millis, tick) -> ticks.add(tick));

  @Test
  void each_slow_bean_leaves_half_of_the_free_slots() {
    assertThat(request(new Lane(String.class, Integer.MAX_VALUE))).hasSize(400);
    assertThat(request(new Lane(Long.class, Integer.MAX_VALUE))).hasSize(200);
    assertThat(slots.tryAcquire(new Lane(Byte.class, 1))).isNotNull();
  }

  @Test
  void a_released_slot_goes_to_one_waiter() {
    Lane lane = new Lane(String.class, 20);
    List<Slot> granted = request(lane);
    assertThat(granted).hasSize(20);

    granted.get(0).release();
    granted.get(0).release();

    assertThat(granted).hasSize(21);
    assertThat(slots.tryAcquire(lane)).isNull();
  }

  @Test
  void a_backlog_gets_more_slots_only_while_writes_are_fast() {
    List<Slot> granted = queue(new Lane(String.class, Integer.MAX_VALUE));
    CompletableFuture<Void> write = new CompletableFuture<>();
    slots.observe(write);
    tick(100);
    assertThat(granted).hasSizeBetween(BackgroundSlots.MIN_WINDOW, 3 * BackgroundSlots.MIN_WINDOW);

    write.complete(null);
    tick(100);
    assertThat(granted).hasSize(400);

    slots.observe(new CompletableFuture<>());
    tick(100);
    List.copyOf(granted).forEach(Slot::release);
    assertThat(granted).hasSize(400 + BackgroundSlots.MIN_WINDOW);
  }

  @Test
  void long_work_reaches_its_share_within_a_few_ticks() {
    List<Slot> granted = queue(new Lane(String.class, Integer.MAX_VALUE));
    tick(4);
    assertThat(granted).hasSize(400);
  }

  @Test
  void work_that_lasts_as_long_as_a_write_gets_its_slots_gradually() {
    List<Slot> granted = queue(new Lane(String.class, Integer.MAX_VALUE));
    int ended = 0;
    for (int round = 0; round < 20; round++) {
      for (int each = 0; each < 8; each++) {
        granted.get(ended++).release();
      }
      tick(1);
    }
    assertThat(granted.size() - ended).isBetween(BackgroundSlots.MIN_WINDOW, 100);
  }

  private void tick(int times) {
    for (int tick = 0; tick < times && !ticks.isEmpty(); tick++) {
      ticks.remove().run();
    }
  }

  private List<Slot> request(Lane lane) {
    List<Slot> granted = queue(lane);
    tick(100);
    return granted;
  }

  private List<Slot> queue(Lane lane) {
    List<Slot> granted = new ArrayList<>();
    for (int job = 0; job < 10_000; job++) {
      slots.acquire(lane, granted::add);
    }
    return granted;
  }
}
