package io.supervised.engine.peer;

import static io.supervised.engine.Patience.SOON;
import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.core.Address;
import io.supervised.engine.core.Message;
import io.supervised.engine.core.NodeId;
import io.supervised.engine.core.Time;
import io.supervised.engine.tls.Sockets;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class PeerTest {

  private final List<NodePorts> places = FreePlaces.draw(2);
  private final NodeId self = new NodeId(UUID.randomUUID());

  /** On a busy machine that thread may not run for a while, and the one that sends renews leases. */
  @Test
  void who_sends_does_not_wait_for_a_thread_that_connects() {
    PeerOptions options = new PeerOptions(
        TestNetwork.CLUSTER,
        places.get(0).life(),
        places.stream().map(NodePorts::life).toList(),
        TestNetwork.LONG,
        true,
        () -> new Time(0, 0),
        "peer-test-",
        Sockets.PLAIN,
        Optional.empty(),
        false);
    Hello hello =
        new Hello(TestNetwork.CLUSTER, MessageCodec.VERSION, self, places.get(0).life());
    Peer peer = new Peer(places.get(1).life(), options, new Deaf(), () -> hello, Runnable::run);
    synchronized (peer) { // as while it takes a new connection for the old one
      assertThat(CompletableFuture.supplyAsync(() -> peer.send(self, new byte[1])))
          .succeedsWithin(SOON)
          .isEqualTo(false);
    }
  }

  private static final class Deaf implements PeerEvents {

    @Override
    public void met(Address address, NodeId node) {}

    @Override
    public void refused(Address address, Time begun) {}

    @Override
    public void foreign(Address address, Time begun) {}

    @Override
    public void received(NodeId from, Message message) {}
  }
}
