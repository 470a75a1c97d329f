package io.supervised.engine.cluster.jgroups;

import io.supervised.engine.base.wire.FrameChannel;
import io.supervised.engine.cluster.patch.FixedStack;
import io.supervised.engine.cluster.patch.GridDiscovery;
import io.supervised.engine.cluster.patch.GridMembership;
import io.supervised.engine.cluster.patch.GridTransport;
import io.supervised.engine.cluster.patch.SplitDetector;
import io.supervised.engine.cluster.patch.SuspectVerifier;
import io.supervised.engine.cluster.peer.LocalDiscovery;
import io.supervised.engine.cluster.peer.NodePorts;
import io.supervised.engine.cluster.tls.NodeSocketFactory;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jgroups.JChannel;
import org.jgroups.View;
import org.jgroups.ViewId;
import org.jgroups.protocols.BasicTCP;
import org.jgroups.protocols.FD_SOCK2;
import org.jgroups.protocols.pbcast.GMS;
import org.jgroups.stack.MembershipChangePolicy;
import org.jgroups.stack.Protocol;
import org.jgroups.util.DefaultSocketFactory;
import org.jgroups.util.Util;
import org.jspecify.annotations.Nullable;

/** The JGroups channel of this node's Infinispan, and the forks that carry frames over it. */
public final class GroupChannel {

  private static final String FORK = "supervised";
  private static final long JOIN_MILLIS_ALONE = 10;
  private static final long JOIN_MILLIS_WITH_PEERS = 3_000;

  private final JChannel channel;
  private final String fork;
  private final List<ForkedFrameChannel> frames = new CopyOnWriteArrayList<>();

  /** Creates the node's own channel. */
  public GroupChannel(String stack, String name, NodeSocketFactory sockets) throws Exception {
    this(new JChannel(protocols(stack, sockets)), name, sockets);
  }

  /** Creates the own channel of a node that waits at most {@code gateTimeout} for the other nodes of its machine to join. */
  public GroupChannel(
      String stack,
      String name,
      NodeSocketFactory sockets,
      LocalDiscovery discovery,
      Duration gateTimeout)
      throws Exception {
    this(new GatedChannel(protocols(stack, sockets), discovery, gateTimeout), name, sockets);
  }

  private GroupChannel(JChannel own, String name, NodeSocketFactory sockets) {
    this(own, FORK);
    this.channel.setName(name);
    BasicTCP transport = (BasicTCP) channel.getProtocolStack().getTransport();
    transport.setSocketFactory(new GridSocketFactory(sockets));
    transport.enableSuspectEvents(sockets.isSecure());
  }

  /**
   * Omits the socket failure detector for authenticated nodes, because its connections cannot be authenticated. Any other closed connection then signals a
   * failure.
   */
  private static FixedStack protocols(String stack, NodeSocketFactory sockets) throws IOException {
    FixedStack all = FixedStack.of(stack);
    return sockets.isSecure() ? all.without(FD_SOCK2.class.getSimpleName()) : all;
  }

  /** Wraps a shared channel, which must not be closed. */
  public GroupChannel(JChannel channel, String fork) {
    this.channel = channel;
    this.fork = fork;
  }

  /** A join waits for a coordinator's reply only if another node is listening: the first node need not wait, and a busy peer gets the time it needs. */
  public static long joinTimeoutMillis(boolean hasPeers) {
    return hasPeers ? JOIN_MILLIS_WITH_PEERS : JOIN_MILLIS_ALONE;
  }

  public JChannel raw() {
    return channel;
  }

  public UUID self() {
    return ForkedFrameChannel.uuid(channel.getAddress());
  }

  /** Sets the policy that selects the merge coordinator. */
  public void setMergePolicy(MembershipChangePolicy policy) {
    GMS membership = channel.getProtocolStack().findProtocol(GMS.class);
    membership.setMembershipChangePolicy(policy);
  }

  /** The members of this node's view. */
  public Set<UUID> members() {
    return channel.getView().getMembers().stream()
        .map(ForkedFrameChannel::uuid)
        .collect(Collectors.toSet());
  }

  /** The control network has just connected to a node. Has no effect on the application's channel. */
  public void onPeerConnected(NodePorts endpoint) {
    own(SplitDetector.class).ifPresent(views -> views.onPeerConnected(endpoint));
  }

  /** Empty for the application's channel. */
  private <P extends Protocol> Optional<P> own(Class<P> patch) {
    return Optional.ofNullable(channel.getProtocolStack().findProtocol(patch));
  }

  /** Empty for the application's channel. */
  public Optional<GridTransport> ownTransport() {
    return own(GridTransport.class);
  }

  /** The control network has given up an address. The application's channel has its own discovery. */
  public void forget(NodePorts endpoint) {
    own(GridDiscovery.class).ifPresent(discovery -> discovery.forget(endpoint));
  }

  /** Opens a frame channel in a separate fork. */
  public <R extends FrameChannel.Receiver> R openFrames(
      String suffix, Function<FrameChannel, R> receiverFactory) {
    ForkedFrameChannel forked = ForkedFrameChannel.over(channel, fork + suffix);
    R receiver = receiverFactory.apply(forked);
    forked.open(receiver);
    if (!receiver.mayBlock()) {
      ownTransport().ifPresent(transport -> transport.deliverDirectly(fork + suffix));
    }
    frames.add(forked);
    return receiver;
  }

  /**
   * Has JGroups remove members from the view, unless they answer its probe. Returns at once. The application's channel is left to its own failure
   * detector.
   */
  public void suspect(Set<UUID> silent) {
    own(GridMembership.class)
        .ifPresent(membership ->
            membership.probe(member -> silent.contains(ForkedFrameChannel.uuid(member))));
  }

  /** As {@link #suspect(Set)}, without a probe, unless the member is still connected. */
  public void removeDead(UUID dead) {
    own(SuspectVerifier.class)
        .ifPresent(
            verifier -> verifier.convict(member -> dead.equals(ForkedFrameChannel.uuid(member))));
  }

  /** As {@link #suspect(Set)}, for members that may be healthy, and so have this long to answer. Not for the application's channel. */
  public void suspect(Set<UUID> nodes, Duration silence) {
    own(SuspectVerifier.class)
        .ifPresent(verifier ->
            verifier.watch(member -> nodes.contains(ForkedFrameChannel.uuid(member)), silence));
  }

  /** Simulates a kill: the sockets close, no member is notified, and this node installs a view of itself alone. */
  public void simulateCrash() {
    @Nullable FD_SOCK2 detector = channel.getProtocolStack().findProtocol(FD_SOCK2.class);
    GMS membership = channel.getProtocolStack().findProtocol(GMS.class);
    channel.getProtocolStack().getTransport().stop();
    if (detector != null) {
      detector.stop();
    }
    ViewId next = new ViewId(channel.getAddress(), channel.getView().getViewId().getId() + 1);
    membership.installView(new View(next, List.of(channel.getAddress())));
  }

  /** Closes only the frame channels. */
  public void closeFrames() {
    frames.forEach(open -> QuietCloser.closeQuietly("frames", open::close));
  }

  public void close() {
    closeFrames();
    channel.close();
    if (channel.getProtocolStack().getTransport().getSocketFactory()
        instanceof GridSocketFactory own) {
      own.closeClients();
    }
  }

  /** Creates the sockets of the data grid's transport, which calls only these two factory methods. */
  private static final class GridSocketFactory extends DefaultSocketFactory {

    private final NodeSocketFactory sockets;
    private final Set<Socket> clients = new HashSet<>();
    private boolean closed;

    GridSocketFactory(NodeSocketFactory sockets) {
      this.sockets = sockets;
    }

    @Override
    public synchronized Socket createSocket(String service) throws IOException {
      if (closed) {
        throw new IOException("the channel is closed");
      }
      Socket client = sockets.gridClient();
      clients.removeIf(Socket::isClosed);
      clients.add(client);
      return client;
    }

    /** JGroups closes only the connections that were complete when it stopped. */
    synchronized void closeClients() {
      closed = true;
      clients.forEach(Util::close);
    }

    @Override
    public ServerSocket createServerSocket(String service) throws IOException {
      return sockets.gridServer();
    }
  }
}
