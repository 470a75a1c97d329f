package io.supervised.engine.registry.store;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.Durability;
import io.supervised.NotExecutedException;
import io.supervised.OutcomeUnknownException;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.FaultInjection;
import io.supervised.engine.base.thread.Batch;
import io.supervised.engine.cluster.ClusterOptions;
import io.supervised.engine.cluster.ReplicaOptions;
import io.supervised.engine.jdbc.TestDatabase;
import io.supervised.engine.jdbc.table.DatabaseStore;
import io.supervised.engine.registry.store.backend.FailurePolicy;
import io.supervised.engine.testing.StoredCounter;
import io.supervised.engine.testing.TestNodes;
import java.sql.SQLException;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The lives of many children in a partitioned registry with a strict database store, whose writes are replicated in groups. */
@Tag("nodes")
class GroupCommitTest {

  private static final int CALLERS = 64;
  private static final int CHANGES = 3;
  private static final int ABSENT = -1;
  private static final int LIVES_BEFORE_FAILURE = 3 * CALLERS;

  private final TestNodes nodes = new TestNodes("group-commit-test");
  private final TestDatabase database = new TestDatabase();
  private final ExecutorService callers = Executors.newCachedThreadPool();
  private final AtomicInteger lives = new AtomicInteger();
  private final CompletableFuture<Boolean> cutOff = new CompletableFuture<>();

  /** The counts that each child may have by the replies to its caller. */
  private final Map<String, Set<Integer>> possible = new ConcurrentHashMap<>();

  private volatile Runnable duringCommitOfHolder = () -> {};

  @AfterEach
  void stop_all() throws SQLException {
    callers.shutdownNow();
    nodes.close();
    database.close();
  }

  @Test
  void a_holder_that_fails_while_it_holds_back_writes_loses_nothing_that_was_acknowledged() {
    ClusterSupervisor a = start("a", store(database.source()));
    ClusterSupervisor b = start("b", store(database.source()));
    Store store = store(databaseOfHolder());
    ClusterSupervisor holder = start("c", store);
    await().atMost(SOON).until(() -> TestNodes.areBalanced(List.of(a, b, holder)));
    duringCommitOfHolder = () -> {
      if (lives.get() > LIVES_BEFORE_FAILURE && !cutOff.isDone() && holdsBackWrites(store)) {
        FaultInjection.cutOff(holder);
        cutOff.complete(true);
      }
    };

    List<Future<?>> running = new ArrayList<>();
    for (int caller = 0; caller < CALLERS; caller++) {
      running.add(callers.submit(() -> liveUntilCutOff(a)));
    }
    assertThat(cutOff).succeedsWithin(SOON);
    FaultInjection.crash(holder);
    running.forEach(caller -> assertThat(caller).succeedsWithin(SOON));

    Map<String, Integer> counts = counts(b);
    counts.forEach((child, count) -> assertThat(count).as(child).isIn(possible.get(child)));
    assertThat(counts).containsValues(ABSENT, CHANGES);

    a.close();
    b.close();
    assertThat(counts(start("a", store(database.source())))).isEqualTo(counts);
  }

  /** Commits nothing after the failure, or the holder would still store what the owners lack. */
  private DataSource databaseOfHolder() {
    return Intercepted.of(DataSource.class, database.source(), (operation, arguments, real) -> {
      boolean commits = operation.getName().equals("commit");
      if (commits && Thread.currentThread().getName().endsWith("-store-jdbc")) {
        duringCommitOfHolder.run();
      }
      return commits && cutOff.isDone() ? null : real.proceed();
    });
  }

  private static boolean holdsBackWrites(Store store) {
    AtomicBoolean deferred = new AtomicBoolean();
    store.storage().replicateInGroup(() -> deferred.set(Batch.defer(() -> {})));
    return deferred.get();
  }

  private void liveUntilCutOff(ClusterSupervisor node) {
    while (!cutOff.isDone()) {
      int number = lives.incrementAndGet();
      String child = "c-" + number;
      try {
        change(node, child);
        if (number % 2 == 0) { // a termination would hide a lost change
          terminate(node, child);
        }
      } catch (OutcomeUnknownException | NotExecutedException failed) {
        assertThat(cutOff).as("the cause of %s", failed).succeedsWithin(SOON);
      }
    }
  }

  private void change(ClusterSupervisor node, String child) {
    for (int count = 1; count <= CHANGES; count++) {
      possible.put(child, count == 1 ? Set.of(ABSENT, 0, 1) : Set.of(count - 1, count));
      assertThat(StoredCounter.add(node, child, 1)).as(child).isEqualTo(count);
      possible.put(child, Set.of(count));
    }
  }

  private void terminate(ClusterSupervisor node, String child) {
    possible.put(child, Set.of(CHANGES, ABSENT));
    assertThat(node.terminateChild(child)).as(child).isTrue();
    possible.put(child, Set.of(ABSENT));
  }

  private Map<String, Integer> counts(ClusterSupervisor node) {
    Map<String, Integer> counts = new HashMap<>();
    possible
        .keySet()
        .forEach(child ->
            counts.put(child, node.exists(child) ? StoredCounter.read(node, child) : ABSENT));
    return counts;
  }

  private Store store(DataSource source) {
    ClusterOptions options = nodes.options();
    return DatabaseStore.in(
            () -> source, options.name(), options.segments(), Clock.systemUTC(), true)
        .with(new FailurePolicy(true, SOON));
  }

  private ClusterSupervisor start(String name, Store store) {
    ClusterOptions options =
        nodes.options().with(store).partitioned(new ReplicaOptions(2, Optional.empty()));
    return nodes.start(
        nodes.configuration().in(options).named(name), StoredCounter.bean(Durability.EACH_CALL));
  }
}
