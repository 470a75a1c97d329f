package io.supervised.engine.child.unit;

import io.supervised.NotExecutedException;
import io.supervised.engine.child.bean.ObservedInstance;

/** An attempt of a unit of work cannot commit, but a later one may. It passes through the application's methods, and never reaches the caller of the unit. */
public final class UnitConflictException extends NotExecutedException
    implements ObservedInstance.Repetition {

  private static final long serialVersionUID = 1L;

  public UnitConflictException(String message) {
    super(message);
  }

  /** Conflicts are frequent and expected. */
  @Override
  public synchronized Throwable fillInStackTrace() {
    return this;
  }
}
