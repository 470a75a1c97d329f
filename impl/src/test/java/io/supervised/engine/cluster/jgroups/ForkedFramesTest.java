package io.supervised.engine.cluster.jgroups;

import static io.supervised.engine.Patience.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.engine.call.FrameChannel;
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

/** Frames over a channel that others use too, and that outlives the node. */
class ForkedFramesTest {

  @Test
  void what_was_closed_is_let_go_with_the_class_loader_of_its_receiver() throws Exception {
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
  void a_member_is_reached_though_its_channel_was_told_of_an_older_view_last() throws Exception {
    try (JChannel main = channel();
        JChannel other = channel()) {
      main.connect("acme");
      other.connect("acme");
      await().atMost(SOON).until(() -> main.getView().size() == 2);
      ForkedFrames frames = ForkedFrames.over(main, "shop");
      frames.open(new Nobody());
      View older = new View(main.getAddress(), 0, List.of(main.getAddress()));
      main.up(new Event(Event.VIEW_CHANGE, older));
      assertThat(frames.send(ForkedFrames.uuid(other.getAddress()), new byte[1]))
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
    ForkedFrames frames = ForkedFrames.over(main, "shop");
    FrameChannel.Receiver receiver = new Nobody();
    frames.open(receiver);
    frames.close();
    return new WeakReference<>(receiver);
  }

  private static final class Nobody implements FrameChannel.Receiver {
    @Override
    public void receive(UUID from, byte[] bytes, int offset, int length) {}
  }
}
