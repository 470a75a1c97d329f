package io.supervised;

/**
 * Why an instance of a child stops, as {@link ChildContext#stopReason()} reports it. A later release may add reasons, so give a
 * {@code switch} a default branch.
 *
 * <pre>{@code
 * @PreDestroy
 * void close() {
 *   if (self.stopReason().orElseThrow() == StopReason.TERMINATION) {
 *     broker.deleteSubscription();   // no successor will need it
 *   }
 *   broker.disconnect();
 * }
 * }</pre>
 */
public enum StopReason {
  /** Its node shuts down gracefully. The child continues on another node, if there is one. */
  SHUTDOWN,

  /** The child moves to another node, because of {@link Supervisor#move}, a drain or rebalancing. */
  MOVE,

  /**
   * A new instance replaces this one, although this one has not crashed: after {@link Supervisor#restartChild}, with its group, to
   * undo a call, or because an operator has replaced or restored its state.
   */
  RESTART,

  /** The child is passivated, and keeps its state until it is needed again. */
  PASSIVATION,

  /** The child is terminated, deleted or expired, together with its state. */
  TERMINATION,

  /** Its work loop has returned. The {@link Restart} policy determines whether it runs again. */
  COMPLETION,

  /** The child has crashed, or its state could not be restored. The {@link Restart} policy determines whether it runs again. */
  CRASH,

  /**
   * Its node has lost the quorum. Another node may start the child at any moment, so this instance must not change or release what
   * its successor would use.
   */
  QUORUM_LOSS
}
