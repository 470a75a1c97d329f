package io.supervised.engine.admin.backup;

import static io.supervised.engine.testing.BackupCluster.account;
import static io.supervised.engine.testing.BackupCluster.add;
import static io.supervised.engine.testing.BackupCluster.command;
import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.Supervisor;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.FaultInjection;
import io.supervised.engine.cluster.ClusterOptions;
import io.supervised.engine.jdbc.DatabaseServer;
import io.supervised.engine.jdbc.table.DatabaseStore;
import io.supervised.engine.testing.BackupCluster;
import io.supervised.engine.testing.TestNodes;
import io.supervised.launcher.DatabaseKind;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.function.IntConsumer;
import java.util.function.IntUnaryOperator;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Moves a busy cluster from directories to PostgreSQL. The property {@code backup.children} sets its size. */
@Tag("nodes")
class BackupUnderLoadTest {

  private static final int CHILDREN = Integer.getInteger("backup.children", 300);
  private static final int CALLERS = 8;

  private final AtomicIntegerArray acknowledged = new AtomicIntegerArray(CHILDREN);
  private final ExecutorService callers = Executors.newFixedThreadPool(CALLERS);
  private final AtomicBoolean busy = new AtomicBoolean(true);

  @Test
  void each_child_has_at_least_what_was_acknowledged_before_the_backup(@TempDir Path directory)
      throws IOException {
    Path file = directory.resolve("backup");
    try (DatabaseServer database = new DatabaseServer(DatabaseKind.POSTGRESQL);
        BackupCluster target = new BackupCluster("load-target")) {
      int[] before = backUpUnderLoad(directory, file);
      UnaryOperator<ClusterOptions> stored = options -> options.with(DatabaseStore.in(
          database::source, options.name(), options.segments(), Clock.systemUTC(), true));
      ClusterSupervisor first = target.start("a", stored);
      // only the gauge of node b has no place here
      assertThat(command(first, 1, "restore", file, "--json"))
          .contains("\"skipped\":1,", "gauge@b");
      FaultInjection.crash(first);

      ClusterSupervisor next = target.start("a", stored);
      int[] restored = addToAll(next, child -> 0);
      for (int child = 0; child < CHILDREN; child++) {
        assertThat(restored[child])
            .as("account-%d", child)
            .isBetween(before[child], acknowledged.get(child));
      }
    } finally {
      callers.shutdownNow();
    }
  }

  /** Returns the counts that were acknowledged when the backup started. */
  private int[] backUpUnderLoad(Path directory, Path file) {
    try (BackupCluster source = new BackupCluster("load-source")) {
      ClusterSupervisor a = source.start("a", directory.resolve("a"));
      ClusterSupervisor b = source.start("b", directory.resolve("b"));
      await().atMost(SOON).until(() -> TestNodes.areBalanced(List.of(a, b)));
      a.startChildren(IntStream.range(0, CHILDREN)
          .mapToObj(child -> account("account-" + child).build())
          .toList());
      IntConsumer deposit = child ->
          acknowledged.accumulateAndGet(child, add(b, "account-" + child, child + 1), Math::max);
      int[] opening = addToAll(b, child -> child + 1);
      IntStream.range(0, CHILDREN).forEach(child -> acknowledged.set(child, opening[child]));
      CompletableFuture<Void> load = inParallel(() -> {
        while (busy.get()) {
          deposit.accept(ThreadLocalRandom.current().nextInt(CHILDREN));
        }
      });
      int[] before = IntStream.range(0, CHILDREN).map(acknowledged::get).toArray();
      command(a, 0, "backup", file);
      busy.set(false);
      load.join();
      return before;
    }
  }

  /** Returns the new counts. Many calls are in flight, so that the store commits them together. */
  private static int[] addToAll(Supervisor node, IntUnaryOperator amount) {
    Semaphore window = new Semaphore(1_000);
    List<CompletableFuture<Integer>> counts = new ArrayList<>();
    IntStream.range(0, CHILDREN).forEach(child -> {
      window.acquireUninterruptibly();
      counts.add(node.child(BackupCluster.Account.class, "account-" + child)
          .callAsync(account -> account.add(amount.applyAsInt(child)))
          .whenComplete((count, failure) -> window.release())
          .toCompletableFuture());
    });
    return counts.stream().mapToInt(CompletableFuture::join).toArray();
  }

  private CompletableFuture<Void> inParallel(Runnable work) {
    return CompletableFuture.allOf(IntStream.range(0, CALLERS)
        .mapToObj(caller -> CompletableFuture.runAsync(work, callers))
        .toArray(CompletableFuture[]::new));
  }
}
