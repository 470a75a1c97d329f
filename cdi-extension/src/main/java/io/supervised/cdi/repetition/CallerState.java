package io.supervised.cdi.repetition;

import io.supervised.engine.child.commit.CallTransactions;
import io.supervised.engine.child.commit.Savepoint;
import io.supervised.engine.feature.unit.UnitLog;
import java.lang.reflect.Method;
import org.jspecify.annotations.Nullable;

/**
 * The kept state of a child that passes mutable arguments to the unit of an ordinary bean. They may be the child itself
 * or parts of its state, whose changes must not outlast a failed unit. Used in the child's turn.
 */
record CallerState(Method unit, @Nullable Savepoint savepoint) {

  /**
   * Takes a savepoint of the child whose call runs on this thread, if there is one.
   *
   * @param evenIfNotAtomic whether that includes a child which keeps its changes after an exception
   */
  static CallerState before(Method unit, boolean mutableArguments, boolean evenIfNotAtomic) {
    CallTransactions call = mutableArguments ? CallTransactions.current() : null;
    boolean needed = call != null && call.ownsState() && (evenIfNotAtomic || call.isAtomic());
    return new CallerState(unit, call != null && needed ? call.savepoint(true) : null);
  }

  /** Undoes what the failed unit has changed in that state. */
  void rollBack() {
    if (savepoint != null && savepoint.hasChanged()) {
      savepoint.rollBackInMethod(() -> RepetitionLog.LOG.callerNotReset(UnitLog.nameOf(unit)));
    }
  }
}
