package io.supervised.engine.cluster.patch;

import io.supervised.engine.cluster.peer.NodePorts;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jgroups.EmptyMessage;
import org.jgroups.Event;
import org.jgroups.JChannel;
import org.jgroups.Message;
import org.jgroups.protocols.MERGE3;
import org.jgroups.protocols.TCPPING;
import org.jgroups.protocols.pbcast.NAKACK2;
import org.jgroups.protocols.pbcast.NakAckHeader2;
import org.jgroups.stack.IpAddress;

/**
 * Starts a merge of the data grid as soon as a node is reachable again. JGroups alone would wait for TCP
 * retransmission, for the next broadcast or gossip round, and for the next comparison of views.
 *
 * <p>Can be removed once JGroups offers one call that reconnects to a peer, retransmits and compares views.
 */
public record MergeTrigger(JChannel channel, GridTransport transport) {

  /** The time by which peers have responded. Messages are repeated later, because one of two simultaneous connections is closed. */
  private static final long RESPONSE_DELAY_MILLIS = 100;

  private static final long REPEAT_DELAY_MILLIS = 400;

  /** The control network has just connected to a node; returns at once. */
  public void onPeerConnected(NodePorts endpoint) {
    after(0, () -> triggerMerge(endpoint));
  }

  /** Removes an address from the initial hosts, where JGroups would look for a grid to merge with for ever; returns at once. */
  public void forget(NodePorts endpoint) {
    after(0, () -> {
      IpAddress address = address(endpoint);
      TCPPING discovery = channel.getProtocolStack().findProtocol(TCPPING.class);
      synchronized (discovery) {
        discovery.setInitialHosts2(discovery.getInitialHosts().stream()
            .filter(host -> !host.equals(address))
            .collect(Collectors.toCollection(ArrayList::new)));
      }
    });
  }

  private void triggerMerge(NodePorts endpoint) {
    IpAddress address = address(endpoint);
    channel
        .getProtocolStack()
        .<TCPPING>findProtocol(TCPPING.class)
        .discoveryRequestReceived(null, null, address); // the address may be new
    if (transport.closeSilent(address) || !isMember(address)) {
      MERGE3 views = channel.getProtocolStack().findProtocol(MERGE3.class);
      views.sendInfo();
      after(REPEAT_DELAY_MILLIS, views::sendInfo);
    }
    announceHighestSeqno(); // any closed connection loses its messages in flight
    after(RESPONSE_DELAY_MILLIS, this::announceHighestSeqno);
    after(REPEAT_DELAY_MILLIS, this::announceHighestSeqno);
  }

  /** Schedules a task, which is skipped if the channel is closed by then. */
  private void after(long millis, Runnable task) {
    Runnable ifOpen = () -> {
      if (channel.isConnected()) {
        task.run();
      }
    };
    Future<?> unused = transport.getTimer().schedule(ifOpen, millis, TimeUnit.MILLISECONDS);
  }

  private static IpAddress address(NodePorts endpoint) {
    try {
      return new IpAddress(InetAddress.getByName(endpoint.host()), endpoint.port());
    } catch (UnknownHostException gone) {
      throw new IllegalStateException(gone);
    }
  }

  private boolean isMember(IpAddress address) {
    return channel.getView().getMembers().stream()
        .anyMatch(
            member -> address.equals(channel.down(new Event(Event.GET_PHYSICAL_ADDRESS, member))));
  }

  /** Announces the sequence number of the last multicast, so that members request any missing messages immediately. */
  private void announceHighestSeqno() {
    NAKACK2 messages = channel.getProtocolStack().findProtocol(NAKACK2.class);
    messages
        .getDownProtocol()
        .down(new EmptyMessage(null)
            .putHeader(
                messages.getId(),
                NakAckHeader2.createHighestSeqnoHeader(messages.getCurrentSeqno()))
            .setFlag(Message.Flag.OOB, Message.Flag.NO_FC)
            .setFlag(Message.TransientFlag.DONT_LOOPBACK, Message.TransientFlag.DONT_BLOCK));
  }
}
