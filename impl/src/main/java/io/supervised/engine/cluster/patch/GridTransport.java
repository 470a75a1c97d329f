package io.supervised.engine.cluster.patch;

import io.supervised.engine.base.problem.FallbackCounter;
import io.supervised.engine.base.thread.ThreadPools;
import io.supervised.engine.cluster.log.ClusterLog;
import io.supervised.engine.cluster.tls.SocketQueues;
import io.supervised.engine.core.member.Member;
import java.io.DataInput;
import java.net.Socket;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jgroups.Address;
import org.jgroups.EmptyMessage;
import org.jgroups.Message;
import org.jgroups.PhysicalAddress;
import org.jgroups.blocks.cs.Connection;
import org.jgroups.conf.ClassConfigurator;
import org.jgroups.protocols.TCP;
import org.jgroups.protocols.VERIFY_SUSPECT2;
import org.jgroups.protocols.pbcast.NAKACK2;
import org.jgroups.protocols.pbcast.NakAckHeader2;
import org.jgroups.stack.IpAddress;
import org.jspecify.annotations.Nullable;

/**
 * The TCP transport of JGroups, extended to reconnect on request. After a network partition, TCP can take as long as the partition lasted
 * before it retransmits on an old connection. Public for JGroups, which creates it.
 *
 * <p>Can be removed once TCP of JGroups connects asynchronously, closes forgotten and silent connections, and reconnects before it suspects
 * a peer.
 */
public final class GridTransport extends TCP {

  /** The idle time after which a connection counts as silent. Except for short periods, members send more often. */
  private static final long SILENT_MILLIS = 1_000;

  /** The idle time after which a connection counts as broken, since members send at least every two seconds. */
  private static final long BROKEN_MILLIS = 5_000;

  private static final long CHECK_INTERVAL_MILLIS = 1_000;

  /** As much as flow control allows. */
  private static final long MAX_RESENT_BYTES = 4L << 20;

  private static final short MULTICASTS = ClassConfigurator.getProtocolId(NAKACK2.class);
  private static final short VERIFIER = ClassConfigurator.getProtocolId(VERIFY_SUSPECT2.class);

  private @Nullable ExecutorService connecting;
  private @Nullable PendingConnections pendingConnections;
  private @Nullable Future<?> brokenConnectionCheck;
  private final FallbackCounter replaced = new FallbackCounter(ClusterLog.LOG::connectionsReplaced);
  private long lastCheckNanos;
  private final LinkProbe probe = new LinkProbe(this);
  private volatile boolean isolated;

  @Override
  public void start() throws Exception {
    ExecutorService threads =
        ThreadPools.forBursts(task -> getThreadFactory().newThread(task, "connecting"));
    pendingConnections = new PendingConnections(
        threads, (to, message) -> super.send(to, message, 0, message.length), System::nanoTime);
    connecting = threads;
    super.start();
    srv.connExpireTimeout(SILENT_MILLIS); // no reaper: connections only record their last traffic
    lastCheckNanos = System.nanoTime();
    brokenConnectionCheck = getTimer()
        .scheduleWithFixedDelay(
            this::closeBroken, CHECK_INTERVAL_MILLIS, CHECK_INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
  }

  @Override
  public void stop() {
    if (brokenConnectionCheck != null) {
      brokenConnectionCheck.cancel(false);
    }
    super.stop();
    if (connecting != null) {
      connecting.shutdownNow();
    }
  }

  /** A probe and its answer must not queue behind the installation of a view. */
  @Override
  public @Nullable Object down(Message message) {
    if (message instanceof EmptyMessage && message.getHeader(VERIFIER) != null) {
      message.setFlag(Message.Flag.OOB);
    }
    NakAckHeader2 multicast = message.getHeader(MULTICASTS);
    boolean resent = multicast != null && multicast.getType() == NakAckHeader2.XMIT_RSP;
    return resent && !hasRoomToResend(message) ? null : super.down(message);
  }

  @Override
  public void send(Address to, byte[] data, int offset, int length) throws Exception {
    if (!isolated || to.equals(srv.localAddress())) {
      transmit(to, data, offset, length);
    }
  }

  void transmit(Address to, byte[] data, int offset, int length) throws Exception {
    PendingConnections messages = pendingConnections;
    if (messages == null || to.equals(srv.localAddress()) || srv.connectionEstablishedTo(to)) {
      super.send(to, data, offset, length);
    } else {
      messages.send(to, Arrays.copyOfRange(data, offset, offset + length));
    }
  }

  private void markInUse(@Nullable Address address) {
    PendingConnections messages = pendingConnections;
    if (messages != null && address != null) {
      messages.inUse(address);
    }
  }

  @Override
  public void receive(Address sender, DataInput in, int length) throws Exception {
    probe.onTraffic(sender);
    if (length == LinkProbe.FRAME_BYTES) {
      probe.onProbe(sender, in.readShort());
    } else if (isolated) {
      in.readFully(new byte[length]);
    } else {
      super.receive(sender, in, length);
    }
  }

  /**
   * Sends a probe to each node. Returns at once.
   *
   * @param silence how long a node may be silent and still count as responding
   * @param responding receives the nodes that respond, whenever they change; must not wait
   */
  public void probe(List<Member> nodes, Duration silence, Consumer<Set<UUID>> responding) {
    getTimer().execute(() -> probe.sendProbes(nodes, silence, responding));
  }

  /**
   * While isolated, this node exchanges only probes, as if a network partition had cut it off. JGroups alone keeps a node in the view as long as the
   * coordinator reaches it.
   *
   * @return whether that is a change
   */
  public boolean isolate(boolean wanted) {
    boolean changes = isolated != wanted;
    isolated = wanted;
    if (changes && wanted) {
      membership().probe(member -> true);
    }
    return changes;
  }

  boolean isIsolated() {
    return isolated;
  }

  GridMembership membership() {
    return stack.findProtocol(GridMembership.class);
  }

  /**
   * Suppresses the marker that JGroups writes before it closes a connection. That write takes no lock, and so can fall into the middle of a frame.
   */
  @Override
  public void connectionEstablished(Connection opened) {
    opened.setClosedGracefully(true);
    markInUse(opened.peerAddress());
  }

  /**
   * Tries to reconnect before it suspects a member. When two nodes connect to each other simultaneously, one closes the redundant
   * connection, which is not a failure. A process that has ended refuses the new connection.
   */
  @Override
  public void connectionClosed(Connection closed) {
    ExecutorService threads = connecting;
    if (enable_suspect_events
        && connected
        && threads != null
        && !threads.isShutdown()
        && !isBroken(closed)
        && is_member.test((PhysicalAddress) closed.peerAddress())) {
      threads.execute(() -> {
        if (!canReconnect(closed.peerAddress())) {
          closed.setClosedGracefully(false); // or JGroups would take the close for graceful
          super.connectionClosed(closed);
        }
      });
    }
  }

  /** Closes broken connections. Skips one check after a pause of this process, so that the data received meanwhile is read first. */
  private void closeBroken() {
    long now = System.nanoTime();
    boolean paused =
        now - lastCheckNanos > TimeUnit.MILLISECONDS.toNanos(2 * CHECK_INTERVAL_MILLIS);
    lastCheckNanos = now;
    if (!paused) {
      srv.forAllConnections((peer, connection) -> {
        if (isBroken(connection)) {
          srv.closeConnection(connection);
        }
      });
      delivery().forEachStalled(this::closeStalled);
    }
  }

  /** The next connection has a thread of its own, and the peer retransmits what was not read. */
  private void closeStalled(Address member) {
    PhysicalAddress address = getPhysicalAddressFromCache(member);
    srv.forAllConnections((peer, connection) -> {
      if (peer.equals(address)) {
        ClusterLog.LOG.debugf("a delivery from %s blocks, so its connection is replaced", member);
        replaced.count();
        srv.closeConnection(connection);
      }
    });
  }

  /** Delivers the messages of a fork, whose receiver must not block, without a thread switch. */
  public void deliverDirectly(String fork) {
    delivery().add(fork);
  }

  private DirectDelivery delivery() {
    return (DirectDelivery) msg_processing_policy;
  }

  private static boolean isBroken(Connection connection) {
    return connection.isExpired(
        System.nanoTime() - TimeUnit.MILLISECONDS.toNanos(BROKEN_MILLIS - SILENT_MILLIS));
  }

  /** The bytes for a member that wait for room in the socket. */
  long queuedBytes(Address member) {
    PhysicalAddress address = getPhysicalAddressFromCache(member);
    long[] bytes = {0};
    srv.forAllConnections((peer, connection) -> {
      if (peer.equals(address)) {
        bytes[0] = SocketQueues.queuedBytes((Socket) PrivateField.SOCKET.get(connection));
      }
    });
    return bytes[0];
  }

  /** Whether a retransmission, which bypasses flow control, may be queued. The receiver asks for a dropped one again. */
  boolean hasRoomToResend(Message message) {
    return message.getDest() == null || queuedBytes(message.getDest()) < MAX_RESENT_BYTES;
  }

  boolean isConnectedTo(Address member) {
    PhysicalAddress address = getPhysicalAddressFromCache(member);
    return address != null && srv.connectionEstablishedTo(address);
  }

  private boolean canReconnect(Address peer) {
    try {
      srv.getConnection(peer);
      return true;
    } catch (Exception refused) {
      ClusterLog.LOG.tracef(refused, "%s", peer);
      return srv.connectionEstablishedTo(
          peer); // the peer may have connected meanwhile, which ends this attempt
    }
  }

  /**
   * Closes the connections to previous members. JGroups alone drops such a connection without closing it if it learns the node's address at
   * that moment. The peer, which still has the connection, would then reject any new one.
   */
  @Override
  public void retainAll(Collection<Address> members) {
    srv.forAllConnections((peer, connection) -> {
      if (!members.contains(peer) && !is_member.test((PhysicalAddress) peer)) {
        // closing can wait for a connection attempt, which must not delay the view
        getTimer().execute(() -> srv.closeConnection(connection));
      }
    });
  }

  /**
   * Closes the connection to an address if it has been silent for a while. The next message reconnects, and lost messages are
   * retransmitted.
   */
  boolean closeSilent(IpAddress address) {
    markInUse(address);
    boolean[] closed = {false};
    srv.forAllConnections((peer, connection) -> {
      if (peer.equals(address) && connection.isExpired(System.nanoTime())) {
        srv.closeConnection(connection);
        closed[0] = true;
      }
    });
    return closed[0];
  }
}
