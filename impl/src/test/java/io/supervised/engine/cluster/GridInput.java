package io.supervised.engine.cluster;

import java.util.List;
import org.jgroups.Address;
import org.jgroups.JChannel;
import org.jgroups.Message;
import org.jgroups.stack.Protocol;
import org.jgroups.util.MessageBatch;

/** Delays or drops the frames that a node receives from others. JGroups retransmits the dropped ones. Thread-safe. */
public final class GridInput extends Protocol {

  private final Address self;
  private final Runnable delay;
  private volatile List<Address> ignored = List.of();

  private GridInput(Address self, Runnable delay) {
    this.self = self;
    this.delay = delay;
  }

  /** Inserts itself into the stack of a running node. {@code delay} runs before each delivery. */
  public static GridInput of(Cluster node, Runnable delay) {
    JChannel channel = node.grid().channel().raw();
    GridInput input = new GridInput(channel.getAddress(), delay);
    Protocol transport = channel.getProtocolStack().getTransport();
    Protocol above = transport.getUpProtocol();
    input.setUpProtocol(above);
    input.setDownProtocol(transport);
    above.setDownProtocol(input);
    transport.setUpProtocol(input);
    return input;
  }

  /** Drops the frames between this node and some others, in both directions, while an action runs. */
  public void cutOff(List<GridInput> others, Runnable action) {
    ignored = others.stream().map(other -> other.self).toList();
    others.forEach(other -> other.ignored = List.of(self));
    try {
      action.run();
    } finally {
      ignored = List.of();
      others.forEach(other -> other.ignored = List.of());
    }
  }

  @Override
  public Object up(Message message) {
    return admit(message.getSrc()) ? up_prot.up(message) : null;
  }

  @Override
  public void up(MessageBatch batch) {
    if (admit(batch.sender())) {
      up_prot.up(batch);
    }
  }

  private boolean admit(Address sender) {
    if (sender == null || sender.equals(self)) {
      return true;
    }
    delay.run();
    return !ignored.contains(sender);
  }
}
