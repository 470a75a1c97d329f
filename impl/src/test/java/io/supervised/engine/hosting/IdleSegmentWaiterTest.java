package io.supervised.engine.hosting;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.child.Movable;
import java.time.Duration;
import java.util.List;
import java.util.PriorityQueue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** When a segment moves whose children work; by a clock that goes on as the test says. */
@Tag("proves:short-silence")
class IdleSegmentWaiterTest {

  private static final long ASKED_EVERY = 250;

  private final Worker one = new Worker();
  private final Worker other = new Worker();
  private final PriorityQueue<Due> timers = new PriorityQueue<>();
  private final IdleSegmentWaiter moment = new IdleSegmentWaiter(
      () -> List.of(one, other),
      List::of,
      new PreReplication(Runnable::run, this::after),
      this::after,
      this::nanos);
  private long now;
  private int found;
  private boolean room = true;

  @Test
  void idle_children_move_at_once_and_begin_nothing_new_before() {
    seek();
    assertThat(found).isEqualTo(1);
    assertThat(one.held && other.held).isTrue();
    assertThat(moment.closing()).isTrue();
    pass(10_000);
    assertThat(one.held && other.held).isTrue();
  }

  @Test
  void a_child_that_has_been_at_work_for_long_is_left_alone_until_it_is_idle() {
    one.work(1_000, 60_000);
    for (int asked = 0; asked < 100; asked++) {
      seek();
      pass(ASKED_EVERY);
      assertThat(one.holds + other.holds).isZero();
    }
    pass(60_000);
    seek();
    assertThat(found).isEqualTo(1);
  }

  @Test
  void the_end_of_short_work_is_waited_for() {
    one.work(0, 100);
    seek();
    assertThat(found).isZero();
    pass(110);
    assertThat(found).isEqualTo(1);
  }

  @Test
  void work_that_turns_out_to_be_long_holds_up_its_child_for_a_moment_and_less_and_less_often() {
    one.work(0, 1_000_000);
    one.seemsShort = true;
    seek();
    pass(IdleSegmentWaiter.SHORT_WORK.toMillis() + 10);
    assertThat(one.held || other.held).isFalse();
    for (int asked = 0; asked < 240; asked++) {
      seek();
      pass(ASKED_EVERY);
    }
    assertThat(found).isZero();
    assertThat(one.goneOn).isBetween(3, 6);
  }

  @Test
  void children_go_on_if_the_segment_is_not_closed_after_all() {
    seek();
    pass(IdleSegmentWaiter.HOLD_MILLIS + 1);
    assertThat(one.held || other.held).isFalse();
    assertThat(moment.isSought()).isFalse();
    seek();
    assertThat(found).isEqualTo(2);
  }

  @Test
  void a_child_that_is_waited_for_so_long_at_most_moves_after_that() {
    one.work(1_000, 1_000_000);
    one.patience = 10_000;
    for (int asked = 0; found == 0; asked++) {
      assertThat(asked).isLessThanOrEqualTo(45);
      seek();
      pass(ASKED_EVERY);
    }
    assertThat(now).isGreaterThanOrEqualTo(10_000);
  }

  @Test
  void nothing_moves_while_others_leave_no_room() {
    room = false;
    seek();
    assertThat(found).isZero();
    assertThat(moment.isSought()).isFalse();
    room = true;
    seek();
    assertThat(found).isEqualTo(1);
  }

  @Test
  void after_a_close_for_another_reason_it_is_looked_for_anew() {
    one.work(0, 400);
    seek();
    moment.closing();
    moment.closed();
    pass(1_000);
    assertThat(found).isZero();
    seek();
    assertThat(found).isEqualTo(1);
  }

  private long nanos() {
    return Duration.ofMillis(now).toNanos();
  }

  private void seek() {
    moment.seek(() -> room, () -> found++);
  }

  private void after(long millis, Runnable task) {
    timers.add(new Due(now + millis, task));
  }

  private void pass(long millis) {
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
    private long patience = Long.MAX_VALUE;
    private boolean seemsShort;
    private boolean held;
    private int holds;
    private int goneOn;

    /** It has been at work for so long, and will be. */
    void work(long soFar, long more) {
      since = now - soFar;
      until = now + more;
    }

    @Override
    public boolean stays(Duration atWork, Duration asked) {
      return now < until
          && asked.toMillis() < patience
          && (atWork.isZero() || (!seemsShort && now - since >= atWork.toMillis()));
    }

    @Override
    public void hold() {
      holds++;
      held = true;
    }

    @Override
    public void goOn() {
      goneOn++;
      held = false;
    }
  }
}
