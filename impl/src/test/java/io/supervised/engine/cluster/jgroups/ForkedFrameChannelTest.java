package io.supervised.engine.cluster.jgroups;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.engine.base.wire.FrameChannel;
import java.lang.ref.WeakReference;
import java.util.List;
import java.util.UUID;
import org.jgroups.Event;
import org.jgroups.JChannel;
import org.jgroups.View;
import org.jgroups.protocols.SHARED_LOOPBACK;
import org.jgroups.protocols.SHARED_LOOPBACK_PING;
import org.jgroups.protocols.UNICAST3;
import org.jgroups.protocols.pbcast.GMS;
import org.jgroups.protocols.pbcast.NAKACK2;
import org.junit.jupiter.api.Test;

/** Frames over a shared channel that outlives the node. */
class ForkedFrameChannelTest {

  @Test
  void a_closed_fork_does_not_retain_its_receiver() throws Exception {
    try (JChannel main = channel()) {
      main.connect("acme");
      WeakReference<?> receiver = openedAndClosed(main);
      await().atMost(SOON).until(() -> {
        System.gc();
        return receiver.refersTo(null);
      });
    }
  }

  @Test
  void a_member_is_reachable_although_the_channel_received_an_older_view_last() throws Exception {
    try (JChannel main = channel();
        JChannel other = channel()) {
      main.connect("acme");
      other.connect("acme");
      await().atMost(SOON).until(() -> main.getView().size() == 2);
      ForkedFrameChannel frames = ForkedFrameChannel.over(main, "shop");
      frames.open(new NoOpReceiver());
      View older = new View(main.getAddress(), 0, List.of(main.getAddress()));
      main.up(new Event(Event.VIEW_CHANGE, older));
      assertThat(frames.send(ForkedFrameChannel.uuid(other.getAddress()), new byte[1]))
          .isTrue();
      frames.close();
    }
  }

  private static JChannel channel() throws Exception {
    return new JChannel(
        new SHARED_LOOPBACK(),
        new SHARED_LOOPBACK_PING(),
        new NAKACK2(),
        new UNICAST3(),
        new GMS());
  }

  private static WeakReference<?> openedAndClosed(JChannel main) {
    ForkedFrameChannel frames = ForkedFrameChannel.over(main, "shop");
    FrameChannel.Receiver receiver = new NoOpReceiver();
    frames.open(receiver);
    frames.close();
    return new WeakReference<>(receiver);
  }

  private static final class NoOpReceiver implements FrameChannel.Receiver {
    @Override
    public void receive(UUID from, byte[] bytes, int offset, int length) {}
  }
}
