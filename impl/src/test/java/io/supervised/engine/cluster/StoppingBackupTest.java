package io.supervised.engine.cluster;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.engine.cluster.patch.PendingRequestRetrier;
import io.supervised.engine.cluster.peer.FreeEndpoints;
import io.supervised.engine.cluster.peer.NodePorts;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.infinispan.commands.VisitableCommand;
import org.infinispan.commands.write.WriteCommand;
import org.infinispan.commons.IllegalLifecycleStateException;
import org.infinispan.context.InvocationContext;
import org.infinispan.distribution.LocalizedCacheTopology;
import org.infinispan.factories.ComponentRegistry;
import org.infinispan.interceptors.AsyncInterceptorChain;
import org.infinispan.interceptors.BaseAsyncInterceptor;
import org.infinispan.util.concurrent.CommandAckCollector;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("nodes")
@Tag("gate")
class StoppingBackupTest {

  /** A cache refuses writes for a moment before the other nodes learn that it stops. */
  @Test
  void a_write_that_a_stopping_backup_refuses_is_retried() throws Exception {
    List<NodePorts> endpoints = FreeEndpoints.draw(2);
    try (TestGrid primary = new TestGrid(endpoints.get(0), endpoints, true);
        TestGrid backup = new TestGrid(endpoints.get(1), endpoints, true)) {
      GridPartitions.awaitCommonTopology(List.of(primary, backup));
      PendingRequestRetrier.retryAfterTopologyChanges(primary.cache());
      String key = keyOf(primary);
      primary.cache().put(key, new byte[] {1});
      Refusing refusing = new Refusing();
      ComponentRegistry.componentOf(backup.cache(), AsyncInterceptorChain.class)
          .addInterceptor(refusing, 0);
      CommandAckCollector acknowledgements =
          ComponentRegistry.componentOf(primary.cache(), CommandAckCollector.class);

      CompletableFuture<Boolean> replaced =
          primary.cache().replaceAsync(key, new byte[] {1}, new byte[] {2});
      assertThat(refusing.refused).succeedsWithin(SOON);
      await().atMost(SOON).until(() -> acknowledgements.getPendingCommands().isEmpty());
      backup.cache().stop();

      assertThat(replaced).succeedsWithin(SOON).isEqualTo(true);
      assertThat(primary.cache().get(key)).containsExactly(2);
    }
  }

  private static String keyOf(TestGrid primary) {
    LocalizedCacheTopology topology =
        primary.cache().getAdvancedCache().getDistributionManager().getCacheTopology();
    return IntStream.range(0, 1_000)
        .mapToObj(number -> "key-" + number)
        .filter(key -> topology.getDistribution(key).isPrimary())
        .findFirst()
        .orElseThrow();
  }

  private static final class Refusing extends BaseAsyncInterceptor {

    final CompletableFuture<Void> refused = new CompletableFuture<>();

    @Override
    public Object visitCommand(InvocationContext context, VisitableCommand command) {
      if (command instanceof WriteCommand) {
        refused.complete(null);
        throw new IllegalLifecycleStateException("stopping");
      }
      return invokeNext(context, command);
    }
  }
}
