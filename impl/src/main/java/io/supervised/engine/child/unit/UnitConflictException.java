package io.supervised.engine.child.unit;

import io.supervised.NotExecutedException;
import io.supervised.engine.child.bean.ObservedInstance;
import io.supervised.engine.child.log.ChildLog;

/**
 * An attempt of a unit of work cannot commit, but a later one may. It passes through the application's methods, and
 * never reaches the caller of the unit.
 */
public final class UnitConflictException extends NotExecutedException
    implements ObservedInstance.Repetition {

  private static final long serialVersionUID = 1L;

  private final boolean beforeCall;

  public UnitConflictException(String message) {
    this(message, false);
  }

  private UnitConflictException(String message, boolean beforeCall) {
    super(message);
    this.beforeCall = beforeCall;
  }

  /** The conflict of a call that the mailbox of a locked entity has refused. */
  public static UnitConflictException held(String entity) {
    return new UnitConflictException(ChildLog.LOG.heldByUnit(entity), true);
  }

  /** Whether the call has not begun, so that the attempt has lost nothing yet. */
  public boolean isBeforeCall() {
    return beforeCall;
  }

  /** The conflict of an attempt that cannot continue for another reason than a lock. */
  public static UnitConflictException interrupted(String why) {
    return new UnitConflictException(ChildLog.LOG.attemptInterrupted(why));
  }

  /** Conflicts are frequent and expected. */
  @Override
  public synchronized Throwable fillInStackTrace() {
    return this;
  }
}
