package io.supervised;

import org.jspecify.annotations.Nullable;

/**
 * Implemented by a {@link Supervised} bean that saves and restores its state as a snapshot. The
 * state moves with the child, and survives failures according to {@link Supervised#durability()}.
 * For plain fields use {@link Keep} instead.
 *
 * <p>Until the child is terminated, each new instance receives the latest saved snapshot after
 * {@code @PostConstruct} and before its first call, timer or work loop. If {@code restore} throws,
 * the start fails as if {@code @PostConstruct} had thrown and counts towards the restart limit. The
 * snapshot is retained for the next attempt.
 *
 * <p>The supervisor invokes these methods one at a time between calls, but concurrently with a
 * {@link Run} method and {@link Concurrent} calls, so data shared with those needs synchronization.
 * Their duration counts towards the child's start and shutdown time.
 *
 * <p>The fields that {@link #snapshot} reads count as kept when the deployment checks for {@linkplain Keep changes of
 * other fields}.
 *
 * @param <S> the snapshot type; it is stored like a {@link Keep} field, in at most
 *     {@code supervised.state.max-size} bytes (default: 1 MiB)
 */
public interface Stateful<S> {

  /**
   * Returns the current state. This method must have no side effects, because the supervisor may
   * invoke it at any time between calls, regardless of the durability: by default after each call,
   * and up to twice for a handoff to shorten the downtime.
   *
   * <p>A call after which the snapshot contains an unsupported value fails. If the method throws or
   * the snapshot is too large, the failure is logged and
   * the child is not passivated, moved or explicitly restarted until a snapshot succeeds. After a
   * call with {@link Durability#EACH_CALL}, the child crashes instead and the caller gets
   * {@link OutcomeUnknownException}. An {@link Atomic} call is rolled back.
   *
   * <p>A call that leaves an unsupported value is rolled back if the node has a checkpoint from directly before it.
   * Otherwise it fails with {@link OutcomeUnknownException}, and with {@link Durability#HANDOFF} or
   * {@link Durability#EVERY} the value stays in the instance. A node shutdown or a group restart still saves an
   * oversized state of up to 256 MiB. The same rules apply to {@link Keep} fields.
   *
   * @return the snapshot, or null to let the next instance start without state
   */
  @Nullable
  S snapshot();

  /**
   * Replaces the state of this instance with a snapshot. A rollback also invokes this method, on
   * the running instance; if that does not reproduce the snapshot, the supervisor replaces the
   * instance, which keeps its fencing token. If the old instance is in use or holds a lock, the child restarts instead.
   *
   * @param state a copy of a value that {@link #snapshot} returned, possibly in an older version of
   *     the bean
   */
  void restore(S state);

  /**
   * Restores a versioned snapshot. The supervisor invokes this method, which by default delegates
   * to {@link #restore(Object)}; override it to migrate older states. It never receives a state of
   * a higher version: the child waits for a node that supports that version.
   *
   * @param state a copy of a value that {@link #snapshot} returned
   * @param version the {@link Supervised#stateVersion()} that wrote the snapshot, at most that of
   *     this bean
   */
  default void restore(S state, int version) {
    restore(state);
  }
}
