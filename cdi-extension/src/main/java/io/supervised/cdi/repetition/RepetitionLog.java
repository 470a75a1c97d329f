package io.supervised.cdi.repetition;

import io.supervised.NotExecutedException;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Method;
import org.jboss.logging.BasicLogger;
import org.jboss.logging.Logger;
import org.jboss.logging.annotations.Cause;
import org.jboss.logging.annotations.Message;
import org.jboss.logging.annotations.MessageLogger;
import org.jspecify.annotations.Nullable;

/** Ids 8610 to 8639. */
@MessageLogger(projectCode = "SUPV", length = 5)
interface RepetitionLog extends BasicLogger {

  RepetitionLog LOG =
      Logger.getMessageLogger(MethodHandles.lookup(), RepetitionLog.class, "io.supervised.cdi");

  /** A method that accepts this message says that the code which the node cannot follow only reads. */
  String INPUT_EXPOSED = "SUPV08620";

  static String nameOf(Method method) {
    return method.getDeclaringClass().getName() + "." + method.getName() + "()";
  }

  @Message(
      id = 8610,
      value =
          "%s was rolled back and cannot run again, because the %s in its arguments cannot be reset. Pass a list"
              + " or another value that the method can read twice")
  NotExecutedException argumentConsumed(String method, String type);

  @Message(
      id = 8611,
      value =
          "%s runs again with a changed %s in its arguments, which other threads may use, or which the node"
              + " cannot reset. Pass values and return the result, or add @AcceptUnsafe(\"SUPV08611\") if a second change is harmless")
  String sharedArgumentChanged(String method, String type);

  @Message(
      id = 8612,
      value =
          "An interceptor continues after an attempt of %s whose changes cannot be rolled back alone, so the whole call"
              + " is rolled back. Put @Retry or @Fallback on the method that begins the unit of work, or on the caller")
  IllegalStateException notUndone(String method, @Cause @Nullable Throwable cause);

  @Message(
      id = 8613,
      value =
          "An interceptor continues after a failed attempt of %s in the same transaction, which retains the rows of that"
              + " attempt. Put @Retry or @Fallback on the caller of the @Transactional method")
  String rowsRemain(String method);

  @Message(
      id = 8614,
      value = "%s has exceeded its @Timeout, and is rolled back. Raise the limit, or do less in it")
  IllegalStateException timedOut(String method);

  @Message(
      id = 8615,
      value =
          "%s has returned a future that is not complete, but its unit of work ends with the method. Do all work in the"
              + " method, and return a completed future")
  String incompleteResult(String method);

  @Message(
      id = 8616,
      value =
          "An interceptor continues after a failed attempt of %s that has changed another child without an idempotency key,"
              + " so the changes of that attempt remain. Add @UnitOfWork to undo all of them, or @AcceptUnsafe if the method expects them")
  String changesKept(String method);

  @Message(
      id = 8617,
      value =
          "An interceptor continues after a failed attempt of %s, whose changes to its own state are undone."
              + " Catch the exception in the method to keep them, or add @AcceptUnsafe if that is intended")
  String changesUndone(String method);

  @Message(
      id = 8618,
      value =
          "%s has returned after its @Timeout, and its fallback has made changes too, so both are rolled back."
              + " Let the InterruptedException pass, or restore the interrupt flag")
  IllegalStateException interruptCaught(String method);

  @Message(
      id = 8619,
      value =
          "%s was rolled back and cannot run again, because its arguments have reached code that the node cannot follow,"
              + " and it cannot undo a change to %s in them. Pass that code only what it needs, or add"
              + " @AcceptUnsafe(\"SUPV08620\") if it only reads")
  NotExecutedException exposedArgumentChanged(String method, String what);

  @Message(
      id = 8620,
      value =
          "%s runs again after it has passed its arguments to code that the node cannot follow, which may have consumed"
              + " the %s in them. Pass that code only what it needs, or add"
              + " @AcceptUnsafe(\"SUPV08620\") if it only reads")
  String inputExposed(String method, String type);

  @Message(
      id = 8621,
      value =
          "%s runs again, and the node has undone a change to the %s in its arguments, because it reaches code that the"
              + " node cannot follow. If that code only reads and other threads make such changes, add"
              + " @AcceptUnsafe(\"SUPV08620\")")
  String exposedArgumentReset(String method, String type);

  @Message(
      id = 8622,
      value =
          "%s passes more than %d objects to code that the node cannot follow. Each call must read them all,"
              + " and fails after a conflict if one has changed. Pass that code only what it needs, or add"
              + " @AcceptUnsafe(\"SUPV08620\") if it only reads")
  String exposesTooMuch(String method, int limit);

  @Message(
      id = 8623,
      value =
          "%s runs again after it has used the %s in its arguments, whose changes the node can neither check nor"
              + " undo. Use it before or after the unit, or add @AcceptUnsafe(\"SUPV08623\") if a second use is harmless")
  String argumentUnchecked(String method, String type);
}
