package io.supervised;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;

/**
 * Gives a supervised instance access to its identity, fencing token and scheduler. Inject it into a
 * supervised bean or a {@code @Dependent} collaborator of that bean; injection into a bean that
 * outlives the child fails. Such a bean can identify the child that calls it through {@code Instance<ChildContext>}.
 *
 * <p>A context belongs to one activation, that is, one instance of the child on one node. After
 * that activation has ended, {@link #isActive()} returns false. Thread-safe.
 *
 * <p>Only Supervised implements this interface, and a release can add methods to it.
 */
public interface ChildContext {

  /**
   * {@return the name of the child within its supervisor, as accepted by
   * {@link Supervisor#whereIs}}
   */
  String name();

  /** {@return the id of a {@link SupervisedEntity}, as accepted by {@link Entities#get(String)}} For any other child it is the {@link #name()}. */
  String id();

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
  Optional<Caller> caller();

  /**
   * Checks whether this activation is still active. The result changes as soon as the supervisor
   * decides to stop the instance, so a work loop can exit before it is interrupted.
   *
   * @return true while active
   */
  boolean isActive();

  /**
   * Returns why this instance stops. The reason is always present in {@code @PreDestroy}. Before that, a more urgent one can replace
   * it, as when the node loses its quorum during a shutdown.
   *
   * @return the reason; empty until the supervisor decides to stop the instance
   */
  Optional<StopReason> stopReason();

  /**
   * Saves the kept state that a {@linkplain Run work loop} has changed. Call it where the fields are consistent, for example after each
   * item. It returns once the state is as durable as after a call: a crash of the child then keeps it, and with
   * {@link Durability#EACH_CALL} so does the failure of the node. It also works while the child stops gracefully.
   *
   * <p>The snapshot is taken between two calls, so the method waits for the running call, timer or reminder. The loop must therefore hold
   * no lock that these or {@link Stateful#snapshot()} need. For a child without state, the method does nothing.
   *
   * @throws OutcomeUnknownException if the state may not be saved, because the child has crashed or ended, the snapshot or its
   *     replication has failed, or the thread was interrupted, whose interrupt status then remains set
   * @throws IllegalStateException if a call, timer or life-cycle callback of this child invokes it; their changes are saved when they end
   */
  void checkpoint();

  /**
   * Schedules a task to run once. Like a call, the task is queued in the mailbox and runs with the
   * application's contexts; an unchecked exception crashes the child unless
   * {@link Supervised#keepOn()} lists it. If the mailbox is full when the task is due, it is
   * retried shortly afterwards.
   *
   * <p>The task is not durable: it is cancelled when the child restarts or moves. Until it has run
   * or is cancelled, the child is neither passivated nor expired. A {@link #remind(String, Duration, Object) reminder} is durable.
   *
   * <p>The rollback of a {@link UnitOfWork}, or of a run that an interceptor repeats, withdraws the
   * tasks that it has scheduled and reinstates those that it has cancelled. The node then also
   * resets the fields that may remember them: those of the type {@link Scheduled}, maps of these,
   * and {@code boolean} fields.
   *
   * @param delay at most 365 days; zero or negative to run as soon as the child is active and idle
   * @param task the task, which may modify the instance and call other children
   * @return a handle to cancel the task
   * @throws IllegalArgumentException if an argument is null or the delay is too long
   * @throws OverloadedException if the delay exceeds a second, and {@link Supervised#maxActive()} other
   *     children of the bean wait for such a task on this node
   */
  Scheduled schedule(Duration delay, Runnable task);

  /**
   * Schedules a task with a fixed delay: it runs after one period, and then one period after the
   * end of each run. A run is skipped if the mailbox is full. Otherwise the rules of
   * {@link #schedule} apply. If the task is scheduled while the instance is created, the node may still
   * passivate the child to make room, because the next instance schedules it again.
   *
   * @param period 1 ms to 365 days
   * @param task the task, which may modify the instance and call other children
   * @return a handle to cancel the task
   * @throws IllegalArgumentException if an argument is null or the period is out of range
   */
  Scheduled scheduleEvery(Duration period, Runnable task);

  /** {@return the time by which reminders fire} It is the node's wall clock, unless a test has advanced it. */
  Instant now();

  /**
   * Sets a reminder that is due after a delay; see {@link #remind(String, Instant, Object)}.
   *
   * @param name identifies the reminder within this child
   * @param delay at most 1,000 years; zero or negative to fire as soon as possible
   * @param message for a {@link Receive} method of this child
   */
  default void remind(String name, Duration delay, Object message) {
    remind(name, now().plus(delay), message);
  }

  /**
   * Sets a durable reminder, which delivers a message to this child's {@link Receive} method.
   *
   * <p>The reminder is committed or rolled back with the state, and replicated before the call is answered, whatever the
   * {@link Durability}. It wakes a passivated child and survives failover and a full restart. Termination deletes it.
   * An overdue reminder fires once. Its effect on the kept state happens exactly once, and other effects at least once. A failed
   * delivery is rolled back, retried and finally parked, according to the {@link DeliveryPolicy}.
   *
   * <p>A reminder of the same name is replaced. In {@code @PostConstruct} and {@link AfterRestore}, which run on every activation, and
   * after a rollback, an existing reminder with the same period takes the new message but retains its failed attempts. It also retains
   * its due time, unless that is given as an {@code Instant}.
   *
   * @param name identifies the reminder within this child; not blank, and at most 1,024 characters
   * @param due at most 1,000 years ahead; a past time fires as soon as possible
   * @param message copied now; its class may evolve like a class of the state
   * @throws IllegalArgumentException if an argument is null or out of range, or no {@link Receive} method accepts the message
   * @throws SerializationException if the message cannot be serialized
   * @throws OutboxFullException if pending reminders and messages would exceed four times {@code supervised.state.max-size}
   * @throws SupervisedException if this activation has taken its last snapshot
   */
  void remind(String name, Instant due, Object message);

  /**
   * Sets a reminder that fires after one period and then at a fixed rate, until it is cancelled. After several missed periods it fires once.
   * If it is parked, it resumes with its next occurrence. Otherwise the rules of {@link #remind(String, Instant, Object)} apply.
   *
   * @param name identifies the reminder within this child
   * @param period 1 ms to 1,000 years
   * @param message for a {@link Receive} method of this child
   */
  void remindEvery(String name, Duration period, Object message);

  /**
   * Sets a reminder that fires at a first time and then at a fixed rate, until it is cancelled. If the first time has passed, the reminder
   * fires once as soon as possible, and then at the next multiple of the period after that time. Otherwise the rules of
   * {@link #remindEvery(String, Duration, Object)} apply. A life-cycle callback that sets it again with the same first time and period does
   * not repeat an occurrence.
   *
   * @param name identifies the reminder within this child
   * @param first from 1970 to 1,000 years ahead
   * @param period 1 ms to 1,000 years
   * @param message for a {@link Receive} method of this child
   */
  void remindEvery(String name, Instant first, Duration period, Object message);

  /**
   * Sets a reminder that fires at the times of a cron expression, beginning with the next one, until it is cancelled. After several missed
   * times it fires once. If it is parked, it resumes with its next time. Otherwise the rules of {@link #remind(String, Instant, Object)}
   * apply; a life-cycle callback that sets it again with the same expression and zone keeps its due time.
   *
   * <p>The application must include {@code com.cronutils:cron-utils} for as long as such reminders exist; without it, their deliveries fail.
   *
   * <p>A range that wraps is stored as the list of its values, such as {@code 23,0,1} for {@code 23-1}.
   *
   * @param name identifies the reminder within this child
   * @param expression five fields, with the syntax and daylight saving rules of {@link Cron#value()}, but without placeholders or {@code off}
   * @param zone the time zone of the expression
   * @param message for a {@link Receive} method of this child
   * @throws IllegalArgumentException if an argument is null, the expression is malformed or names a date that does not exist, or no
   *     {@link Receive} method accepts the message
   * @throws SupervisedException if cron-utils is missing
   */
  void remindByCron(String name, String expression, ZoneId zone, Object message);

  /**
   * Cancels a reminder. The cancellation is committed or rolled back with the state.
   *
   * @param name the name of the reminder
   * @return false if there is none of that name
   */
  boolean cancelReminder(String name);

  /** {@return the pending reminders, the earliest first} The list includes the changes of the running call, and a reminder that is being handled. */
  List<Reminder> reminders();

  /**
   * Sends a message to a child's {@link Receive} method if the running call commits.
   *
   * <p>The message enters this child's outbox, which is committed or rolled back with the state, and replicated before the call is
   * answered, whatever the {@link Durability}. Its effect on the receiver's kept state happens exactly once, and other effects at least
   * once. Messages from one sender to one receiver are applied in order. A failed delivery is rolled back, retried and finally parked,
   * according to the sender's {@link DeliveryPolicy}; later messages to that receiver wait.
   *
   * <p>An {@link Undeliverable} method runs in place of parking. A child that is terminated delivers its outbox first. Only an
   * operator's termination gives the messages up, after a last attempt if the child is active, and reports those that it drops.
   *
   * @param receiver a reference from a {@link Supervisor}, without an idempotency key
   * @param message copied now; its class may evolve like a class of the state
   * @throws IllegalArgumentException if an argument is null, no {@link Receive} method accepts the message, or the receiver does not
   *     exist and its name violates {@link Supervised#names()}. In the last case, a synchronous method that lets it escape is rolled back.
   * @throws SerializationException if the message cannot be serialized
   * @throws OutboxFullException if the outbox is full for this receiver, or has reached its size limit
   * @throws SupervisedException if this activation has taken its last snapshot
   */
  void sendReliably(Child<?> receiver, Object message);
}
