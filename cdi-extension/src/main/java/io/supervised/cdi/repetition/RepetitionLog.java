package io.supervised.cdi.repetition;

import io.supervised.SupervisedException;
import java.lang.invoke.MethodHandles;
import org.jboss.logging.BasicLogger;
import org.jboss.logging.Logger;
import org.jboss.logging.annotations.Cause;
import org.jboss.logging.annotations.Message;
import org.jboss.logging.annotations.MessageLogger;
import org.jspecify.annotations.Nullable;

/** Ids 8611 to 8639. */
@MessageLogger(projectCode = "SUPV", length = 5)
interface RepetitionLog extends BasicLogger {

  RepetitionLog LOG =
      Logger.getMessageLogger(MethodHandles.lookup(), RepetitionLog.class, "io.supervised.cdi");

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
          "An interceptor continues after a failed attempt of %s that has changed its own state and made a call without an idempotency key,"
              + " so the call fails, and only its own state is rolled back. Add @ReadOnly to the called method if it changes nothing, give that call a key, or add @UnitOfWork")
  String changesKept(String method);

  @Message(
      id = 8618,
      value =
          "%s has returned after its @Timeout, and its fallback has made changes too, so both are rolled back."
              + " Let the InterruptedException pass, or restore the interrupt flag")
  IllegalStateException interruptCaught(String method);

  @Message(
      id = 8624,
      value =
          "%s has failed after it had changed the state of the calling child, which cannot continue from its earlier state: it cannot be"
              + " rolled back in place, or it has since changed an object that the rollback has replaced. Let the unit return a result, or put"
              + " @UnitOfWork on the child's method")
  SupervisedException callerNotReset(String method);

  @Message(
      id = 8625,
      value =
          "An interceptor continues after a failed attempt of %s, but the whole call is rolled back, because %s")
  IllegalStateException notRepeatable(String method, String obstacle, @Cause Throwable cause);

  @Message(id = Message.NONE, value = "an interceptor has rejected its result")
  String resultRejected();
}
