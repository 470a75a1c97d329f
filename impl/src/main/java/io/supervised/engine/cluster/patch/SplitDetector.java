package io.supervised.engine.cluster.patch;

import io.supervised.engine.cluster.peer.NodePorts;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.jgroups.Address;
import org.jgroups.EmptyMessage;
import org.jgroups.Event;
import org.jgroups.Message;
import org.jgroups.PhysicalAddress;
import org.jgroups.View;
import org.jgroups.ViewId;
import org.jgroups.conf.ClassConfigurator;
import org.jgroups.protocols.MERGE3;
import org.jgroups.protocols.PingData;
import org.jgroups.protocols.pbcast.NAKACK2;
import org.jgroups.protocols.pbcast.NakAckHeader2;
import org.jgroups.stack.IpAddress;
import org.jspecify.annotations.Nullable;

/**
 * Compares views as soon as a node is reachable again or reports a different one, and again until they agree. No write is acknowledged while members
 * are in different views, and JGroups alone would wait seconds for TCP retransmission and for each periodic check of MERGE3. Public for JGroups, which creates it.
 *
 * <p>Can be removed once MERGE3 reacts to the views that it receives, and JGroups can reconnect to a peer and retransmit on request.
 */
public final class SplitDetector extends MERGE3 {

  private static final long ANNOUNCE_MILLIS = 50;
  private static final long COMPARE_MILLIS = 200;
  private static final long REPEAT_MILLIS = 500;

  /** The time by which a peer that has connected responds. Messages are repeated later, because one of two simultaneous connections is closed. */
  private static final long RESPONSE_MILLIS = 100;

  private static final long RESEND_MILLIS = 400;

  /** The view for which a comparison is in progress. */
  private final AtomicReference<@Nullable View> comparing = new AtomicReference<>();

  public SplitDetector() {
    setId(ClassConfigurator.getProtocolId(MERGE3.class));
  }

  /** The control network has just connected to a node; returns at once. */
  public void onPeerConnected(NodePorts endpoint) {
    scheduleIfConnected(0, () -> reconnect(GridDiscovery.addressOf(endpoint)));
  }

  private void reconnect(IpAddress address) {
    stack.<GridDiscovery>findProtocol(GridDiscovery.class).learn(address);
    if (((GridTransport) getTransport()).closeSilent(address) || !isMember(address)) {
      sendInfo();
      scheduleIfConnected(RESEND_MILLIS, this::sendInfo);
    }
    announceHighestSeqno(); // any closed connection loses its messages in flight
    scheduleIfConnected(RESPONSE_MILLIS, this::announceHighestSeqno);
    scheduleIfConnected(RESEND_MILLIS, this::announceHighestSeqno);
  }

  private boolean isMember(IpAddress address) {
    return stack.getChannel().getView().getMembers().stream()
        .anyMatch(member -> address.equals(down(new Event(Event.GET_PHYSICAL_ADDRESS, member))));
  }

  /** Announces the sequence number of the last multicast, so that members request any missing messages immediately. */
  private void announceHighestSeqno() {
    NAKACK2 messages = stack.findProtocol(NAKACK2.class);
    NakAckHeader2 highest = NakAckHeader2.createHighestSeqnoHeader(messages.getCurrentSeqno());
    Message announcement = new EmptyMessage(null)
        .putHeader(messages.getId(), highest)
        .setFlag(Message.Flag.OOB, Message.Flag.NO_FC)
        .setFlag(Message.TransientFlag.DONT_LOOPBACK, Message.TransientFlag.DONT_BLOCK);
    messages.getDownProtocol().down(announcement);
  }

  @Override
  protected void addInfo(
      Address sender, ViewId reported, @Nullable String name, @Nullable PhysicalAddress address) {
    super.addInfo(sender, reported, name, address);
    View own = view;
    if (own != null && isSplit(own, sender, reported) && !own.equals(comparing.getAndSet(own))) {
      scheduleInView(own, ANNOUNCE_MILLIS, this::sendInfo);
      scheduleInView(own, COMPARE_MILLIS, this::checkInconsistencies);
      scheduleInView(own, REPEAT_MILLIS, () -> {
        comparing.set(null);
        sendInfoMessage(new PingData(sender, true, name, address));
      });
    }
  }

  /** A member with an earlier view is usually about to install this one. Otherwise the periodic check finds it. */
  private static boolean isSplit(View own, Address sender, ViewId reported) {
    return !own.getViewId().equals(reported)
        && (!own.containsMember(sender) || reported.compareToIDs(own.getViewId()) >= 0);
  }

  private void scheduleInView(View own, long delayMillis, Runnable step) {
    scheduleIf(() -> own.equals(view) && isInfoSenderRunning(), delayMillis, step);
  }

  private void scheduleIfConnected(long delayMillis, Runnable step) {
    scheduleIf(stack.getChannel()::isConnected, delayMillis, step);
  }

  private void scheduleIf(BooleanSupplier stillNeeded, long delayMillis, Runnable step) {
    Runnable guarded = () -> {
      if (stillNeeded.getAsBoolean()) {
        step.run();
      }
    };
    var _ = timer.schedule(guarded, delayMillis, TimeUnit.MILLISECONDS);
  }
}
