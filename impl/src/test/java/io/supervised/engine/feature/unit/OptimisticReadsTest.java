package io.supervised.engine.feature.unit;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.NotExecutedException;
import io.supervised.engine.base.thread.TaskClock;
import io.supervised.engine.child.bean.RecordMethods;
import io.supervised.engine.child.entity.Observation;
import io.supervised.engine.child.unit.UnitConflictException;
import io.supervised.engine.codec.snapshot.Snapshot;
import io.supervised.engine.feature.unit.Footprint.Kind;
import io.supervised.engine.feature.unit.Footprint.Note;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/** Which lookups of slow units lock their entities, in simulated time and with a deadline of five seconds. */
class OptimisticReadsTest {

  private static final long SLOW = 3_000;
  private static final Method METHOD = Runnable.class.getMethods()[0];

  private final VirtualTime time = new VirtualTime(1);
  private final NodeUnits node =
      new NodeUnits(null, null, new Prices(), null, null, null, null, false);
  private final List<String> events = new ArrayList<>();
  private boolean changing = true;
  private boolean heldElsewhere;
  private int version;

  /** The prices change between any two observations, and all other entities never. */
  private final class Prices implements EntityRecords {
    @Override
    public Optional<Observation> observe(
        String entity, boolean withState, Duration limit, Predicate<String> isItsBean) {
      version += changing ? 1 : 0;
      return Optional.of(new Observation(
          "first", Snapshot.NONE, entity.startsWith("price/") ? "v" + version : "", ""));
    }

    @Override
    public RecordMethods methodsOf(String entity) {
      throw new UnsupportedOperationException();
    }

    @Override
    public boolean isCaller(String entity) {
      return false;
    }
  }

  @Test
  void a_slow_method_locks_the_entities_of_the_outdated_type_in_its_next_unit() {
    time.run(() -> {
      run(SLOW, "settings/all", "price/tea");
      assertEvents("lock settings/all", "lock price/tea", "timeout");
      run(SLOW, "settings/all", "price/rum");
      assertEvents("lock price/rum", "commit");
    });
  }

  @Test
  void a_method_that_can_be_repeated_in_time_never_locks_first() {
    time.run(() -> {
      run(1_500, "price/tea");
      assertEvents("lock price/tea", "commit");
      changing = false;
      run(1_500, "price/tea");
      assertEvents("commit");
    });
  }

  @Test
  void the_method_reads_without_a_lock_again_once_it_is_quick_or_has_locked_often() {
    time.run(() -> {
      learn();
      run(10, "price/tea");
      run(10, "price/tea");
      assertEvents("lock price/tea", "commit", "commit");

      learn();
      for (int unit = 0; unit < CostlyLookups.MAX_LOCKS + 5; unit++) {
        run(SLOW, "price/tea");
      }
      assertThat(events).filteredOn("lock price/tea"::equals).hasSize(CostlyLookups.MAX_LOCKS);
    });
  }

  @Test
  void slow_readers_of_one_entity_do_not_take_turns() {
    time.run(() -> {
      learn();
      for (String entity : List.of("price/tea", "price/tea", "price/tea", "price/rum")) {
        time.after(1, () -> run(SLOW, entity));
      }
    });
    assertThat(events)
        .containsExactlyInAnyOrder(
            "lock price/tea", "lock price/rum", "commit", "commit", "commit", "commit");
  }

  @Test
  void a_unit_that_cannot_get_its_first_lock_soon_reads_without_it() {
    time.run(() -> {
      learn();
      heldElsewhere = true;
      run(SLOW, "price/tea");
      assertEvents("commit");
    });
  }

  @Test
  void an_outdated_lookup_of_a_participant_makes_the_participants_lock() {
    Consumer<UnitScope> callsParticipant = unit -> {
      if (unit.reads().locksInParticipants()) {
        events.add("participant locks");
      } else {
        unit.footprint().observed(new Note(Kind.SAW_STATE, "price/tea", "outdated"));
      }
      lookUp(unit, "settings/all");
    };
    time.run(() -> {
      run(SLOW, callsParticipant);
      assertEvents("participant locks", "lock settings/all", "timeout");
      run(SLOW, callsParticipant);
      assertEvents("participant locks", "commit");
    });
  }

  private void learn() {
    changing = true;
    run(SLOW, "price/tea");
    changing = false;
    events.clear();
  }

  private void assertEvents(String... expected) {
    assertThat(events).containsExactly(expected);
    events.clear();
  }

  private void run(long millis, String... entities) {
    run(millis, unit -> List.of(entities).forEach(entity -> lookUp(unit, entity)));
  }

  private void lookUp(UnitScope unit, String entity) {
    if (unit.reads().read(unit, entity, true, any -> true).isEmpty()) {
      if (heldElsewhere) {
        throw unit.failed(unit.refusedBy(entity, new UnitConflictException("held")));
      }
      events.add("lock " + entity);
    }
  }

  private void run(long millis, Consumer<UnitScope> lookups) {
    Retries retries = new Retries(TimeUnit.SECONDS.toNanos(5), 0, null);
    try {
      retries.repeat(
          node.contention(),
          () -> attempt(retries.next("coordinator", node), millis, lookups),
          nanos -> {
            TaskClock.current().park(nanos);
            return true;
          });
      events.add("commit");
    } catch (NotExecutedException late) {
      events.add("timeout");
    } catch (ReflectiveOperationException unexpected) {
      throw new IllegalStateException(unexpected);
    }
  }

  private Object attempt(UnitScope unit, long millis, Consumer<UnitScope> lookups)
      throws ReflectiveOperationException {
    unit.run(METHOD, () -> {
      lookups.accept(unit);
      time.pause(millis);
      return null;
    });
    var _ = unit.failIfOverdue(); // as when a participant asks
    unit.seal(node);
    return null;
  }
}
