package io.supervised.engine.call;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.Child;
import io.supervised.ChildSpec;
import io.supervised.NotExecutedException;
import io.supervised.SerializationException;
import io.supervised.SupervisedException;
import io.supervised.Supervisor;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.child.bean.InstanceFactory;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.node.options.Configuration;
import io.supervised.engine.testing.Desk;
import io.supervised.engine.testing.TestNodes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;

/** Users' callbacks on calls and operations may block without delaying anything else. */
@TestInstance(Lifecycle.PER_CLASS)
@Tag("proves:callbacks")
@Tag("nodes")
class CallbacksTest {

  private static final int MANY = 100;

  private final TestNodes nodes = new TestNodes("callbacks-test");
  private ClusterSupervisor a;
  private ClusterSupervisor b;

  @BeforeAll
  void start_two_nodes() {
    a = start("a");
    b = start("b");
    await().atMost(SOON).until(() -> a.nodes().size() == 2 && b.nodes().size() == 2);
  }

  private ClusterSupervisor start(String name) {
    return nodes.start(
        name,
        Map.of("hasty", Optional.of(Duration.ofMillis(1))),
        Desk.BEAN,
        SupervisedBean.of("door", Door.class, InstanceFactory.of(Door::new)));
  }

  @AfterAll
  void stop_all() {
    nodes.close();
  }

  /** Blocks its callers until it is opened. */
  static class Door {

    static volatile CountDownLatch open = new CountDownLatch(1);

    int pass() throws InterruptedException {
      open.await();
      return 1;
    }

    int ring() {
      return 1;
    }
  }

  private static ChildSpec<Desk> desk(String name) {
    return ChildSpec.of(Desk.class).named(name).argument("EUR").build();
  }

  /** Returns many stages that complete at the same time and then run the continuation. */
  private static <R> List<CompletionStage<R>> completingTogether(
      Supervisor node, IntFunction<R> continuation) {
    Door.open = new CountDownLatch(1);
    Child<Door> door = node.child(Door.class, "door").within(SOON);
    List<CompletionStage<R>> all = new ArrayList<>();
    IntStream.range(0, MANY)
        .forEach(number ->
            all.add(door.callAsync(Door::pass).thenApply(passed -> continuation.apply(number))));
    Door.open.countDown();
    return all;
  }

  @Test
  void a_hundred_callbacks_may_start_children_and_call_them() {
    CountDownLatch all = new CountDownLatch(MANY);
    List<CompletionStage<String>> started = completingTogether(a, number -> {
      meet(all);
      return a.startChild(desk("desk-" + number)).call(Desk::name);
    });
    for (int number = 0; number < MANY; number++) {
      assertThat(started.get(number)).succeedsWithin(SOON).isEqualTo("desk-" + number);
    }
  }

  @Test
  void a_hundred_callbacks_may_wait_for_other_calls() {
    CountDownLatch all = new CountDownLatch(MANY);
    List<CompletionStage<Integer>> joined = completingTogether(a, number -> {
      meet(all);
      return a.child(Door.class, "door")
          .callAsync(Door::ring)
          .thenApply(rung -> rung + 1)
          .toCompletableFuture()
          .join();
    });
    joined.forEach(each -> assertThat(each).succeedsWithin(SOON).isEqualTo(2));
  }

  @Test
  void blocked_callbacks_do_not_delay_starts_and_terminations_from_other_nodes() {
    CountDownLatch done = new CountDownLatch(1);
    List<CompletionStage<Integer>> stuck = completingTogether(a, number -> {
      waitFor(done);
      return number;
    });
    for (int number = 0; number < 10; number++) {
      b.startChild(desk("other-" + number));
      assertThat(b.terminateChild("other-" + number)).isTrue();
    }
    done.countDown();
    stuck.forEach(each -> assertThat(each).succeedsWithin(SOON));
  }

  private static void meet(CountDownLatch others) {
    others.countDown();
    waitFor(others);
  }

  private static void waitFor(CountDownLatch latch) {
    try {
      latch.await();
    } catch (InterruptedException stop) {
      throw new IllegalStateException(stop);
    }
  }

  @Test
  void the_callback_of_a_start_runs_on_a_callback_thread_whatever_the_outcome() {
    Queue<String> threads = new ConcurrentLinkedQueue<>();
    List<CompletableFuture<?>> all = new ArrayList<>();
    for (Supervisor each : List.of(a, a.named("hasty"))) {
      for (int number = 0; number < 20; number++) {
        all.add(each.startChildAsync(desk("followed-" + number))
            .handle((child, failure) -> threads.add(Thread.currentThread().getName()))
            .toCompletableFuture());
      }
    }
    all.forEach(each -> assertThat(each).succeedsWithin(SOON));
    assertThat(threads)
        .filteredOn(name -> !name.equals(Thread.currentThread().getName()))
        .isNotEmpty()
        .allMatch(name -> name.contains("-callback-"));
  }

  @Test
  void a_refused_start_fails_its_stage() {
    Child<Desk> expected = a.startChild(desk("there"));
    assertThat(a.startChildAsync(desk("there"))).succeedsWithin(SOON).isEqualTo(expected);
    ClusterSupervisor idle = nodes.create("idle", Configuration.defaults().calls());
    assertStartFails(idle, desk("x"), NotExecutedException.class, "SUPV00038");
    assertStartFails(a, desk("hasty:x"), IllegalArgumentException.class, "SUPV00043");
    assertStartFails(
        a,
        ChildSpec.of(String.class).named("x").build(),
        IllegalArgumentException.class,
        "SUPV00035");
    assertStartFails(
        a,
        ChildSpec.of(Desk.class).named("x").nearTo("x").build(),
        IllegalArgumentException.class,
        "SUPV00041");
    assertStartFails(
        a,
        ChildSpec.of(Desk.class).named("x").argument(new Thread()).build(),
        SerializationException.class,
        "SUPV00330");
    assertStartFails(
        a,
        ChildSpec.of(Desk.class).named("there").argument("USD").build(),
        SupervisedException.class,
        "SUPV00030");
  }

  private static void assertStartFails(
      Supervisor node, ChildSpec<?> spec, Class<? extends Exception> reason, String id) {
    CompletionStage<Throwable> failure = new CompletableFuture<>();
    var _ = node.startChildAsync(spec)
        .whenComplete((child, why) -> failure.toCompletableFuture().complete(why));
    assertThat(failure)
        .succeedsWithin(SOON)
        .satisfies(why -> assertThat(why).isInstanceOf(reason).hasMessageContaining(id));
  }
}
