package io.supervised.junit;

import io.supervised.ChildState;
import io.supervised.ClusterNode;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.DeliveryControl;
import io.supervised.engine.base.text.Durations;
import io.supervised.engine.node.probe.NodeProbe;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The cluster of one test. Its nodes are named {@code node-0}, {@code node-1} and so on. Thread-safe. */
public final class TestCluster {

  private static final Duration PATIENCE = TimeLapse.PATIENCE;
  private static final Duration SETTLING = Duration.ofSeconds(5);
  private static final long LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  private final String name = "test-" + UUID.randomUUID();
  private final ClusterClock clock = new ClusterClock();
  private final TimeLapse lapse = new TimeLapse(clock, this::engines);
  private final boolean discovery;
  private final List<Class<?>> beans;
  private final Map<String, String> settings;
  private final List<TestNode> nodes = new CopyOnWriteArrayList<>();

  TestCluster(boolean discovery, List<Class<?>> beans, Map<String, String> settings) {
    this.discovery = discovery;
    this.beans = beans;
    this.settings = settings;
  }

  /** Starts another node, and returns it once it has joined. */
  public synchronized TestNode start() {
    TestNode node = new TestNode(
        this,
        "node-" + nodes.size(),
        new NodeConfiguration(name, nodes.size(), settings),
        discovery,
        beans);
    nodes.add(node);
    return node;
  }

  /** Returns all nodes in start order, including stopped and failed ones. */
  public List<TestNode> nodes() {
    return List.copyOf(nodes);
  }

  /**
   * Returns a node by its position in {@link #nodes()}.
   *
   * @param number zero-based
   * @throws IndexOutOfBoundsException if there is no such node
   */
  public TestNode node(int number) {
    return nodes.get(number);
  }

  /**
   * Returns the healthy node that hosts a child, waiting up to a minute for one. It does not activate a passivated
   * child.
   *
   * @throws AssertionError if no node hosts the child by then
   */
  public TestNode nodeOf(String child) {
    return await(PATIENCE, () -> members().findFirst().flatMap(asked -> nodeOf(asked, child)))
        .orElseThrow(() -> new AssertionError(
            "No node runs child '" + child + "' after " + Durations.format(PATIENCE)
                + ". If it is passivated or starts on demand, call it first"));
  }

  private Optional<TestNode> nodeOf(TestNode asked, String child) {
    return asked
        .supervisor()
        .whereIs(child)
        .map(ClusterNode::name)
        .flatMap(host -> members().filter(node -> node.name().equals(host)).findFirst());
  }

  /**
   * Lets time pass on all nodes as it would in production, without waiting for it. The clock steps from one due time to the next, and
   * stands still until the work of that instant has ended, including the reliable messages, one-way calls, observers of cluster-wide
   * events, subscribers of {@link io.supervised.Child#watch} and actions that depend on {@link io.supervised.Child#await} that it causes.
   *
   * <p>This covers reminders, the backoff of failed deliveries, {@link io.supervised.Every}, {@link io.supervised.Cron}, scheduled
   * tasks, passivation, expiry and the timeouts of {@code await}, also those that are set meanwhile. Work that is due at the same instant runs
   * in any order. Deadlines, leases and restart delays use real time. Each step takes a few milliseconds; {@link #advanceTime} skips a long period at once.
   *
   * <p>A read of {@code await} or {@code watch} that has failed is repeated in real time.
   *
   * @param time zero to 100 years
   * @throws IllegalArgumentException if the time is out of range
   * @throws AssertionError if a call or the work of one instant is still in progress after a minute
   */
  public synchronized void elapse(Duration time) {
    // A child that is failing over has no timers yet. The wait is bounded, because some children
    // cannot start.
    var _ = await(SETTLING, () -> once(members().allMatch(this::seesAllChildrenActive)));
    lapse.elapse(time);
  }

  private boolean seesAllChildrenActive(TestNode node) {
    List<String> hosts = members().map(TestNode::name).toList();
    return node.supervisor().children().stream()
        .filter(child -> child.state() != ChildState.GIVEN_UP)
        .allMatch(child ->
            child.state() == ChildState.ACTIVE && hosts.contains(child.node().name()));
  }

  /**
   * Moves the time forward on all nodes, including those started later, and then waits as {@link #awaitDeliveries()} does.
   *
   * <p>The jump applies to reminders, the backoff of failed deliveries, the retention of idempotency keys and
   * {@link io.supervised.ChildContext#now()}. As after an outage, a periodic reminder fires once per jump, and handlers see the time
   * after the jump. Other timers, passivation, deadlines and leases use real time, which also keeps passing for reminders. Use
   * {@link #elapse} to run everything in the order of its due times.
   *
   * @param time zero to 1,000 years
   * @throws IllegalArgumentException if the time is out of range
   * @throws AssertionError if deliveries are still in progress after a minute
   */
  public void advanceTime(Duration time) {
    clock.advance(time);
    engines().forEach(node -> DeliveryControl.probe(node).ifPresent(NodeProbe::clockChanged));
    awaitDeliveries();
  }

  /**
   * Waits until all due reminders and reliable messages, and those that their handlers cause, are committed or have failed. It waits
   * for a failover, but not for the backoff of a failed delivery, for a parked one, or for a child that was given up.
   *
   * @throws AssertionError if deliveries are still in progress after a minute
   */
  public void awaitDeliveries() {
    lapse.awaitDeliveries();
  }

  /**
   * Waits until no job of a queue waits or runs, including those of committed transactions and those that its jobs submit. It does
   * not wait for scheduled jobs, such as those in a backoff; let their time {@link #elapse}.
   *
   * @param queue its name
   * @throws IllegalArgumentException if there is no such queue
   * @throws AssertionError if it still has such jobs after a minute
   */
  public synchronized void awaitEmptyQueue(String queue) {
    lapse.awaitEmptyQueue(queue);
  }

  private Stream<ClusterSupervisor> engines() {
    return members().map(TestNode::engine);
  }

  ClusterClock clock() {
    return clock;
  }

  private Stream<TestNode> members() {
    return nodes.stream().filter(TestNode::isMember);
  }

  /** Waits until no member lists the node, because until then a call could still be routed to it. */
  void awaitEndOf(TestNode dead) {
    var _ = await(PATIENCE, () -> once(members().noneMatch(node -> node.knows(dead))))
        .orElseThrow(() -> new AssertionError("Some nodes take '" + dead.name() + "' for a member "
            + Durations.format(PATIENCE) + " after its end"));
  }

  /**
   * Waits for rebalancing, so that no child moves during a test, and for the declared children, so that {@link #elapse} cannot overtake
   * their timers. The wait is bounded, because some children never move or start.
   */
  void settle() {
    var _ = await(
        SETTLING,
        () -> once(members().allMatch(node -> node.isAtRest() && node.listsDeclaredChildren())));
  }

  private static Optional<Boolean> once(boolean so) {
    return so ? Optional.of(true) : Optional.empty();
  }

  private static <T> Optional<T> await(Duration patience, Supplier<Optional<T>> wanted) {
    long since = System.nanoTime();
    Optional<T> found = wanted.get();
    while (found.isEmpty() && System.nanoTime() - since < patience.toNanos()) {
      LockSupport.parkNanos(LOOK_NANOS);
      found = wanted.get();
    }
    return found;
  }

  /**
   * Returns a healthy node other than the given one, for example to call a child after its host was killed.
   *
   * @throws AssertionError if there is none
   */
  public TestNode another(TestNode than) {
    return members()
        .filter(node -> node != than)
        .findFirst()
        .orElseThrow(() -> new AssertionError("There is no other node"));
  }

  void close() {
    nodes.forEach(TestNode::end);
  }
}
