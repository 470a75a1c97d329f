package io.supervised.engine.call;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.supervised.Child;
import io.supervised.ChildSpec;
import io.supervised.Deadline;
import io.supervised.NotExecutedException;
import io.supervised.OneWay;
import io.supervised.OutcomeUnknownException;
import io.supervised.OverloadedException;
import io.supervised.StartupException;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.call.broadcast.Subscriptions;
import io.supervised.engine.child.bean.InstanceFactory;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.node.event.SupervisorListener;
import io.supervised.engine.node.options.Configuration;
import io.supervised.engine.testing.TwoNodes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;

/** Deadlines, non-blocking calls and mailbox capacity, in local and remote calls. */
@TestInstance(Lifecycle.PER_CLASS)
@Tag("slow")
class CallLimitsTest {

  private static final CallOptions OPTIONS =
      new CallOptions(Duration.ofSeconds(7), 5, 20_000, List.of());

  private final TwoNodes nodes = new TwoNodes(
      "limits-test",
      OPTIONS,
      node -> List.of(
          TwoNodes.template(Slow.class, InstanceFactory.of(Slow::new)),
          TwoNodes.template(Gate.class, InstanceFactory.of(Gate::new))));

  @BeforeAll
  void start_children() {
    nodes.startChild(Slow.class, "slow");
    nodes.startChild(Gate.class, "gate");
  }

  @AfterAll
  void stop_all() {
    Slow.NEVER.countDown();
    Gate.OPEN.values().forEach(CountDownLatch::countDown);
    nodes.close();
  }

  // ---- deadlines

  /** Its methods never return. */
  @Deadline("PT0.3S")
  static class Slow {

    static final CountDownLatch NEVER = new CountDownLatch(1);

    @Deadline("PT0.1S")
    void byMethod() throws InterruptedException {
      NEVER.await();
    }

    void byType() throws InterruptedException {
      NEVER.await();
    }
  }

  @Test
  void the_most_specific_deadline_applies() {
    Child<Slow> slow = nodes.other().child(Slow.class, "slow");
    assertDeadline("100ms", () -> slow.run(Slow::byMethod));
    assertDeadline("300ms", () -> slow.run(Slow::byType));
    assertDeadline("50ms", () -> slow.within(Duration.ofMillis(50)).run(Slow::byMethod));
    Child<Gate> gate = nodes.other().child(Gate.class, "gate");
    assertDeadline("7s", () -> gate.run(g -> g.hold("the deadline of the node")));
    Gate.open("the deadline of the node");
  }

  private static void assertDeadline(String expected, ThrowingCallable call) {
    assertThat(catchThrowable(call))
        .isInstanceOfAny(OutcomeUnknownException.class, NotExecutedException.class)
        .hasMessageContaining(expected);
  }

  static class InvalidDeadline {
    @Deadline("soon")
    void never() {}
  }

  @Test
  void an_invalid_deadline_prevents_the_creation_of_the_supervisor() {
    assertThatThrownBy(() -> new ClusterSupervisor(
            Configuration.defaults(),
            List.of(SupervisedBean.of(
                "x", InvalidDeadline.class, InstanceFactory.of(InvalidDeadline::new))),
            Subscriptions.NONE,
            SupervisorListener.NONE,
            CallLimitsTest.class.getClassLoader()))
        .isInstanceOf(StartupException.class)
        .hasMessageContaining("SUPV00197")
        .hasMessageContaining("its method never() has the deadline 'soon'");
  }

  // ---- one way, stages, limits

  interface Ringing {
    @OneWay
    void ring(String key);
  }

  /** Its methods block until they are released. */
  static class Gate implements Ringing {

    static final Map<String, CountDownLatch> OPEN = new ConcurrentHashMap<>();
    static final Map<String, AtomicInteger> RUNS = new ConcurrentHashMap<>();
    static final CompletableFuture<String> STAGE = new CompletableFuture<>();

    static CountDownLatch latch(String key) {
      return OPEN.computeIfAbsent(key, none -> new CountDownLatch(1));
    }

    static void open(String key) {
      latch(key).countDown();
    }

    static int runs(String key) {
      return RUNS.computeIfAbsent(key, none -> new AtomicInteger()).get();
    }

    static void run(String key) {
      RUNS.computeIfAbsent(key, none -> new AtomicInteger()).incrementAndGet();
    }

    int hold(String key) throws InterruptedException {
      run(key);
      latch(key).await();
      return 1;
    }

    @Override
    public void ring(String key) {
      try {
        hold(key);
      } catch (InterruptedException stop) {
        Thread.currentThread().interrupt();
      }
    }

    int note(String key) {
      run(key);
      return 1;
    }

    CompletionStage<String> later() {
      return STAGE;
    }

    CompletionStage<String> failing() {
      return CompletableFuture.failedFuture(new IllegalStateException("not today"));
    }
  }

  @Test
  void neither_a_class_nor_an_interface_proxy_waits_for_a_one_way_method() {
    int round = 0;
    for (ClusterSupervisor node : nodes.both()) {
      for (Ringing ringing : List.of(
          node.child(Ringing.class, "gate").proxy(),
          node.child(Gate.class, "gate").proxy())) {
        String key = "ring " + round++;
        ringing.ring(key);
        await().atMost(SOON).until(() -> Gate.runs(key) == 1);
        Gate.open(key);
      }
    }
  }

  @Test
  void a_stage_blocks_neither_the_caller_nor_the_child() {
    List<CompletionStage<String>> stages = new ArrayList<>();
    for (ClusterSupervisor node : nodes.both()) {
      Child<Gate> gate = node.child(Gate.class, "gate").within(SOON);
      stages.add(gate.call(Gate::later));
      stages.add(gate.proxy().later());
      assertThat(gate.callAsync(g -> g.note("beside"))).succeedsWithin(SOON);
      assertThatThrownBy(() -> gate.proxy().failing().toCompletableFuture().get())
          .hasRootCauseInstanceOf(IllegalStateException.class)
          .hasRootCauseMessage("not today");
    }
    assertThat(stages).noneMatch(stage -> stage.toCompletableFuture().isDone());
    Gate.STAGE.complete("now");
    stages.forEach(each -> assertThat(each).succeedsWithin(SOON).isEqualTo("now"));
  }

  @Test
  void a_call_that_is_cancelled_before_it_is_sent_does_not_run() {
    Child<Gate> unplaced = nodes.other().child(Gate.class, "later").within(SOON);
    nodes
        .host()
        .startChild(ChildSpec.of(Gate.class).named("later").onlyOn("nowhere").build());
    CompletionStage<Integer> cancelled = unplaced.callAsync(gate -> gate.note("cancelled"));
    assertThat(cancelled.toCompletableFuture().cancel(true)).isTrue();
    assertThat(cancelled.toCompletableFuture()).isCancelled();
    assertThat(Gate.runs("cancelled")).isZero();
    nodes.host().terminateChild("later");
  }

  @Test
  void the_mailbox_capacity_covers_the_calls_of_all_nodes() {
    Child<Gate> near = nodes.host().child(Gate.class, "gate").within(SOON);
    Child<Gate> far = nodes.other().child(Gate.class, "gate").within(SOON);
    List<CompletionStage<Integer>> taken = new ArrayList<>();
    taken.add(near.callAsync(gate -> gate.hold("full")));
    await().atMost(SOON).until(() -> Gate.runs("full") == 1);
    for (int i = 0; i < 4; i++) {
      taken.add(near.callAsync(gate -> gate.note("full")));
    }
    List<CompletionStage<Integer>> more = new ArrayList<>();
    for (int i = 0; i < 2; i++) {
      more.add(far.callAsync(gate -> gate.note("full")));
    }
    assertThat(more.get(1))
        .failsWithin(SOON)
        .withThrowableThat()
        .havingCause()
        .isInstanceOf(OverloadedException.class)
        .withMessageContaining("SUPV00178");
    Gate.open("full");
    taken.forEach(each -> assertThat(each).succeedsWithin(SOON));
    assertThat(more.get(0)).succeedsWithin(SOON);
  }
}
