package io.supervised.engine.feature.unit;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.NotExecutedException;
import io.supervised.OverloadedException;
import io.supervised.engine.base.thread.TaskClock;
import io.supervised.engine.base.thread.Waits;
import io.supervised.engine.child.ledger.UnitId;
import io.supervised.engine.child.mailbox.Reservation;
import io.supervised.engine.child.unit.UnitConflictException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Repeats units that compete for the lock of one entity, in simulated time. */
class RetriesTest {

  private static final long DEADLINE = TimeUnit.SECONDS.toNanos(5);

  private record Waiter(UnitId id, CompletableFuture<Boolean> granted) {}

  private final VirtualTime time = new VirtualTime(1);
  private final Contention contention = new Contention();
  private final Deque<Waiter> waiters = new ArrayDeque<>();
  private UnitId holder;
  private int attempts;
  private int committed;
  private int refused;
  private int timedOut;

  @Test
  void an_overloaded_entity_commits_near_its_capacity_and_the_other_units_are_refused() {
    time.run(() -> offer(0, 400, 66, 200));

    assertThat(committed).isGreaterThan(120); // 132 fit into the time of the offer
    assertThat(timedOut).isLessThan(refused / 10);
    assertThat(attempts).isLessThan(400 * 40);
  }

  @Test
  void a_burst_that_fits_commits() {
    time.run(() -> offer(0, 22, 0, 200));

    assertThat(committed).isEqualTo(22);
  }

  @Test
  void a_unit_that_blocks_the_entity_causes_no_refusal() {
    time.run(() -> {
      offer(0, 1, 0, 6_000);
      offer(1, 20, 200, 5);
    });

    assertThat(refused).isZero();
    assertThat(committed).isEqualTo(13); // all whose time outlasts the block
  }

  private void offer(long firstMillis, int units, long gapMillis, long holdMillis) {
    for (int unit = 0; unit < units; unit++) {
      time.after(firstMillis + unit * gapMillis, () -> run(holdMillis));
    }
  }

  private void run(long holdMillis) {
    Retries retries = new Retries(DEADLINE, 0, null);
    try {
      retries.repeat(
          contention, () -> attempt(retries.next("coordinator", null), holdMillis), nanos -> {
            TaskClock.current().park(nanos);
            return true;
          });
      committed++;
    } catch (OverloadedException overloaded) {
      refused++;
    } catch (NotExecutedException late) {
      timedOut++;
    }
  }

  private Object attempt(UnitScope scope, long holdMillis) {
    attempts++;
    if (!lock(scope.id())) {
      throw scope.refusedBy("hot", new UnitConflictException("held"));
    }
    time.pause(scope.failIfOverdue() ? 0 : holdMillis);
    unlock();
    if (scope.failIfOverdue()) {
      throw (UnitConflictException) scope.failure();
    }
    return null;
  }

  private boolean lock(UnitId id) {
    if (holder == null) {
      holder = id;
      return true;
    }
    Waiter waiter = new Waiter(id, new CompletableFuture<>());
    return !givesWay(id, holder) && waiters.add(waiter) && Waits.join(waiter.granted());
  }

  private void unlock() {
    Waiter next = waiters.poll();
    holder = next == null ? null : next.id();
    if (next != null) {
      next.granted().complete(true);
      waiters.removeIf(each -> givesWay(each.id(), holder) && each.granted().complete(false));
    }
  }

  private static boolean givesWay(UnitId caller, UnitId holder) {
    return new Reservation(holder, false, false).conflictOf(caller, false)
        == Reservation.Conflict.GIVE_WAY;
  }
}
