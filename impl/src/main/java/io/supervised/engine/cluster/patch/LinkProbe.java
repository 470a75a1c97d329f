package io.supervised.engine.cluster.patch;

import io.supervised.engine.cluster.log.ClusterLog;
import io.supervised.engine.cluster.peer.NodePorts;
import io.supervised.engine.core.member.Member;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jgroups.Address;
import org.jgroups.stack.IpAddress;
import org.jspecify.annotations.Nullable;

/**
 * Finds out which nodes respond on the connections of the data grid, whether or not they are in its view. Any traffic counts as a response, and
 * probes are answered by the thread that reads them, so a busy link or thread pool does not look broken. Thread-safe.
 *
 * <p>JGroups alone never notices a broken link between two members that both reach the coordinator.
 */
final class LinkProbe {

  /** A probe is a frame of one short, where JGroups has its version. No release of JGroups has these versions. */
  static final int FRAME_BYTES = Short.BYTES;

  private static final short REQUEST = 1;
  private static final short REPLY = 2;
  private static final short REPLY_WHILE_ISOLATED = 3;

  /** Probes are counted too, so that a pause of this process breaks no link. */
  private static final int UNANSWERED_PROBES = 3;

  private final GridTransport transport;
  private final ReentrantLock probing = new ReentrantLock();
  private final Map<UUID, Link> links = new HashMap<>(); // guarded by probing
  private volatile Map<Address, Link> byAddress = Map.of();
  private volatile Consumer<Set<UUID>> listener = nodes -> {};
  private @Nullable Set<UUID> lastReported;

  private static final class Link {
    final UUID node;
    volatile boolean hasTraffic;
    volatile boolean responds;
    int unanswered;
    long lastSeenNanos;

    Link(UUID node) {
      this.node = node;
    }
  }

  LinkProbe(GridTransport transport) {
    this.transport = transport;
  }

  /** Sends one probe to each node, unless the previous round still waits for the DNS. */
  void sendProbes(List<Member> nodes, Duration silence, Consumer<Set<UUID>> responding) {
    if (!probing.tryLock()) {
      return;
    }
    try {
      listener = responding;
      links.keySet().retainAll(Set.copyOf(nodes.stream().map(Member::data).toList()));
      Map<Address, Link> probed = new HashMap<>();
      for (Member node : nodes) {
        Link link = links.computeIfAbsent(node.data(), Link::new);
        expire(link, silence);
        Address address = addressOf(node);
        if (address != null) {
          probed.put(address, link);
        }
      }
      byAddress = probed;
      notifyListener();
      probed.keySet().forEach(address -> send(address, REQUEST));
    } finally {
      probing.unlock();
    }
  }

  private static void expire(Link link, Duration silence) {
    long now = System.nanoTime();
    if (link.hasTraffic) {
      link.hasTraffic = false;
      link.unanswered = 0;
      link.lastSeenNanos = now;
    } else if (++link.unanswered >= UNANSWERED_PROBES
        && now - link.lastSeenNanos > silence.toNanos()) {
      link.responds = false;
    }
  }

  /** The address that the grid uses, which the DNS may not know yet. */
  private @Nullable Address addressOf(Member node) {
    Address known = transport.getPhysicalAddressFromCache(new org.jgroups.util.UUID(
        node.data().getMostSignificantBits(), node.data().getLeastSignificantBits()));
    NodePorts endpoint = NodePorts.of(node.address());
    try {
      return known != null
          ? known
          : new IpAddress(InetAddress.getByName(endpoint.host()), endpoint.port());
    } catch (UnknownHostException unreachable) {
      ClusterLog.LOG.tracef(unreachable, "%s is not probed", endpoint);
      return null;
    }
  }

  /** Any frame has arrived. */
  void onTraffic(Address sender) {
    Link link = byAddress.get(sender);
    if (link != null && !(link.hasTraffic && link.responds)) {
      link.hasTraffic = true;
      if (!link.responds) {
        link.responds = true;
        notifyListener();
      }
    }
  }

  /** A probe or a reply has arrived. */
  void onProbe(Address sender, short kind) {
    if (kind == REQUEST) {
      send(sender, transport.isIsolated() ? REPLY_WHILE_ISOLATED : REPLY);
    } else if (kind == REPLY_WHILE_ISOLATED) {
      transport
          .membership()
          .probe(member -> sender.equals(transport.getPhysicalAddressFromCache(member)));
    }
  }

  private void send(Address to, short kind) {
    try {
      transport.transmit(to, new byte[] {0, (byte) kind}, 0, FRAME_BYTES);
    } catch (Exception unreachable) {
      ClusterLog.LOG.tracef(unreachable, "probe to %s not sent", to);
    }
  }

  private synchronized void notifyListener() {
    Set<UUID> responding = new HashSet<>();
    byAddress.values().stream()
        .filter(link -> link.responds)
        .forEach(link -> responding.add(link.node));
    if (!responding.equals(lastReported)) {
      lastReported = responding;
      listener.accept(Set.copyOf(responding));
    }
  }
}
