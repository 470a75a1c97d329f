package io.supervised.engine.child.activation;

/** The reason why an activation ended. */
public enum ExitReason {

  /** A stop was requested. */
  ASKED,

  /** Its work loop returned. */
  NORMAL,

  /**
   * It was not created, through no fault of the child: for example, the node had no lease, no such bean or no thread.
   */
  NOT_TRIED,

  /** It has made way for an activation that reads the saved state, such as the successor of a deleted entity. Calls wait for that one. */
  RELOADED,

  /** Its instance could not be created, or its work loop threw. */
  CRASHED,

  /** A call ended it, so the caller may be at fault: the call threw, was stuck, or left a state that cannot be saved. */
  CRASHED_BY_CALL;

  /** Whether the instance was left in an unknown state. */
  public boolean isCrash() {
    return this == CRASHED || this == CRASHED_BY_CALL;
  }
}
