package io.supervised.engine.cluster.patch;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.jgroups.Address;
import org.jgroups.Event;
import org.jgroups.JChannel;
import org.jgroups.View;
import org.jgroups.protocols.SHARED_LOOPBACK;
import org.jgroups.protocols.SHARED_LOOPBACK_PING;
import org.jgroups.protocols.UNICAST3;
import org.jgroups.protocols.pbcast.GMS;
import org.jgroups.protocols.pbcast.NAKACK2;
import org.jgroups.stack.Protocol;
import org.junit.jupiter.api.Test;

/** The delivery of views from the membership protocol to the channel. */
class GridMembershipTest {

  private final GMS membership = new GridMembership();
  private final ViewDelayer above = new ViewDelayer();

  @Test
  void a_newer_view_does_not_overtake_an_older_one() throws Exception {
    try (JChannel channel = new JChannel(
        new SHARED_LOOPBACK(),
        new SHARED_LOOPBACK_PING(),
        new NAKACK2(),
        new UNICAST3(),
        membership,
        above)) {
      channel.connect("shop");
      Thread older = installing(view(channel, 10));
      above.reached.await();
      Thread newer = installing(view(channel, 11));
      await().atMost(SOON).until(() -> newer.getState() != Thread.State.RUNNABLE);
      above.resume.countDown();
      older.join();
      newer.join();
      assertThat(channel.getView().getViewId().getId()).isEqualTo(11);
    }
  }

  private static View view(JChannel channel, long number) {
    Address self = channel.getAddress();
    return new View(self, number, List.of(self));
  }

  private Thread installing(View view) {
    Thread thread = new Thread(() -> membership.installView(view));
    thread.start();
    return thread;
  }

  /** Holds back view 10 until the test releases it. */
  private static final class ViewDelayer extends Protocol {

    private final CountDownLatch reached = new CountDownLatch(1);
    private final CountDownLatch resume = new CountDownLatch(1);

    @Override
    public Object up(Event event) {
      if (event.getType() == Event.VIEW_CHANGE && event.<View>arg().getViewId().getId() == 10) {
        reached.countDown();
        awaitResume();
      }
      return up_prot.up(event);
    }

    private void awaitResume() {
      try {
        resume.await();
      } catch (InterruptedException stop) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
