package io.supervised.junit;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.Child;
import io.supervised.ChildContext;
import io.supervised.Concurrent;
import io.supervised.Durability;
import io.supervised.Entities;
import io.supervised.Keep;
import io.supervised.NoSuchChildException;
import io.supervised.OverloadedException;
import io.supervised.ReadOnly;
import io.supervised.Receive;
import io.supervised.StateUnavailableException;
import io.supervised.Supervised;
import io.supervised.SupervisedEntity;
import io.supervised.engine.registry.log.RegistryLog;
import io.supervised.engine.segment.SegmentLog;
import jakarta.annotation.PostConstruct;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Flow;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code await} and {@code watch}. */
@Tag("nodes")
@Tag("proves:waiting")
@SupervisedCluster(
    nodes = 1,
    discovery = false,
    beans = {WatchTest.Counter.class, WatchTest.Scratch.class, WatchTest.Order.class},
    settings = "supervised.segments=16")
class WatchTest {

  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final Duration HOUR = Duration.ofHours(1);
  private static final AtomicInteger ACTIVATIONS = new AtomicInteger();
  private static final Queue<RuntimeException> START_FAILURES = new ConcurrentLinkedQueue<>();

  @SupervisedEntity(expireAfter = "1d")
  static class Counter {
    @Keep
    private int count;

    @PostConstruct
    void activated() {
      ACTIVATIONS.incrementAndGet();
      RuntimeException failure = START_FAILURES.poll();
      if (failure != null) {
        throw failure;
      }
    }

    int add(int amount) {
      return count += amount;
    }

    CompletionStage<Void> addAndFailLater(int amount) {
      count += amount;
      return CompletableFuture.runAsync(
          () -> {
            throw new IllegalStateException("undone");
          },
          task -> new Thread(task).start());
    }

    @ReadOnly
    @Concurrent
    int count() {
      return count;
    }

    @ReadOnly
    int share(int total) {
      return total / count;
    }

    @ReadOnly
    String nothing() {
      return null;
    }
  }

  @Supervised(onDemand = true, names = "scratch", durability = Durability.HANDOFF)
  static class Scratch {
    @Keep
    private int count;

    @ReadOnly
    int count() {
      return count;
    }
  }

  /** Equal to every other one, as an object whose {@code equals} compares only its id. */
  static class Payment {
    String status = "pending";

    @Override
    public boolean equals(Object other) {
      return other instanceof Payment;
    }

    @Override
    public int hashCode() {
      return 0;
    }
  }

  record Timeout() {}

  record Settle() {}

  @SupervisedEntity
  static class Order {
    static final AtomicInteger READS = new AtomicInteger();

    @Inject
    ChildContext self;

    @Keep
    private Payment payment = new Payment();

    @Keep
    private List<String> items = new ArrayList<>(List.of("tea"));

    @Keep
    private boolean timedOut;

    void place(Duration untilPayment) {
      self.remind("payment", untilPayment, new Settle());
      self.remind("timeout", untilPayment.plusMillis(100), new Timeout());
    }

    @Receive
    void on(Settle settle) {
      payment.status = "settled";
    }

    @Receive
    void on(Timeout timeout) {
      timedOut = true;
    }

    void cancelTimeout() {
      self.cancelReminder("timeout");
    }

    void clear() {
      items.clear();
    }

    @ReadOnly
    Payment payment() {
      return payment;
    }

    @ReadOnly
    List<String> items() {
      return items;
    }

    @ReadOnly
    boolean timedOut() {
      return timedOut;
    }

    @ReadOnly
    int sizePlus(int more) {
      READS.incrementAndGet();
      return items.size() + more;
    }
  }

  /** Records the values and the failure of a subscription. */
  private static final class Signals implements Flow.Subscriber<Object> {
    private final BlockingQueue<Object> received = new LinkedBlockingQueue<>();
    private Flow.Subscription subscription;

    static Signals of(Flow.Publisher<?> publisher, long demand) {
      Signals signals = new Signals();
      publisher.subscribe(signals);
      if (demand != 0) {
        signals.subscription.request(demand);
      }
      return signals;
    }

    Object next() throws InterruptedException {
      return received.poll(SOON.toSeconds(), SECONDS);
    }

    void endsWith(String id) throws InterruptedException {
      assertThat((Throwable) next()).hasMessageContaining(id);
    }

    @Override
    public void onSubscribe(Flow.Subscription given) {
      subscription = given;
    }

    @Override
    public void onNext(Object value) {
      received.add(value);
    }

    @Override
    public void onError(Throwable failure) {
      received.add(failure);
    }

    @Override
    public void onComplete() {
      received.add("completed");
    }
  }

  private static Entities<Counter> counters(TestNode node) {
    return node.supervisor().entities(Counter.class);
  }

  private static <R> R outcome(CompletionStage<R> stage) throws Exception {
    return stage.toCompletableFuture().get(SOON.toSeconds(), SECONDS);
  }

  @Test
  void a_failed_start_ends_a_watch_unless_an_outage_has_caused_it(TestCluster cluster)
      throws Exception {
    Entities<Counter> counters = counters(cluster.node(0));

    START_FAILURES.add(RegistryLog.REPLICA_LOG.unavailable(1));
    START_FAILURES.add(SegmentLog.LOG.archiveUnavailable(1));
    START_FAILURES.add(new StateUnavailableException("SUPV04611: connection lost"));
    Signals delayed = Signals.of(counters.child("delayed").watch(Counter::count), 1);
    assertThat(delayed.next()).isEqualTo(0);
    delayed.subscription.cancel();

    START_FAILURES.add(RegistryLog.LOG.stateRowMissing("counter/broken"));
    Signals.of(counters.child("broken").watch(Counter::count), 1).endsWith("SUPV01750");
  }

  @Test
  void a_subscriber_gets_committed_values_and_skips_to_the_latest(TestCluster cluster)
      throws Exception {
    Entities<Counter> counters = counters(cluster.node(0));
    Counter counter = counters.get("a");
    Signals eager = Signals.of(counters.child("a").watch(Counter::count), Long.MAX_VALUE);
    Signals slow = Signals.of(counters.child("a").watch(Counter::count), 1);
    assertThat(List.of(eager.next(), slow.next())).containsOnly(0);
    CompletionStage<Integer> reached =
        counters.child("a").await(Counter::count, n -> n >= 20, MINUTE);

    for (int count = 1; count <= 20; count++) {
      counter.add(1);
      assertThatThrownBy(() -> outcome(counter.addAndFailLater(1_000)))
          .hasMessageContaining("undone");
      assertThat(eager.next()).isEqualTo(count);
    }
    assertThat(outcome(reached)).isEqualTo(20);
    slow.subscription.request(1);
    assertThat(slow.next()).isEqualTo(20);

    Signals later = Signals.of(counters.child("a").watch(Counter::count), 1);
    assertThat(later.next()).isEqualTo(20);
    counters.delete("a");
    counter.add(20);
    for (Signals each : List.of(eager, slow, later)) {
      each.endsWith("SUPV07804");
    }
    counters
        .child("a")
        .await(Counter::count, n -> n < 0, MINUTE)
        .toCompletableFuture()
        .cancel(false);

    checkFailures(counters.child("b"), cluster.node(0));
    checkBound(counters.child("b"));
  }

  private static void checkFailures(Child<Counter> counter, TestNode node) throws Exception {
    assertThatThrownBy(
            () -> outcome(counter.await(Counter::count, n -> n > 0, Duration.ofMillis(1))))
        .hasCauseInstanceOf(TimeoutException.class)
        .hasMessageContaining("SUPV07805");
    assertThatThrownBy(() -> outcome(counter.await(c -> c.share(1), n -> true, MINUTE)))
        .hasCauseInstanceOf(ArithmeticException.class);
    assertThatThrownBy(() -> outcome(counter.await(Counter::nothing, String::isEmpty, MINUTE)))
        .hasCauseInstanceOf(NullPointerException.class);
    assertThat(outcome(counter.await(Counter::nothing, text -> text == null, MINUTE)))
        .isNull();
    assertThatThrownBy(() -> counter.watch(c -> c.add(1))).hasMessageContaining("SUPV07800");
    assertThatThrownBy(() -> counter.await(Counter::count, n -> true, Duration.ZERO))
        .hasMessageContaining("SUPV07807");
    Signals.of(counter.watch(Counter::count), -1).endsWith("SUPV07807");
    Signals.of(counter.watch(Counter::nothing), 1).endsWith("SUPV07808");
    Signals.of(node.supervisor().child(Scratch.class, "scratch").watch(Scratch::count), 1)
        .endsWith("SUPV07801");
  }

  @Test
  void waits_compare_serialized_results_share_their_reads_and_follow_the_clock(TestCluster cluster)
      throws Exception {
    TestNode caller = cluster.node(0);
    TestNode holder = cluster.start();
    cluster.settle();
    Entities<Order> orders = caller.supervisor().entities(Order.class);
    orders.get("remote").payment();
    caller.supervisor().move(orders.child("remote").name(), holder.name());

    checkClock(orders.child("remote"), cluster);
    checkComparison(orders.child("compared"), cluster);
    checkSharing(orders.child("shared"), cluster);
  }

  private static void checkClock(Child<Order> order, TestCluster cluster) {
    Predicate<Payment> settled = payment -> payment.status.equals("settled");
    CompletionStage<Payment> impatient = order.await(Order::payment, settled, HOUR.minusMillis(1));
    CompletionStage<Void> cancelled = order
        .await(Order::payment, settled, HOUR.multipliedBy(2))
        .thenRun(() -> order.run(Order::cancelTimeout));
    order.run(each -> each.place(HOUR));

    cluster.elapse(HOUR.multipliedBy(3));

    assertThat(cancelled).isCompleted();
    assertThat(order.call(Order::timedOut)).isFalse();
    assertThatThrownBy(() -> impatient.toCompletableFuture().getNow(null))
        .hasMessageContaining("SUPV07805");
  }

  private static void checkComparison(Child<Order> order, TestCluster cluster) throws Exception {
    Signals payments = Signals.of(order.watch(Order::payment), Long.MAX_VALUE);
    Signals changing = Signals.of(order.watch(Order::items), Long.MAX_VALUE);
    Signals other = Signals.of(order.watch(Order::items), Long.MAX_VALUE);
    AtomicInteger tests = new AtomicInteger();
    var _ = order.await(Order::timedOut, any -> tests.incrementAndGet() < 0, HOUR);
    cluster.elapse(Duration.ZERO);
    assertThat(((Payment) payments.next()).status).isEqualTo("pending");
    ((List<?>) changing.next()).clear();
    assertThat(other.next()).isEqualTo(List.of("tea"));
    int before = tests.get();

    order.run(Order::clear);
    cluster.elapse(Duration.ZERO);
    assertThat(changing.received).containsExactly(List.of());
    assertThat(payments.received).as("after an unrelated change").isEmpty();
    assertThat(tests).hasValue(before + 1);

    order.run(each -> each.on(new Settle()));
    assertThat(((Payment) payments.next()).status).isEqualTo("settled");
  }

  private static void checkSharing(Child<Order> order, TestCluster cluster) throws Exception {
    List<Signals> subscribers = IntStream.range(0, 1_000)
        .mapToObj(n -> Signals.of(order.watch(each -> each.sizePlus(n % 2)), Long.MAX_VALUE))
        .toList();
    cluster.elapse(Duration.ZERO);
    Order.READS.set(0);

    order.run(Order::clear);
    cluster.elapse(Duration.ZERO);

    assertThat(Order.READS).as("one for each argument").hasValue(2);
    for (int n = 0; n < subscribers.size(); n++) {
      assertThat(subscribers.get(n).received).containsExactly(1 + n % 2, n % 2);
    }
  }

  /** Also shows that the waits so far have released their places. */
  private static void checkBound(Child<Counter> counter) throws Exception {
    Flow.Publisher<Integer> counts = counter.watch(Counter::count);
    List<Signals> idle =
        IntStream.range(0, 100_000).mapToObj(n -> Signals.of(counts, 0)).toList();
    Signals.of(counts, 1).endsWith("SUPV07803");
    assertThatThrownBy(() -> counter.await(Counter::count, n -> true, MINUTE))
        .isInstanceOf(OverloadedException.class);

    idle.subList(0, 99_999).forEach(each -> each.subscription.cancel());
    assertThat(outcome(counter.await(Counter::count, n -> true, MINUTE))).isZero();
    idle.get(99_999).subscription.request(1);
    assertThat(idle.get(99_999).next()).isEqualTo(0);
  }

  @Test
  void waits_survive_passivation_moves_and_failover_without_activating_an_entity(
      TestCluster cluster) throws Exception {
    TestNode caller = cluster.node(0);
    TestNode victim = cluster.start();
    cluster.settle();
    Entities<Counter> counters = counters(caller);
    List<Signals> watches = new ArrayList<>();
    for (int id = 0; id < 20; id++) {
      watches.add(Signals.of(counters.child(id).watch(Counter::count), Long.MAX_VALUE));
      assertThat(watches.get(id).next()).isEqualTo(0);
    }
    caller.supervisor().move(counters.child(0).name(), victim.name());
    caller.supervisor().move(counters.child(0).name(), caller.name());
    for (int id = 0; id < 20; id++) {
      counters(victim).get(id).add(1);
      assertThat(watches.get(id).next()).isEqualTo(1);
    }
    CompletionStage<Integer> done =
        counters.child(1).await(Counter::count, n -> n == 2, HOUR.multipliedBy(2));
    assertThat(outcome(counters.child(1).await(Counter::count, n -> true, MINUTE)))
        .isOne();

    cluster.elapse(HOUR);
    assertThat(caller.supervisor().countChildren()).isZero();
    int activations = ACTIVATIONS.get();
    victim.kill();
    for (int id = 10; id < 20; id++) {
      assertThat(counters.delete(id)).isTrue();
    }
    for (int id = 10; id < 20; id++) {
      assertThat(watches.get(id).next()).isInstanceOf(NoSuchChildException.class);
    }
    assertThat(ACTIVATIONS).as("all watches have reached the new holder").hasValue(activations);

    for (int id = 0; id < 10; id++) {
      counters.get(id).add(1);
      assertThat(watches.get(id).next()).isEqualTo(2);
    }
    assertThat(outcome(done)).isEqualTo(2);
    cluster.elapse(Duration.ofDays(2));
    for (int id = 0; id < 10; id++) {
      watches.get(id).endsWith("SUPV07804");
    }

    Signals open = Signals.of(counters.child("last").watch(Counter::count), 2);
    assertThat(open.next()).isEqualTo(0);
    caller.stop();
    open.endsWith("SUPV07806");
  }
}
