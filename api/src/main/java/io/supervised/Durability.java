package io.supervised;

/**
 * Controls when the state of a child ({@link Keep} or {@link Stateful}) is replicated, so that the
 * next instance can restore it.
 *
 * <p>With every durability, the state is replicated on a graceful stop: before passivation, a move,
 * an explicit or group restart, and when the work loop returns. If the child crashes but its node
 * survives, it resumes from the last answered call, unless
 * {@code supervised.bean.<name>.checkpoints} is false. Replicated state survives a restart of the whole
 * cluster, unless {@code supervised.store.type} is {@code memory}.
 *
 * <p>Disabling checkpoints saves time and memory for a large state, but a crash then reverts to the last save, and an
 * unsupported value is found only at the next save. {@link #EACH_CALL}, {@link Atomic} and transactions still take
 * their snapshots. An unchanged state is not written.
 *
 * <p>If a method returns a {@code CompletionStage}, the reply waits for the stage and for a checkpoint between two
 * calls. A graceful stop waits for the stage for up to {@link Supervised#shutdownTimeout()}, after which the caller
 * gets an {@link OutcomeUnknownException}.
 */
public enum Durability {
  /**
   * Replicates only on a graceful stop or after a crash of the child. A node failure loses all
   * changes since then, including those of calls that were answered.
   */
  HANDOFF,

  /**
   * Also replicates after each call, timer and message, before the reply is sent. An acknowledged
   * change therefore survives a node failure, provided that there is another node or a store. This is the default.
   *
   * <p>A call that changes the state waits for the slowest replica and for the store, and fails if
   * the state exceeds {@code supervised.state.max-size}. While a node is joining, replies wait until it is part of the data grid. A call that
   * terminates its own child is answered once the termination is replicated.
   */
  EACH_CALL,

  /**
   * Also replicates periodically between calls, every {@link Supervised#saveEvery()}. A node
   * failure loses the changes since the last save.
   */
  EVERY,

  /**
   * The value of {@code supervised.defaults.durability}, or {@link #EACH_CALL} without that key. A
   * bean that names no durability has this one.
   */
  AS_CONFIGURED
}
