package io.supervised.engine.child.commit;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import org.jspecify.annotations.Nullable;

/** The role of one call in a unit of work or in the check of unique values, as its {@link CallCommit} sees it. Used by the thread of the call. */
public interface UnitPart {

  /** Runs the method. Throws if the unit cannot commit, also if the method has returned. */
  @Nullable
  Object invoke(CallCommit.Invocation method)
      throws IllegalAccessException, InvocationTargetException;

  /** Throws if the call may not have a transaction. */
  void beginTransaction(boolean midCall);

  /** A transaction is about to commit after this method. Throws, and so prevents that, if the unit cannot commit with it. */
  default void prepareTransaction(@Nullable Method ended) {}

  /** The stage of an asynchronous method has completed normally. Throws if the call cannot commit. */
  default void stageCompleted() {}

  /** The call is rolled back, or its last write has begun. */
  default void ended() {}
}
