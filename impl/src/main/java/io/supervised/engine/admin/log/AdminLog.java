package io.supervised.engine.admin.log;

import io.supervised.NoSuchChildException;
import io.supervised.NotExecutedException;
import io.supervised.OutcomeUnknownException;
import java.lang.invoke.MethodHandles;
import java.util.List;
import java.util.Set;
import org.jboss.logging.BasicLogger;
import org.jboss.logging.Logger;
import org.jboss.logging.annotations.Cause;
import org.jboss.logging.annotations.LogMessage;
import org.jboss.logging.annotations.Message;
import org.jboss.logging.annotations.MessageLogger;

/** Messages about the admin endpoint and its operations. {@code message-ranges.txt} lists the ids. */
@MessageLogger(projectCode = "SUPV", length = 5)
public interface AdminLog extends BasicLogger {

  AdminLog LOG =
      Logger.getMessageLogger(MethodHandles.lookup(), AdminLog.class, "io.supervised.admin");
  AdminLog CLUSTER_LOG =
      Logger.getMessageLogger(MethodHandles.lookup(), AdminLog.class, "io.supervised");

  @LogMessage(level = Logger.Level.INFO)
  @Message(id = 390, value = "The admin page of the cluster is at %s; %s")
  void open(String url, String rights);

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 391,
      value =
          "The node runs without an admin endpoint: it cannot bind any of the ports %d to %d on %s: %s. Set supervised.admin.port to a free port")
  void notOpen(int first, int last, String address, String why);

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 394,
      value =
          "The node runs without an admin endpoint: the JDK's HTTP server is not visible to the application (%s). Add a dependency on"
              + " the module jdk.httpserver, or remove supervised.admin.port")
  void noHttpServer(String missing);

  @Message(id = 1120, value = "There is no child '%s'. Check the name")
  String unknownChild(String name);

  @Message(id = 1121, value = "%s = '%s' is not valid: expected %s")
  IllegalArgumentException invalid(String parameter, String value, String expected);

  @Message(
      id = 2250,
      value =
          "The state document is not valid, so nothing was done: %s. Send the edited output of the command 'state'")
  IllegalArgumentException invalidStateFile(String fault);

  @LogMessage(level = Logger.Level.INFO)
  @Message(id = 392, value = "Admin request %s from %s: %s")
  void audit(String request, String client, String outcome);

  @LogMessage(level = Logger.Level.WARN)
  @Message(id = 393, value = "A request to the admin endpoint failed: %s")
  void failed(String request, @Cause Throwable cause);

  @Message(id = 1100, value = "The parameter '%s' is missing. Add it to the query")
  IllegalArgumentException missingParameter(String name);

  @Message(
      id = 1101,
      value =
          "The parameter '%s' is unknown or repeated, so nothing was done. This request accepts %s")
  IllegalArgumentException unexpectedParameter(String name, Set<String> accepted);

  @Message(id = 1102, value = "There is no route for %s %s. Check the path and the node's version")
  String noRoute(String method, String path);

  @Message(
      id = 1119,
      value =
          "The node is starting and answers only probes. Try again when /health/started returns 200; its log shows the progress")
  String starting();

  @Message(
      id = 1103,
      value = "The admin endpoint is serving %d requests, so nothing was done. Try again later")
  String busy(int requests);

  @Message(
      id = 4201,
      value =
          "The request does not select the children, so nothing was done. Give exactly one of the parameters child, bean and all=true")
  IllegalArgumentException noSelection();

  @Message(
      id = 4226,
      value =
          "Child '%s' belongs to a library that needs its delivery '%s', so nothing of this child"
              + " was discarded. Cancel its work instead, on its page or with 'act'")
  NotExecutedException deliveryOfLibrary(String child, String id);

  @Message(id = 1500, value = "The parameter '%s' is '%s', but must be %s")
  IllegalArgumentException invalidParameter(String name, String value, String expected);

  @Message(id = 2200, value = "There is no child '%s'. Check the name")
  NoSuchChildException noChild(String child);

  @Message(
      id = 2201,
      value =
          "The bean of child '%s' is unknown on the node that holds the child. Deploy the bean there, or call the child once if an older version passivated it")
  NotExecutedException noBean(String child);

  @Message(
      id = 2203,
      value =
          "Child '%s' did not accept the request within %d s, so nothing was done. It is starting, stopping, moving or overloaded; 'explain' shows which")
  NotExecutedException unavailable(String child, long seconds);

  @Message(
      id = 2204,
      value =
          "Child '%s' was busy for %d s, so nothing was done. Try again. If 'explain' shows a stuck call, a restart"
              + " of the child ends it, but can lose the changes since its last saved state")
  NotExecutedException busy(String child, long seconds);

  @Message(
      id = 2205,
      value = "Child '%s' has no scheduled method '%s'. Its scheduled methods are %s")
  IllegalArgumentException noTimer(String child, String method, List<String> methods);

  @Message(
      id = 2206,
      value = "Child '%s' has no state: bean '%s' is not Stateful and has no @Keep field")
  IllegalArgumentException stateless(String child, String bean);

  @Message(
      id = 2207,
      value =
          "The state of child '%s' does not have revision %s, so it was not replaced. Read the state again and repeat your change")
  NotExecutedException changed(String child, String revision);

  @Message(
      id = 2208,
      value =
          "No snapshot of child '%s' could be taken, so nothing was done: %s. Check the problem list")
  NotExecutedException noSnapshot(String child, String reason);

  @Message(
      id = 2209,
      value =
          "The store cannot be written, so nothing was done for child '%s'. Check the problem list")
  NotExecutedException storeFailing(String child);

  @Message(
      id = 2210,
      value =
          "The request for the state of child '%s' is not confirmed: %s. Read the state to learn whether it has changed")
  OutcomeUnknownException unconfirmed(String child, String reason);

  @LogMessage(level = Logger.Level.WARN)
  @Message(id = 2211, value = "An operator is replacing revision %2$s of the state of child '%1$s'")
  void replacing(String child, String revision);

  @Message(
      id = 2212,
      value = "This node has no quorum, so nothing was done for child '%s'. Ask another node")
  NotExecutedException noQuorum(String child);

  @Message(
      id = 2213,
      value =
          "Child '%s' has no delivery '%s'. It may have been delivered or cancelled; 'deliveries' lists the pending ones")
  NotExecutedException noDelivery(String child, String id);

  @Message(
      id = 2214,
      value =
          "The change to delivery '%s' of child '%s' is not confirmed: %s. List the deliveries to learn whether it was made")
  OutcomeUnknownException deliveryUnconfirmed(String id, String child, String reason);

  @Message(
      id = 2215,
      value =
          "The change to the parked deliveries of child '%s' is not confirmed: %s. List the deliveries to learn whether it was made")
  OutcomeUnknownException parkedUnconfirmed(String child, String reason);

  @Message(id = 2216, value = "No node has a bean '%s', so nothing was done. Check the name")
  IllegalArgumentException unknownBean(String bean);

  @Message(
      id = 2218,
      value =
          "Children of node '%s' were skipped, because the request to it failed with %s. Check the nodes, and repeat the command")
  String nodeNotSearched(String node, String reason);

  @Message(
      id = 2219,
      value =
          "%d of %d segments were not searched, because they were moving, unavailable or on a skipped node. Repeat the command")
  String segmentsNotSearched(int skipped, int segments);

  @Message(
      id = 1413,
      value = "This node cannot read %s. Ask a node whose application includes their library")
  IllegalStateException notDeployed(String what);

  @LogMessage(level = Logger.Level.INFO)
  @Message(
      id = 7210,
      value =
          "The format level of the cluster has risen from %d to %d, because all members support it. Nodes with a lower level can no longer join")
  void formatLevelRose(int before, int level);

  @Message(
      id = 7211,
      value =
          "Terminating the entities of type '%1$s' deletes their states, so nothing was done without a confirmation. Repeat the type in the parameter confirm")
  IllegalArgumentException notConfirmed(String type);

  @Message(
      id = 7212,
      value =
          "Once the loss of rows is accepted, each child that no node holds continues with the state that the table has, or starts empty if it has none."
              + " Its later changes, reminders, messages and idempotency keys are lost, and terminated children may return. Running children keep their states")
  String rowsGivenUp();

  @Message(
      id = 7213,
      value =
          "Once the loss of %d of %d segments is accepted, their children continue with what the members and their stores still have, which may be outdated or nothing."
              + " The problem state-unavailable names the nodes that had the replicas")
  String segmentsGivenUp(int lost, int segments);

  @Message(
      id = 7214,
      value =
          "There is no loss to accept: this node knows of no lost rows, and each segment has a replica")
  String nothingLost();

  @Message(
      id = 7215,
      value =
          "'%s' does not offer the action '%s' at present, so nothing was done. Its status may have changed: look at it again. Its actions are: %s")
  IllegalArgumentException notOffered(String name, String action, String offered);
}
