package io.supervised;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Gives a supervised instance access to its identity, fencing token and scheduler. Inject it into a
 * supervised bean or a {@code @Dependent} collaborator of that bean; injection into a bean that
 * outlives the child fails.
 *
 * <p>A context belongs to one activation, that is, one instance of the child on one node. After
 * that activation has ended, {@link #isActive()} returns false. Thread-safe.
 */
public interface ChildContext {

  /**
   * {@return the name of the child within its supervisor, as accepted by
   * {@link Supervisor#whereIs}}
   */
  String name();

  /**
   * {@return the name of the child's supervisor} It is one of {@code supervised.supervisors}, or
   * empty for the default supervisor.
   */
  String supervisor();

  /**
   * {@return the zero-based index of the child among the instances of its bean} It is 0 if there is
   * only one.
   */
  int index();

  /**
   * Returns the arguments passed to {@link ChildSpec.Builder#argument}. Each activation gets its
   * own copies.
   *
   * @return an immutable list; empty for a child that was started automatically
   */
  List<Object> arguments();

  /** {@return the node on which this instance runs} */
  ClusterNode node();

  /**
   * {@return the fencing token of this activation} Pass it to external resources so that they can
   * reject writes from earlier activations.
   */
  Token token();

  /**
   * Returns the origin of the call that is running on the current thread.
   *
   * @return the caller; empty outside a call to this child, for example in a scheduled task, in
   *     {@code @PostConstruct} or on another thread
   */
  default Optional<Caller> caller() {
    return Optional.empty();
  }

  /**
   * Checks whether this activation is still active. The result changes as soon as the supervisor
   * decides to stop the instance, so a work loop can exit before it is interrupted.
   *
   * @return true while active
   */
  boolean isActive();

  /**
   * Schedules a task to run once. Like a call, the task is queued in the mailbox and runs with the
   * application's contexts; an unchecked exception crashes the child unless
   * {@link Supervised#keepOn()} lists it. If the mailbox is full when the task is due, it is
   * retried shortly afterwards.
   *
   * <p>The task is not durable: it is cancelled when the child restarts, moves or is passivated.
   *
   * @param delay at most 365 days; zero or negative to run as soon as the child is active and idle
   * @param task the task, which may modify the instance and call other children
   * @return a handle to cancel the task
   * @throws IllegalArgumentException if an argument is null or the delay is too long
   */
  Scheduled schedule(Duration delay, Runnable task);

  /**
   * Schedules a task with a fixed delay: it runs after one period, and then one period after the
   * end of each run. A run is skipped if the mailbox is full. Otherwise the rules of
   * {@link #schedule} apply.
   *
   * @param period 1 ms to 365 days
   * @param task the task, which may modify the instance and call other children
   * @return a handle to cancel the task
   * @throws IllegalArgumentException if an argument is null or the period is out of range
   */
  Scheduled scheduleEvery(Duration period, Runnable task);
}
