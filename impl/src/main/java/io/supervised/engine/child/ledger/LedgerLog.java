package io.supervised.engine.child.ledger;

import io.supervised.IdempotencyConflictException;
import io.supervised.NoSuchChildException;
import io.supervised.NotExecutedException;
import io.supervised.OutboxFullException;
import io.supervised.OutcomeUnknownException;
import io.supervised.SupervisedException;
import io.supervised.engine.base.failure.FailureReason;
import io.supervised.engine.base.text.DurationText;
import io.supervised.engine.base.text.Escapes;
import java.lang.invoke.MethodHandles;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import org.jboss.logging.BasicLogger;
import org.jboss.logging.Logger;
import org.jboss.logging.annotations.Cause;
import org.jboss.logging.annotations.FormatWith;
import org.jboss.logging.annotations.LogMessage;
import org.jboss.logging.annotations.Message;
import org.jboss.logging.annotations.MessageLogger;

/** Messages about reminders, reliable messages and idempotency keys. {@code message-ranges.txt} lists the ids. */
@MessageLogger(projectCode = "SUPV", length = 5)
public interface LedgerLog extends BasicLogger {
  LedgerLog LOG =
      Logger.getMessageLogger(MethodHandles.lookup(), LedgerLog.class, "io.supervised.child");

  @Message(
      id = 193,
      value = "%s has no unique most specific @Receive method for a %s; the message was not sent."
          + " Its @Receive methods accept: %s")
  IllegalArgumentException noReceiver(String type, String message, List<Class<?>> taken);

  @Message(id = 194, value = "A message must not be null")
  IllegalArgumentException noMessage();

  @Message(id = 3500, value = "%s must not be null or blank, or longer than %d characters")
  IllegalArgumentException invalidName(String what, int limit);

  @Message(
      id = 3501,
      value =
          "Reminder '%s' has the time %s. Use a time that is at most 1,000 years ahead, or a period "
              + "of 1 ms to 1,000 years")
  IllegalArgumentException invalidTime(String name, String value);

  @Message(
      id = 7420,
      value =
          "A reminder cannot repeat by '%s' in the time zone %s: %s. Use a cron expression of five"
              + " fields, such as 0 3 * * *, and a zone")
  IllegalArgumentException invalidCron(String expression, String zone, String reason);

  @Message(
      id = 7421,
      value = "This node cannot evaluate the cron expression '%s' of a reminder. Add"
          + " com.cronutils:cron-utils to the application")
  SupervisedException noCronLibrary(String expression);

  @Message(
      id = 7423,
      value = "Reminder '%s' has the first time %s. Use a time from 1970 to 1,000 years ahead")
  IllegalArgumentException invalidFirstTime(String name, String value);

  @Message(
      id = 3502,
      value =
          "A reliable message cannot be sent to %s. Pass a Child from Supervisor.child, without an "
              + "idempotency key")
  IllegalArgumentException invalidReceiver(String receiver);

  @Message(
      id = 3503,
      value =
          "The outbox of child '%s' is full for receiver '%s' (%d messages). Retry later, resolve its parked messages, "
              + "or raise @DeliveryPolicy(outboxCapacity)")
  OutboxFullException outboxFull(String child, String receiver, int messages);

  @Message(
      id = 3504,
      value =
          "The pending reminders and messages of child '%s' would exceed %d bytes. Use fewer or "
              + "smaller ones, or raise supervised.state.max-size")
  OutboxFullException tooLarge(String child, int limit);

  @Message(
      id = 3506,
      value =
          "Child '%s' cannot use reminders, reliable messages or idempotency keys, because it retains"
              + " a state that its bean no longer has. Terminate the child to delete that state")
  NotExecutedException foreignState(String child);

  @Message(
      id = 3507,
      value =
          "Child '%s' has seen this idempotency key with another method or other arguments; the call "
              + "did not run. Use a new key only for a new request")
  IdempotencyConflictException conflict(String child);

  @Message(
      id = 3508,
      value =
          "An earlier call to child '%s' with this idempotency key committed a transaction, but did "
              + "not complete. It is not repeated. Read the child's state to learn the outcome")
  OutcomeUnknownException unfinished(String child);

  @Message(
      id = 3509,
      value =
          "An earlier call to child '%s' with this idempotency key has completed, but its outcome "
              + "cannot be returned: %s. Read the child's state instead")
  SupervisedException noResult(String child, String cause);

  @Message(
      id = 3510,
      value = "This exception is the stored outcome of a call with the same idempotency key, which "
          + "completed at %s. Use a new key to run the call again")
  SupervisedException replayed(Instant completed);

  @Message(
      id = 3511,
      value =
          "A keyed call to child '%s' may have run, and its retry has failed. Repeat it with the same"
              + " idempotency key")
  OutcomeUnknownException retryFailed(String child, @Cause Throwable cause);

  @Message(
      id = 3512,
      value =
          "Child '%s' no longer knows whether it has applied a message that was sent at %s. Check its"
              + " state, then retry or discard the parked message")
  SupervisedException senderForgotten(String child, Instant sent);

  @Message(
      id = 3513,
      value =
          "A stored %s does not fit this release: %s. Add @FormerNames, or deploy a release that can "
              + "read it")
  String unreadableValue(String type, String cause);

  @Message(
      id = 3514,
      value =
          "The reminders, messages and idempotency keys in the child's state cannot be read (%s). Deploy the release"
              + " that wrote them. Restore a backup only as a last resort, because it undoes the later changes of all"
              + " children in it")
  String unreadableLedger(String cause);

  @Message(
      id = 3515,
      value =
          "A reference to child '%s' with an idempotency key cannot be serialized. Pass the key "
              + "separately")
  String keyedReference(String child);

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 3516,
      value =
          "Delivery '%s' (%s) of child '%s' failed, and is retried with backoff. Correct the cause "
              + "below")
  void deliveryFailed(
      @FormatWith(Escapes.Name.class) String id, String type, String child, @Cause Throwable cause);

  @LogMessage(level = Logger.Level.INFO)
  @Message(
      id = 3526,
      value =
          "Delivery '%s' (%s) of child '%s' is not confirmed yet, because its receiver is slow, overloaded or unavailable (%s)."
              + " The node repeats it without using up an attempt, so no action is needed")
  void deliveryPostponed(String label, String type, String child, String cause);

  @LogMessage(level = Logger.Level.ERROR)
  @Message(
      id = 3517,
      value =
          "Delivery '%s' (%s) of child '%s' is parked after %d attempts. Correct the cause below, then retry it on"
              + " the child's page. Discard it only if it may be lost")
  void parked(
      @FormatWith(Escapes.Name.class) String id,
      String type,
      String child,
      int attempts,
      @Cause Throwable cause);

  @Message(
      id = 3518,
      value =
          "%d reminders or messages are parked, for example in child '%s'. Correct the cause, and retry "
              + "them on the child's page")
  String parkedProblem(long count, String child);

  @Message(
      id = 3519,
      value =
          "%d reliable messages or durable events may not have been delivered, because their sender was terminated, "
              + "most recently child '%s'. Check the state of their receivers and observers")
  String messagesDropped(long count, String child);

  @Message(
      id = 3520,
      value =
          "The outcomes of %d keyed calls were evicted before the end of their retention, most recently by child"
              + " '%s'. A repetition of such a call does not run, but gets no result. Raise @DeliveryPolicy(maxKeyBytes)")
  String keysEvicted(long count, String child);

  @Message(
      id = 3521,
      value =
          "%d pages of idempotency keys or message receipts are missing, most recently of child '%s',"
              + " so duplicates of keyed calls may run again. Check whether the store has lost entries, or"
              + " an earlier release has moved or restored the child during a unit of work")
  String pagesLost(long count, String child);

  @Message(
      id = 3522,
      value =
          "The call did not run, because the receipts of child '%s' cannot be read. Check the store, "
              + "and repeat the call")
  NotExecutedException pagesUnreadable(String child, @Cause Throwable cause);

  @Message(
      id = 3523,
      value =
          "Reminders or messages are delayed after %d further attempts, most recently of child '%s'. They are"
              + " retried until the receiver is available and has capacity. See the child's page for the cause")
  String delayed(long count, String child);

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 3524,
      value =
          "Children of bean '%1$s' expire after %2$s, but not within %3$s of a call with an idempotency key, because they must"
              + " retain that key. If they must expire on time, add @DeliveryPolicy(keyRetention = \"%2$s\")")
  void keysPostponeExpiry(
      String bean,
      @FormatWith(DurationText.class) Duration expireAfter,
      @FormatWith(DurationText.class) Duration keyRetention);

  @Message(
      id = 3525,
      value =
          "Child '%s' cannot change reminders or send reliably in a @Concurrent call that is @Atomic or"
              + " transactional, because a rollback would undo other calls. Remove @Concurrent")
  SupervisedException concurrentRollback(String child);

  @Message(
      id = 4300,
      value = "Child '%s' has ended and takes no calls, but %d of its messages are not"
          + " delivered yet. See the child's page for the cause. In an observer of EntityEnded,"
          + " use Entities.lastState")
  NoSuchChildException terminatingUnmarked(String child, int messages);

  default NoSuchChildException terminating(String child, int messages) {
    return FailureReason.TERMINATING.attachTo(terminatingUnmarked(child, messages));
  }

  @Message(
      id = 4330,
      value = "This thread does not run a @Durable observer of %s. Call Entities.lastState in"
          + " that observer, with the event that it has received")
  IllegalStateException notObserving(Object event);

  @Message(
      id = 4331,
      value =
          "The last state of entity '%s' is gone, because a successor replaced it while its undelivered events"
              + " exceeded the size limit of a state, or on a node of an earlier release. Handle this exception in the observer, or"
              + " discard the event if it may be lost")
  IllegalStateException lastStateReplaced(String child);

  @Message(
      id = 4301,
      value =
          "A reliable message cannot be sent to child '%s', because it does not exist and its name"
              + " does not match @Supervised(names) of its bean. Correct the name")
  IllegalArgumentException impossibleReceiver(String receiver);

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
  SupervisedException recordedFailureUnmarked(String failure);

  default SupervisedException recordedFailure(String failure) {
    return FailureReason.RECORDED.attachTo(recordedFailureUnmarked(failure));
  }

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
          "The page with the older reminders and messages of child '%s' is missing, so the child cannot start, and a"
              + " restore brings back only the recent ones. Check whether the store has lost entries. An earlier backup may"
              + " have the page, but its restore undoes the later changes of all children in it")
  String backlogLost(String child);

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 4310,
      value =
          "Child '%s' was terminated with pending reminders, which are deleted with it. If that is intended, cancel"
              + " them first, or let the child terminate itself")
  void remindersDeleted(String child);

  @Message(
      id = 4311,
      value =
          "The open unit of work of entity '%s' lacks pages of idempotency keys or message receipts, which"
              + " an earlier release left out of backups and moves. This version recovers them from the entity's record."
              + " Take a new backup with this version")
  String receiptsRebuilt(String child);

  @Message(
      id = 4312,
      value =
          "The open unit of work of entity '%s' lacks the page of reminders and messages, which an earlier release left"
              + " out of backups and moves. This version recovers them from the entity's record, but a reminder that"
              + " the unit has cancelled may return. Check the entity with 'deliveries', and take a new backup")
  String backlogRebuilt(String child);

  @Message(
      id = 4313,
      value =
          "Pages of idempotency keys or message receipts of child '%s' are lost, so duplicates of its older keyed"
              + " calls may run again. Check whether the store has lost entries, or an earlier release has moved or restored the"
              + " child during a unit of work")
  String receiptsLost(String child);

  @LogMessage(level = Logger.Level.ERROR)
  @Message(
      id = 4314,
      value =
          "Entity '%s' cannot apply the outcome of its unit of work. It stays locked, restarts and tries again."
              + " Remove the cause that follows")
  void outcomeNotApplied(String child, @Cause Throwable cause);

  @Message(
      id = 4400,
      value =
          "A stored %s of class %s has the unknown fields %s and lacks %s, which would get default values."
              + " If a field was renamed, add @FormerNames; if it was removed on purpose, add @Removed to its class")
  String renamedField(
      String what, String type, Collection<String> unknown, Collection<String> missing);

  @Message(
      id = 4401,
      value =
          "A stored %s has the class %s, and %s may be a different class. If the class was moved or"
              + " renamed, add @FormerNames; otherwise deploy a release that has the stored class")
  String otherClass(String what, String stored, String local);

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 4402,
      value =
          "Bean class %s has read a stored message or result without the field %s, which this release"
              + " lacks. If the field was removed on purpose, add @Removed to its class, so that later releases can add fields")
  void unknownField(String bean, String field);

  @Message(
      id = 4403,
      value =
          "A stored result has the class %s, which no method of the bean returns. Retain the method"
              + " until its idempotency keys have expired")
  String noMethod(String type);

  @Message(
      id = 4404,
      value =
          "The stored exception of a keyed call is damaged. Read the child's state to learn the outcome")
  String damagedException();

  @Message(
      id = 4405,
      value =
          "The @Durable event %s was fired as %s, which this release lacks, so an observer could miss it."
              + " Add @FormerNames to a renamed class or constant, or retain the former one until its events are delivered")
  IllegalStateException unknownTag(String type, String tag);

  @Message(
      id = 7829,
      value =
          "Child '%s' cannot send a reliable message, fire a @Durable event or change a reminder in @PreDestroy, which runs after its last commit. Do that in a call or in a @BeforeLastSnapshot method")
  IllegalStateException afterLastCommit(String child);

  @Message(
      id = 7820,
      value =
          "The @Durable event %s has no observer on this node. Add a method with @Observes @Durable to a bean that"
              + " is not supervised, or discard the parked event if it may be lost")
  IllegalStateException noObserver(String type);

  @Message(
      id = 7821,
      value =
          "The @Durable event %s was not fired by a child, so there is no state to commit it with. Fire it in a supervised bean or in a unit of work")
  IllegalStateException eventOutsideChild(String type);
}
