package io.supervised.engine.cluster.tls;

import io.supervised.StartupException;
import java.lang.invoke.MethodHandles;
import java.nio.file.Path;
import java.time.Instant;
import org.jboss.logging.BasicLogger;
import org.jboss.logging.Logger;
import org.jboss.logging.annotations.Cause;
import org.jboss.logging.annotations.LogMessage;
import org.jboss.logging.annotations.Message;
import org.jboss.logging.annotations.MessageLogger;

/** Messages about certificates and sockets. {@code message-ranges.txt} lists the ids. */
@MessageLogger(projectCode = "SUPV", length = 5)
interface TlsLog extends BasicLogger {

  TlsLog LOG = Logger.getMessageLogger(MethodHandles.lookup(), TlsLog.class, "io.supervised.tls");

  @Message(id = 382, value = "Node '%s' cannot load its TLS credentials: %s. Check %s")
  StartupException unusable(String node, String why, String keys, @Cause Throwable cause);

  @LogMessage(level = Logger.Level.DEBUG)
  @Message(id = 380, value = "Node '%s' now presents a new certificate")
  void renewed(String node);

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 381,
      value = "The new credentials of node '%s' cannot be used, so it keeps the previous ones: %s."
          + " The node checks them again on new connections")
  void notRenewed(String node, String why);

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 383,
      value =
          "The secret in the file %s is in quotes, which count as part of it. All nodes need the same secret, so remove"
              + " the quotes only as you would rotate it")
  void quotedSecret(Path file);

  @Message(
      id = 384,
      value =
          "Other users can access the file %s, whose secret lets them join this user's nodes on loopback. Stop these nodes,"
              + " and delete the file; the next node creates a new one. Or set supervised.transport.secret")
  StartupException exposedSecret(Path file);

  @Message(
      id = 385,
      value =
          "The file %s does not contain a generated secret. Stop this user's nodes on loopback, and delete the file; the"
              + " next node creates a new one")
  StartupException damagedSecret(Path file);

  @Message(
      id = 1140,
      value =
          "The %s certificate of node '%s' is valid until %s; after that, new connections fail. Replace its files; no restart is needed")
  String expires(String use, String node, Instant expiry);

  @Message(
      id = 1149,
      value =
          "This node has reset %d connections whose unsent data exceeded its share of the heap, most recently"
              + " to %s. The data is sent again. Check that node and the network, or enlarge the heap")
  String queuesFull(long count, String peer);
}
