package io.supervised.engine.registry.history;

/**
 * What the holder knows about the life of an entity, apart from its supervision. Other children also have a state and terminations.
 *
 * @param hasState whether a strict database store has acknowledged a state of the child, so that a missing row is a loss
 * @param terminations those of the earlier children of its name
 * @param usedUntil a time after which a running entity that expires has not been used, in epoch milliseconds; otherwise {@link #UNTRACKED}
 */
public record EntityFacts(boolean hasState, RecentTerminations terminations, long usedUntil) {

  /** The value of {@link #usedUntil} if the child may have been used at any time. */
  public static final long UNTRACKED = Long.MAX_VALUE;

  /** The value of {@link #usedUntil} for an entity that has expired, and runs only to announce that. */
  public static final long EXPIRED = 0;

  public static final EntityFacts NONE = inactive(false, RecentTerminations.NONE);

  /** The facts of a child that does not run, and so has no uses to track. */
  public static EntityFacts inactive(boolean hasState, RecentTerminations terminations) {
    return new EntityFacts(hasState, terminations, UNTRACKED);
  }
}
