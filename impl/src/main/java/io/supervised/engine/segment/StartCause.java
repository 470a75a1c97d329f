package io.supervised.engine.segment;

import io.supervised.engine.registry.history.OperationIds;
import java.util.UUID;

/** The reason why a child is starting, which determines what follows if the start fails. */
public enum StartCause {
  /** A call has created it. */
  FIRST_CALL,
  /** It was passivated. */
  WAKE,
  OTHER;

  public static StartCause of(UUID operation) {
    return OperationIds.isFirstCall(operation) ? FIRST_CALL : OTHER;
  }
}
