package io.supervised.engine.cluster.patch;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.engine.base.wire.FrameChannel;
import io.supervised.engine.cluster.JGroupsStack;
import io.supervised.engine.cluster.jgroups.GroupChannel;
import io.supervised.engine.cluster.peer.FreeEndpoints;
import io.supervised.engine.cluster.peer.HostsDiscovery;
import io.supervised.engine.cluster.peer.NodePorts;
import io.supervised.engine.cluster.tls.NodeSocketFactory;
import io.supervised.engine.cluster.tls.SocketQueues;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import org.jgroups.EmptyMessage;
import org.jgroups.Message;
import org.jgroups.Receiver;
import org.jgroups.util.SeqnoList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two channels with the stack of a node. */
@Tag("nodes")
class DirectDeliveryTest {

  private final List<GroupChannel> channels = new ArrayList<>();
  private final CountDownLatch released = new CountDownLatch(1);
  private final Queue<Arrival> arrivals = new LinkedBlockingQueue<>();

  private record Arrival(int number, boolean onConnectionThread) {}

  @BeforeEach
  void connect() throws Exception {
    List<NodePorts> endpoints = FreeEndpoints.draw(2);
    for (NodePorts own : endpoints) {
      GroupChannel channel = new GroupChannel(
          JGroupsStack.xml(new HostsDiscovery(own, endpoints), own, endpoints, false),
          "grid-" + own.port(),
          NodeSocketFactory.PLAIN);
      channels.add(channel);
      channel.raw().connect("direct-delivery-test");
    }
    await()
        .atMost(SOON)
        .until(() -> channels.stream().allMatch(each -> each.members().size() == 2));
  }

  @AfterEach
  void close() {
    released.countDown();
    channels.forEach(GroupChannel::close);
  }

  @Test
  void frames_keep_their_order_among_messages_for_the_thread_pool() {
    FrameChannel direct = open("/direct", false, () -> {});
    FrameChannel pooled = open("/pooled", true, () -> {});

    for (int number = 0; number < 2_000; number++) {
      (number % 3 == 0 ? pooled : direct).send(receiver(), frame(number, Integer.BYTES));
    }

    await().atMost(SOON).until(() -> arrivals.size() == 2_000);
    assertThat(arrivals.stream().map(Arrival::number).filter(number -> number % 3 != 0))
        .isSorted();
  }

  @Test
  void only_a_receiver_that_does_not_block_runs_on_the_thread_of_the_connection() {
    FrameChannel direct = open("/direct", false, () -> {});
    FrameChannel pooled = open("/pooled", true, () -> {});

    pooled.send(receiver(), frame(0, Integer.BYTES));
    await()
        .atMost(SOON)
        .untilAsserted(() -> assertThat(arrivals).containsExactly(new Arrival(0, false)));
    await()
        .atMost(SOON)
        .until(() -> direct.send(receiver(), frame(1, Integer.BYTES))
            && arrivals.contains(new Arrival(1, true)));
  }

  @Test
  void a_delivery_that_blocks_stops_neither_other_traffic_nor_a_sender_without_credits()
      throws Exception {
    FrameChannel direct = open("/direct", false, this::awaitRelease);
    CountDownLatch urgent = new CountDownLatch(1);
    channels.get(1).raw().setReceiver(new Receiver() {
      @Override
      public void receive(Message message) {
        urgent.countDown();
      }
    });
    direct.send(receiver(), frame(0, Integer.BYTES));
    await().atMost(SOON).until(() -> arrivals.size() == 1);

    for (int number = 1; number < 100; number++) { // more than the credits
      assertThat(direct.sendAtOnce(receiver(), frame(number, 50_000))).isTrue();
    }
    channels
        .get(0)
        .raw()
        .send(new EmptyMessage(channels.get(1).raw().getAddress()).setFlag(Message.Flag.OOB));

    await().atMost(SOON).until(() -> urgent.getCount() == 0);
    released.countDown();
    await().atMost(SOON).until(() -> arrivals.size() == 100);
    assertThat(arrivals).extracting(Arrival::number).isSorted();
  }

  @Test
  @Tag("gate")
  void repeated_requests_for_a_retransmission_do_not_fill_a_congested_connection() {
    FrameChannel direct = open("/direct", false, this::awaitRelease);
    for (int number = 0; number < 300; number++) {
      direct.sendAtOnce(receiver(), frame(number, 50_000));
    }
    GridUnicasts sender = channels.get(0).raw().getProtocolStack().findProtocol(GridUnicasts.class);

    for (int request = 0; request < 5; request++) {
      sender.handleXmitRequest(
          channels.get(1).raw().getAddress(), new SeqnoList(200, 100).add(100, 299));
      assertThat(SocketQueues.MEMORY.used()).isLessThan(16_000_000);
    }

    released.countDown();
    await().atMost(SOON).until(() -> arrivals.size() == 300);
  }

  private void awaitRelease() {
    try {
      released.await();
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    }
  }

  private UUID receiver() {
    return channels.get(1).self();
  }

  private static byte[] frame(int number, int length) {
    return ByteBuffer.allocate(length).putInt(number).array();
  }

  /** Opens a fork on both channels, and returns the first one's end. */
  private FrameChannel open(String fork, boolean mayBlock, Runnable afterFrame) {
    List<FrameChannel> ends = new ArrayList<>();
    channels.forEach(channel -> channel.openFrames(fork, end -> {
      ends.add(end);
      return new FrameChannel.Receiver() {
        @Override
        public void receive(UUID from, byte[] bytes, int offset, int length) {
          arrivals.add(new Arrival(
              ByteBuffer.wrap(bytes).getInt(offset),
              Thread.currentThread().getName().startsWith("Connection.Receiver")));
          afterFrame.run();
        }

        @Override
        public boolean mayBlock() {
          return mayBlock;
        }
      };
    }));
    return ends.get(0);
  }
}
