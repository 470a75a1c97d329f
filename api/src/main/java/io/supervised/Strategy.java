package io.supervised;

/**
 * Determines which other children of a {@link Supervised#group() group} restart when one fails.
 *
 * <p>A crash, a node failure, or a return of the work loop that leads to a restart triggers the
 * strategy. A move, an explicit termination or restart, or the exit of a {@link Restart#TEMPORARY}
 * child does not.
 */
public enum Strategy {

  /** Restarts only the failed child. The group still starts in order and is given up as a whole. */
  ONE_FOR_ONE,

  /** Stops all other children in reverse order, then starts the whole group in order. */
  ONE_FOR_ALL,

  /** Stops the children after the failed one in reverse order, then starts it and them in order. */
  REST_FOR_ONE
}
