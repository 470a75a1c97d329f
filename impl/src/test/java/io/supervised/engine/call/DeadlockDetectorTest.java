package io.supervised.engine.call;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.Concurrent;
import io.supervised.engine.base.wire.FrameChannel;
import io.supervised.engine.call.location.PlainChildren;
import io.supervised.engine.child.bean.InstanceFactory;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.mailbox.CallChains;
import io.supervised.engine.child.mailbox.Callee;
import io.supervised.engine.child.mailbox.Delivery;
import io.supervised.engine.codec.Codec;
import io.supervised.engine.codec.NoReferences;
import io.supervised.engine.codec.allow.AllowList;
import io.supervised.engine.core.member.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Children that call each other simultaneously; the first letter of a name is its node. The tests advance the clock. */
@Tag("proves:cycles")
class DeadlockDetectorTest {

  private static final List<NodeId> IDS =
      IntStream.range(0, 3).mapToObj(i -> new NodeId(new UUID(0, 1 + i))).toList();
  private static final Map<String, NodeId> HOSTS = Map.of(
      "a1", IDS.get(0), "a2", IDS.get(0), "b1", IDS.get(1), "b2", IDS.get(1), "c1", IDS.get(2));

  private final AtomicLong clock = new AtomicLong();
  private final AtomicInteger frames = new AtomicInteger();
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
  private final Map<NodeId, Node> nodes = new ConcurrentHashMap<>();
  private final CountDownLatch ring = new CountDownLatch(1);

  DeadlockDetectorTest() {
    IDS.forEach(id -> nodes.put(id, new Node(id)));
    HOSTS.forEach((child, node) -> nodeOf(child).children.put(child, new FakeChild(child)));
  }

  @AfterEach
  void end() {
    ring.countDown();
    timer.shutdownNow();
    threads.shutdownNow();
    nodes.values().forEach(node -> {
      node.arrivals.shutdownNow();
      node.children.values().forEach(fakeChild -> fakeChild.thread.shutdownNow());
    });
  }

  // ---- the tests

  @ParameterizedTest
  @ValueSource(strings = {"a1 a2", "a1 b1", "b1 a1 c1", "a1 b1 a2 b2 c1"})
  void one_call_of_a_cycle_is_refused_and_the_others_succeed(String cycle) {
    List<String> children = List.of(cycle.split(" "));
    CyclicBarrier together = new CyclicBarrier(children.size());
    List<Future<String>> calls = IntStream.range(0, children.size())
        .mapToObj(i -> runAsChild(
            children.get(i),
            together,
            node -> node.call(children.get((i + 1) % children.size()), "answer", "")))
        .toList();
    assertThat(awaitOutcomes(calls))
        .satisfiesOnlyOnce(end -> assertThat(end).contains("SUPV00182", "-> a1"))
        .filteredOn("answer"::equals)
        .hasSize(children.size() - 1);
  }

  @Test
  void a_cycle_between_starting_children_is_detected() {
    CyclicBarrier together = new CyclicBarrier(2);
    fakeChild("a1").starting = true;
    fakeChild("b1").starting = true;
    List<Future<String>> starting = List.of(
        runAsChild("a1", together, node -> node.call("b1", "answer", "")),
        runAsChild("b1", together, node -> node.call("a1", "answer", "")));
    // After their first refusals, the calls are retried in the same sweeps that send the probes.
    await().atMost(SOON).until(() -> {
      nodes.values().forEach(node -> node.calls.sweep());
      return frames.get() > 60;
    });
    assertThat(awaitOutcomes(starting))
        .satisfiesOnlyOnce(end -> assertThat(end).contains("SUPV00182", "b1 -> a1 -> b1"))
        .contains("answer");
  }

  @ParameterizedTest
  @ValueSource(strings = {"pass", "passBeside"})
  void a_cycle_through_nested_calls_is_detected(String method) {
    CyclicBarrier together = new CyclicBarrier(2);
    List<Future<String>> calls = List.of(
        runAsChild("a1", together, node -> node.call("b1", method, "c1")),
        runAsChild("c1", together, node -> node.call("a2", method, "a1")));
    assertThat(awaitOutcomes(calls)).anySatisfy(end -> assertThat(end).contains("SUPV00182"));
  }

  @Test
  void waiting_for_a_concurrent_method_forms_no_cycle_with_other_calls_of_its_child() {
    CyclicBarrier together = new CyclicBarrier(2);
    List<Future<String>> calls = List.of(
        runAsChild("a1", together, node -> node.call("b1", "ring", "")),
        runAsChild("b1", together, node -> node.call("a1", "answer", "")));
    await()
        .atMost(SOON)
        .until(() -> fakeChild("a1").taken.get() == 1 && fakeChild("b1").taken.get() == 1);
    IntStream.range(0, 200).forEach(i -> pass());
    assertThat(calls).noneMatch(Future::isDone);
    ring.countDown();
    assertThat(awaitOutcomes(calls)).containsExactly("rung", "answer");
  }

  // ---- children

  /** The bean of all children. */
  static class Talker {

    private final Node node;
    private final CountDownLatch ring;

    private Talker(Node node, CountDownLatch ring) {
      this.node = node;
      this.ring = ring;
    }

    String answer(String unused) {
      return "answer";
    }

    String pass(String next) throws Throwable {
      return node.call(next, "answer", "");
    }

    @Concurrent
    String passBeside(String next) throws Throwable {
      return node.call(next, "answer", "");
    }

    @Concurrent
    String ring(String unused) throws InterruptedException {
      ring.await();
      return "rung";
    }
  }

  private interface Code {
    String run(Node node) throws Throwable;
  }

  /** Runs code as a child, after all children have reached the barrier. */
  private Future<String> runAsChild(String child, CyclicBarrier together, Code code) {
    Node node = nodeOf(child);
    FakeChild fakeChild = fakeChild(child);
    return fakeChild.thread.submit(() -> {
      CallChains.Link before = node.chains.enter(List.of(), child);
      try {
        together.await();
        return code.run(node);
      } catch (Exception | Error failed) {
        throw failed;
      } catch (Throwable impossible) {
        throw new AssertionError(impossible);
      } finally {
        node.chains.leave(before);
        fakeChild.starting = false;
        node.calls.onStartOutcome(child);
      }
    });
  }

  /** Advances the clock until all calls have ended, and returns their results or exceptions. */
  private List<String> awaitOutcomes(List<Future<String>> calls) {
    await().atMost(SOON).until(() -> {
      pass();
      return calls.stream().allMatch(Future::isDone);
    });
    return calls.stream().map(DeadlockDetectorTest::end).toList();
  }

  private void pass() {
    clock.addAndGet(TimeUnit.MILLISECONDS.toNanos(5));
    nodes.values().forEach(node -> node.calls.sweep());
  }

  private static String end(Future<String> call) {
    try {
      return call.get();
    } catch (ExecutionException failed) {
      return String.valueOf(failed.getCause());
    } catch (InterruptedException impossible) {
      throw new AssertionError(impossible);
    }
  }

  private Node nodeOf(String child) {
    return requireNonNull(nodes.get(HOSTS.get(child)));
  }

  private FakeChild fakeChild(String child) {
    return requireNonNull(nodeOf(child).children.get(child));
  }

  /** A child with one thread for its non-concurrent calls. */
  private final class FakeChild implements Callee {

    private final SupervisedBean bean;
    private final InstanceFactory.Instance instance;
    private final ExecutorService thread = Executors.newSingleThreadExecutor();
    private final AtomicInteger taken = new AtomicInteger();
    private volatile boolean starting;

    FakeChild(String child) {
      Talker talker = new Talker(nodeOf(child), ring);
      InstanceFactory factory = InstanceFactory.of(() -> talker);
      bean = SupervisedBean.of("talker", Talker.class, factory);
      try {
        instance = factory.create(null);
      } catch (Exception impossible) {
        throw new AssertionError(impossible);
      }
    }

    @Override
    public SupervisedBean bean() {
      return bean;
    }

    @Override
    public void enqueue(Delivery call) {
      taken.incrementAndGet();
      (call.isConcurrent() ? threads : thread).execute(() -> call.perform(instance));
    }

    @Override
    public boolean performNow(Delivery call) {
      return false;
    }
  }

  /** A node, connected to the others without loss. */
  private final class Node implements FrameChannel {

    private final NodeId id;
    private final Map<String, FakeChild> children = new ConcurrentHashMap<>();
    private final CallChains chains = new CallChains();
    private final ExecutorService arrivals = Executors.newSingleThreadExecutor();
    private final CallExchange calls;

    Node(NodeId id) {
      this.id = id;
      this.calls = new CallExchange(
          new CallOptions(Duration.ofMinutes(1), 100, 1 << 20, List.of()),
          new FixedCluster(id, IDS, HOSTS),
          (PlainChildren) this::running,
          List.of(Talker.class),
          chains,
          new Codec(
              AllowList.of(List.of(Talker.class), List.of()),
              List.of(),
              Talker.class.getClassLoader(),
              1 << 20,
              NoReferences.INSTANCE),
          this,
          (millis, what) -> {
            var _ = timer.schedule(what, millis, TimeUnit.MILLISECONDS);
          },
          threads,
          threads,
          clock::get);
    }

    private @Nullable Callee running(String child) {
      FakeChild fakeChild = children.get(child);
      return fakeChild == null || fakeChild.starting ? null : fakeChild;
    }

    String call(String child, String method, String argument) throws Throwable {
      return (String) requireNonNull(calls
          .router()
          .call(
              child,
              Talker.class,
              Talker.class.getDeclaredMethod(method, String.class),
              new Object[] {argument},
              null));
    }

    @Override
    public boolean send(UUID to, byte[] frame) {
      Node receiver = requireNonNull(nodes.get(new NodeId(to)));
      frames.incrementAndGet();
      receiver.arrivals.execute(
          () -> receiver.calls.receive(id.incarnation(), frame, 0, frame.length));
      return true;
    }
  }
}
