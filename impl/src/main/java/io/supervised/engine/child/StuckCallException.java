package io.supervised.engine.child;

import io.supervised.engine.base.text.Durations;
import java.time.Duration;

/** Reports that a child was replaced because of a stuck call; its cause shows the stack trace of the call. */
public final class StuckCallException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  public StuckCallException(Duration time, Throwable stack) {
    super("a call was stuck for " + Durations.format(time), stack);
  }
}
