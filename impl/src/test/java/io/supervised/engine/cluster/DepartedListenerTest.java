package io.supervised.engine.cluster;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.engine.cluster.peer.FreeEndpoints;
import io.supervised.engine.cluster.peer.NodePorts;
import io.supervised.engine.testing.LogCapture;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("nodes")
class DepartedListenerTest {

  /** A node that shuts down gracefully stops its cache first, and leaves the view later. */
  @Test
  void writes_succeed_without_an_error_after_the_node_of_a_listener_has_stopped_its_cache()
      throws Exception {
    List<NodePorts> endpoints = FreeEndpoints.draw(3);
    List<String> keys =
        IntStream.range(0, 40).mapToObj(number -> "key-" + number).toList();
    Set<String> observed = ConcurrentHashMap.newKeySet();
    LogCapture log = new LogCapture("org.infinispan");
    try (TestGrid sender = new TestGrid(endpoints.get(0), endpoints, true);
        TestGrid staying = new TestGrid(endpoints.get(1), endpoints, true);
        TestGrid leaving = new TestGrid(endpoints.get(2), endpoints, true)) {
      await().atMost(SOON).until(() -> sender.isBalancedOver(3) && leaving.isBalancedOver(3));
      TestGrid.map(staying.cache()).observe((key, entry) -> observed.add(key));
      TestGrid.map(leaving.cache()).observe((key, entry) -> {});
      leaving.cache().stop();
      await().atMost(SOON).until(() -> sender.isBalancedOver(2) && staying.isBalancedOver(2));

      for (String key : keys) {
        assertThat(sender.cache().putIfAbsentAsync(key, new byte[] {1}))
            .succeedsWithin(SOON)
            .isNull();
      }

      assertThat(observed).hasSameElementsAs(keys);
      assertThat(log.with("ISPN000136", "ISPN000071")).isEmpty();
    } finally {
      log.close();
    }
  }
}
