package io.supervised;

/**
 * The lifecycle state of a child. Passivated children have none; see
 * {@link Supervisor#isPassivated}.
 */
public enum ChildState {

  /** The child's start was requested, and its first instance is being created. */
  STARTING,

  /** The child is running and accepts calls. */
  ACTIVE,

  /** The child crashed or its work loop returned, and it is waiting to be restarted. */
  RESTARTING,

  /**
   * The child is not running: the responsible node has not started it yet, or is not allowed to run
   * it.
   */
  MOVING,

  /**
   * The child exceeded its restart limit. It does not run until {@link Supervisor#restartChild} is
   * called or a node joins.
   */
  GIVEN_UP
}
