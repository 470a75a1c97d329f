package io.supervised.engine.node;

import io.supervised.StartupException;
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

/** Ids 290 to 299 and 1060 to 1069. */
@MessageLogger(projectCode = "SUPV", length = 5)
public interface JoinLog extends BasicLogger {

  JoinLog LOG = Logger.getMessageLogger(MethodHandles.lookup(), JoinLog.class, "io.supervised");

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
}
