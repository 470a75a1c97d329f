package io.supervised.workflow;

import io.supervised.NotActiveException;

/** Refuses a request to a run that was never started, has ended or has expired. The request has had no effect. */
public final class RunNotActiveException extends NotActiveException {

  private static final long serialVersionUID = 1L;

  RunNotActiveException(String message) {
    super(message);
  }
}
