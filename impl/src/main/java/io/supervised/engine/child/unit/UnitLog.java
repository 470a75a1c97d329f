package io.supervised.engine.child.unit;

import io.supervised.NotExecutedException;
import io.supervised.OutcomeUnknownException;
import io.supervised.engine.base.text.DurationText;
import java.lang.invoke.MethodHandles;
import java.time.Duration;
import org.jboss.logging.BasicLogger;
import org.jboss.logging.Logger;
import org.jboss.logging.annotations.Cause;
import org.jboss.logging.annotations.FormatWith;
import org.jboss.logging.annotations.Message;
import org.jboss.logging.annotations.MessageLogger;

/** Messages about units of work. {@code message-ranges.txt} lists the ids. */
@MessageLogger(projectCode = "SUPV", length = 5)
public interface UnitLog extends BasicLogger {

  UnitLog LOG =
      Logger.getMessageLogger(MethodHandles.lookup(), UnitLog.class, "io.supervised.call");

  @Message(
      id = 8200,
      value =
          "Another unit of work holds entity '%s'. This unit is rolled back and repeated; do not catch this exception")
  String held(String entity);

  @Message(
      id = 8201,
      value =
          "This attempt of a unit of work cannot continue: %s. The unit is rolled back and repeated; do not catch this exception")
  String interrupted(String why);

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
      id = 8208,
      value =
          "Units of work need format level %d, but the cluster is at level %d. Finish the rolling upgrade, and remove supervised.cluster.format-level")
  NotExecutedException needsLevel(int needed, int level);

  @Message(
      id = 8209,
      value =
          "Units of work need a single owner for each entity, which supervised.partition=available does not guarantee. Remove that setting")
  String needsSingleOwner();

  @Message(
      id = 8210,
      value =
          "Entity '%s' has not confirmed the commit of a unit of work. The unit takes effect completely or not at all; read an entity to find out, or use an idempotency key in one of its calls")
  OutcomeUnknownException undecided(String coordinator);

  @Message(
      id = 8211,
      value =
          "%s() of an entity has @UnitOfWork, but was called by the entity itself outside a unit. Annotate the method that was called from outside")
  IllegalStateException selfInvocation(String method);
}
