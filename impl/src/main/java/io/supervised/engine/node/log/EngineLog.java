package io.supervised.engine.node.log;

import io.supervised.ClusterNode;
import io.supervised.NotExecutedException;
import io.supervised.QuorumLostException;
import io.supervised.StartupException;
import io.supervised.Token;
import io.supervised.engine.base.text.DurationText;
import io.supervised.engine.base.version.BuildVersion;
import io.supervised.engine.cluster.peer.NodePorts;
import io.supervised.engine.core.member.Address;
import io.supervised.engine.core.message.Effect;
import io.supervised.engine.core.message.Input;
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

/** Messages about a node: join, shutdown, members and problems. {@code message-ranges.txt} lists the ids. */
@MessageLogger(projectCode = "SUPV", length = 5)
public interface EngineLog extends BasicLogger {

  EngineLog LOG = Logger.getMessageLogger(MethodHandles.lookup(), EngineLog.class, "io.supervised");

  @LogMessage(level = Logger.Level.INFO)
  @Message(
      id = 1,
      value = "Node '%s' joined cluster '%s' on %s in %d ms; members: %s; version: %s. %s")
  void joined(
      ClusterNode node,
      String cluster,
      NodePorts ports,
      long millis,
      List<ClusterNode> members,
      BuildVersion build,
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

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 8840,
      value =
          "Node '%s' no longer keeps the order of its groups, because the children %s did not stop within %s;"
              + " a call from one that stops to an earlier one can fail. If the groups need more time, raise"
              + " supervised.shutdown.drain-timeout")
  void groupsNotStopped(
      String node, List<String> children, @FormatWith(DurationText.class) Duration limit);

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 5919,
      value =
          "Node '%s' is leaving although an observer of a durable event did not end within %s, so it can finish after later events."
              + " Let the observer reject an old write by EventDelivery.number, or raise supervised.node.child-stop-timeout")
  void observersNotEnded(String node, @FormatWith(DurationText.class) Duration limit);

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
      value =
          "The cluster refused to readmit node '%s': %s. The node runs no children. Correct the setting, then"
              + " restart the node. If the cluster lists state-unavailable, this node may have the only current data: first"
              + " see 'Restart a node safely' in cluster.md")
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
      id = 298,
      value =
          "Node '%s' cannot join: the members %s are below format level %d. First run the previous release on all members,"
              + " without supervised.cluster.format-level, then upgrade to this version")
  StartupException outdatedMembers(String node, List<String> members, int level);

  @Message(
      id = 8849,
      value =
          "supervised.cluster.format-level is %d, but the library of bean '%s' needs level %d, and would stand still once the last old node has left."
              + " Remove the key. A return to the previous release stays possible for as long as one of its nodes runs")
  StartupException pinnedBelowLibrary(int level, String bean, int needed);

  @Message(
      id = 25,
      value = "The node cannot listen for peers at %s: %s. Free the port. For several nodes on one"
          + " machine, give each its own supervised.transport.bind-address, such as 127.0.0.2;"
          + " supervised.transport.port must be equal on all nodes")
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
      value = "The call to child '%s' did not run, because the supervisor is not running. %s")
  NotExecutedException callWithoutNode(String child, String reason);

  @Message(
      id = Message.NONE,
      value =
          "It has not started yet. In a CDI container, call children in @Observes Startup or later, not in"
              + " @Observes @Initialized(ApplicationScoped.class). Without Jakarta Concurrency, a @Startup session bean"
              + " can also be too early; let that bean observe jakarta.enterprise.event.Startup instead")
  String notStartedYet();

  @Message(
      id = Message.NONE,
      value =
          "It has stopped. Stop the threads that call children before the application shuts down, and move a"
              + " child's cleanup to its @PreDestroy method")
  String alreadyStopped();

  @Message(
      id = 38,
      value = "The supervisor has not started yet or has stopped. %s was not executed")
  NotExecutedException commandWithoutNode(String what);

  @Message(
      id = 7080,
      value =
          "%s did not run, because the node did not finish its start within the deadline of %s. Retry,"
              + " or send requests only to a node whose readiness probe is up")
  NotExecutedException stillStarting(
      String what, @FormatWith(DurationText.class) Duration deadline);

  @Message(
      id = 7081,
      value =
          "%s did not run, because the node failed to start: %s. Correct the cause, and restart the application")
  NotExecutedException startFailed(String what, String reason, @Cause Throwable cause);

  @Message(
      id = 5900,
      value =
          "%s does not identify one entity type. Use a @SupervisedEntity class, or an interface that exactly one such bean implements")
  IllegalArgumentException noEntityType(String type);

  @Message(
      id = 5901,
      value = "Invalid id for an entity of type '%s': it is %s. Use a text of 1 to %d characters")
  IllegalArgumentException invalidId(String type, String fault, int maxLength);

  @Message(
      id = 5903,
      value =
          "Child '%s' of bean '%s' cannot be started: the names type/id belong to the entities of that type, which have no other names."
              + " Take the name of an entity from Entities.child(id), and choose another name for any other child")
  IllegalArgumentException entityName(String child, String bean);

  @Message(
      id = 5902,
      value =
          "The entities of type '%s' cannot be looked up, because this node has lost quorum and its view may be outdated. Retry later, or on another node")
  QuorumLostException entitiesWithoutQuorum(String type);

  @LogMessage(level = Logger.Level.ERROR)
  @Message(
      id = 44,
      value = "A change of segment ownership could not be recorded, so Supervisor.explain may omit"
          + " it. Check for low memory; otherwise please report this")
  void observerFailed(@Cause Throwable cause);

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

  @LogMessage(level = Logger.Level.INFO)
  @Message(id = 4830, value = "Node '%s' runs calls and work loops on %s")
  void threadsChosen(String node, String threads);

  @Message(id = 46, value = "Invalid supervision groups: %s")
  StartupException invalidGroups(String violations);

  @LogMessage(level = Logger.Level.INFO)
  @Message(
      id = 290,
      value = "Node '%s' cannot bootstrap cluster '%s' yet and is waiting for the nodes at %s%s;"
          + " startup fails after %s")
  void waitsForOthers(
      String node,
      String cluster,
      List<String> addresses,
      String detail,
      @FormatWith(DurationText.class) Duration timeout);

  @Message(
      id = Message.NONE,
      value =
          " to admit it or, if they have died, for their rows in table supervised_nodes to expire,"
              + " which takes about %s (supervised.transport.outage-tolerance)")
  String orForTheirRows(@FormatWith(DurationText.class) Duration tolerance);

  @LogMessage(level = Logger.Level.INFO)
  @Message(
      id = 291,
      value = "Node '%s' is waiting for the nodes at %s, which do not respond and may hold children"
          + " of cluster '%s'. It bootstraps a new cluster without them after %s"
          + " (supervised.quorum.wait-for-silent)")
  void waitsForSilent(
      String node,
      List<String> addresses,
      String cluster,
      @FormatWith(DurationText.class) Duration timeout);

  @LogMessage(level = Logger.Level.INFO)
  @Message(
      id = 292,
      value = "Node '%s' has restored %d entries from its store in %d ms; newer entries in the"
          + " cluster took precedence")
  void restored(String node, int entries, long millis);

  @LogMessage(level = Logger.Level.INFO)
  @Message(
      id = 4811,
      value =
          "Node '%s' replicates %d stored entries one batch at a time, because a node joined, left or did not reply"
              + " while they were being restored. The start takes longer, and nothing is lost")
  void importRepeated(String node, int entries);

  @LogMessage(level = Logger.Level.INFO)
  @Message(id = 4810, value = "A node of cluster '%s' has been starting for %s. It is %s")
  void starting(String cluster, @FormatWith(DurationText.class) Duration time, String step);

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 294,
      value = "The state transfer from cluster '%s' did not complete within %s. The node reconnects"
          + " once")
  void reconnecting(String cluster, @FormatWith(DurationText.class) Duration timeout);

  @Message(
      id = 293,
      value = "Node '%s' could not restore %d entries from its store within %s, because the data"
          + " grid did not accept them. The store is unchanged. Restart the node, or raise"
          + " supervised.node.start-timeout")
  StartupException notRestored(
      String node, int entries, @FormatWith(DurationText.class) Duration timeout);

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 1060,
      value =
          "Node '%s' could not record what it has restored, so @StateDiscarded may be inaccurate for hosts that start later."
              + " Start the remaining hosts before the application takes calls")
  void marksNotPublished(String node, @Cause Throwable cause);

  @LogMessage(level = Logger.Level.WARN)
  @Message(id = 1160, value = "Node '%s' at %s %s. Its children fail over to %s. %s")
  void nodeFailed(
      String node, NodePorts ports, String how, List<ClusterNode> remaining, String advice);

  @Message(id = 1161, value = "Missing nodes: %s. The cluster tolerates fewer failures. %s")
  String nodesMissing(String nodes, String advice);

  @Message(
      id = Message.NONE,
      value = "If the process of a node has ended, check its host, and start or replace the node")
  String startEndedNode();

  @Message(
      id = Message.NONE,
      value =
          "If the process of a node has ended, check its host, and start it on its own store directory,"
              + " which may have the only copy of some changes")
  String startEndedNodeOnItsDirectory();

  @Message(
      id = Message.NONE,
      value =
          "A node that does not respond may still run, and have the only copy of some changes. Restore the"
              + " connection, and it rejoins by itself. Before you restart it, see 'Restart a node safely' in cluster.md. %s")
  String reconnectSilentNode(String ifEnded);

  @Message(
      id = Message.NONE,
      value =
          "Restore the connection to the evicted nodes. Do not restart, stop or replace them: without a"
              + " store, that loses the changes that only they have. If their processes have ended, continue"
              + " without those changes with 'supervised accept-loss', or restart all nodes to start empty")
  String keepEvictedNodes();

  @Message(
      id = Message.NONE,
      value =
          "Restore the connection to the evicted nodes, and start those that have ended on their store directories."
              + " If the directories are lost, continue without their changes with 'supervised accept-loss'")
  String startEvictedNodesOnTheirDirectories();

  @Message(
      id = Message.NONE,
      value =
          "Restore the connection to the evicted nodes. Restart them only if they list no problem of the store;"
              + " the members then read their changes from the database")
  String restartEvictedNodesIfStored();

  @Message(id = 1162, value = "Node '%s' has no quorum and runs no children: %s")
  String noQuorum(String node, String cause);

  @Message(
      id = Message.NONE,
      value = "too few of the members %s respond. Check them and the network")
  String membersSilent(List<ClusterNode> members);

  @Message(
      id = Message.NONE,
      value =
          "it was paused for %s. Check its garbage collections and CPU limit, and whether its process or machine was suspended")
  String paused(@FormatWith(DurationText.class) Duration time);

  @Message(
      id = Message.NONE,
      value =
          "its discovery database has been unavailable for longer than %s (supervised.transport.outage-tolerance)."
              + " Make the database available again")
  String databaseUnavailable(@FormatWith(DurationText.class) Duration tolerance);

  @Message(
      id = 4820,
      value =
          "The clock of node '%s' is about %d s ahead of that of node '%s'. Expiry, reminders and rate limits can be wrong by that much. Synchronize the clocks of all hosts, for example with NTP")
  String clockOffset(String ahead, long seconds, String behind);

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 4821,
      value =
          "The start of the application waits, because it uses a child while the restore of a backup is running or was interrupted. Repeat an interrupted restore through the admin endpoint of any node, including this one")
  void startAwaitsRestore();
}
