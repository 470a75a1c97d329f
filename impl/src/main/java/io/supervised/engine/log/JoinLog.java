package io.supervised.engine.log;

import io.supervised.StartupException;
import java.lang.invoke.MethodHandles;
import java.time.Duration;
import java.util.List;
import org.jboss.logging.BasicLogger;
import org.jboss.logging.Logger;
import org.jboss.logging.annotations.Cause;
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
      value =
          "Node '%s' can't begin cluster '%s' yet, and waits for the nodes at %s; it gives up after %s")
  void waitsForOthers(String node, String cluster, List<String> places, Duration timeout);

  @LogMessage(level = Logger.Level.INFO)
  @Message(
      id = 291,
      value =
          "Node '%s' waits for the nodes at %s: they do not answer, and may know the children of"
              + " cluster '%s'. It begins a new cluster without them after %s"
              + " (supervised.quorum.wait-for-silent)")
  void waitsForSilent(String node, List<String> places, String cluster, Duration patience);

  @LogMessage(level = Logger.Level.INFO)
  @Message(
      id = 292,
      value =
          "Node '%s' has restored %d entries of children from its store in %d ms, but for those of which the cluster has newer ones")
  void restored(String node, int entries, long millis);

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 294,
      value =
          "The nodes of cluster '%s' have not sent this one the children's data within %s. It connects anew, once")
  void connectsAnew(String cluster, Duration timeout);

  @Message(
      id = 293,
      value =
          "Node '%s' could not restore %d entries of children from its store within %s, since the data grid does not take them. The store"
              + " is left as it was. Start the node again, or raise supervised.node.start-timeout")
  StartupException notRestored(String node, int entries, Duration timeout);

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 1060,
      value =
          "Node '%s' could not record what it has restored, so @StateDiscarded may be inaccurate for hosts that start later."
              + " Start the remaining hosts before the application takes calls")
  void marksNotPublished(String node, @Cause Throwable cause);
}
