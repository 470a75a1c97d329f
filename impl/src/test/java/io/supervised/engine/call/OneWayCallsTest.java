package io.supervised.engine.call;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.supervised.Child;
import io.supervised.ChildSpec;
import io.supervised.Deadline;
import io.supervised.OneWay;
import io.supervised.SupervisedException;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.child.bean.InstanceFactory;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.testing.LogCapture;
import io.supervised.engine.testing.TestNodes;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** One-way calls that a child has accepted outlast the default deadline. */
@Tag("nodes")
class OneWayCallsTest {

  private static final CallOptions SHORT_DEADLINE =
      new CallOptions(Duration.ofSeconds(1), 10_000, 4 << 20, List.of());
  private static final List<Integer> BACKLOG = IntStream.range(0, 1_000).boxed().toList();

  private final TestNodes nodes = new TestNodes("one-way-test");
  private final LogCapture log = new LogCapture();
  private final List<Integer> sent = new CopyOnWriteArrayList<>();
  private final CompletableFuture<Void> released = new CompletableFuture<>();
  private final AtomicInteger blocked = new AtomicInteger();
  private final AtomicInteger starts = new AtomicInteger();
  private volatile CompletableFuture<Void> mayStart = CompletableFuture.completedFuture(null);
  private ClusterSupervisor a;
  private ClusterSupervisor b;

  static class Mailer {
    private final OneWayCallsTest test;

    Mailer(OneWayCallsTest test) {
      this.test = test;
      test.starts.incrementAndGet();
      test.mayStart.join();
    }

    @OneWay
    void block() {
      test.blocked.incrementAndGet();
      test.released.join();
    }

    @OneWay
    void send(int number) {
      test.sent.add(number);
    }

    @OneWay
    @Deadline("100ms")
    void sendSoon(int number) {
      test.sent.add(number);
    }

    void ping() {}
  }

  @BeforeEach
  void start_nodes() {
    a = start("a");
    b = start("b");
  }

  private ClusterSupervisor start(String name) {
    SupervisedBean bean = new SupervisedBean(
        "mailer", Mailer.class, 1, false, false, InstanceFactory.of(() -> new Mailer(this)));
    return nodes.start(nodes.configuration().with(SHORT_DEADLINE).named(name), bean);
  }

  @AfterEach
  void stop_all() {
    released.complete(null);
    mayStart.complete(null);
    nodes.close();
    log.close();
  }

  @Test
  void a_backlog_runs_in_order_except_for_calls_with_an_explicit_deadline() {
    blockOnA(b);
    for (ClusterSupervisor caller : List.of(a, b)) {
      mailer(caller).proxy().sendSoon(-1);
      mailer(caller).within(Duration.ofMillis(100)).cast(mailer -> mailer.send(-2));
    }
    BACKLOG.forEach(mailer(b).proxy()::send);
    BACKLOG.forEach(number -> mailer(a).cast(mailer -> mailer.send(1_000 + number)));
    outlastTheDeadline(b);

    released.complete(null);
    await().atMost(SOON).until(() -> sent.size() >= 2 * BACKLOG.size());
    assertThat(sent).filteredOn(number -> number < 1_000).isEqualTo(BACKLOG);
    assertThat(sent).filteredOn(number -> number >= 1_000).isSorted();
    assertThat(log.with("SUPV00187")).hasSize(4);
  }

  @Test
  void a_backlog_follows_a_move_that_takes_longer_than_the_deadline() {
    blockOnA(b);
    BACKLOG.forEach(mailer(b).proxy()::send);
    outlastTheDeadline(b);
    mayStart = new CompletableFuture<>();
    Thread mover = new Thread(() -> await()
        .atMost(SOON)
        .ignoreExceptionsInstanceOf(SupervisedException.class)
        .untilAsserted(() -> a.move("mailer", "b")));
    mover.start();
    await().atMost(SOON).until(() -> !a.localChildren().contains("mailer"));
    released.complete(null);
    await().atMost(SOON).until(() -> starts.get() == 2);
    outlastTheDeadline(b);

    mayStart.complete(null);
    await().atMost(SOON).until(() -> sent.equals(BACKLOG) && !mover.isAlive());
    assertThat(log.with("SUPV00187")).isEmpty();
  }

  @Test
  void a_node_that_shuts_down_passes_its_backlog_to_the_next_host() throws InterruptedException {
    blockOnA(a);
    BACKLOG.forEach(mailer(a).proxy()::send);
    Thread closing = new Thread(a::close);
    closing.start();
    await().atMost(SOON).until(() -> !a.localChildren().contains("mailer"));

    released.complete(null);
    closing.join();
    await().atMost(SOON).until(() -> sent.equals(BACKLOG));
  }

  private void blockOnA(ClusterSupervisor caller) {
    ChildSpec<?> spec = ChildSpec.of(Mailer.class).named("mailer").onNode("a").build();
    await()
        .atMost(SOON)
        .ignoreExceptionsInstanceOf(SupervisedException.class)
        .untilAsserted(() -> a.startChild(spec));
    List.of(a, b).forEach(node -> mailer(node).within(SOON).run(Mailer::ping));
    mailer(caller).proxy().block();
    await().atMost(SOON).until(() -> blocked.get() == 1);
  }

  private static Child<Mailer> mailer(ClusterSupervisor node) {
    return node.child(Mailer.class, "mailer");
  }

  private static void outlastTheDeadline(ClusterSupervisor node) {
    assertThatThrownBy(
            () -> mailer(node).within(SHORT_DEADLINE.deadline().multipliedBy(2)).run(Mailer::ping))
        .isInstanceOf(SupervisedException.class);
  }
}
