package io.supervised.cdi.hazard;

/** What a call to a child can do that the rollback of its caller does not undo, from the least to the most. */
public enum CallEffect {
  NONE,
  /** It takes a lock or a permit, which a repetition can take again. */
  COORDINATION,
  /** The child has no state, and its code may or may not change something outside the cluster. */
  UNKNOWN,
  /** It can change the state of a child. */
  CHANGE
}
