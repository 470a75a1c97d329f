package io.supervised.comparison;

import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicIntegerArray;
import org.jgroups.Address;
import org.jgroups.BytesMessage;
import org.jgroups.JChannel;
import org.jgroups.Message;
import org.jgroups.PhysicalAddress;
import org.jgroups.blocks.MessageDispatcher;
import org.jgroups.blocks.RequestHandler;
import org.jgroups.blocks.RequestOptions;
import org.jgroups.protocols.FD_ALL3;
import org.jgroups.protocols.FD_SOCK2;
import org.jgroups.protocols.FRAG4;
import org.jgroups.protocols.MERGE3;
import org.jgroups.protocols.MFC;
import org.jgroups.protocols.TCP;
import org.jgroups.protocols.TCPPING;
import org.jgroups.protocols.UFC;
import org.jgroups.protocols.UNICAST3;
import org.jgroups.protocols.VERIFY_SUSPECT2;
import org.jgroups.protocols.pbcast.GMS;
import org.jgroups.protocols.pbcast.NAKACK2;
import org.jgroups.protocols.pbcast.STABLE;
import org.jgroups.stack.IpAddress;

/**
 * The wire and nothing else: a counter is a cell of an array on the member that its number points to. So nothing survives a change of members,
 * and it takes part in no row that has one.
 */
final class JGroupsContender implements Contender, RequestHandler {

  private static final int PORT = 19_600;
  private static final int MOST_NODES = 3;
  private static final int COUNTERS = 100_000;
  private static final RequestOptions QUESTION =
      RequestOptions.SYNC().setTimeout(10_000).setFlags(Message.Flag.OOB);

  private final AtomicIntegerArray counters = new AtomicIntegerArray(COUNTERS);
  private final JChannel channel;
  private final MessageDispatcher questions;

  JGroupsContender() {
    try {
      channel = channel();
    } catch (Exception failed) {
      throw new IllegalStateException(failed);
    }
    questions = new MessageDispatcher(channel, this);
  }

  /** Creates a channel on the first free port of the loopback interface. */
  static JChannel channel() throws Exception {
    TCP transport = new TCP();
    transport.setBindAddress(InetAddress.getLoopbackAddress());
    transport.setBindPort(PORT);
    transport.setPortRange(MOST_NODES - 1);
    TCPPING discovery = new TCPPING();
    discovery.setInitialHosts2(List.<PhysicalAddress>of(
        new IpAddress("127.0.0.1", PORT),
        new IpAddress("127.0.0.1", PORT + 1),
        new IpAddress("127.0.0.1", PORT + 2)));
    discovery.setPortRange(0);
    GMS members = new GMS();
    members.setJoinTimeout(1_000);
    return new JChannel(
        transport,
        discovery,
        new MERGE3(),
        new FD_SOCK2().setBindAddress(InetAddress.getLoopbackAddress()),
        new FD_ALL3(),
        new VERIFY_SUSPECT2(),
        new NAKACK2(),
        new UNICAST3(),
        new STABLE(),
        members,
        new UFC(),
        new MFC(),
        new FRAG4());
  }

  @Override
  public void join(int node, int size) throws Exception {
    channel.connect("comparison");
    Waiting.until("a cluster of " + size, () -> channel.getView().size() == size);
  }

  /** All cells are there from the start. */
  @Override
  public void create(int from, int to) {}

  @Override
  public CompletionStage<Long> add(int counter, int amount) {
    Address owner = owner(counter);
    if (owner.equals(channel.getAddress())) {
      return CompletableFuture.completedStage((long) counters.addAndGet(counter, amount));
    }
    byte[] question = ByteBuffer.allocate(8).putInt(counter).putInt(amount).array();
    try {
      return questions.sendMessageWithFuture(new BytesMessage(owner, question), QUESTION);
    } catch (Exception failed) {
      throw new IllegalStateException(failed);
    }
  }

  @Override
  public Object handle(Message message) {
    ByteBuffer question =
        ByteBuffer.wrap(message.getArray(), message.getOffset(), message.getLength());
    return (long) counters.addAndGet(question.getInt(), question.getInt());
  }

  private Address owner(int counter) {
    List<Address> members = channel.getView().getMembers();
    return members.get(counter % members.size());
  }

  @Override
  public BitSet here() {
    BitSet here = new BitSet();
    for (int counter = 0; counter < COUNTERS; counter++) {
      here.set(counter, owner(counter).equals(channel.getAddress()));
    }
    return here;
  }

  @Override
  public void leave() {
    channel.close();
  }
}
