package io.supervised.engine.cluster.peer;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.cluster.tls.NodeSocketFactory;
import io.supervised.engine.core.member.Address;
import io.supervised.engine.core.member.NodeId;
import io.supervised.engine.core.message.Message;
import io.supervised.engine.core.message.Time;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class PeerTest {

  private final List<NodePorts> endpoints = FreeEndpoints.draw(2);
  private final NodeId self = new NodeId(UUID.randomUUID());

  /** On a busy machine the connecting thread may not run for a while, and the sending thread renews leases. */
  @Test
  void sending_does_not_wait_for_a_connecting_thread() {
    PeerOptions options = new PeerOptions(
        TestNetwork.CLUSTER,
        endpoints.get(0).lifeAddress(),
        endpoints.stream().map(NodePorts::lifeAddress).toList(),
        TestNetwork.LONG,
        true,
        () -> new Time(0, 0),
        "peer-test-",
        NodeSocketFactory.PLAIN,
        Optional.empty(),
        false);
    Hello hello = new Hello(
        TestNetwork.CLUSTER, MessageCodec.VERSION, self, endpoints.get(0).lifeAddress());
    Peer peer = new Peer(
        endpoints.get(1).lifeAddress(), options, new NoOpEvents(), () -> hello, Runnable::run);
    synchronized (peer) { // as while it replaces its connection
      assertThat(CompletableFuture.supplyAsync(() -> peer.send(self, new byte[1])))
          .succeedsWithin(SOON)
          .isEqualTo(false);
    }
  }

  private static final class NoOpEvents implements PeerEvents {

    @Override
    public void connected(Address address, NodeId node) {}

    @Override
    public void refused(Address address, Time begun) {}

    @Override
    public void foreign(Address address, Time begun) {}

    @Override
    public void received(NodeId from, Message message) {}
  }
}
