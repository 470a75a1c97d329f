package io.supervised.engine.cluster.jgroups;

import io.supervised.engine.base.wire.FrameChannel;
import io.supervised.engine.cluster.log.ClusterLog;
import io.supervised.engine.cluster.patch.GridMembership;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import org.jgroups.Address;
import org.jgroups.BytesMessage;
import org.jgroups.JChannel;
import org.jgroups.Message;
import org.jgroups.View;
import org.jgroups.fork.ForkChannel;
import org.jgroups.protocols.UFC;
import org.jgroups.protocols.pbcast.GMS;
import org.jgroups.stack.Protocol;
import org.jgroups.stack.ProtocolStack;
import org.jspecify.annotations.Nullable;

/** Sends and receives frames in a dedicated fork of the data grid's channel. Thread-safe. */
public final class ForkedFrameChannel implements FrameChannel {

  private static final String NAME = "calls";
  private static final int RESERVED_CREDITS = 256 << 10;

  private final JChannel main;
  private final ForkChannel fork;
  private final GMS membership;
  private final @Nullable UFC credits;
  private volatile Members members = new Members(null, Map.of());

  /** The addresses in a view of the grid. */
  private record Members(@Nullable View view, Map<UUID, Address> addresses) {}

  private ForkedFrameChannel(JChannel main, ForkChannel fork) {
    this.main = main;
    this.fork = fork;
    this.membership = main.getProtocolStack().findProtocol(GMS.class);
    this.credits = main.getProtocolStack().findProtocol(UFC.class);
  }

  public static ForkedFrameChannel over(JChannel main, String name) {
    try {
      Class<? extends Protocol> top = main.getProtocolStack().getTopProtocol().getClass();
      return new ForkedFrameChannel(
          main, new ForkChannel(main, name, NAME, true, ProtocolStack.Position.ABOVE, top));
    } catch (Exception failed) {
      throw ClusterLog.LOG.noCallChannel(String.valueOf(failed.getMessage()), failed);
    }
  }

  public void open(Receiver receiver) {
    fork.setReceiver(new ForwardingReceiver(receiver, membership));
    try {
      fork.connect(NAME);
    } catch (Exception failed) {
      throw ClusterLog.LOG.noCallChannel(String.valueOf(failed.getMessage()), failed);
    }
  }

  /** Sends to a member of the grid's view; other nodes are unreachable. */
  @Override
  public boolean send(UUID to, byte[] frame) {
    return send(to, new BytesMessage(null, frame));
  }

  @Override
  public boolean sendAtOnce(UUID to, byte[] frame) {
    return send(to, new BytesMessage(null, frame).setFlag(Message.TransientFlag.DONT_BLOCK));
  }

  private boolean send(UUID to, Message message) {
    Address address = address(to);
    if (address == null) {
      return false;
    }
    try {
      fork.send(message.setDest(address));
      return true;
    } catch (Exception closed) {
      ClusterLog.LOG.debugf(closed, "frame to %s not sent", to);
      return false;
    }
  }

  @Override
  public boolean reaches(UUID to) {
    return address(to) != null;
  }

  /** Leaves a reserve of flow control credits, because other senders may use them for the same member concurrently. */
  @Override
  public boolean isBehind(UUID to, int bytes) {
    Address address = address(to);
    return address != null
        && credits != null
        && credits.getSenderCreditsFor(address) < bytes + RESERVED_CREDITS;
  }

  @SuppressWarnings("ReferenceEquality") // another view instance is simply scanned again
  private @Nullable Address address(UUID node) {
    // not the channel's view, which may be older: JGroups can deliver two views out of order
    View view = membership.view();
    Members known = members;
    if (known.view() != view) {
      known = new Members(view, addresses(view));
      members = known;
    }
    return known.addresses().get(node);
  }

  private static Map<UUID, Address> addresses(@Nullable View view) {
    Map<UUID, Address> addresses = new HashMap<>();
    if (view != null) {
      view.getMembers().forEach(member -> addresses.put(uuid(member), member));
    }
    return addresses;
  }

  public static UUID uuid(Address address) {
    org.jgroups.util.UUID id = (org.jgroups.util.UUID) address;
    return new UUID(id.getMostSignificantBits(), id.getLeastSignificantBits());
  }

  public void close() {
    fork.close();
    main.removeChannelListener(fork); // close() leaves it, retaining our class loader
  }

  /** Forwards incoming frames, preserving the order of each sender. */
  private record ForwardingReceiver(FrameChannel.Receiver receiver, GMS membership)
      implements org.jgroups.Receiver {

    /** The application's channel keeps its own settings. */
    @Override
    public void viewAccepted(View view) {
      if (membership instanceof GridMembership) {
        MergeWaits.shorten(membership, view);
      }
    }

    @Override
    public void receive(Message message) {
      receiver.receive(
          uuid(message.getSrc()), message.getArray(), message.getOffset(), message.getLength());
    }
  }
}
