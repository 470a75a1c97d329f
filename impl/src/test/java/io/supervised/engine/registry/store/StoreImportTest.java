package io.supervised.engine.registry.store;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.FaultInjection;
import io.supervised.engine.cluster.ClusterOptions;
import io.supervised.engine.cluster.ReplicaOptions;
import io.supervised.engine.codec.snapshot.PendingWork;
import io.supervised.engine.jdbc.TestDatabase;
import io.supervised.engine.jdbc.table.DatabaseStore;
import io.supervised.engine.registry.EntryCodec;
import io.supervised.engine.registry.RegistryKey;
import io.supervised.engine.registry.TestEntries;
import io.supervised.engine.registry.store.journal.JournalNames;
import io.supervised.engine.testing.TestNodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Clock;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Starting nodes share the import of a store that is large enough for bulk writes. */
@Tag("nodes")
class StoreImportTest {

  private static final int CHILDREN = 1_200;
  private static final int STATE_BYTES = 1_000;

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
      start("a", nodes.options().with(first));
      ClusterSupervisor added = start("b", nodes.options().with(second));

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
    startAndCrash(nodes.options(), CHILDREN);

    for (String name : List.of("a", "b", "c")) {
      assertThat(new HashMap<>(journal(name).open("reader")))
          .as(name)
          .containsAllEntriesOf(entries);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void restarts_keep_the_journals_and_merge_their_differences(boolean partitioned)
      throws IOException {
    ClusterOptions options = partitioned
        ? nodes.options().partitioned(new ReplicaOptions(1, Optional.empty()))
        : nodes.options();
    seed(journal("a"), "a", CHILDREN - 20);
    seed(journal("b"), "b", CHILDREN - 10);
    seed(journal("c"), "c", CHILDREN);
    List<Path> seeded = journals();

    for (int restart = 0; restart < 2; restart++) {
      startAndCrash(options, CHILDREN);

      assertThat(journals()).containsAll(seeded);
    }
    if (!partitioned) { // otherwise, segments move as the nodes join
      assertThat(journals())
          .filteredOn(journal -> !seeded.contains(journal))
          .allSatisfy(
              journal -> assertThat(Files.size(journal)).isLessThan(CHILDREN * STATE_BYTES / 4));
      assertThat(new HashMap<>(journal("a").open("reader"))).containsAllEntriesOf(entries);
    }
  }

  @Test
  void a_partitioned_registry_gets_the_newest_entries_of_all_directories() {
    List<String> names = List.of("a", "b", "c");
    for (int node = 0; node < names.size(); node++) {
      Map<String, byte[]> own = new HashMap<>();
      for (int number = 0; number < 2 * CHILDREN; number++) {
        if (number % names.size()
            != node) { // two nodes have each child, and a few in different versions
          int grant = number % 500 == 0 ? 1 + node : 1;
          own.put(
              "cart-" + number, EntryCodec.of(TestEntries.passivated(grant, PendingWork.NEVER)));
          own.put(RegistryKey.stateOf("cart-" + number), TestEntries.state(grant, 1, new byte[1]));
        }
      }
      entries.putAll(own);
      write(journal(names.get(node)), names.get(node), own);
    }

    startAndCrash(
        nodes.options().partitioned(new ReplicaOptions(2, Optional.empty())), 2 * CHILDREN);

    List<Map<String, byte[]>> saved =
        names.stream().map(name -> journal(name).open("reader")).toList();
    assertThat(entries)
        .allSatisfy((key, entry) -> assertThat(saved.stream()
                .filter(disk -> Arrays.equals(disk.get(key), entry))
                .count())
            .as(key)
            .isGreaterThanOrEqualTo(2));
  }

  private List<Path> journals() throws IOException {
    try (Stream<Path> files = Files.walk(directory)) {
      return files.filter(JournalNames::isJournal).toList();
    }
  }

  private void startAndCrash(ClusterOptions options, int children) {
    List<ClusterSupervisor> started = Stream.of("a", "b", "c")
        .map(name -> CompletableFuture.supplyAsync(
            () -> start(name, options.with(journal(name))), task -> new Thread(task).start()))
        .toList()
        .stream()
        .map(CompletableFuture::join)
        .toList();
    await().atMost(SOON).until(() -> TestNodes.areBalanced(started));
    started.forEach(node -> assertThat(node.countPassivatedChildren()).isEqualTo(children));
    started.forEach(FaultInjection::crash);
  }

  private void seed(Store store) {
    seed(store, "seeder", CHILDREN);
  }

  private void seed(Store store, String node, int children) {
    for (int number = 0; number < children; number++) {
      entries.put("cart-" + number, EntryCodec.of(TestEntries.passivated(1, PendingWork.NEVER)));
      entries.put(
          RegistryKey.stateOf("cart-" + number), TestEntries.state(1, 1, new byte[STATE_BYTES]));
    }
    write(store, node, entries);
  }

  private static void write(Store store, String node, Map<String, byte[]> stored) {
    store.open(node);
    store.start(stored::forEach, _ -> null);
    store.catchUp();
    store.close();
  }

  private Store table(DataSource source) {
    return DatabaseStore.in(
        () -> source, nodes.options().name(), nodes.options().segments(), Clock.systemUTC(), true);
  }

  private Store journal(String disk) {
    return Store.in(
        directory.resolve(disk),
        nodes.options().name(),
        nodes.options().segments(),
        false,
        Clock.systemUTC());
  }

  private ClusterSupervisor start(String name, ClusterOptions options) {
    return nodes.start(nodes.configuration().in(options).named(name));
  }
}
