package io.supervised.junit;

import io.supervised.ChildInfo;
import io.supervised.ChildSpec;
import io.supervised.PassivatedChild;
import io.supervised.Supervisor;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.DeliveryControl;
import io.supervised.engine.child.bean.SupervisedBean;
import jakarta.annotation.Priority;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.Startup;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * Controls the time and the children of the single node of a {@code @QuarkusTest}. Inject it into the test. Thread-safe.
 *
 * <pre>
 * &#64;Inject TestControl control;
 *
 * &#64;BeforeEach void reset() { control.reset(); }</pre>
 */
@Singleton
public final class TestControl {

  private static final int PAGE_SIZE = 1_000;

  private final ClusterClock clock = new ClusterClock();
  private final ClusterSupervisor node;
  private final TimeLapse time;

  @Inject
  TestControl(ClusterSupervisor node) {
    this.node = node;
    this.time = new TimeLapse(clock, () -> Stream.of(node));
  }

  /** Runs before the application's observers, which may start the node. */
  void installClock(@Observes @Priority(Integer.MIN_VALUE) Startup event) {
    DeliveryControl.useClocks(node, clock, clock::timerInstant);
  }

  /**
   * Lets time pass without waiting for it, as {@link TestCluster#elapse} does: reminders, retries, timers, passivation and expiry each
   * run at their due time.
   *
   * @param duration zero to 100 years
   * @throws IllegalArgumentException if the duration is out of range
   * @throws AssertionError if a call or the work of one instant is still in progress after a minute
   */
  public synchronized void elapse(Duration duration) {
    time.elapse(duration);
  }

  /**
   * Waits until all due reminders and reliable messages are handled, as {@link TestCluster#awaitDeliveries} does.
   *
   * @throws AssertionError if deliveries are still in progress after a minute
   */
  public void awaitDeliveries() {
    time.awaitDeliveries();
  }

  /**
   * Waits until no job of a queue waits or runs, as {@link TestCluster#awaitEmptyQueue} does.
   *
   * @param queue its name
   * @throws IllegalArgumentException if there is no such queue
   * @throws AssertionError if it still has such jobs after a minute
   */
  public synchronized void awaitEmptyQueue(String queue) {
    time.awaitEmptyQueue(queue);
  }

  /**
   * Terminates all children of all supervisors, active or passivated, with their states, reminders and idempotency keys. Then starts the
   * children that start automatically, with empty states. Children that the application has started with {@link Supervisor#startChild}
   * are not started again. The clock is not set back.
   *
   * @throws AssertionError if children are still being created after a minute
   */
  public synchronized void reset() {
    long since = System.nanoTime();
    // A child that stops can create others, for example with the messages in its outbox.
    for (List<String> found = terminateSome(); !found.isEmpty(); found = terminateSome()) {
      if (System.nanoTime() - since > TimeLapse.PATIENCE.toNanos()) {
        throw new AssertionError("Cannot reset the children, because " + found
            + " still existed after a minute. Stop the code that calls them first");
      }
    }
    DeliveryControl.beans(node).stream()
        .filter(SupervisedBean::autoStart)
        .forEach(this::startChildrenOf);
  }

  private List<String> terminateSome() {
    return DeliveryControl.supervisors(node).stream()
        .flatMap(supervisor ->
            names(supervisor).filter(name -> DeliveryControl.forceTermination(supervisor, name)))
        .toList();
  }

  private static Stream<String> names(Supervisor supervisor) {
    return Stream.concat(
        supervisor.children().stream().map(ChildInfo::name),
        supervisor.passivatedChildren(null, PAGE_SIZE).children().stream()
            .map(PassivatedChild::name));
  }

  private void startChildrenOf(SupervisedBean bean) {
    for (String name : declaredNames(bean, node.localNode().name())) {
      var _ = node.startChild(ChildSpec.of(bean.type()).named(name).build());
    }
  }

  static List<String> declaredNames(SupervisedBean bean, String node) {
    return bean.everyNode() ? List.of(bean.name() + "@" + node) : bean.childNames();
  }
}
