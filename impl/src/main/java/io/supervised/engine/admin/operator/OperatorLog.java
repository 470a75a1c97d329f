package io.supervised.engine.admin.operator;

import io.supervised.NoSuchChildException;
import io.supervised.NotExecutedException;
import io.supervised.OutcomeUnknownException;
import java.lang.invoke.MethodHandles;
import java.util.List;
import org.jboss.logging.BasicLogger;
import org.jboss.logging.Logger;
import org.jboss.logging.annotations.LogMessage;
import org.jboss.logging.annotations.Message;
import org.jboss.logging.annotations.MessageLogger;

/** Ids 2200 to 2249. */
@MessageLogger(projectCode = "SUPV", length = 5)
interface OperatorLog extends BasicLogger {

  OperatorLog LOG =
      Logger.getMessageLogger(MethodHandles.lookup(), OperatorLog.class, "io.supervised.admin");

  @Message(id = 2200, value = "There is no child '%s'. Check the name")
  NoSuchChildException noChild(String child);

  @Message(
      id = 2201,
      value =
          "The bean of child '%s' is unknown on the node that holds the child. Deploy the bean there, or call the child once if an older version passivated it")
  NotExecutedException noBean(String child);

  @Message(
      id = 2202,
      value =
          "Child '%s' is held by a node whose version does not support this request, so nothing was done. Upgrade or drain that node")
  NotExecutedException olderNode(String child);

  @Message(
      id = 2203,
      value =
          "Child '%s' did not accept the request within %d s, so nothing was done. It is starting, stopping, moving or overloaded; 'explain' shows which")
  NotExecutedException unavailable(String child, long seconds);

  @Message(
      id = 2204,
      value =
          "Child '%s' was busy for %d s, so nothing was done. Try again, or restart the child if 'explain' shows a stuck call")
  NotExecutedException busy(String child, long seconds);

  @Message(
      id = 2205,
      value = "Child '%s' has no scheduled method '%s'. Its scheduled methods are %s")
  IllegalArgumentException noJob(String child, String method, List<String> methods);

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
      id = 2217,
      value =
          "The children of node '%s' were skipped, because its version changes only single deliveries. Upgrade or drain that node, and repeat the command")
  String nodeTooOld(String node);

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
}
