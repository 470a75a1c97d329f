package io.supervised.engine.child.ledger;

import io.supervised.NoSuchChildException;
import io.supervised.OutcomeUnknownException;
import io.supervised.SupervisedException;
import java.lang.invoke.MethodHandles;
import org.jboss.logging.BasicLogger;
import org.jboss.logging.Logger;
import org.jboss.logging.annotations.Cause;
import org.jboss.logging.annotations.LogMessage;
import org.jboss.logging.annotations.Message;
import org.jboss.logging.annotations.MessageLogger;

/** Ids 4300 to 4399. */
@MessageLogger(projectCode = "SUPV", length = 5)
public interface DeliveryLog extends BasicLogger {

  DeliveryLog LOG =
      Logger.getMessageLogger(MethodHandles.lookup(), DeliveryLog.class, "io.supervised.child");

  @Message(
      id = 4300,
      value = "Child '%s' has terminated itself and takes no calls, but %d of its messages are not"
          + " delivered yet. See the child's page for the cause")
  NoSuchChildException terminating(String child, int messages);

  @Message(
      id = 4301,
      value =
          "A reliable message cannot be sent to child '%s', because it does not exist and its name"
              + " does not match @Supervised(names) of its bean. Correct the name")
  IllegalArgumentException impossibleReceiver(String receiver);

  @Message(
      id = 4302,
      value =
          "%d reliable messages were dropped, because their receiver does not exist and the outbox"
              + " is full for it, most recently of child '%s'. Stop sending to that receiver, or declare"
              + " an @Undeliverable method")
  String overflowDropped(long count, String child);

  @Message(
      id = 4303,
      value = "%d reliable messages of everyNode children, for example of '%s', are not delivered"
          + " because their node has left. Start a node of that name, or check the state of the"
          + " receivers")
  String stranded(long count, String child);

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 4304,
      value = "Delivery '%s' (%s) of child '%s' has failed %d times, and is passed to its"
          + " @Undeliverable method. See the cause below")
  void undeliverable(String id, String type, String child, int attempts, @Cause Throwable cause);

  @Message(id = 4305, value = "The last recorded failure of this delivery was: %s")
  SupervisedException recordedFailure(String failure);

  @Message(
      id = 4306,
      value = "An attempt to deliver a message may have been applied, although it has failed. The"
          + " sender repeats it")
  OutcomeUnknownException mayBeApplied(@Cause Throwable cause);

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 4307,
      value = "The @Undeliverable method of child '%s' has changed its state, so its termination is"
          + " cancelled. To terminate nevertheless, call terminateChild in that method")
  void terminationCancelled(String child);

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 4308,
      value = "The state of terminated child '%s' cannot be read, so any messages in its outbox are"
          + " dropped uncounted. Check the state of its receivers")
  void outboxUnknown(String child, @Cause Throwable cause);

  @Message(
      id = 4309,
      value =
          "The page with the reminders and messages of child '%s' is missing, so the child cannot"
              + " start from this backup. Repeat the backup, and check whether the store has lost entries")
  String pageNotSaved(String child);

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 4310,
      value =
          "Child '%s' was terminated with pending reminders, which are deleted with it. If that is intended, cancel"
              + " them first, or let the child terminate itself")
  void remindersDeleted(String child);
}
