package io.supervised.engine.segment;

import io.supervised.NoSuchChildException;
import io.supervised.NotExecutedException;
import io.supervised.engine.base.text.DurationText;
import java.lang.invoke.MethodHandles;
import java.time.Duration;
import java.util.List;
import org.jboss.logging.BasicLogger;
import org.jboss.logging.Logger;
import org.jboss.logging.annotations.Cause;
import org.jboss.logging.annotations.FormatWith;
import org.jboss.logging.annotations.LogMessage;
import org.jboss.logging.annotations.Message;
import org.jboss.logging.annotations.MessageLogger;
import org.jspecify.annotations.Nullable;

/** Ids 50 to 69, and 1700 to 1749. */
@MessageLogger(projectCode = "SUPV", length = 5)
public interface OperationLog extends BasicLogger {

  OperationLog LOG =
      Logger.getMessageLogger(MethodHandles.lookup(), OperationLog.class, "io.supervised");

  @Message(
      id = 50,
      value = "There is no child '%s': node '%s' has not been a member since this node joined;"
          + " members: %s. Nothing was executed. Check the name")
  NoSuchChildException noSuchNode(String child, String node, List<String> members);

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 51,
      value = "Child '%s' waits for node '%s', which is not a member; members: %s. Start that node."
          + " If the node name is wrong, terminate the child and start one under another name")
  void waitsForNode(String child, String node, List<String> members);

  @Message(
      id = 52,
      value = "Child '%s' cannot be placed near '%s', which has never been started and has no"
          + " placement yet. Start that child first")
  IllegalArgumentException nearUnknownChild(String child, String other);

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 53,
      value = "A cluster event observer has been blocked for %s, and %d events are queued. Make it"
          + " asynchronous, or move slow work to another thread. Stack trace:%s")
  void observerBlocked(@FormatWith(DurationText.class) Duration time, int waiting, String stack);

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 55,
      value = "Node '%s' is stopping the children whose handoff did not complete within %s; they"
          + " then start on other nodes. If handoffs need more time, raise"
          + " supervised.shutdown.drain-timeout")
  void handoffTimedOut(String node, @FormatWith(DurationText.class) Duration timeout);

  @LogMessage(level = Logger.Level.ERROR)
  @Message(
      id = 54,
      value = "%d events are queued behind a blocked observer; node events are also dropped until"
          + " it returns")
  void nodeEventsDropped(int waiting);

  @Message(
      id = 56,
      value = "Child '%s' cannot be moved to node '%s', which is not a member; members: %s. Check"
          + " the name, or start that node first")
  IllegalArgumentException noNodeToMoveTo(String child, String node, List<String> members);

  @Message(
      id = 57,
      value = "Child '%s' cannot be moved to node '%s', which is not eligible:"
          + " supervised.nodes.eligible is %s. Choose an eligible node, or add this one to the"
          + " setting on all nodes")
  IllegalArgumentException nodeNotEligible(String child, String node, String eligible);

  @Message(
      id = 58,
      value = "Child '%s' cannot be moved to node '%s', which is drained or leaving. Choose another"
          + " node, or call Supervisor.resume there first")
  IllegalArgumentException nodeDrained(String child, String node);

  @Message(id = 59, value = "Child '%s' cannot be moved: an everyNode child is bound to its node")
  IllegalArgumentException boundToNode(String child);

  @Message(
      id = 60,
      value = "Child '%s' cannot be moved: its placement constraint requires it to run %s. Start it"
          + " under another name without that constraint")
  IllegalArgumentException boundByConstraint(String child, String where);

  @Message(
      id = 61,
      value = "Child '%s' cannot be moved, because the children %s must run near it. Terminate them"
          + " first, or start all of them elsewhere")
  IllegalArgumentException boundToNearChildren(String child, List<String> near);

  @Message(
      id = 62,
      value = "Child '%s' cannot be moved: it was given up and is not running. Call"
          + " Supervisor.restartChild first")
  IllegalArgumentException givenUpDoesNotMove(String child);

  @LogMessage(level = Logger.Level.INFO)
  @Message(id = 64, value = "Node '%s' runs more children: %s")
  void moreChildren(String node, String from);

  @LogMessage(level = Logger.Level.INFO)
  @Message(id = 65, value = "Node '%s' runs fewer children: %s")
  void fewerChildren(String node, String to);

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 66,
      value = "Discarded the older states of %d children, including %s: while a node that held them"
          + " was partitioned or stopped, the other nodes restarted and wrote newer states. To"
          + " merge the states, observe @StateDiscarded; to wait longer for such a node, raise"
          + " supervised.quorum.wait-for-silent")
  void statesDiscarded(int count, List<String> children);

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 67,
      value = "The older state of child '%s' is discarded without a @StateDiscarded event, because"
          + " it cannot be read here: %s")
  void discardedStateUnread(String child, String why, @Cause @Nullable Throwable cause);

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 68,
      value =
          "The cluster continued or restarted while this node was partitioned, and this node could not read"
              + " the states that it held. They may be discarded without a @StateDiscarded event. To"
              + " wait longer for a partitioned node, raise supervised.quorum.wait-for-silent")
  void statesNotRemembered();

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 69,
      value = "Child '%s' could not be started on demand: %s. The waiting calls retry the start"
          + " until their deadlines")
  void notStartedOnDemand(String child, String why);

  @Message(
      id = 1700,
      value =
          "%s was refused, because it would lose the state of child '%s' (%s). Correct the state, or terminate the child to discard it")
  NotExecutedException wouldLoseState(String what, String child, String cause);
}
