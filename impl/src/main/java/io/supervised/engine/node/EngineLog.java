package io.supervised.engine.node;

import io.supervised.ChildConflictException;
import io.supervised.ClusterNode;
import io.supervised.NoSuchChildException;
import io.supervised.NotExecutedException;
import io.supervised.OutcomeUnknownException;
import io.supervised.OverloadedException;
import io.supervised.QuorumLostException;
import io.supervised.StartupException;
import io.supervised.Token;
import io.supervised.engine.core.Address;
import io.supervised.engine.core.Effect;
import io.supervised.engine.core.Input;
import io.supervised.engine.cluster.peer.NodePorts;
import io.supervised.engine.base.text.DurationText;
import io.supervised.engine.base.text.Escapes;
import java.lang.invoke.MethodHandles;
import java.time.Duration;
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

/** Ids 1 to 49. */
@MessageLogger(projectCode = "SUPV", length = 5)
public interface EngineLog extends BasicLogger {

  EngineLog LOG = Logger.getMessageLogger(MethodHandles.lookup(), EngineLog.class, "io.supervised");

  @LogMessage(level = Logger.Level.INFO)
  @Message(id = 1, value = "Node '%s' joined cluster '%s' on %s in %d ms; members: %s. %s")
  void joined(
      ClusterNode node,
      String cluster,
      NodePorts ports,
      long millis,
      List<ClusterNode> members,
      String trust);

  @LogMessage(level = Logger.Level.INFO)
  @Message(id = 2, value = "Node '%s' left cluster '%s'")
  void left(ClusterNode node, String cluster);

  @LogMessage(level = Logger.Level.INFO)
  @Message(id = 3, value = "Cluster membership changed to %s; left: %s, joined: %s")
  void membersChanged(List<ClusterNode> members, List<ClusterNode> left, List<ClusterNode> joined);

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 4,
      value = "Node '%s' is leaving although some of its children did not stop within %s; they are"
          + " abandoned")
  void childrenNotStopped(String node, @FormatWith(DurationText.class) Duration limit);

  @LogMessage(level = Logger.Level.ERROR)
  @Message(
      id = 5,
      value = "Internal error: the protocol input %s could not be processed and was ignored. Please"
          + " report this")
  void stepFailed(Input.Event input, @Cause Throwable cause);

  @LogMessage(level = Logger.Level.ERROR)
  @Message(id = 10, value = "Internal error: the protocol action %s failed. Please report this")
  void effectFailed(Effect effect, @Cause Throwable cause);

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 11,
      value = "Node '%s' has lost quorum: %s. Its children are"
          + " stopped until it regains quorum, and its view of the cluster may be stale")
  void quorumLost(String node, String cause);

  @LogMessage(level = Logger.Level.INFO)
  @Message(id = 12, value = "Node '%s' has regained quorum; members: %s")
  void quorumRegained(String node, List<ClusterNode> members);

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 13,
      value =
          "Node '%s' has stopped its children and is trying to rejoin, because it was evicted or the cluster has to form again."
              + " The cause: %s")
  void rejoining(String node, String cause);

  @LogMessage(level = Logger.Level.ERROR)
  @Message(id = 6, value = "The cluster event listener failed; later events are still delivered")
  void listenerFailed(@Cause Throwable cause);

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 7,
      value = "%d events are queued behind a blocked observer; child events are dropped until it"
          + " returns")
  void eventsDropped(int waiting);

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 8,
      value = "A cluster event observer did not return within %s during shutdown; %d events were"
          + " not delivered")
  void listenerStuck(@FormatWith(DurationText.class) Duration timeout, int dropped);

  @LogMessage(level = Logger.Level.ERROR)
  @Message(
      id = 9,
      value = "The cluster refused to readmit node '%s': %s. The node runs no children. Correct the"
          + " setting, then restart the node")
  void refusedLater(String node, String reason);

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 14,
      value = "The tie-breaker (%s) is unavailable; without its vote, this node runs no children"
          + " while half of the members are unreachable")
  void tieBreakerSilent(String kind, @Cause Throwable cause);

  @Message(
      id = 16,
      value = "The tie-breaker (%s) is unusable: %s. If half of the members become unreachable"
          + " meanwhile, neither half runs children. Check its table, and the data source of"
          + " supervised.quorum.data-source or supervised.transport.data-source")
  String tieBreakerUnusable(String kind, String reason);

  @LogMessage(level = Logger.Level.INFO)
  @Message(id = 4800, value = "The tie-breaker (%s) is usable again")
  void tieBreakerUsable(String kind);

  @LogMessage(level = Logger.Level.INFO)
  @Message(
      id = 15,
      value = "Child '%s' ran on node '%s' (%s) and on another node during a network partition"
          + " (split brain). The local activation is stopped, and the newer one (%s or later)"
          + " continues")
  void duplicateResolved(String child, String node, Token stopped, Token stays);

  @LogMessage(level = Logger.Level.ERROR)
  @Message(
      id = 17,
      value = "An internal timer task failed; the timer continues. Check the thread limit and free"
          + " memory; if both are sufficient, please report this")
  void timerFailed(@Cause Throwable cause);

  @Message(
      id = 20,
      value = "The cluster refused node '%s': %s. Correct the setting, then restart the node")
  StartupException refused(String node, String reason);

  @Message(
      id = 25,
      value = "The node cannot listen for peers at %s: %s. Free the port, or configure a local"
          + " address and a free port")
  StartupException notListening(Address address, String reason, @Cause Throwable cause);

  @Message(id = 26, value = "The node could not connect to cluster '%s': %s")
  StartupException notConnected(String cluster, String reason, @Cause Throwable cause);

  @Message(
      id = 21,
      value = "Node '%s' could not join cluster '%s' within %s and cannot bootstrap a new one: %s")
  StartupException notAdmitted(
      String node, String cluster, @FormatWith(DurationText.class) Duration timeout, String why);

  @Message(id = 22, value = "Node startup was interrupted")
  StartupException interrupted();

  @Message(
      id = 23,
      value = "There is no local node, because the supervisor has not started yet or has stopped")
  IllegalStateException notRunning();

  @Message(
      id = 24,
      value = "Node '%s' could not start the child registry: %s. Check that supervised.registry is"
          + " the same on all nodes; if it is, restart the node or raise"
          + " supervised.node.start-timeout")
  StartupException registryNotStarted(String node, String reason, @Cause Throwable cause);

  @Message(
      id = 27,
      value = "The supervisor has not started yet or has stopped; the call to child '%s' did not"
          + " run. In a CDI container, call children in @Observes Startup or later, not in"
          + " @Observes @Initialized(ApplicationScoped.class)")
  NotExecutedException callWithoutNode(String child);

  @Message(
      id = 28,
      value = "Invalid child name '%s': a name has 1 to %d characters, without control characters"
          + " or unpaired surrogates")
  IllegalArgumentException invalidName(@FormatWith(Escapes.Name.class) @Nullable String name, int max);

  @Message(
      id = 29,
      value = "There is no child '%s'; nothing was restarted. Check the name, or start the child")
  NoSuchChildException noSuchChild(String child);

  @Message(
      id = 30,
      value = "Child '%s' already exists with a different specification: %s; requested: %s. Choose"
          + " another name, or terminate the existing child first")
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
  IllegalArgumentException invalidCursor(String from);

  @Message(
      id = 38,
      value = "The supervisor has not started yet or has stopped. %s was not executed")
  NotExecutedException commandWithoutNode(String what);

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

  @LogMessage(level = Logger.Level.ERROR)
  @Message(
      id = 44,
      value = "A change of segment ownership could not be recorded, so Supervisor.explain may omit"
          + " it. Check for low memory; otherwise please report this")
  void observerFailed(@Cause Throwable cause);

  @Message(
      id = 45,
      value = "%s was not executed: too many operations are queued on the responsible node. Retry"
          + " later with fewer concurrent operations; supervised.mailbox.capacity sets the queue"
          + " size")
  OverloadedException commandOverloaded(String what);

  @Message(
      id = 47,
      value = "Node '%s' cannot be drained: every other member is drained, leaving or not eligible;"
          + " members: %s. The node keeps its children. Start another node first")
  NotExecutedException noDrainDestination(String node, List<ClusterNode> members);

  @Message(id = 48, value = "The drain of node '%s' ended before all children had moved: %s")
  NotExecutedException drainEnded(String node, String why);

  @LogMessage(level = Logger.Level.INFO)
  @Message(
      id = 49,
      value = "Node '%s' is drained: all movable children have moved. It remains a member, but"
          + " accepts no children until Supervisor.resume is called")
  void drained(String node);

  @Message(id = 46, value = "Invalid supervision groups: %s")
  StartupException invalidGroups(String violations);
}
