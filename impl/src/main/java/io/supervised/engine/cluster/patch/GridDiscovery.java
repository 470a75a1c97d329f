package io.supervised.engine.cluster.patch;

import io.supervised.engine.cluster.peer.NodePorts;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jgroups.Address;
import org.jgroups.Event;
import org.jgroups.PhysicalAddress;
import org.jgroups.conf.ClassConfigurator;
import org.jgroups.protocols.TCPPING;
import org.jgroups.stack.IpAddress;
import org.jgroups.util.Responses;
import org.jspecify.annotations.Nullable;

/**
 * TCPPING discovery that ends once no new node responds. Nodes that start together must all discover each other, which can be slow on a
 * busy machine; otherwise they form several grids that take long to merge. Public for JGroups, which creates it.
 *
 * <p>Can be removed once TCPPING ends a discovery after a quiet period, and suspects a member whose port a joiner has taken.
 */
public final class GridDiscovery extends TCPPING {

  private static final long QUIET_MILLIS = 700;

  public GridDiscovery() {
    setId(ClassConfigurator.getProtocolId(TCPPING.class)); // identifies its messages to other nodes
  }

  @Override
  public void addResponse(Responses answers) {
    super.addResponse(answers);
    QuietPeriod quiet = new QuietPeriod(answers);
    answers.callback(answer -> quiet.onResponse(answer.getAddress()));
  }

  /** A member whose port another process has taken is dead, and the join of that process would wait for it. */
  @Override
  public void discoveryRequestReceived(
      @Nullable Address sender, @Nullable String name, @Nullable PhysicalAddress port) {
    super.discoveryRequestReceived(sender, name, port);
    if (sender != null && port != null) {
      stack
          .<GridMembership>findProtocol(GridMembership.class)
          .probe(member -> !member.equals(sender)
              && port.equals(down(new Event(Event.GET_PHYSICAL_ADDRESS, member))));
    }
  }

  /** Adds an address at which a node has been seen. */
  void learn(IpAddress address) {
    discoveryRequestReceived(null, null, address);
  }

  /** Removes an address from the initial hosts, where JGroups would look for a grid to merge with for ever. Returns at once. */
  public void forget(NodePorts endpoint) {
    timer.execute(() -> remove(addressOf(endpoint)));
  }

  private synchronized void remove(IpAddress address) {
    setInitialHosts2(getInitialHosts().stream()
        .filter(host -> !host.equals(address))
        .collect(Collectors.toCollection(ArrayList::new)));
  }

  /** May wait for the DNS. */
  static IpAddress addressOf(NodePorts endpoint) {
    try {
      return new IpAddress(InetAddress.getByName(endpoint.host()), endpoint.port());
    } catch (UnknownHostException gone) {
      throw new IllegalStateException(gone);
    }
  }

  /** Ends the wait for responses after a quiet period. Its methods run under the lock of the responses. */
  private final class QuietPeriod {

    private final Responses answers;
    private final Set<Address> known = new HashSet<>();
    private @Nullable Future<?> end;

    QuietPeriod(Responses answers) {
      this.answers = answers;
    }

    void onResponse(Address member) {
      if (known.add(member)) {
        if (end != null) {
          end.cancel(false);
        }
        end = timer.schedule(answers::done, QUIET_MILLIS, TimeUnit.MILLISECONDS);
      }
    }
  }
}
