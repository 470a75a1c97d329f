package io.supervised.engine.segment.hosting;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.child.activation.Movable;
import java.time.Duration;
import java.util.List;
import java.util.PriorityQueue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The timing of the move of a segment with busy children, on a manual clock. */
@Tag("proves:short-silence")
class IdleSegmentWaiterTest {

  private static final long REQUEST_INTERVAL = 250;

  private final Worker one = new Worker();
  private final Worker other = new Worker();
  private final PriorityQueue<Due> timers = new PriorityQueue<>();
  private final IdleSegmentWaiter waiter = new IdleSegmentWaiter(
      () -> List.of(one, other),
      List::of,
      new PreReplication(Runnable::run, this::after),
      this::after,
      this::nanos);
  private long now;
  private int found;
  private boolean belowMoveLimit = true;

  @Test
  void idle_children_move_at_once_and_accept_no_work_until_then() {
    tryIdle();
    assertThat(found).isEqualTo(1);
    assertThat(one.held && other.held).isTrue();
    assertThat(waiter.closing()).isTrue();
    advance(10_000);
    assertThat(one.held && other.held).isTrue();
  }

  @Test
  void a_child_in_a_long_call_is_not_held_until_it_is_idle() {
    one.work(1_000, 60_000);
    for (int asked = 0; asked < 100; asked++) {
      tryIdle();
      advance(REQUEST_INTERVAL);
      assertThat(one.holds + other.holds).isZero();
    }
    advance(60_000);
    tryIdle();
    assertThat(found).isEqualTo(1);
  }

  @Test
  void a_move_waits_for_short_work() {
    one.work(0, 100);
    tryIdle();
    assertThat(found).isZero();
    advance(110);
    assertThat(found).isEqualTo(1);
  }

  @Test
  void unexpectedly_long_work_holds_children_briefly_and_with_exponential_backoff() {
    one.work(0, 1_000_000);
    one.seemsShort = true;
    tryIdle();
    advance(IdleSegmentWaiter.SHORT_WORK.toMillis() + 10);
    assertThat(one.held || other.held).isFalse();
    for (int asked = 0; asked < 240; asked++) {
      tryIdle();
      advance(REQUEST_INTERVAL);
    }
    assertThat(found).isZero();
    assertThat(one.resumes).isBetween(3, 6);
  }

  @Test
  void children_resume_if_the_segment_is_not_closed() {
    tryIdle();
    advance(IdleSegmentWaiter.HOLD_MILLIS + 1);
    assertThat(one.held || other.held).isFalse();
    assertThat(waiter.isAttempting()).isFalse();
    tryIdle();
    assertThat(found).isEqualTo(2);
  }

  @Test
  void a_busy_child_moves_after_its_timeout() {
    one.work(1_000, 1_000_000);
    one.moveTimeout = 10_000;
    for (int asked = 0; found == 0; asked++) {
      assertThat(asked).isLessThanOrEqualTo(45);
      tryIdle();
      advance(REQUEST_INTERVAL);
    }
    assertThat(now).isGreaterThanOrEqualTo(10_000);
  }

  @Test
  void nothing_moves_at_the_limit_of_concurrent_moves() {
    belowMoveLimit = false;
    tryIdle();
    assertThat(found).isZero();
    assertThat(waiter.isAttempting()).isFalse();
    belowMoveLimit = true;
    tryIdle();
    assertThat(found).isEqualTo(1);
  }

  @Test
  void a_close_for_another_reason_cancels_the_attempt_and_allows_a_new_one() {
    one.work(0, 400);
    tryIdle();
    waiter.closing();
    waiter.closed();
    advance(1_000);
    assertThat(found).isZero();
    tryIdle();
    assertThat(found).isEqualTo(1);
  }

  private long nanos() {
    return Duration.ofMillis(now).toNanos();
  }

  private void tryIdle() {
    waiter.tryIdle(() -> belowMoveLimit, () -> found++);
  }

  private void after(long millis, Runnable task) {
    timers.add(new Due(now + millis, task));
  }

  private void advance(long millis) {
    long end = now + millis;
    while (!timers.isEmpty() && timers.element().at <= end) {
      Due next = timers.remove();
      now = next.at;
      next.task.run();
    }
    now = end;
  }

  private record Due(long at, Runnable task) implements Comparable<Due> {
    @Override
    public int compareTo(Due later) {
      return Long.compare(at, later.at);
    }
  }

  private final class Worker implements Movable {

    private long since;
    private long until;
    private long moveTimeout = Long.MAX_VALUE;
    private boolean seemsShort;
    private boolean held;
    private int holds;
    private int resumes;

    /** Simulates work with the given elapsed and remaining times. */
    void work(long soFar, long more) {
      since = now - soFar;
      until = now + more;
    }

    @Override
    public boolean mustStay(Duration busyFor, Duration asked) {
      return now < until
          && asked.toMillis() < moveTimeout
          && (busyFor.isZero() || (!seemsShort && now - since >= busyFor.toMillis()));
    }

    @Override
    public void hold() {
      holds++;
      held = true;
    }

    @Override
    public void resume() {
      resumes++;
      held = false;
    }
  }
}
