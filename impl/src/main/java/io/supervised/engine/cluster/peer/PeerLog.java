package io.supervised.engine.cluster.peer;

import io.supervised.StartupException;
import io.supervised.engine.base.text.DurationText;
import io.supervised.engine.core.member.Address;
import io.supervised.engine.core.member.HostList;
import java.lang.invoke.MethodHandles;
import java.net.SocketAddress;
import java.time.Duration;
import org.jboss.logging.BasicLogger;
import org.jboss.logging.Logger;
import org.jboss.logging.annotations.Cause;
import org.jboss.logging.annotations.FormatWith;
import org.jboss.logging.annotations.LogMessage;
import org.jboss.logging.annotations.Message;
import org.jboss.logging.annotations.MessageLogger;

/** Messages about control connections, membership and handshakes. {@code message-ranges.txt} lists the ids. */
@MessageLogger(projectCode = "SUPV", length = 5)
public interface PeerLog extends BasicLogger {

  PeerLog LOG =
      Logger.getMessageLogger(MethodHandles.lookup(), PeerLog.class, "io.supervised.peer");

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 273,
      value = "Port %d, which starting nodes use as a lock, has been in use for %s; this node"
          + " starts without the lock. If another program listens there, change"
          + " supervised.transport.port")
  void gateOccupied(int port, @FormatWith(DurationText.class) Duration timeout);

  @Message(
      id = 274,
      value = "No free port for this node on 127.0.0.1: for each port from %d to %d, the port"
          + " itself or the one at offset %d or %d is in use. Free the ports, or set"
          + " supervised.transport.port or supervised.transport.port-range")
  StartupException noFreePort(int first, int last, int detector, int life);

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 270,
      value =
          "The node at %s uses protocol version %d, but this node uses version %d. They cannot form a cluster,"
              + " and no cluster bootstraps while both are running. Stop one of them. One that has run children may have"
              + " the only current data, so stop it only if a store or a backup has that")
  void otherVersion(Address address, int theirs, int ours);

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 271,
      value = "Closed the connection from %s after a malformed message: %s. Further ones are not"
          + " logged. Check that all nodes run the same version")
  void unreadable(Address address, String reason);

  @LogMessage(level = Logger.Level.ERROR)
  @Message(
      id = 275,
      value = "Internal error while connecting to the node at %s; this node will retry. If the"
          + " error recurs, check the thread limit and free memory")
  void dialFailed(Address address, @Cause Throwable cause);

  @LogMessage(level = Logger.Level.ERROR)
  @Message(
      id = 276,
      value = "Internal error while serving a connection from %s; the peer will reconnect. If the"
          + " error recurs, check the thread limit and free memory")
  void notServed(SocketAddress from, @Cause Throwable cause);

  @LogMessage(level = Logger.Level.ERROR)
  @Message(
      id = 277,
      value = "This node cannot accept connections and retries ten times per second; meanwhile its"
          + " peers cannot confirm that it is alive. Check free memory and the limits on threads"
          + " and open files")
  void notAccepted(@Cause Throwable cause);

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 278,
      value = "The node reached at %s reports its address as %s. A proxy or NAT forwards the"
          + " connection, so it is unusable for failure detection. List each node's own address"
          + " in supervised.transport.hosts")
  void answersForAnother(Address address, Address reported);

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 279,
      value = "Authentication with %s failed: %s. Check that all nodes have the same"
          + " supervised.transport.secret, or certificates that the others trust")
  void distrusted(Address address, String reason);

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 280,
      value = "A connection from %s was refused: %s. If it came from a node, check that the node"
          + " has the same supervised.transport.secret, or a certificate that this node trusts")
  void connectionRejected(String host, String reason);

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 281,
      value = "Further refused connections are not logged. Check which hosts can reach the ports of"
          + " this node")
  void moreConnectionsRejected();

  @LogMessage(level = Logger.Level.INFO)
  @Message(id = 282, value = "The node at %s authenticated with a certificate for '%s'")
  void authenticated(Address address, String name);

  @Message(
      id = 283,
      value =
          "This node is refused, because the node at %s has its cluster name '%s', but other credentials. If that node has"
              + " none, as nodes of earlier releases have by default, set supervised.transport.insecure=true and no secret"
              + " until all nodes can be stopped together. If it has the generated secret of a user, run this node as that"
              + " user, with the same home directory and transport settings, or restart all nodes with one"
              + " supervised.transport.secret. To run beside it, set another supervised.cluster.name")
  StartupException otherCredentials(NodePorts node, String cluster);

  @Message(
      id = 1150,
      value = "Cannot resolve the DNS name '%s', so this node has not discovered any peers yet. If"
          + " this persists, check supervised.transport.dns")
  String unknownService(String name);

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
      value =
          "Two host lists are in force, %s and %s, and children need enough hosts of both. Restart the remaining"
              + " hosts with the new supervised.transport.hosts, each only while all other hosts are members")
  String listChanging(HostList current, HostList pending);

  @LogMessage(level = Logger.Level.INFO)
  @Message(
      id = 3104,
      value = "This node's address %s is not in supervised.transport.hosts. It can join a running"
          + " cluster, but cannot bootstrap one")
  void unlisted(NodePorts node);

  @Message(
      id = 4700,
      value = "These running nodes cannot reach each other: %s. One node of each pair stays out of"
          + " the cluster until the link works, unless the cluster needs both. Check routes and"
          + " firewalls in both directions, for the listed ports and the ports %d above them")
  String linksBroken(String pairs, int controlOffset);
}
