package io.supervised.engine.call.log;

import io.supervised.ActivationFailedException;
import io.supervised.CallCycleException;
import io.supervised.GivenUpException;
import io.supervised.NoSuchChildException;
import io.supervised.NotExecutedException;
import io.supervised.OutcomeUnknownException;
import io.supervised.OverloadedException;
import io.supervised.QuorumLostException;
import io.supervised.StartupException;
import io.supervised.StateUnavailableException;
import io.supervised.StoreUnavailableException;
import io.supervised.WrongTypeException;
import io.supervised.engine.base.text.DurationText;
import java.lang.invoke.MethodHandles;
import java.time.Duration;
import org.jboss.logging.BasicLogger;
import org.jboss.logging.Logger;
import org.jboss.logging.annotations.Cause;
import org.jboss.logging.annotations.FormatWith;
import org.jboss.logging.annotations.LogMessage;
import org.jboss.logging.annotations.Message;
import org.jboss.logging.annotations.MessageLogger;

/** Messages about calls. {@code message-ranges.txt} lists the ids. */
@MessageLogger(projectCode = "SUPV", length = 5)
public interface CallLog extends BasicLogger {

  CallLog LOG =
      Logger.getMessageLogger(MethodHandles.lookup(), CallLog.class, "io.supervised.call");

  @Message(
      id = 173,
      value = "The call to child '%s' did not run: this node has lost quorum, so it cannot run or"
          + " locate children. Retry when it has quorum again, or on another node")
  QuorumLostException quorumLost(String child);

  @Message(
      id = 6700,
      value = "This node has dropped %d cluster-wide events, most recently because %s. Fire fewer"
          + " events, or find out why that receiver is slow")
  String eventsDropped(long count, String reason);

  @Message(
      id = 6701,
      value = "This node has dropped %d cluster-wide events that it cannot read, most recently: %s."
          + " Deploy and allow their classes on all nodes that observe them")
  String eventsUnreadable(long count, String cause);

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 7083,
      value =
          "A @Startup session bean or a servlet listener has received no result from child '%s'. The child's start counts"
              + " against the deadline, so a slow one needs a longer @Deadline on the method. A child cannot call back the @Startup"
              + " bean that waits for it, and on Open Liberty no other session bean either. Call such a child in a servlet listener,"
              + " or in an @Asynchronous method without waiting for it")
  void startupCallUnanswered(String child);

  @Message(
      id = 174,
      value = "The call to child '%s' did not run: no node accepted it within %s. The child may be"
          + " starting, moving or stopped. Retry, or use a longer deadline")
  NotExecutedException notAccepted(String child, @FormatWith(DurationText.class) Duration deadline);

  @Message(
      id = 175,
      value = "The call to child '%s' did not run: it was still queued on node '%s' when its"
          + " deadline of %s expired. Retry, or use a longer deadline")
  NotExecutedException notStarted(
      String child, String node, @FormatWith(DurationText.class) Duration deadline);

  @Message(
      id = 176,
      value = "The call to child '%s' on node '%s' timed out after %s; it may have run or may still"
          + " be running. Retry only if it is idempotent")
  OutcomeUnknownException noAnswer(
      String child, String node, @FormatWith(DurationText.class) Duration deadline);

  @Message(
      id = 177,
      value = "Node '%s' failed or was evicted during the call to child '%s'; the call may have"
          + " run. Retry only if it is idempotent")
  OutcomeUnknownException nodeLost(String node, String child);

  @Message(
      id = 178,
      value = "The call to child '%s' did not run: its mailbox on node '%s' is full, or that node"
          + " has no free call thread. Retry later with fewer concurrent calls;"
          + " supervised.mailbox.capacity sets the mailbox size")
  OverloadedException mailboxFull(String child, String node);

  @Message(
      id = 179,
      value = "The call to child '%s' did not run: %d calls from this node to it are already in"
          + " flight. Wait for some to complete, or raise supervised.mailbox.capacity")
  OverloadedException tooManyInFlight(String child, int capacity);

  @Message(
      id = 1780,
      value =
          "The call to child '%s' did not run: the child or its node is overloaded, and would not have"
              + " answered within %s. Retry later, at a lower rate")
  String lacksTime(String child, @FormatWith(DurationText.class) Duration deadline);

  @Message(
      id = 1781,
      value =
          "The call to child '%s' did not run: waiting calls fill their share of the heap of node '%s'."
              + " Retry later with fewer or smaller calls")
  OverloadedException lacksMemory(String child, String node);

  @Message(
      id = 1782,
      value =
          "This node is refusing calls that would miss their deadlines: %d so far, most recently to child"
              + " '%s'. Reduce the load, spread it over more children or nodes, or make the calls faster")
  String callsShed(long count, String child);

  @Message(
      id = 1783,
      value =
          "This node is refusing calls because waiting calls fill their share of its heap: %d so far, most"
              + " recently to child '%s'. Find out why that child is slow, or enlarge the heap")
  String callMemoryFull(long count, String child);

  @Message(
      id = 180,
      value = "There is no child '%s'; the call did not run. Check the name, or start the child")
  NoSuchChildException noSuchChild(String child);

  @Message(
      id = 181,
      value =
          "Child '%s' is a %s, which does not match the requested type or lacks the method; the call did not run. All beans share one namespace,"
              + " so a child of another bean may have taken the name: use @SupervisedEntity, whose ids are separate for each type, or give each bean"
              + " its own prefix with @Supervised(names = ...). If the class is the expected one, check that all nodes run the same version")
  WrongTypeException wrongType(String child, String bean);

  @Message(
      id = 5920,
      value =
          "The proxy of '%s' from Entities.ifExists cannot be serialized. Pass the id, or the result of Entities.get")
  String existingOnly(String child);

  @Message(
      id = 182,
      value =
          "The call to child '%s' did not run, because it would deadlock: %s. Make one of these"
              + " calls a cast, or do not wait for its result. In a unit of work, let one method make all calls")
  CallCycleException cycle(String child, String chain);

  @Message(
      id = 183,
      value = "The caller was interrupted before the call to child '%s' was sent; it did not run")
  NotExecutedException interrupted(String child);

  @Message(id = 1784, value = "The caller was interrupted before %s was sent; it did not run")
  NotExecutedException interruptedRequest(String what);

  @Message(
      id = 184,
      value = "The caller was interrupted while waiting for the reply of child '%s'; the call may"
          + " have run or may still be running")
  OutcomeUnknownException interruptedWaiting(String child);

  @Message(
      id = 185,
      value = "The call to child '%s' did not run, because node '%s' could not deserialize its"
          + " arguments: %s")
  NotExecutedException unreadable(String child, String node, String reason);

  @Message(id = 1770, value = "The call of method %s on child '%s' did not run: %s")
  NotExecutedException otherRelease(String method, String child, String reason);

  @Message(
      id = 199,
      value = "The call to child '%s' did not run: node '%s' runs another version with an"
          + " incompatible call protocol (%s). Retry when all nodes run the same version")
  NotExecutedException incompatibleVersion(String child, String node, String what);

  @Message(id = 186, value = "The call to child '%s' ran, but its result cannot be serialized: %s")
  String unsendable(String child, String reason);

  @Message(
      id = 170,
      value = "The call to child '%s' ran, but this node cannot deserialize its result or"
          + " exception: %s")
  String unreadableOutcome(String child, String reason);

  @LogMessage(level = Logger.Level.WARN)
  @Message(id = 187, value = "A cast to child '%s' failed")
  void castFailed(String child, @Cause Throwable cause);

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 188,
      value = "Dropped a malformed frame from another node: %s. Further ones are not logged. Check"
          + " that all nodes run the same version")
  void malformed(String reason);

  @Message(
      id = 189,
      value = "This node is leaving the cluster; the call to child '%s' did not run here. Retry on"
          + " another node")
  NotExecutedException leaving(String child);

  @Message(
      id = 190,
      value = "This node left the cluster while waiting for the reply of child '%s'; the call may"
          + " have run")
  OutcomeUnknownException leftWaiting(String child);

  @Message(id = 191, value = "A deadline must be positive, but is %s")
  IllegalArgumentException deadlineNotPositive(@FormatWith(DurationText.class) Duration deadline);

  @Message(
      id = 192,
      value = "The node of child '%s' left the cluster before the call completed; the call has"
          + " started and may still be running. Retry only if it is idempotent")
  OutcomeUnknownException abandoned(String child);

  @Message(
      id = 198,
      value = "The call to child '%s' did not run, because the child exceeded its restart limit and"
          + " was given up (%s). Correct the cause, then call Supervisor.restartChild")
  GivenUpException givenUp(String child, String reason);

  @Message(
      id = 195,
      value = "Cannot deserialize the reference to child '%s', because the current thread has no"
          + " supervisor. Deserialize it on a thread of an application that uses Supervised")
  String noSupervisor(String child);

  @Message(
      id = 196,
      value = "%s has the deadline '%s', which is not a positive duration such as 30s or PT30S."
          + " Correct @Deadline on the method or its type")
  IllegalArgumentException invalidDeadline(String method, String deadline);

  @Message(id = 197, value = "%s cannot be supervised: %s")
  StartupException invalidBean(String bean, String definitionErrors);

  @Message(
      id = 1750,
      value =
          "The call to child '%s' did not run, because the child failed to start: %s. The log of its node has the stack trace")
  ActivationFailedException startFailed(String child, String cause);

  @Message(
      id = 1050,
      value =
          "The request did not run, because node '%s' cannot write to its store (supervised.store.on-failure=refuse)."
              + " See SUPV00424 in the log of that node, and retry when the store is available")
  StoreUnavailableException storeUnavailable(String node);

  @Message(
      id = 2850,
      value =
          "%s is not a supervised bean on this node, because the container did not discover it."
              + " Add META-INF/beans.xml to its archive or, in a test, list it in @SupervisedCluster(beans)")
  String undiscovered(String type);

  @Message(
      id = 2450,
      value =
          "Node '%s' did not run the call, because all replicas of the child's state are missing. Follow the advice"
              + " of the problem state-unavailable, and retry")
  StateUnavailableException noReplica(String node);

  @Message(
      id = 7082,
      value =
          "%s() did not run, because its @IdempotencyKey is null, which cannot identify a repetition. Reject requests"
              + " without a key, or pass UUID.randomUUID() for one that is never repeated")
  IllegalArgumentException nullKey(String method);

  @Message(
      id = 2700,
      value =
          "%s() was not run, because it would block the event loop '%s'. Annotate the caller with @Blocking or"
              + " @RunOnVirtualThread, or use a method that returns a CompletionStage, such as Child.callAsync")
  IllegalStateException onEventLoop(String method, String thread);

  @Message(
      id = 1790,
      value =
          "The call to child '%s' did not run, because the restore of a backup is running or was interrupted. Try again when it is complete; an operator must repeat an interrupted restore")
  NotExecutedException restoring(String child);
}
