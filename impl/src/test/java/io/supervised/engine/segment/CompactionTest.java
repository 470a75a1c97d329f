package io.supervised.engine.segment;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.TombstoneHorizon;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Names that are over are forgotten, and nothing else. */
@Tag("proves:operations")
class CompactionTest {

  /** Some segments wait for longer than others, for twice as long at most. */
  private static final Duration LONGEST = Room.MEMORY.multipliedBy(2);

  private static final int SEEDS = 300;
  private static final int STEPS = 60;
  private static final int NAMES = 6;

  @Test
  void a_name_that_is_over_is_forgotten_after_a_while() {
    Room room = Room.started("x");
    room.terminate("x", 2);
    room.replicate();
    compactIfDue(room);
    room.now = room.now.plus(LONGEST).minusMillis(1);
    compactIfDue(room);
    assertThat(room.registry).containsKey("x");
    room.now = room.now.plusMillis(1);
    compactIfDue(room);
    assertThat(room.registry).isEmpty();
    assertThat(room.segment.known("x")).isNull();
  }

  @Test
  void a_copy_that_was_away_does_not_bring_it_back_and_the_others_count() {
    Room room = Room.started("x");
    room.start("stays", 3, "EUR");
    room.start("sleeps", 4, "EUR");
    room.replicate();
    Map<String, ChildEntry> away = new HashMap<>(room.registry);
    room.putToSleep("sleeps", 4);
    room.terminate("x", 2);
    room.replicate();
    passTime(room);
    passTime(room);
    assertThat(room.registry).containsOnlyKeys("stays", "sleeps");
    assertThat(room.registry.values()).noneMatch(horizon(room)::hides);
    assertThat(away.values()).allMatch(horizon(room)::hides);
  }

  @Test
  void what_a_bean_declares_does_not_start_by_itself_once_a_user_has_ended_it() {
    Room room = new Room(1, SampleEntries.FIXED).open();
    room.replicate();
    room.terminate("fixed", 2);
    room.replicate();
    passTime(room);
    assertThat(room.registry).containsOnlyKeys("fixed");
    assertThat(horizon(room).hides(room.entry("fixed"))).isFalse();
  }

  @Test
  void nothing_is_forgotten_while_members_come_and_go() {
    Room room = Room.started("x");
    room.start("stays", 3, "EUR");
    room.terminate("x", 2);
    room.replicate();
    compactIfDue(room);
    room.now = room.now.plus(LONGEST);
    compactIfDue(room);
    room.replicateInDisorder();
    assertThat(room.registry).containsKey("x");
    assertThat(horizon(room)).isEqualTo(TombstoneHorizon.NONE);
    passTime(room);
    assertThat(room.registry).containsOnlyKeys("stays");
  }

  @Test
  void a_second_reading_that_comes_late_forgets_nothing_that_has_just_ended() {
    Room room = Room.started("x");
    room.terminate("x", 2);
    room.replicate();
    compactIfDue(room);
    room.now = room.now.plus(LONGEST);
    room.start("y", 3, "EUR");
    room.terminate("y", 4);
    room.replicate();
    compactIfDue(room);
    assertThat(room.registry).containsOnlyKeys("y");
    room.segment.compact(Map.copyOf(room.registry));
    room.replicate();
    assertThat(room.registry).containsOnlyKeys("y");
  }

  @Test
  void many_names_that_stay_are_not_written_again_for_a_single_one_at_once() {
    Room room = Room.started("x");
    for (int other = 0; other < NAMES; other++) {
      room.start("stays-" + other, 10 + other, "EUR");
    }
    room.terminate("x", 2);
    room.replicate();
    int waited = 0;
    for (; room.registry.containsKey("x"); waited++) {
      assertThat(waited).isLessThan(2 * NAMES);
      passTime(room);
    }
    assertThat(waited).isGreaterThanOrEqualTo(NAMES);
  }

  /** Children come, sleep and go, the segment goes from node to node, and some copies of the registry are old. */
  @Test
  void whatever_happens_each_name_is_as_it_was_left() {
    int forgotten = 0;
    for (int seed = 0; seed < SEEDS; seed++) {
      Random random = new Random(seed);
      Map<String, Boolean> runs = new HashMap<>();
      List<Map<String, ChildEntry>> copies = new ArrayList<>();
      Room room = new Room(1).open();
      for (int step = 1; step < STEPS; step++) {
        String name = "x-" + random.nextInt(NAMES);
        switch (random.nextInt(7)) {
          case 0, 1 -> {
            room.start(name, step, "EUR");
            runs.put(name, true);
          }
          case 2 -> {
            room.terminate(name, step);
            runs.remove(name);
          }
          case 3 -> copies.add(new HashMap<>(room.registry));
          case 4 -> room = next(room, step + 1);
          case 5 -> room = dieInTheMiddle(room, step + 1, random);
          default -> {
            room.replicate();
            passTime(room);
          }
        }
        room.replicate();
      }
      Map<String, ChildEntry> left = new HashMap<>(room.registry);
      TombstoneHorizon horizon = horizon(room);
      for (Map<String, ChildEntry> copy : copies) {
        copy.forEach(
            (name, old) -> left.merge(name, old, (one, two) -> two.isNewerThan(one) ? two : one));
      }
      int known = left.size();
      left.values().removeIf(horizon::hides);
      forgotten += known - left.size();
      left.values().removeIf(entry -> !entry.runs());
      assertThat(left.keySet()).as("seed %d", seed).isEqualTo(runs.keySet());
    }
    assertThat(forgotten).isGreaterThan(SEEDS / 2);
  }

  /** Of what a compaction writes again, a part alone is there when its holder dies. */
  private static Room dieInTheMiddle(Room room, long grant, Random random) {
    compactIfDue(room);
    room.now = room.now.plus(LONGEST);
    compactIfDue(room);
    room.writes.forEach((name, entry) -> {
      if (random.nextBoolean()) {
        room.registry.put(name, entry);
      }
    });
    return next(room, grant);
  }

  /** Another node takes the segment over. */
  private static Room next(Room before, long grant) {
    before.segment.close();
    Room room = new Room(grant);
    room.registry.putAll(before.registry);
    room.states.putAll(before.states);
    room.now = before.now;
    return room.open();
  }

  private static void passTime(Room room) {
    compactIfDue(room);
    room.now = room.now.plus(LONGEST);
    compactIfDue(room);
    room.replicate();
  }

  private static void compactIfDue(Room room) {
    if (room.segment.isCompactionDue()) {
      room.segment.compact(Map.copyOf(room.registry));
    }
  }

  private static TombstoneHorizon horizon(Room room) {
    ChildEntry kept = room.states.get(TombstoneHorizon.NAME);
    return kept == null
        ? TombstoneHorizon.NONE
        : new TombstoneHorizon(Objects.requireNonNull(kept).decided());
  }
}
