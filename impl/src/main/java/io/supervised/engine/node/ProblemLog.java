package io.supervised.engine.node;

import io.supervised.ClusterNode;
import io.supervised.engine.cluster.peer.NodePorts;
import io.supervised.engine.base.text.DurationText;
import java.lang.invoke.MethodHandles;
import java.time.Duration;
import java.util.List;
import org.jboss.logging.BasicLogger;
import org.jboss.logging.Logger;
import org.jboss.logging.annotations.FormatWith;
import org.jboss.logging.annotations.LogMessage;
import org.jboss.logging.annotations.Message;
import org.jboss.logging.annotations.MessageLogger;

/** Ids 1160 to 1179. */
@MessageLogger(projectCode = "SUPV", length = 5)
public interface ProblemLog extends BasicLogger {

  ProblemLog LOG =
      Logger.getMessageLogger(MethodHandles.lookup(), ProblemLog.class, "io.supervised");

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 1160,
      value =
          "Node '%s' at %s %s. Its children fail over to %s. Check its host, and start it again")
  void nodeFailed(String node, NodePorts ports, String how, List<ClusterNode> remaining);

  @Message(
      id = 1161,
      value = "Missing nodes: %s. The cluster tolerates fewer failures; start or replace them")
  String nodesMissing(String nodes);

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
}
