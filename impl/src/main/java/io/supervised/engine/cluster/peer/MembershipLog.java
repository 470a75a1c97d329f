package io.supervised.engine.cluster.peer;

import io.supervised.StartupException;
import io.supervised.engine.core.HostList;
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

/** Ids 3100 to 3119. */
@MessageLogger(projectCode = "SUPV", length = 5)
public interface MembershipLog extends BasicLogger {

  MembershipLog LOG =
      Logger.getMessageLogger(MethodHandles.lookup(), MembershipLog.class, "io.supervised.peer");

  @Message(
      id = 3100,
      value = "This node could not register in the database within %s: %s. Check"
          + " supervised.transport.data-source and the database")
  StartupException notRegistered(
      @FormatWith(DurationText.class) Duration timeout, String reason, @Cause Throwable cause);

  @Message(
      id = 3101,
      value = "The node at %s cannot update its registration in the database: %s. Children stop"
          + " when no voter has reached the database for %s. Check the database and the connection"
          + " pool of supervised.transport.data-source")
  String databaseFails(
      NodePorts node, String reason, @FormatWith(DurationText.class) Duration tolerance);

  @LogMessage(level = Logger.Level.INFO)
  @Message(id = 3102, value = "This node has updated its registration in the database again")
  void databaseRecovered();

  @LogMessage(level = Logger.Level.INFO)
  @Message(
      id = 3119,
      value =
          "This node stops dialling %s, because no node responds there and discovery does not list it")
  void forgotten(NodePorts node);

  @Message(
      id = 3103,
      value = "Two host lists are in force, %s and %s, and children need enough hosts of both."
          + " Restart the remaining hosts with the new supervised.transport.hosts, one at a time")
  String listChanging(HostList current, HostList pending);

  @LogMessage(level = Logger.Level.INFO)
  @Message(
      id = 3104,
      value = "This node's address %s is not in supervised.transport.hosts. It can join a running"
          + " cluster, but cannot bootstrap one")
  void unlisted(NodePorts node);
}
