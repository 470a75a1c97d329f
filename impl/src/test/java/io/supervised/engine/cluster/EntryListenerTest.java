package io.supervised.engine.cluster;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.engine.cluster.peer.FreeEndpoints;
import io.supervised.engine.cluster.peer.NodePorts;
import io.supervised.engine.registry.TestFrames;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.infinispan.Cache;
import org.infinispan.factories.GlobalComponentRegistry;
import org.infinispan.remoting.transport.Transport;
import org.infinispan.remoting.transport.impl.RequestRepository;
import org.infinispan.remoting.transport.jgroups.JGroupsTransport;
import org.infinispan.statetransfer.OutdatedTopologyException;
import org.jgroups.Message;
import org.jgroups.stack.Protocol;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.platform.commons.support.ReflectionSupport;

/** The registration of an observer with the other owners of a partitioned data grid. */
class EntryListenerTest {

  private final List<TestGrid> grids = new ArrayList<>();

  @BeforeEach
  void start_two_grids() throws Exception {
    List<NodePorts> endpoints = FreeEndpoints.draw(2);
    for (NodePorts endpoint : endpoints) {
      grids.add(new TestGrid(endpoint, endpoints, true));
    }
    await().atMost(SOON).until(() -> grids.stream().allMatch(grid -> grid.isBalancedOver(2)));
  }

  @AfterEach
  void close() {
    grids.forEach(TestGrid::close);
  }

  /** The requests of a node are cancelled when it learns that the other members had excluded it. */
  @Test
  void an_observer_is_registered_although_the_request_for_that_is_cancelled() throws Exception {
    AtomicBoolean cancelled = new AtomicBoolean();
    Cache<String, byte[]> here = grids.get(0).cache();
    Transport transport =
        GlobalComponentRegistry.componentOf(here.getCacheManager(), Transport.class);
    RequestRepository requests = (RequestRepository) ReflectionSupport.tryToReadFieldValue(
            JGroupsTransport.class.getDeclaredField("requests"), transport)
        .get();
    Thread registering = Thread.currentThread();
    Protocol cancelling = new Protocol() {
      @Override
      public Object down(Message message) {
        if (Thread.currentThread().equals(registering) && !cancelled.getAndSet(true)) {
          requests.forEach(
              request -> request.cancel(OutdatedTopologyException.RETRY_NEXT_TOPOLOGY));
        }
        return super.down(message);
      }
    };
    grids.get(0).channel().raw().getProtocolStack().insertProtocolAtTop(cancelling);
    List<String> observed = new CopyOnWriteArrayList<>();

    TestGrid.map(here).observe((key, entry) -> observed.add(key));

    assertThat(cancelled).isTrue();
    List<String> keys =
        IntStream.range(0, 50).mapToObj(number -> "child-" + number).toList();
    keys.forEach(key -> grids.get(1).cache().put(key, TestFrames.running(1)));
    await().atMost(SOON).until(() -> observed.containsAll(keys));
    assertThat(observed).doesNotHaveDuplicates();
  }
}
