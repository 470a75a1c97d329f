package io.supervised.engine.child.mailbox;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.engine.child.bean.InstanceFactory.Instance;
import io.supervised.engine.child.ledger.JoinedCall;
import io.supervised.engine.child.ledger.UnitId;
import java.lang.reflect.Method;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

class MailboxTest {

  private final List<String> events = new ArrayList<>();
  private final Queue<Runnable> threads = new ArrayDeque<>();
  private final Mailbox mailbox =
      new Mailbox(3, threads::add, delivery -> delivery.perform(NO_INSTANCE));

  @Test
  void calls_run_sequentially_on_one_thread_in_arrival_order() {
    mailbox.add(call("one"));
    mailbox.add(call("two"));
    mailbox.add(call("three"));
    assertThat(threads).hasSize(1);
    assertThat(events).isEmpty();
    threads.remove().run();
    assertThat(events).containsExactly("one", "two", "three");
  }

  @Test
  void a_call_that_arrives_during_another_runs_after_it() {
    mailbox.add(new Call("one", () -> mailbox.add(call("two"))));
    threads.remove().run();
    assertThat(events).containsExactly("one", "two");
    assertThat(threads).isEmpty();
  }

  @Test
  void a_read_that_arrives_after_a_write_has_ended_waits_for_the_next_write() {
    assertThat(mailbox.enter()).isTrue();
    mailbox.add(blocking("write 1", () -> {}));
    mailbox.add(blocking("write 2", () -> {}));
    mailbox.add(blocking("read 1", () -> mailbox.add(blocking("read 2", () -> {}))));
    mailbox.leave();
    threads.remove().run();
    assertThat(events).containsExactly("read 1", "write 1", "read 2", "write 2");
  }

  @Test
  void a_read_waits_for_the_commit_of_the_running_write() {
    mailbox.add(blocking("write 1", mailbox::extendTurn));
    mailbox.add(blocking("write 2", () -> {}));
    mailbox.add(blocking("read", () -> {}));
    threads.remove().run();
    assertThat(events).containsExactly("write 1");
    mailbox.endTurn();
    threads.remove().run();
    assertThat(events).containsExactly("write 1", "read", "write 2");
  }

  @Test
  void calls_beyond_the_capacity_are_refused() {
    for (String name : List.of("one", "two", "three", "four")) {
      mailbox.add(call(name));
    }
    assertThat(events).containsExactly("four: OVERLOADED");
  }

  @Test
  void the_unit_that_holds_a_full_mailbox_can_continue() {
    UnitId holder = new UnitId("coordinator", 0, new UUID(0, 0), 1);
    mailbox.reserve(new Reservation(holder, true, false));
    for (String name : List.of("one", "two", "three", "four")) {
      mailbox.add(call(name));
    }
    mailbox.add(new Call("joined", () -> {}) {
      @Override
      public JoinedCall joins() {
        return new JoinedCall(holder, false, 1, false, false);
      }
    });
    threads.forEach(Runnable::run);
    assertThat(events).containsExactly("four: OVERLOADED", "joined");
  }

  @Test
  void joined_calls_run_first_and_the_oldest_before_the_others() {
    assertOrder(
        List.of(
            yielding("new", null),
            yielding("young", unit(2, false)),
            yielding("old", unit(1, false))),
        "old",
        "young",
        "new");
  }

  @Test
  void a_joined_call_stays_behind_a_call_that_does_not_yield() {
    assertOrder(
        List.of(call("overdue"), yielding("new", null), yielding("joined", unit(1, false))),
        "overdue",
        "joined",
        "new");
  }

  @Test
  void a_unit_that_holds_no_lock_passes_no_call() {
    assertOrder(List.of(yielding("new", null), yielding("opens", unit(1, true))), "new", "opens");
  }

  @Test
  void a_joined_call_stays_behind_the_call_that_its_thread_has_abandoned() {
    Call cleanUp = new Call("clean-up", () -> {}) {
      @Override
      public JoinedCall joins() {
        return unit(1, false);
      }

      @Override
      public boolean keepsItsPlace() {
        return true;
      }
    };

    assertOrder(List.of(yielding("abandoned", null), cleanUp), "abandoned", "clean-up");
  }

  private void assertOrder(List<Call> arrivals, String... expected) {
    arrivals.forEach(mailbox::add);
    threads.remove().run();
    assertThat(events).containsExactly(expected);
  }

  private static JoinedCall unit(long began, boolean opens) {
    return new JoinedCall(
        new UnitId("coordinator", began, new UUID(0, 0), 1), opens, 1, false, false);
  }

  private Call yielding(String name, @Nullable JoinedCall joined) {
    return new Call(name, () -> {}) {
      @Override
      public @Nullable JoinedCall joins() {
        return joined;
      }

      @Override
      public boolean yieldsToUnits() {
        return true;
      }
    };
  }

  @Test
  void a_call_without_a_thread_is_refused_and_the_next_call_can_run() {
    boolean[] full = {true};
    Mailbox rejecting = new Mailbox(
        3,
        task -> {
          if (full[0]) {
            throw new RejectedExecutionException("full");
          }
          task.run();
        },
        delivery -> delivery.perform(NO_INSTANCE));
    rejecting.add(call("one"));
    full[0] = false;
    rejecting.add(call("two"));
    assertThat(events).containsExactly("one: OVERLOADED", "two");
  }

  @Nested
  class a_caller_that_enters {

    @Test
    void gets_exclusive_access_to_an_idle_mailbox() {
      assertThat(mailbox.enter()).isTrue();
      assertThat(mailbox.enter()).isFalse();
      mailbox.leave();
      assertThat(mailbox.enter()).isTrue();
    }

    @Test
    void does_not_overtake_queued_calls() {
      mailbox.add(call("one"));
      assertThat(mailbox.enter()).isFalse();
    }

    @Test
    void leaves_calls_that_arrived_meanwhile_to_another_thread() {
      mailbox.enter();
      mailbox.add(call("one"));
      assertThat(threads).isEmpty();
      mailbox.leave();
      assertThat(mailbox.enter()).isFalse();
      threads.remove().run();
      assertThat(events).containsExactly("one");
    }
  }

  @Nested
  class concurrent_calls {

    @Test
    void run_alongside_other_calls_each_on_its_own_thread() {
      mailbox.enter();
      mailbox.add(call("waits"));
      mailbox.add(concurrent("one"));
      mailbox.add(concurrent("two"));
      assertThat(threads).hasSize(2);
      threads.remove().run();
      threads.remove().run();
      assertThat(events).containsExactly("one", "two");
    }

    @Test
    void share_the_capacity_with_queued_calls() {
      mailbox.enter();
      mailbox.add(call("waits"));
      mailbox.add(concurrent("one"));
      assertThat(mailbox.enterConcurrent()).isTrue();
      assertThat(mailbox.enterConcurrent()).isFalse();
      mailbox.add(concurrent("two"));
      mailbox.add(call("three"));
      assertThat(events).containsExactly("two: OVERLOADED", "three: OVERLOADED");
      mailbox.leaveConcurrent();
      assertThat(mailbox.enterConcurrent()).isTrue();
    }

    @Test
    void without_a_thread_are_refused_and_release_their_capacity() {
      Mailbox rejecting = new Mailbox(
          1,
          task -> {
            throw new RejectedExecutionException("full");
          },
          delivery -> delivery.perform(NO_INSTANCE));
      rejecting.add(concurrent("one"));
      rejecting.add(concurrent("two"));
      assertThat(events).containsExactly("one: OVERLOADED", "two: OVERLOADED");
      assertThat(rejecting.isBusy()).isFalse();
    }

    @Test
    void are_awaited_on_close_and_refused_afterwards() throws InterruptedException {
      mailbox.add(concurrent("one"));
      mailbox.close();
      mailbox.add(concurrent("two"));
      assertThat(mailbox.enterConcurrent()).isFalse();
      assertThat(mailbox.isBusy()).isTrue();
      threads.remove().run();
      mailbox.awaitIdle();
      assertThat(events).containsExactly("two: NOT_HERE", "one");
    }
  }

  @Test
  void a_call_is_refused_and_the_mailbox_is_idle_if_thread_creation_runs_out_of_memory() {
    Mailbox outOfMemory = new Mailbox(
        3,
        task -> {
          throw new OutOfMemoryError("made up: unable to create native thread");
        },
        delivery -> delivery.perform(NO_INSTANCE));
    outOfMemory.add(call("one"));
    outOfMemory.add(concurrent("two"));
    assertThat(events).containsExactly("one: OVERLOADED", "two: OVERLOADED");
    assertThat(outOfMemory.isBusy()).isFalse();
  }

  @Nested
  class on_hold {

    @Test
    void queued_and_new_calls_start_when_the_hold_ends() {
      mailbox.add(call("one"));
      mailbox.hold();
      threads.remove().run();
      mailbox.add(call("two"));
      mailbox.add(concurrent("beside"));
      assertThat(mailbox.enter()).isFalse();
      assertThat(mailbox.enterConcurrent()).isFalse();
      assertThat(mailbox.isBusy()).isFalse();
      assertThat(threads).isEmpty();
      mailbox.resume();
      threads.forEach(Runnable::run);
      assertThat(events).containsExactly("beside", "one", "two");
      assertThat(mailbox.isBusy()).isFalse();
    }

    @Test
    void for_two_reasons_the_mailbox_resumes_when_both_have_ended() {
      mailbox.hold();
      mailbox.holdForStop();
      mailbox.add(call("one"));
      mailbox.resume();
      assertThat(threads).isEmpty();
      mailbox.cancelStop();
      threads.forEach(Runnable::run);
      assertThat(events).containsExactly("one");
    }

    @Test
    void a_running_call_completes() {
      mailbox.enter();
      mailbox.add(call("waits"));
      mailbox.hold();
      mailbox.add(new Call("end", () -> {}) {
        @Override
        public boolean endsCall() {
          return true;
        }
      });
      mailbox.leave();
      threads.remove().run();
      assertThat(events).containsExactly("end");
      assertThat(mailbox.isBusy()).isFalse();
    }

    @Test
    void the_capacity_applies_and_close_refuses_all_held_calls() {
      mailbox.hold();
      for (String name : List.of("one", "two", "three", "four")) {
        mailbox.add(call(name));
      }
      mailbox.close();
      assertThat(events)
          .containsExactly("four: OVERLOADED", "one: NOT_HERE", "two: NOT_HERE", "three: NOT_HERE");
    }
  }

  @Nested
  class after_close {

    @Test
    void queued_and_new_calls_are_refused_in_order() throws InterruptedException {
      mailbox.add(call("one"));
      mailbox.add(call("two"));
      mailbox.close();
      mailbox.add(call("three"));
      assertThat(events).containsExactly("one: NOT_HERE", "two: NOT_HERE", "three: NOT_HERE");
      threads.remove().run();
      mailbox.awaitIdle();
      assertThat(mailbox.enter()).isFalse();
    }

    @Test
    void a_running_call_is_awaited() throws InterruptedException {
      mailbox.enter();
      Thread waiting = new Thread(() -> {
        try {
          mailbox.awaitIdle();
          events.add("idle");
        } catch (InterruptedException never) {
          throw new AssertionError(never);
        }
      });
      mailbox.close();
      waiting.start();
      await().atMost(SOON).until(() -> waiting.getState() == Thread.State.WAITING);
      events.add("leaving");
      mailbox.leave();
      waiting.join();
      assertThat(events).containsExactly("leaving", "idle");
    }
  }

  private Call call(String name) {
    return new Call(name, () -> {});
  }

  private Call blocking(String name, Runnable method) {
    return new Call(name, method) {
      @Override
      public boolean passesWrites() {
        return name.startsWith("read");
      }

      @Override
      public boolean yieldsToReads() {
        return true;
      }
    };
  }

  private Call concurrent(String name) {
    return new Call(name, () -> {}, true);
  }

  private class Call implements Delivery {

    private final String name;
    private final Runnable method;
    private final boolean concurrent;

    Call(String name, Runnable method) {
      this(name, method, false);
    }

    Call(String name, Runnable method, boolean concurrent) {
      this.name = name;
      this.method = method;
      this.concurrent = concurrent;
    }

    @Override
    public boolean isConcurrent() {
      return concurrent;
    }

    @Override
    public void perform(Instance instance) {
      events.add(name);
      method.run();
    }

    @Override
    public void refuse(Refusal reason) {
      events.add(name + ": " + reason);
    }
  }

  private static final Instance NO_INSTANCE = new Instance() {
    @Override
    public @Nullable Object invoke(Method method, @Nullable Object[] arguments) {
      throw new AssertionError("not of interest here");
    }

    @Override
    public void destroy() {
      throw new AssertionError("not of interest here");
    }
  };
}
