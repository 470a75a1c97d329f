package io.supervised.cdi.hazard;

import java.lang.invoke.MethodHandles;
import org.jboss.logging.BasicLogger;
import org.jboss.logging.Logger;
import org.jboss.logging.annotations.Message;
import org.jboss.logging.annotations.MessageLogger;

/** Ids 108, 8600 to 8609, 8640 to 8649, 8734, 8752 and 8753. */
@MessageLogger(projectCode = "SUPV", length = 5)
interface HazardLog extends BasicLogger {

  HazardLog LOG =
      Logger.getMessageLogger(MethodHandles.lookup(), HazardLog.class, "io.supervised.cdi");

  @Message(
      id = 108,
      value =
          "%s uses %s on a stub, whose fields are null or 0, so the child is neither read nor changed."
              + " Access the child through a non-private method")
  String bypassed(String user, String member);

  @Message(
      id = 8600,
      value =
          "%s calls the @UnitOfWork method %s() on this, which begins no unit, so each of its calls commits alone."
              + " Annotate the calling method too, or move the unit to another bean")
  String calledOnThis(String caller, String unit);

  @Message(
      id = 8601,
      value =
          "%s calls the @UnitOfWork method %s() on this and catches its exception, so the changes of the failed"
              + " method would commit. Let the exception pass, or move that method to another bean")
  String caughtOnThis(String caller, String unit);

  @Message(
      id = 8602,
      value =
          "%s calls the @UnitOfWork method %s() through the bean's own proxy, for which the container may skip the"
              + " unit. Make that method and the types in its signature public")
  String calledThroughOwnProxy(String caller, String unit);

  @Message(
      id = 8603,
      value =
          "The @UnitOfWork method %s starts work on other threads with %s in %s, whose calls would commit apart from"
              + " the unit. Use a loop or a sequential stream, or do that work before or after the unit")
  String startsThreads(String unit, String operation, String place);

  @Message(
      id = 8604,
      value =
          "%s catches exceptions of %s where the node cannot roll the failed run back. Use an interceptor with"
              + " a binding and a @Priority above 202 instead, or let the exception pass")
  String caughtUnnoticed(String interceptor, String bean);

  @Message(
      id = 8605,
      value =
          "Cannot read %s (%s), so its code cannot be checked. Make its class file available as a resource, or"
              + " compile it for an earlier Java release. To run it unchecked, add @AcceptUnsafe(\"SUPV08605\") to its constructor")
  String unchecked(String type, String why);

  @Message(
      id = 8606,
      value =
          "%s calls the @UnitOfWork method %s() on this, which ignores its idempotency key, so a repetition runs again."
              + " Give the calling method a key, or move the unit to another bean")
  String keyOnThis(String caller, String unit);

  @Message(
      id = 8607,
      value =
          "The @IdempotencyKey of %s has no effect, because an ordinary bean stores keys only for its units of work."
              + " Add @UnitOfWork, or pass the key to a method that has one")
  String keyWithoutUnit(String method);

  @Message(
      id = 8608,
      value =
          "The asynchronous @UnitOfWork method %s can commit although its fallback has replaced it after a @Timeout."
              + " Limit it with @Deadline instead, or put @Asynchronous on a method of another bean that calls it")
  String commitsAfterTimeout(String unit);

  @Message(
      id = 8609,
      value =
          "The handler %s reaches %s, which begins a transaction with a %s from %s. An attempt that is cancelled or timed out could still commit it."
              + " Replace that lookup by a field with @Resource")
  String lookedUpTransaction(String handler, String place, String type, String origin);

  @Message(
      id = 8640,
      value =
          "%s changes the field %s, which is not kept, so a passivation, move or restart would reset it. %s."
              + " If it is derived, a cache or a service, declare it as 'transient %s', or with @Transient in Kotlin")
  String notKept(String method, String field, String remedy, String declaration);

  @Message(
      id = 8641,
      value =
          "The @ReadOnly method %s changes the kept field %s in %s, so a crash or the rollback of another call would undo that."
              + " Remove @ReadOnly. If the changed field is only a cache, make it transient and do not keep it")
  String changedByReadOnly(String method, String field, String place);

  @Message(
      id = 8642,
      value =
          "The @Run method %s changes the kept field %s and takes no checkpoint, so a crash would discard its progress."
              + " Call ChildContext.checkpoint() wherever the fields are consistent, or set durability = EVERY")
  String loopWithoutCheckpoint(String method, String field);

  @Message(
      id = 8734,
      value =
          "%s starts work on another thread with %s() outside a step, so each replay repeats its calls."
              + " Move it into a step, and wait for it there")
  String taskOutsideStep(String place, String operation);

  @Message(
      id = 8752,
      value =
          "%s has a step of a workflow in a finally block, in the close() of a resource or in a handler of errors (line %d),"
              + " which a cancellation would skip. Before the try, write steps.onEnd(() -> steps.run(...)) instead, or"
              + " steps.onFailure(...) if the step undoes others. Keep its name, so that the runs in progress continue."
              + " If a condition keeps the block from taking the step, accept this message with @AcceptUnsafe")
  String stepInCleanUp(String place, int line);

  @Message(
      id = 8753,
      value =
          "%s runs a step of a workflow in a catch block and then throws (line %d), which a cancellation would skip."
              + " Before the try, write steps.onFailure(() -> steps.run(...)) instead, and keep the step's name."
              + " If the step must not run after a cancellation, accept this message with @AcceptUnsafe")
  String undoInCatch(String place, int line);
}
