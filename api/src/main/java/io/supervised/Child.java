package io.supervised;

import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A location-transparent reference to a named child. {@link Supervisor#child} creates one without
 * any remote call. It stays valid when the child moves, restarts or is passivated.
 *
 * <p>Every call has these guarantees:
 *
 * <ul>
 *   <li>It takes effect at most once, and does not start after its deadline. Its method can run again only if it has
 *       an {@link #withIdempotencyKey idempotency key} or is part of a {@link UnitOfWork}.
 *   <li>Calls from one thread to one child run in the order in which they were made, even while the
 *       child moves.
 *   <li>A child runs one call at a time, except for {@link Concurrent} methods. Other calls wait in
 *       its mailbox, which holds {@code supervised.mailbox.capacity} calls (default: 10,000).
 *   <li>The caller gets the method's result or exception, a {@link NotExecutedException} if the
 *       call certainly changed no state, or an {@link OutcomeUnknownException} if it may have run. An
 *       unexpected exception also crashes the child (see {@link Supervised#keepOn()}); queued calls
 *       then wait for the next instance.
 *   <li>Mutable arguments, results and exceptions are copied, even in a local call, unless it is
 *       {@link ByReference}. A {@code Child} or proxy among them retains the deadline set by
 *       {@link #within}.
 * </ul>
 *
 * <p>While the child is starting, moving or busy, a call waits until its deadline. The default is
 * five seconds; {@link #within}, {@link Deadline} and {@code supervised.call.deadline} override it.
 * A synchronous local call runs on the caller's thread if the child is idle or the caller has an
 * active request. It then returns when the method does, even after the deadline.
 *
 * <pre>{@code
 * Child<Cart> cart = supervisor.child(Cart.class, "cart-42");
 * int total = cart.call(Cart::total);
 * cart.cast(c -> c.add(item));
 * }</pre>
 *
 * <p>The lambda runs once, immediately, on a stub that records the method and its arguments; the lambda
 * itself is never serialized. It must call exactly one method and must not process the result. {@link #call} and
 * {@link #callAsync} refuse a lambda such as {@code c -> !c.isEmpty()} before they send anything. A lambda that
 * ignores the result yields its own value once the method has completed.
 *
 * <p>If a Java agent such as JaCoCo instruments a lambda that calls the same method in several branches, all branches
 * must treat the result alike.
 *
 * <p>A reference or a stub can be part of any value, and is serialized as the name of its child, even if the bean class
 * is not {@code Serializable}. The application must deserialize it on a thread where {@code CDI.current()} works. The
 * instance of a child travels as its stub, at any depth. In the child's own state, it is restored as the instance,
 * unless the bean overrides {@code hashCode}. An object of the bean class that was created with {@code new} is an
 * ordinary value, and so is a {@link Stateful} bean that returns {@code this} as its snapshot.
 *
 * <p>Immutable and thread-safe. Two references are equal if they have the same supervisor, child,
 * type, deadline and idempotency key.
 *
 * <p>Only Supervised implements this interface, and a release can add methods to it.
 *
 * @param <T> the bean class or one of its interfaces
 */
public interface Child<T> {

  /** {@return the name of the child} */
  String name();

  /**
   * Calls a method and waits for its result.
   *
   * @param <R> the result type
   * @param <X> the exception that the method declares
   * @param call calls one method of the child, for example {@code Cart::total}
   * @return the result of the method
   * @throws X if the method throws it
   * @throws NotExecutedException if the call certainly changed no state, including when this thread is
   *     already interrupted; subclasses such as {@link WrongTypeException} identify the reason
   * @throws OutcomeUnknownException if the call may have run
   * @throws SerializationException if an argument or the result cannot be serialized or
   *     deserialized; the message states which, and whether the call ran
   * @throws IllegalArgumentException if the lambda does not call exactly one method, or processes its result
   */
  <R extends @Nullable Object, X extends Exception> R call(Call<? super T, R, X> call) throws X;

  /**
   * Calls a method and waits for it to complete, ignoring any result. Fails in the same ways as
   * {@link #call}.
   *
   * @param <X> the exception that the method declares
   * @param call calls one method of the child, for example {@code Cart::clear}
   * @throws X if the method throws it
   */
  <X extends Exception> void run(Command<? super T, X> call) throws X;

  /**
   * Calls a method asynchronously.
   *
   * <p>The stage completes on a supervisor thread, of which a node has up to 1,000, so dependent
   * actions may block on other calls. Cancelling the stage withdraws the call if it has not been
   * sent yet; otherwise the call may still run.
   *
   * @param <R> the result type
   * @param call calls one method of the child
   * @return a stage that completes with the outcome described at {@link #call}
   * @throws OverloadedException if too many calls from this node to the child are in flight
   * @throws SerializationException if an argument cannot be serialized
   * @throws IllegalArgumentException if the lambda does not call exactly one method, or processes its result
   */
  <R extends @Nullable Object> CompletionStage<R> callAsync(Call<? super T, R, ?> call);

  /**
   * Calls a method asynchronously and ignores any result, with the guarantees of {@link #callAsync}. If the method returns a stage, the
   * call ends when that stage completes.
   *
   * @param call calls one method of the child, for example {@code Cart::clear}
   * @return a stage that completes with null, or with the exception described at {@link #call}
   * @throws OverloadedException if too many calls from this node to the child are in flight
   * @throws SerializationException if an argument cannot be serialized
   * @throws IllegalArgumentException if the lambda does not call exactly one method
   */
  CompletionStage<Void> runAsync(Command<? super T, ?> call);

  /**
   * Makes a one-way (fire-and-forget) call. It is ordered with other calls and runs at most once.
   * A later failure is only logged, on this node or on the child's node.
   *
   * <p>The configured default deadline limits only the delivery to the child's mailbox. Once the child has accepted the call,
   * it runs however long it has to wait, also if the child moves or is passivated meanwhile. A deadline that is set by
   * {@link #within} or {@link Deadline} also limits the wait in the mailbox. The call is not stored, so it is lost if its
   * node fails; {@link ChildContext#sendReliably} survives that.
   *
   * <p>The call is also lost if the child's node has no room for it, if the child is terminated or cannot start, or if
   * it moves after this node has left. When this node shuts down, it waits up to 5 s for its calls to reach a mailbox.
   *
   * @param call calls one method of the child
   * @throws OverloadedException if too many calls from this node to the child are in flight
   * @throws SerializationException if an argument cannot be serialized
   * @throws IllegalArgumentException if the lambda does not call exactly one method
   */
  void cast(Command<? super T, ?> call);

  /**
   * Sends a message to the {@link Receive} method that accepts its type, with the guarantees of
   * {@link #cast}.
   *
   * @param message the message, not null
   * @throws IllegalArgumentException if the message is null, or {@code T} has no unique most
   *     specific {@link Receive} method for it
   * @throws OverloadedException if too many calls from this node to the child are in flight
   * @throws SerializationException if the message cannot be serialized
   */
  void send(Object message);

  /**
   * Waits, without a thread, until a committed value satisfies a condition. The value is read as described at {@link #watch}, so a value that
   * is replaced or deleted before it is read is not tested. Wait for a condition that stays true.
   *
   * <pre>{@code
   * CompletionStage<Status> done = orders.child(42).await(Order::status, Status::isFinal, Duration.ofMinutes(5));
   * }</pre>
   *
   * <p>The stage fails with a {@link java.util.concurrent.TimeoutException} after the timeout, with whatever the condition throws, or with an
   * exception that ends a {@link #watch}, such as {@link NoSuchChildException} if the child is deleted. Cancelling it ends the wait.
   *
   * @param <R> the result type
   * @param read calls one {@link ReadOnly} method of the child
   * @param condition runs on a supervisor thread of this node, for the present value and then for the result of every further read, even
   *     if that equals the previous one; it is never serialized
   * @param timeout positive, and capped at 100 years
   * @return a stage that completes with the first value that satisfies the condition
   * @throws IllegalArgumentException if the timeout is not positive, or as {@link #watch}
   * @throws OverloadedException if this node has 100,000 waits and subscriptions
   * @throws NotExecutedException if this node is not running
   */
  <R extends @Nullable Object> CompletionStage<R> await(
      Call<? super T, R, ?> read, Predicate<? super R> condition, Duration timeout);

  /**
   * Publishes the result of a {@link ReadOnly} method: first the present one, and then a new one whenever a commit has changed it.
   *
   * <pre>{@code
   * Flow.Publisher<Status> updates = orders.child(42).watch(Order::status);
   * }</pre>
   *
   * <ul>
   *   <li>The method runs in the child's turn, with the arguments and the call context that this method has captured. Its result must depend only
   *       on them and on the kept state. The first read of a subscription is an ordinary call, which can create an entity. It needs no demand.
   *   <li>A subscriber gets only committed values, in the order of their commits, each as a copy of its own. It gets no value whose serialized
   *       form is that of the previous one; {@code equals} is not used. Values are not queued: a subscriber that is slow or has no demand skips to the latest one.
   *   <li>A subscription continues across failover, moves, passivation and outages. It holds no thread, and prevents neither passivation nor
   *       expiry. The subscriptions of a node that have the same method, arguments and call context share their reads. A node has at most 16
   *       reads in flight to one child.
   *   <li>A subscription never completes normally. It ends when it is cancelled, or with {@code onError}.
   * </ul>
   *
   * <p>{@code onError} receives a {@link NoSuchChildException} if the child does not exist or is deleted, even if its name is used again; an
   * {@link OverloadedException} if this node has 100,000 waits and subscriptions; a {@link NotExecutedException} if this node stops; a
   * {@link NullPointerException} if the result is null; an {@link IllegalArgumentException} unless the child has {@link Durability#EACH_CALL} and
   * neither a {@link Run} method nor a {@link Concurrent} method that writes; or an exception of the method or of {@link #call} that is not
   * temporary. The subscriber runs on supervisor threads, and may block.
   *
   * @param <R> the result type
   * @param read calls one {@link ReadOnly} method of the child
   * @return a publisher for any number of independent subscribers
   * @throws IllegalArgumentException if the lambda does not return the result of one {@link ReadOnly} method, or that method is asynchronous
   * @throws SerializationException if an argument cannot be serialized
   * @throws NotExecutedException if this node is not running
   */
  <R> Flow.Publisher<R> watch(Call<? super T, R, ?> read);

  /**
   * Returns a proxy whose methods call the child, like an injected bean. Methods that return a
   * {@link CompletionStage} are asynchronous, and {@link OneWay} methods behave like {@link #cast}.
   * The proxy handles {@code equals}, {@code hashCode} and {@code toString} locally.
   *
   * <p>The stubs of one child are equal, whatever their type and deadline, and have the same hash code on every node
   * and after a restore. The injected stub of a bean with several children equals only itself. So does the proxy that
   * Quarkus injects, which becomes an ordinary stub when it is passed.
   *
   * @return a proxy, which is cheap to create and can be reused
   */
  T proxy();

  /**
   * Returns a reference to the same child with a different call deadline. The deadline is
   * serialized with the reference. A reference without one uses the default of the child's
   * supervisor on the calling node.
   *
   * @param deadline the time limit of each call, measured from its invocation; positive, and capped
   *     at 100 years
   * @return a new reference
   * @throws IllegalArgumentException if the deadline is zero or negative
   */
  Child<T> within(Duration deadline);

  /**
   * Returns a reference whose calls take effect at most once for this key, however often they are repeated.
   *
   * <p>The child commits the key and the outcome together with its state, and replicates both before it replies, whatever its
   * {@link Durability}. A duplicate waits for the first call and gets its result or exception. A call that is rolled back or crashes
   * the child stores nothing, so its duplicate runs. The same key with another method or other arguments causes an
   * {@link IdempotencyConflictException}.
   *
   * <p>The node repeats the call across a failover until its deadline. After an {@link OutcomeUnknownException}, the caller can
   * safely repeat it. Effects outside the kept state may happen more than once.
   *
   * <p>Keyed calls run one at a time, even those of a {@link Concurrent} method, and the next call waits for a returned stage. Keys
   * belong to one child, are retained for {@link DeliveryPolicy#keyRetention()}, and are deleted when the child is terminated.
   *
   * @param key not blank, and at most 1,024 characters
   * @return a new reference, which cannot be serialized
   * @throws IllegalArgumentException if the key is null, blank or too long
   * @see IdempotencyKey
   */
  Child<T> withIdempotencyKey(String key);

  /**
   * Selects a method of a child and its arguments, for a call that returns a result.
   *
   * @param <T> the type of the child
   * @param <R> the result type
   * @param <X> the exception that the method declares
   */
  @FunctionalInterface
  interface Call<T, R extends @Nullable Object, X extends Exception> {

    /**
     * Calls exactly one method on the recording stub.
     *
     * @param child the stub
     * @return the unmodified result of that method
     * @throws X if the method throws it
     */
    R on(T child) throws X;
  }

  /**
   * Selects a method of a child and its arguments, for a call whose result is ignored.
   *
   * @param <T> the type of the child
   * @param <X> the exception that the method declares
   */
  @FunctionalInterface
  interface Command<T, X extends Exception> {

    /**
     * Calls exactly one method on the recording stub.
     *
     * @param child the stub
     * @throws X if the method throws it
     */
    void on(T child) throws X;
  }
}
