package io.supervised.spi;

import io.supervised.Child;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;

/**
 * The local node, as seen by a library. Any thread may use it, with or without an activation. Outside a child, a method
 * that needs the cluster waits for the start of the node as a call does, and throws {@link io.supervised.NotExecutedException}
 * if the node does not run. Thread-safe.
 *
 * <p>Only Supervised implements this interface, and a release can add methods to it.
 */
public interface LibraryNode {

  /**
   * Returns the user, trace and propagated values that a call of this thread would carry.
   *
   * @param child the name of the child that the call would go to
   * @return the context, in a form to be stored
   */
  List<String> callContext(String child);

  /**
   * Returns the {@linkplain #callContext context} for a reliable message that a child is to send later on behalf of this
   * thread. If the receiver exists and keeps a state, the message will not create it again, as that of a {@link Relay}
   * does not. This method may wait for the node of the receiver.
   *
   * @param receiver need not exist
   * @return the context for {@link ChildActivation#sendReliably}, in a form to be stored
   * @throws io.supervised.NotExecutedException if that node does not answer in time
   */
  List<String> contextOfMessageTo(Child<?> receiver);

  /** {@return the highest format level that all members support} It never falls while the cluster runs. */
  int formatLevel();

  /**
   * Returns when a backup was last restored into this cluster. Any state may have gone back at that time.
   *
   * @return the time, never before that of the backup; empty if no backup was restored
   */
  Optional<Instant> lastRestore();

  /**
   * Identifies the {@link io.supervised.UnitOfWork} that this thread runs.
   *
   * @return at most 60 characters, the same in all its methods, participants and attempts; empty outside a unit
   */
  Optional<String> unitOfWork();

  /** {@return {@code supervised.call.deadline}} */
  Duration callDeadline();

  /** {@return {@code supervised.state.max-size}, or {@code supervised.call.max-bytes} if that is less} */
  int maxStateSize();

  /**
   * Returns how long an entity may be idle before it is deleted, with the configuration applied.
   *
   * @param entity an entity class
   * @return the time; empty if its entities do not expire
   * @throws IllegalArgumentException if the class is no entity type
   */
  Optional<Duration> expireAfter(Class<?> entity);

  /**
   * {@return the threads on which the stages of the application complete} A task may block, and has no unit of work,
   * transaction or user of the submitting thread. The executor never rejects or blocks, also without a running node.
   */
  Executor callbacks();

  /**
   * Does what a blocking call does before it is sent, for a request that the library passes to another thread. It asks the
   * guard of {@link ChildActivation#runGuarded}, and lets a {@link io.supervised.Pipelined} caller wait for its earlier
   * states. It neither joins nor fails a unit of work.
   *
   * @param what describes the request, such as "a request for 'mail/42'"
   * @throws IllegalStateException on an event loop
   * @throws io.supervised.NotExecutedException if this thread is interrupted
   */
  void beforeRequest(String what);

  /**
   * Reports, before a request is passed on, that the call on this thread may change something, as a call to an ordinary
   * child without an idempotency key does. A {@code @Retry} then cannot undo the attempt, and if the method ends with a
   * refusal, its caller gets an {@link io.supervised.OutcomeUnknownException}. Does nothing outside a call, and in a unit
   * of work.
   *
   * @return reports that the request had no effect. Any thread may run it, also twice.
   */
  Runnable recordEffect();
}
