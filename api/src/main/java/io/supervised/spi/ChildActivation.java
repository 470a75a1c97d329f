package io.supervised.spi;

import io.supervised.Child;
import io.supervised.ChildContext;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One activation of a child, as seen by libraries such as {@code supervised-lock}. Applications use {@link io.supervised.ChildContext}.
 * Thread-safe.
 *
 * <p>Only Supervised implements this interface, and a release can add methods to it.
 */
public interface ChildActivation {

  /**
   * Returns the name of the child.
   *
   * @return the name, prefixed with that of its supervisor if it has one
   */
  String child();

  /**
   * Ties a resource to this activation. While it has resources, the child is not passivated, expired or moved for rebalancing.
   *
   * @param release runs once when the activation ends for any reason, after {@code @PreDestroy}. It must not block; an exception is
   *     logged. Its {@code toString} names the resource in the log.
   * @return false if the activation has already ended; {@code release} never runs then
   */
  boolean addResource(Runnable release);

  /**
   * Removes a resource without releasing it. Does nothing if it is unknown.
   *
   * @param release as passed to {@link #addResource}
   */
  void removeResource(Runnable release);

  /** {@return the class of the bean, and not a subclass that the container has generated} */
  Class<?> beanClass();

  /** {@return the user, trace and propagated values that a call of this thread would carry, in a form to be stored} */
  List<String> callContext();

  /**
   * Sends a message as {@link ChildContext#sendReliably} does, but with a stored context in place of that of this thread.
   * That context alone decides whether the message may create its receiver.
   *
   * @param receiver a child with a {@link io.supervised.Receive} method for the message
   * @param message a supported value
   * @param context from {@link LibraryNode#contextOfMessageTo}, on any node; empty for an anonymous message
   */
  void sendReliably(Child<?> receiver, Object message, List<String> context);

  /**
   * Runs code of this child on this thread, as if a call with that context had invoked it. No role is checked.
   *
   * @param context from {@link #callContext()}, on any node
   * @param code its exceptions are passed on
   * @throws io.supervised.NotExecutedException if a propagator fails
   */
  void runInContext(List<String> context, Runnable code);

  /**
   * Runs code on this thread, and asks a guard before the thread calls, starts or stops a child, reads or queries
   * entities, sends a reliable message, or fires a durable or cluster-wide event. Only the innermost guard is asked.
   *
   * @param guard gets a description, such as "a call to child 'cart/1'", and throws to prevent the access
   * @param code its exceptions are passed on
   */
  void runGuarded(Consumer<String> guard, Runnable code);

  /**
   * Reports, during a call, that this child needs an operator, by a reminder that is parked from the beginning. It is listed as a
   * problem, and fires when an operator retries it. It is committed, replaced and cancelled as any other reminder.
   *
   * @param name as for {@link io.supervised.ChildContext#remind(String, Instant, Object)}
   * @param message for a {@link io.supervised.Receive} method of this child
   * @param reason shown as its last failure, so it must contain no secret
   */
  void parkReminder(String name, Object message, String reason);

  /**
   * Waits until reads and queries see the units of work that this entity has committed. A caller of a unit waits for
   * that, but the reminder after one does not.
   *
   * @param patience how long to block
   * @return false if a participant has not applied one by then; ask again in a later call
   */
  boolean awaitCommittedUnits(Duration patience);

  /**
   * Reports that the call on this thread has got something from a child with {@link Coordination}, such as a permit. If
   * its method then ends with a refusal, the caller gets an {@link io.supervised.OutcomeUnknownException}. Does nothing
   * outside a call.
   *
   * @return reports that the effect has been reversed, as by the release of a lock. Any thread may run it, also twice.
   */
  Runnable recordEffect();

  /**
   * Runs background work on a thread of its own, beside the calls of the child, and within its contexts and a new
   * request. When the child stops, the work gets the shutdown timeout and then an interrupt; at a loss of quorum, it is
   * interrupted at once. Until it ends, the child is not passivated, and the clock of the test kit stands still.
   *
   * @param work must not use the kept fields. Its exception is logged.
   * @return false if the child is not active yet or stops, or the node cannot create a thread; the work never runs then
   */
  boolean fork(Runnable work);

  /**
   * As {@link #fork}, but without a request, so that {@link #runHandler} can begin and end one.
   *
   * @param work as for {@link #fork}
   * @return as {@link #fork} does
   */
  boolean forkWithoutRequest(Runnable work);

  /**
   * Runs code that invokes a handler, on the thread of {@link #forkWithoutRequest}. The code has the JNDI names, class
   * loader and configuration of the handler's module, a new request, a span and the call context. These end before this
   * method returns, and so do the entries that the code leaves in the MDC.
   *
   * <p>The call has <i>ended</i> once the library says so, the node has interrupted the forked work, or its lease is over.
   * From then on, the JTA transactions and units of work of the code begin no commit. The methods of other children run on
   * their own threads, so that an interrupt ends only the wait for them. An exception of the handler's method rolls back the
   * transaction of that method, unless its {@code dontRollbackOn} names the exception.
   *
   * @param <V> the type of the result
   * @param call describes the invocation
   * @param code resolves and invokes the bean
   * @return the result of the code
   * @throws IllegalStateException if the code returns with an open transaction, which is rolled back
   * @throws java.util.concurrent.CancellationException if the code returns although the call has ended
   * @throws io.supervised.NotExecutedException if a propagator fails
   * @throws Exception what the code throws
   */
  <V extends @Nullable Object> V runHandler(HandlerCall call, Callable<V> code) throws Exception;

  /**
   * Has a failure logged, unless this node has logged one of its kind within the last minute. The node later logs the number
   * of the omitted ones.
   *
   * @param subject what has failed, such as a queue
   * @param event distinguishes the messages in which one exception can appear
   * @param failure its kind consists of the classes and origins of it and its causes
   * @param log runs on this thread, and gets the exception as {@link Failures#forLog} returns it. If one of its texts is
   *     not a single line of at most 1,000 characters, it gets a copy with such texts.
   */
  void logThrottled(String subject, String event, Throwable failure, Consumer<Throwable> log);

  /** {@return whether the node has interrupted the forked work} The application's code may have cleared the flag of a thread. */
  boolean isForkedWorkInterrupted();

  /**
   * {@return the context of this child, if it is an entity whose call runs on this thread and will commit} A reliable
   * message that is sent through it commits with that call. It is empty in a read-only call and in background work.
   */
  Optional<ChildContext> committingEntity();

  /** {@return the labels of this node, from {@code supervised.node.labels}} */
  Set<String> nodeLabels();

  /** {@return whether this node shuts down, or is drained while another node can take its work} */
  boolean isNodeDraining();

  /**
   * Blocks a call until the state from before it is replicated, with the changes of {@link io.supervised.AfterRestore}
   * methods, which otherwise wait for the first commit.
   *
   * @throws io.supervised.OutcomeUnknownException if the write is not confirmed
   */
  void replicateRestoredState();
}
