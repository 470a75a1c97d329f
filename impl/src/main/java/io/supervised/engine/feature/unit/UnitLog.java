package io.supervised.engine.feature.unit;

import io.supervised.IdempotencyConflictException;
import io.supervised.NoSuchChildException;
import io.supervised.NotExecutedException;
import io.supervised.OutcomeUnknownException;
import io.supervised.UnitAbortedException;
import io.supervised.engine.base.text.DurationText;
import io.supervised.engine.child.unit.UnitConflictException;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Collection;
import org.jboss.logging.BasicLogger;
import org.jboss.logging.Logger;
import org.jboss.logging.annotations.Cause;
import org.jboss.logging.annotations.FormatWith;
import org.jboss.logging.annotations.LogMessage;
import org.jboss.logging.annotations.Message;
import org.jboss.logging.annotations.MessageLogger;

/** Messages about units of work. {@code message-ranges.txt} lists the ids. */
@MessageLogger(projectCode = "SUPV", length = 5)
public interface UnitLog extends BasicLogger {

  UnitLog LOG =
      Logger.getMessageLogger(MethodHandles.lookup(), UnitLog.class, "io.supervised.call");

  @Message(
      id = 8202,
      value =
          "A unit of work did not commit in %d attempts within %s, and has had no effect. Repeat it, or raise its @Deadline. The last attempt ended with: %s")
  NotExecutedException timedOut(
      int attempts, @FormatWith(DurationText.class) Duration limit, String last);

  @Message(
      id = 8203,
      value =
          "A unit of work was rolled back, because one of its calls threw %s. Catching the exception does not undo that; check the condition before the call")
  IllegalStateException rolledBack(String type, @Cause Throwable cause);

  @Message(
      id = 8204,
      value =
          "A unit of work cannot include %s, which could not be rolled back. Do that before or after the unit, or use a reliable message or a durable event")
  IllegalStateException cannotInclude(String what);

  @Message(
      id = 8205,
      value =
          "Child '%s' cannot take part in a unit of work, because %s. Call it before or after the unit, or send it a reliable message")
  IllegalStateException cannotTakePart(String child, String why);

  @Message(
      id = 8206,
      value =
          "A unit of work has called more than %d entities, and is rolled back. Divide the work into smaller units")
  IllegalStateException tooManyEntities(int limit);

  @Message(
      id = 8207,
      value =
          "Entity '%s' has a transaction that cannot commit with its unit of work. Use @Transactional only on the method that begins the unit, in an entity with @TransactionalState")
  IllegalStateException foreignTransaction(String entity);

  @Message(
      id = 8209,
      value =
          "Units of work need a single owner for each entity, which supervised.partition=available does not guarantee. Remove that setting")
  String needsSingleOwner();

  @Message(
      id = 8210,
      value =
          "Entity '%s' has not confirmed the commit of a unit of work. The unit takes effect completely or not at all; read an entity to find out, or repeat it with the same @IdempotencyKey")
  OutcomeUnknownException undecided(String coordinator);

  @Message(
      id = 8211,
      value =
          "%s() of an entity has @UnitOfWork, but was called by the entity itself outside a unit. Annotate the method that was called from outside")
  IllegalStateException selfInvocation(String method);

  @Message(
      id = 8229,
      value = "A unit of work could not commit its transaction, and has had no effect: %s")
  NotExecutedException notCommitted(String why);

  @Message(
      id = 8240,
      value =
          "%d units of work have not ended, and involve %d entities, including '%s'. Repair the entities that cannot start; see 'supervised units' and 'supervised resolve-unit'")
  String inDoubt(long units, int entities, String names);

  @Message(
      id = 8241,
      value =
          "No unit of work with the id '%s' is open. It may have ended meanwhile; list the units again")
  IllegalArgumentException notOpen(String unit);

  @Message(
      id = 8242,
      value =
          "The nodes %s have not listed their units of work, so nothing was forced. Repeat the command when they answer or have left")
  NotExecutedException silentNodes(Collection<String> nodes);

  @Message(
      id = 8243,
      value =
          "Entity '%s' can still decide the unit of work %s, so nothing was forced. Wait for the unit's deadline, or restart that entity")
  NotExecutedException stillDeciding(String coordinator, String unit);

  @Message(
      id = 8244,
      value =
          "The record of entity '%s' gives the unit of work %s the other outcome, so nothing was forced. Choose %s")
  NotExecutedException decidedOtherwise(String coordinator, String unit, String outcome);

  @Message(
      id = 8245,
      value =
          "The decision of entity '%s' cannot be read (%s), so nothing was forced. Remove the cause, or add --unverified at the risk that the unit takes effect only in part")
  NotExecutedException decisionUnreadable(String coordinator, String why);

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 8246,
      value =
          "An operator is forcing the %s of the unit of work %s at the entities %s. The record of its coordinator %s")
  void forcing(String outcome, String unit, Collection<String> entities, String coordinator);

  @Message(
      id = 8247,
      value =
          "Entity '%s' has not confirmed its part in the end of a unit of work: %s. Repeat the command")
  OutcomeUnknownException endUnconfirmed(String entity, String why);

  @Message(
      id = 8248,
      value =
          "The state of entity '%s' was not replaced, because it is in a unit of work that has not ended. See 'supervised units' and 'supervised resolve-unit'")
  NotExecutedException stateInUnit(String entity);

  @Message(id = 8249, value = "%s.%s() cannot have @UnitOfWork, because %s")
  String misplaced(String bean, String method, String why);

  @Message(
      id = 8250,
      value =
          "%s.%s() uses read or ifExists for an entity of type '%s' that cannot join its unit of work, because %s. The answer takes no lock, and misses the changes of the unit. Look the entity up before the unit, or pass its values as arguments")
  String unlockedLookup(String bean, String method, String type, String why);

  @Message(
      id = 8251,
      value =
          "The unit of work of %s.%s() queries the entities '%s*' after it has changed one of them, and the query misses that change. Query before the first change, and keep a total that must hold in an entity")
  String queryAfterChange(String bean, String method, String prefix);

  @Message(
      id = 8252,
      value =
          "The unit of work of %s.%s() is rolled back, because some of its calls with one idempotency key have run, while others were skipped as repetitions. Put @IdempotencyKey on a parameter of that method, and do not pass the key on")
  IdempotencyConflictException keyInPart(String bean, String method);

  @Message(
      id = 8253,
      value =
          "The unit of work of %s.%s() makes changes, although one of its keyed calls was skipped as a repetition. Put @IdempotencyKey on a parameter of that method instead, or run one unit for each key")
  String replayBesideChanges(String bean, String method);

  @Message(
      id = 8254,
      value =
          "The unit of work that has fired the @Durable event %s has called no entity, so there is no state to commit it with. Call an entity in the unit")
  IllegalStateException eventWithoutEntity(String type);

  @Message(
      id = 8255,
      value =
          "Entity '%s' has deleted itself in this unit of work, and takes no further call. Make the deletion its last call, or check with ifExists")
  NoSuchChildException deletedInUnit(String entity);

  @Message(
      id = 8256,
      value =
          "Entity '%s' calls its own stub with an idempotency key, which it cannot check, so the unit of work is rolled back. Put @IdempotencyKey on the method that begins the unit, and do not pass the key on")
  IllegalStateException keyOnOwnStub(String entity);

  @Message(
      id = 8257,
      value =
          "%s has repeat = false, but runs in a participant of a unit of work that may be repeated, so that unit is rolled back."
              + " Set repeat = false on the method that begins the unit")
  IllegalStateException onceInRepeatedUnit(String method);

  @Message(
      id = 8610,
      value =
          "%s was rolled back and has changed no entity. It cannot run again, because %s. After a deadlock, call the entities of all"
              + " units in the same order; after a long wait, raise the @Deadline. The attempt ended with: %s")
  UnitAbortedException aborted(String method, String obstacle, String failure);

  /** A conflict is an internal exception, so only its text reaches the caller. */
  static UnitAbortedException aborted(Method method, String obstacle, Throwable failure) {
    boolean conflict = failure instanceof UnitConflictException;
    UnitAbortedException aborted = LOG.aborted(
        nameOf(method),
        obstacle,
        conflict ? String.valueOf(failure.getMessage()) : failure.toString());
    if (!conflict) {
      aborted.initCause(failure);
    }
    return aborted;
  }

  static String nameOf(Method method) {
    return method.getDeclaringClass().getName() + "." + method.getName() + "()";
  }

  @Message(id = Message.NONE, value = "%s has repeat = false. Repeat the call with new arguments")
  String declaredOnce(String method);

  @Message(
      id = Message.NONE,
      value =
          "its caller's transaction would keep the rows of both attempts. Repeat the whole transaction, or give a unit that"
              + " needs no rows the transaction type NOT_SUPPORTED")
  String inTransaction();

  @Message(
      id = Message.NONE,
      value =
          "it has committed a JTA transaction, whose rows remain. Write rows before or after the unit, and give a method that"
              + " only reads the transaction type SUPPORTS")
  String committedTransaction();

  @Message(
      id = Message.NONE,
      value =
          "its parameter %s is not a value: it has %s. Pass only values, or repeat the call with new arguments")
  String notValue(String parameter, String part);

  @Message(
      id = Message.NONE,
      value =
          "its parameter %s has changed. Return a result instead of changing the argument, or set @UnitOfWork(repeat = false)")
  String changedArgument(String parameter);

  @Message(
      id = Message.NONE,
      value =
          "its parameter %s has changed. Change a copy, or put the retry or fallback on a caller that creates the argument")
  String changedBeforeRetry(String parameter);
}
