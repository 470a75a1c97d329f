package io.supervised.engine.segment;

import io.supervised.ChildConflictException;
import io.supervised.NoSuchChildException;
import io.supervised.NotExecutedException;
import io.supervised.OutcomeUnknownException;
import io.supervised.OverloadedException;
import io.supervised.QuorumLostException;
import io.supervised.StartupException;
import io.supervised.engine.base.failure.FailureReason;
import io.supervised.engine.base.text.DurationText;
import io.supervised.engine.base.text.Escapes;
import java.lang.invoke.MethodHandles;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import org.jboss.logging.BasicLogger;
import org.jboss.logging.Logger;
import org.jboss.logging.annotations.Cause;
import org.jboss.logging.annotations.FormatWith;
import org.jboss.logging.annotations.LogMessage;
import org.jboss.logging.annotations.Message;
import org.jboss.logging.annotations.MessageLogger;
import org.jspecify.annotations.Nullable;

/** Messages about commands, queries and placement. {@code message-ranges.txt} lists the ids. */
@MessageLogger(projectCode = "SUPV", length = 5)
public interface OperationLog extends BasicLogger {

  OperationLog LOG =
      Logger.getMessageLogger(MethodHandles.lookup(), OperationLog.class, "io.supervised");
  OperationLog CHILD_LOG =
      Logger.getMessageLogger(MethodHandles.lookup(), OperationLog.class, "io.supervised.child");

  @Message(
      id = 50,
      value = "There is no child '%s': node '%s' has not been a member since this node joined;"
          + " members: %s. Nothing was executed. Check the name")
  NoSuchChildException noSuchNode(String child, String node, List<String> members);

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 51,
      value =
          "Child '%s' waits for node '%s', which is not a member; members: %s. Start that node. If the node name is"
              + " wrong, terminate the child, which deletes any state, and start one under another name")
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
      value =
          "Child '%s' cannot be moved, because the children %s must run near it. Start all of them elsewhere, or"
              + " terminate them first, which deletes their states")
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

  @LogMessage(level = Logger.Level.INFO)
  @Message(
      id = 70,
      value = "Nodes %s have different supervised beans from node '%s': only there %s, only here"
          + " %s. Children run only on nodes that have their bean")
  void otherBeans(
      Collection<String> nodes, String self, Collection<String> there, Collection<String> here);

  @Message(
      id = 71,
      value =
          "This node is refused, because the node at %s seems to run another application: %s. They would share"
              + " all children with equal names, and their state. Give this application a supervised.cluster.name of its"
              + " own, under which it starts empty. If it is a new release of the running one, list renamed beans and moved"
              + " classes in @FormerNames, or set supervised.cluster.name=supervised")
  StartupException otherApplication(Object address, String reason);

  @Message(
      id = 74,
      value =
          "This node is refused, because the data in the %1$s seems to belong to another application: %2$s. If so, give"
              + " this application a supervised.cluster.name of its own, under which it starts empty. If the data is that of"
              + " an earlier release, list renamed beans and moved classes in @FormerNames, so that they keep their states. If"
              + " it has really replaced its beans, set supervised.cluster.name=supervised. If no application needs the data, stop all nodes and delete the %1$s")
  StartupException storeOfOtherApplication(String store, String reason);

  @Message(
      id = 75,
      value =
          "This node is refused, because the node of an earlier release at %s has not told within %s which application it"
              + " runs. Start this node again once that one has started, or set supervised.cluster.name=supervised if both"
              + " run the same application")
  StartupException unknownApplication(
      Object address, @FormatWith(DurationText.class) Duration timeout);

  @Message(id = Message.NONE, value = "bean '%s' has the class %s there, and %s here")
  String otherClass(String bean, Collection<String> there, Collection<String> here);

  @Message(id = Message.NONE, value = "the application has the beans %s there, and %s here")
  String noCommonBean(Collection<String> there, Collection<String> here);

  @Message(id = Message.NONE, value = "the application is named '%s' there, and '%s' here")
  String otherApplicationName(String there, String here);

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 72,
      value =
          "No member has the bean '%s', so child '%s' and the bean's other children do not run, and calls to them"
              + " wait. Start a node with that bean, or terminate them if their states may be deleted")
  void noMemberWithBean(String bean, String child);

  @Message(
      id = 73,
      value = "Child '%s' cannot be moved to node '%s', which has no bean '%s'. Choose a node with"
          + " that bean")
  IllegalArgumentException nodeWithoutBean(String child, String node, String bean);

  @Message(
      id = 2150,
      value =
          "Cannot move child '%s': its state has version %d, and node '%s' has stateVersion %d. Choose a node with a newer release")
  IllegalArgumentException olderNode(String child, int stored, String node, int version);

  @Message(
      id = 2151,
      value =
          "Node '%s' runs release %s, which does not understand what the child has received (%s), and the child cannot move to release %s."
              + " It may be bound to its node, be needed here by other callers, or find no node of that release. Retry after the rollout."
              + " If a field was removed on purpose, list it in @Removed on its class")
  String otherRelease(String node, String own, String what, String other);

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 2153,
      value =
          "Child '%s' cannot move to release %s, so calls that need that release fail until the members change: %s")
  void notMovedToRelease(String child, String release, String cause);

  @Message(
      id = 2154,
      value =
          "Node '%s' runs release %s, which does not understand what the child has received (%s). The child is moving to release %s, so no action is needed")
  String movingToRelease(String node, String own, String what, String other);

  @Message(
      id = 2155,
      value = "A child of bean '%s' cannot move to the release of its caller, and on this node %s."
          + " Retry after the rollout, or spread the change over two releases")
  String weakerMethod(String bean, String what);

  @Message(
      id = 3330,
      value =
          "Node '%s' is near its memory limit, with %d of %d MB of heap in use, so %s refuses new children. Raise"
              + " -Xmx or supervised.memory.limit, set maxActive for beans with large fields that are not kept, or terminate children whose states may be deleted. Before a restart, see"
              + " 'Restart a node safely' in cluster.md. Passivated children leave the heap only with a working store")
  String low(String node, long usedMegabytes, long maxMegabytes, String scope);

  @LogMessage(level = Logger.Level.INFO)
  @Message(id = 3331, value = "Node '%s' accepts new children again")
  void recovered(String node);

  @LogMessage(level = Logger.Level.INFO)
  @Message(
      id = 3332,
      value =
          "Node '%s' passivates children early, with %d of %d MB of heap in use. Raise -Xmx if their calls become slow")
  void passivatingEarly(String node, long usedMegabytes, long maxMegabytes);

  @LogMessage(level = Logger.Level.INFO)
  @Message(
      id = 3333,
      value =
          "Node '%s' keeps its children active, because passivating them frees nothing: mostly other objects take %d of"
              + " %d MB of heap. Raise -Xmx if garbage collections take too much time")
  void passivationFreesNothing(String node, long usedMegabytes, long maxMegabytes);

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 3334,
      value =
          "Node '%s' runs without a memory limit, because it cannot read the heap of this JVM: %s. Set maxActive for each"
              + " entity type, or choose another garbage collector. supervised.memory.limit=off ends this warning")
  void heapUnreadable(String node, String reason);

  @Message(
      id = 2100,
      value =
          "No member has a bean '%s' with state, but %d children of it have a stored state, for example '%s'. The states are retained."
              + " If the bean was renamed, add @FormerNames; if it was removed on purpose, add @Removed(beans = ...), or terminate the children"
              + " ('supervised terminate-entities TYPE' for an entity type)")
  String unclaimed(String bean, long count, String child);

  @Message(
      id = 2101,
      value =
          "This node is refused, because its new bean '%1$s' would begin without state, while it lacks the bean '%2$s', whose states are"
              + " stored, such as that of '%3$s'. The states are unchanged. If the bean was renamed, add @FormerNames(\"%2$s\") to %4$s."
              + " If it was removed on purpose, or belongs to another service, add @Removed(beans = \"%2$s\") there")
  String renamedBean(String added, String lacking, String child, String type);

  @Message(
      id = 28,
      value = "Invalid child name '%s': a name has 1 to %d characters, without control characters"
          + " or unpaired surrogates")
  IllegalArgumentException invalidName(
      @FormatWith(Escapes.Name.class) @Nullable String name, int max);

  @Message(
      id = 29,
      value = "There is no child '%s'; nothing was restarted. Check the name, or start the child")
  NoSuchChildException noSuchChild(String child);

  @Message(
      id = 30,
      value =
          "Child '%s' already exists with a different specification: %s; requested: %s. Choose another name, or"
              + " terminate the existing child first, which deletes its state")
  ChildConflictException conflict(String child, String present, String wanted);

  @Message(
      id = 31,
      value = "%s was not confirmed within %s; it may have taken effect. It is safe to retry")
  OutcomeUnknownException commandOutcomeUnknown(
      String what,
      @FormatWith(DurationText.class) Duration deadline,
      @Cause @Nullable Throwable last);

  @Message(
      id = 32,
      value = "%s was not executed: this node has lost quorum. Retry when it has quorum again, or"
          + " on another node")
  QuorumLostException commandWithoutQuorum(String what);

  @Message(
      id = 33,
      value = "%s was not executed: no node accepted the request within %s. The child's segment may"
          + " be moving to another node. It is safe to retry")
  NotExecutedException commandNotAccepted(
      String what, @FormatWith(DurationText.class) Duration deadline, @Cause Throwable last);

  @Message(
      id = 34,
      value = "The caller was interrupted. %s may have taken effect; it is safe to retry")
  OutcomeUnknownException commandInterrupted(String what);

  @Message(
      id = 35,
      value = "Cannot start a child of type %s, which matches %s; candidates: %s. Use the class of"
          + " a bean, or an interface that only one bean implements")
  IllegalArgumentException noUniqueBean(String type, String howMany, List<String> beans);

  @Message(id = 36, value = "The page size must be at least 1, but is %d")
  IllegalArgumentException invalidPageSize(int limit);

  @Message(
      id = 37,
      value = "'%s' is not a page cursor. Pass the value of next() from the previous page, or null"
          + " for the first page")
  IllegalArgumentException invalidCursorUnmarked(String from);

  default IllegalArgumentException invalidCursor(String from) {
    return FailureReason.INVALID_CURSOR.attachTo(invalidCursorUnmarked(from));
  }

  @Message(
      id = 39,
      value = "Child '%s' cannot be started %s: a name keeps the placement of its first start, and"
          + " this one was started %s. Choose another name")
  ChildConflictException placementConflict(String child, String wanted, String before);

  @Message(
      id = 40,
      value = "A cluster supports at most %d different placement constraints; in use: %s. Use"
          + " labels instead of node names")
  IllegalArgumentException tooManyGroups(int max, String present);

  @Message(
      id = 41,
      value = "Child '%s' cannot be placed near '%s', which is the same child or an everyNode"
          + " child. Specify another child")
  IllegalArgumentException notNear(String child, String other);

  @Message(
      id = 42,
      value = "There is no supervisor '%s'; configured supervisors: %s. Add it to"
          + " supervised.supervisors on all nodes")
  IllegalArgumentException noSupervisor(String name, Set<String> present);

  @Message(
      id = 43,
      value = "The name '%s' is reserved for a child of supervisor '%s'. Choose another name, or"
          + " use that supervisor")
  IllegalArgumentException reservedName(String name, String supervisor);

  @Message(
      id = 45,
      value = "%s was not executed: too many operations are queued on the responsible node. Retry"
          + " later with fewer concurrent operations; supervised.mailbox.capacity sets the queue"
          + " size")
  OverloadedException commandOverloaded(String what);

  @Message(
      id = 7500,
      value =
          "The lookup of child '%s' was not answered: the caller was interrupted, or no node could tell within %s whether the child exists. It is safe to retry")
  NotExecutedException lookupUnanswered(
      String child, @FormatWith(DurationText.class) Duration deadline, @Cause Throwable cause);

  @Message(
      id = 7501,
      value =
          "The termination of child '%s' may have taken effect: its confirmation was lost, and the name may have another child by now. Check whether the present child is the one to terminate")
  OutcomeUnknownException terminationForgotten(String child);

  @Message(
      id = 7502,
      value =
          "The entities of type '%s' cannot be looked up, because this node is joining or leaving the cluster, or has no lease, and its view may be outdated. Retry later, or on another node")
  NotExecutedException replicaNotCurrent(String type);
}
