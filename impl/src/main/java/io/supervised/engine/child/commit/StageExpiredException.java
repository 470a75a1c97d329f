package io.supervised.engine.child.commit;

import io.supervised.SupervisedException;

/** Tells a {@link CallCommit} that the stage of a call which may change the state is still pending at its deadline or time limit. */
public final class StageExpiredException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** The caller gets the cause. */
  public StageExpiredException(SupervisedException forCaller) {
    super(forCaller.getMessage(), forCaller, false, false);
  }
}
