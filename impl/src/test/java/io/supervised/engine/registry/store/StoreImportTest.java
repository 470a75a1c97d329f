package io.supervised.engine.registry.store;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.FaultInjection;
import io.supervised.engine.cluster.arbiter.TestDatabase;
import io.supervised.engine.codec.PendingWork;
import io.supervised.engine.registry.EntryCodec;
import io.supervised.engine.registry.RegistryKey;
import io.supervised.engine.registry.TestEntries;
import io.supervised.engine.testing.TestNodes;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Starting nodes share the import of a store that is large enough for bulk writes. */
@Tag("nodes")
class StoreImportTest {

  private static final int CHILDREN = 1_200;

  @TempDir
  private Path directory;

  private final TestNodes nodes = new TestNodes("store-import-test");
  private final Map<String, byte[]> entries = new HashMap<>();

  @AfterEach
  void stop_all() {
    nodes.close();
  }

  @Test
  void a_table_is_read_once_for_all_nodes_and_not_rewritten() throws SQLException {
    try (TestDatabase database = new TestDatabase()) {
      seed(table(database.source()));

      AtomicInteger written = new AtomicInteger();
      DataSource counted =
          Intercepted.of(DataSource.class, database.source(), (operation, arguments, real) -> {
            written.addAndGet(operation.getName().equals("addBatch") ? 1 : 0);
            return real.proceed();
          });

      Store first = table(counted);
      Store second = table(counted);
      start("a", first);
      ClusterSupervisor added = start("b", second);

      assertThat(first.progress()).isEqualTo(2 * CHILDREN);
      assertThat(second.progress()).isZero();
      assertThat(added.countPassivatedChildren()).isEqualTo(CHILDREN);
      assertThat(written).hasValueLessThan(CHILDREN / 2);

      nodes.close();
    }
  }

  @Test
  void the_entries_of_one_directory_reach_the_journals_of_all_nodes() {
    seed(journal("a"));
    List<ClusterSupervisor> started = Stream.of("a", "b", "c")
        .map(name -> CompletableFuture.supplyAsync(
            () -> start(name, journal(name)), task -> new Thread(task).start()))
        .toList()
        .stream()
        .map(CompletableFuture::join)
        .toList();
    await().atMost(SOON).until(() -> TestNodes.areBalanced(started));
    started.forEach(FaultInjection::crash);

    for (String name : List.of("a", "b", "c")) {
      assertThat(new HashMap<>(journal(name).open("reader")))
          .as(name)
          .containsAllEntriesOf(entries);
    }
  }

  private void seed(Store store) {
    for (int number = 0; number < CHILDREN; number++) {
      entries.put("cart-" + number, EntryCodec.of(TestEntries.passivated(1, PendingWork.NEVER)));
      entries.put(
          RegistryKey.stateOf("cart-" + number), EntryCodec.of(TestEntries.savedState(1, 1)));
    }
    store.open("seeder");
    store.startAndCatchUp(entries::forEach);
    store.close();
  }

  private Store table(DataSource source) {
    return Store.in(
        () -> source, nodes.options().name(), nodes.options().segments(), Clock.systemUTC());
  }

  private Store journal(String disk) {
    return Store.in(
        directory.resolve(disk),
        nodes.options().name(),
        nodes.options().segments(),
        false,
        Clock.systemUTC());
  }

  private ClusterSupervisor start(String name, Store store) {
    return nodes.start(nodes.configuration().in(nodes.options().with(store)).named(name));
  }
}
