package io.supervised.workflow;

import io.supervised.Callback;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * The durable operations of a {@link Workflow}. Each has a name of 1 to {@value #MAX_NAME_LENGTH} characters that is
 * unique in its run, and begins only after its predecessor is replicated.
 *
 * <p>An operation that has to wait leaves {@code run} by throwing an {@link Error}. Do not catch it. A misuse, such as
 * a repeated name, a nested step or another thread, leaves the run {@link WorkflowStatus#STUCK}.
 *
 * <p>A cancellation throws that error in place of the next operation. Undo steps with {@link #onFailure}, and release
 * resources with {@link #onEnd}. The deployment fails for an operation in a {@code finally} block or in the
 * {@code close()} of a resource, and for a step in a {@code catch} block that then throws.
 *
 * <p>Only Supervised implements this interface, and a release can add methods to it.
 */
public interface Steps {

  /** The maximum number of operations of a run, and also that of its compensations and clean-ups, and of its signals. */
  int MAX_OPERATIONS = 1_000;

  /** The maximum length of the name of an operation or signal, and of the key of a signal. */
  int MAX_NAME_LENGTH = 200;

  /** {@return the id of the run, as passed to {@link Workflows#of}} */
  String id();

  /**
   * Runs a step at least once, and records its result. After a failover it runs again with the same key. The step
   * occupies a thread and has no time limit, so it must set its own I/O timeouts.
   *
   * <p>If the node refuses a call of the body with a plain {@link io.supervised.NotExecutedException}, or because of
   * overload, low memory or an outage, the step begins again within 30 seconds, for as long as the cause lasts. An {@link
   * io.supervised.OutcomeUnknownException} uses up an attempt. Steps share no request scope.
   *
   * @param <T> the result
   * @param name of the step
   * @param retry applies to every exception of the body but {@link WorkflowFailure}, also if a future wraps it. A
   *     call that the node refuses because of overload or an outage uses up no attempt. An exception that the
   *     application has created uses one, even if it is an {@link io.supervised.OverloadedException}.
   * @param body passes data on only by its result
   * @return a copy of the result, which may be null
   * @throws WorkflowFailure if the body has thrown one, or its last attempt has failed
   */
  <T extends @Nullable Object> T call(String name, Retry retry, Step<T> body);

  /**
   * As {@link #call(String, Retry, Step)}, with {@link Retry#DEFAULT}.
   *
   * @param <T> the result
   * @param name of the step
   * @param body its code
   * @return a copy of the result
   */
  default <T extends @Nullable Object> T call(String name, Step<T> body) {
    return call(name, Retry.DEFAULT, body);
  }

  /**
   * As {@link #call(String, Retry, Step)}, for a step without a result.
   *
   * @param name of the step
   * @param retry its attempts
   * @param body must wait for the futures that it starts
   */
  void run(String name, Retry retry, VoidStep body);

  /**
   * As {@link #run(String, Retry, VoidStep)}, with {@link Retry#DEFAULT}.
   *
   * @param name of the step
   * @param body its code
   */
  default void run(String name, VoidStep body) {
    run(name, Retry.DEFAULT, body);
  }

  /**
   * Changes entities exactly once, in a {@link io.supervised.UnitOfWork} that also records the result. The body is
   * repeated after a conflict or an outage, and must have no other effect. Later steps see the changes, also in queries.
   *
   * @param <T> the result
   * @param name of the step
   * @param body must end within {@code supervised.call.deadline}
   * @return a copy of the result, which may be null
   * @throws WorkflowFailure if the body or an entity has thrown an exception; nothing has changed then
   */
  <T extends @Nullable Object> T unit(String name, Callable<T> body);

  /**
   * As {@link #unit(String, Callable)}, for a step without a result.
   *
   * @param name of the step
   * @param body its code
   */
  default void unit(String name, VoidUnit body) {
    this.<@Nullable Void>unit(name, () -> {
      body.run();
      return null;
    });
  }

  /**
   * Leaves the body of a {@code call} or {@code run} step, and begins it again after a delay. This holds no thread and
   * uses up no attempt.
   *
   * <pre>{@code
   * steps.postpone(limits.tryAcquire("payments", Rate.perSecond(5)));
   * }</pre>
   *
   * @param delay capped at 100 years; if it is zero or negative, this method returns and the body continues
   */
  void postpone(Duration delay);

  /**
   * Waits without a thread.
   *
   * @param name of the operation
   * @param time from when the run first gets here; capped at 100 years, and zero if negative
   */
  void sleep(String name, Duration time);

  /**
   * Takes the oldest signal of a kind, and waits for one without a thread. A signal that was accepted before the timeout
   * or the cancellation is never missed.
   *
   * @param <T> the value of the signal
   * @param name of the operation
   * @param signal the kind
   * @param timeout as the time of {@link #sleep}
   * @return a copy of the value; empty after the timeout
   */
  <T> Optional<T> await(String name, Signal<T> signal, Duration timeout);

  /**
   * Returns a callback that sends this run a signal with the value true. A step passes it to whatever the run is to wait
   * for, such as a job or a batch. It records nothing, so it may be called inside and outside steps.
   *
   * <pre>{@code
   * steps.run("submit", key -> queue.submit(key, order).whenEnded(steps.callback(DONE, key)));
   * steps.await("wait", DONE, Duration.ofHours(1));
   * }</pre>
   *
   * @param signal the kind
   * @param key as for {@link WorkflowRun#signal}
   * @return the callback, which has no effect once the run has ended
   * @throws IllegalArgumentException if the key is invalid
   */
  Callback callback(Signal<Boolean> signal, String key);

  /**
   * Registers code that runs if a {@link WorkflowFailure} leaves {@code run}, or the run is cancelled. Compensations
   * run in reverse order. If one fails, the run is {@link WorkflowStatus#STUCK}, and tries it again when it is resumed.
   *
   * @param compensation has its effects in steps, as {@code run} does
   */
  void onFailure(Runnable compensation);

  /**
   * Registers a clean-up, which runs once after {@code run}, whether the run completes, fails or is cancelled.
   *
   * <pre>{@code
   * String server = steps.call("rent", key -> cloud.rent(key));
   * steps.onEnd(() -> steps.run("release", key -> cloud.release(key, server)));
   * }</pre>
   *
   * <p>Clean-ups and {@linkplain #onFailure compensations} run together in the reverse order of their registration,
   * and the run ends after them. Once one of them has reached an operation, a cancellation has no effect. If a clean-up
   * fails, the run is {@link WorkflowStatus#STUCK}, and tries it again when it is resumed; its outcome stays the same.
   * A run that a bug has made stuck runs its clean-ups only after it is resumed or cancelled.
   *
   * <p>To tolerate a failure, catch it within the clean-up. To release something before the end, add an ordinary step with
   * another name, set a local flag after it, and let the clean-up test that flag.
   *
   * @param cleanUp has its effects in steps, as {@code run} does, and registers no further code
   */
  void onEnd(Runnable cleanUp);

  /**
   * Guards code that a release has inserted. The answer for one name never changes within a run.
   *
   * @param name of the change, which may equal that of a step
   * @return false if the run had passed this point before the guard existed
   */
  boolean changed(String name);

  /**
   * Takes the place of an operation or a guard that a release has deleted. A run that waits in that operation continues
   * when it next wakes up.
   *
   * @param name of the operation or the change
   */
  void removed(String name);

  /** The body of a step without a result. */
  @FunctionalInterface
  interface VoidStep {
    /**
     * Makes one attempt.
     *
     * @param key as for {@link Step#run}
     * @throws Exception if the attempt fails
     */
    void run(String key) throws Exception;
  }

  /** The body of a unit without a result. */
  @FunctionalInterface
  interface VoidUnit {
    /**
     * Calls the entities.
     *
     * @throws Exception to roll the unit back
     */
    void run() throws Exception;
  }
}
