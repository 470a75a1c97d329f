package io.supervised.engine.cluster;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.engine.cluster.peer.FreeEndpoints;
import io.supervised.engine.cluster.peer.NodePorts;
import io.supervised.engine.testing.LogCapture;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.infinispan.commands.VisitableCommand;
import org.infinispan.commands.write.WriteCommand;
import org.infinispan.context.InvocationContext;
import org.infinispan.factories.ComponentRegistry;
import org.infinispan.interceptors.AsyncInterceptorChain;
import org.infinispan.interceptors.BaseAsyncInterceptor;
import org.infinispan.remoting.transport.jgroups.SuspectException;
import org.infinispan.statetransfer.StateTransferInterceptor;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("nodes")
class DepartedOwnerTest {

  /** Fails the writes of other nodes as a primary owner does whose backup has left. */
  public static class DepartedBackup extends BaseAsyncInterceptor {

    @Override
    public Object visitCommand(InvocationContext context, VisitableCommand command) {
      if (!context.isOriginLocal() && command instanceof WriteCommand) {
        throw new SuspectException("the backup has left");
      }
      return invokeNext(context, command);
    }
  }

  /** Notes that a write has failed, before the sender retries it. */
  public static class FailedAttempt extends BaseAsyncInterceptor {

    final CompletableFuture<Throwable> failure = new CompletableFuture<>();

    @Override
    public Object visitCommand(InvocationContext context, VisitableCommand command) {
      return invokeNextAndExceptionally(context, command, (same, write, thrown) -> {
        failure.complete(thrown);
        throw thrown;
      });
    }
  }

  @Test
  void a_write_whose_backup_has_left_is_retried_without_an_error_in_the_log() throws Exception {
    List<NodePorts> endpoints = FreeEndpoints.draw(2);
    LogCapture log = new LogCapture("org.infinispan");
    try (TestGrid sender = new TestGrid(endpoints.get(0), endpoints, true)) {
      String key;
      CompletableFuture<byte[]> write;
      try (TestGrid primary = new TestGrid(endpoints.get(1), endpoints, true)) {
        await().atMost(SOON).until(() -> sender.isBalancedOver(2) && primary.isBalancedOver(2));
        var topology =
            primary.cache().getAdvancedCache().getDistributionManager().getCacheTopology();
        key = Stream.iterate("key", name -> name + "x")
            .filter(name -> topology.getDistribution(name).isPrimary())
            .findFirst()
            .orElseThrow();
        FailedAttempt attempt = new FailedAttempt();
        insert(attempt, sender);
        insert(new DepartedBackup(), primary);

        write = sender.cache().putIfAbsentAsync(key, new byte[] {1});

        assertThat(attempt.failure).succeedsWithin(SOON);
      }
      assertThat(write).succeedsWithin(SOON);
      assertThat(sender.cache().get(key)).containsExactly(1);
      assertThat(log.with("ISPN000136", "ISPN000071")).isEmpty();
    } finally {
      log.close();
    }
  }

  private static void insert(BaseAsyncInterceptor interceptor, TestGrid grid) {
    ComponentRegistry.componentOf(grid.cache(), AsyncInterceptorChain.class)
        .addInterceptorAfter(interceptor, StateTransferInterceptor.class);
  }
}
