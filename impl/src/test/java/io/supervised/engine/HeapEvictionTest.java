package io.supervised.engine;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.supervised.ChildConflictException;
import io.supervised.ChildSpec;
import io.supervised.Durability;
import io.supervised.NoSuchChildException;
import io.supervised.PassivatedChild;
import io.supervised.engine.child.bean.BeanBuilder;
import io.supervised.engine.child.bean.BeanPolicy;
import io.supervised.engine.child.bean.OnDemand;
import io.supervised.engine.cluster.ClusterOptions;
import io.supervised.engine.cluster.ReplicaOptions;
import io.supervised.engine.jdbc.TestDatabase;
import io.supervised.engine.jdbc.table.DatabaseStore;
import io.supervised.engine.node.RegistryInspector;
import io.supervised.engine.node.options.SupervisionOptions;
import io.supervised.engine.registry.store.Intercepted;
import io.supervised.engine.registry.store.Store;
import io.supervised.engine.testing.StoredCounter;
import io.supervised.engine.testing.TestNodes;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Children that have left the heap keep their identity and state. */
@Tag("proves:store")
@Tag("nodes")
class HeapEvictionTest {

  private static final List<String> NAMES =
      IntStream.range(0, 30).mapToObj(number -> "c-" + number).toList();

  @TempDir
  private Path disks;

  private final TestNodes nodes = new TestNodes("eviction-test");
  private final TestDatabase database = new TestDatabase();
  private boolean shared;
  private boolean partitioned;
  private volatile boolean outage;

  @AfterEach
  void stop_all() throws SQLException {
    outage = false;
    nodes.close();
    database.close();
  }

  @ParameterizedTest
  @CsvSource({"false, false", "false, true", "true, true"})
  void evicted_children_survive_the_replacement_of_all_nodes_an_old_directory_and_a_full_restart(
      boolean inDatabase, boolean withOneCopy) {
    shared = inDatabase;
    partitioned = withOneCopy;
    ClusterSupervisor a = start("a");
    countTo(1, a);
    awaitEviction(a, NAMES);

    ClusterSupervisor b = start("b");
    await().atMost(SOON).until(() -> TestNodes.areBalanced(List.of(a, b)));
    countTo(2, b);
    a.close();
    countTo(3, b);
    awaitEviction(b, NAMES);

    ClusterSupervisor outdated = start("a");
    await().atMost(SOON).until(() -> TestNodes.areBalanced(List.of(outdated, b)));
    assertThat(outdated.passivatedChildren(null, 100).children())
        .extracting(PassivatedChild::name)
        .containsExactlyInAnyOrderElementsOf(NAMES);
    b.close();
    outdated.close();

    ClusterSupervisor restarted = start("a");
    awaitEviction(restarted, NAMES);
    countTo(4, restarted);
  }

  @Test
  void evicted_children_reactivate_during_an_outage_of_the_store() {
    shared = true;
    ClusterSupervisor a = start("a");
    countTo(1, a);
    outage = true;
    countTo(2, a);
    awaitEviction(a, NAMES);
    assertThat(StoredCounter.read(a, NAMES.get(0))).isEqualTo(2);

    outage = false;
    a.close();
    countTo(3, start("a"));
  }

  @Test
  void operations_find_evicted_children_and_purging_tombstones_spares_them() {
    ClusterSupervisor a = start("a");
    countTo(1, a);
    awaitEviction(a, NAMES);

    assertThatThrownBy(() -> StoredCounter.read(a, "unknown"))
        .isInstanceOf(NoSuchChildException.class);
    assertThatThrownBy(() -> a.startChild(
            ChildSpec.of(StoredCounter.class).named("c-0").argument("other").build()))
        .isInstanceOf(ChildConflictException.class);
    a.restartChild("c-1");
    List<String> remaining = NAMES.subList(0, 8);
    NAMES.stream()
        .skip(remaining.size())
        .forEach(name -> assertThat(a.terminateChild(name)).isTrue());
    await()
        .atMost(SOON)
        .until(() ->
            RegistryInspector.names(a.slot.current().orElseThrow()).equals(Set.copyOf(remaining)));
    awaitEviction(a, remaining);

    NAMES.forEach(name ->
        assertThat(StoredCounter.read(a, name)).isEqualTo(remaining.contains(name) ? 1 : 0));
  }

  private static void countTo(int expected, ClusterSupervisor node) {
    NAMES.forEach(
        name -> assertThat(StoredCounter.add(node, name, 1)).as(name).isEqualTo(expected));
  }

  private static void awaitEviction(ClusterSupervisor only, List<String> names) {
    await()
        .atMost(SOON)
        .until(() -> RegistryInspector.areEvicted(only.slot.current().orElseThrow(), names)
            && only.countPassivatedChildren() == names.size());
  }

  private ClusterSupervisor start(String name) {
    ClusterOptions usual = nodes.options();
    ClusterOptions options =
        new ClusterOptions(usual.name(), usual.discovery(), 4, false, usual.startTimeout());
    DataSource source =
        Intercepted.of(DataSource.class, database.source(), (operation, arguments, real) -> {
          if (outage && operation.getName().startsWith("execute")) {
            throw new SQLException("connection lost", "08006");
          }
          return real.proceed();
        });
    options = options.with(
        shared
            ? DatabaseStore.in(
                () -> source, options.name(), options.segments(), Clock.systemUTC(), true)
            : Store.in(
                disks.resolve(name), options.name(), options.segments(), false, Clock.systemUTC()));
    Duration brief = Duration.ofMillis(100);
    return nodes.start(
        nodes
            .configuration()
            .in(
                partitioned
                    ? options.partitioned(new ReplicaOptions(1, Optional.empty()))
                    : options)
            .with(SupervisionOptions.defaults().withRememberEnded(brief))
            .named(name),
        BeanBuilder.from(StoredCounter.bean(Durability.EACH_CALL))
            .withPolicy(BeanPolicy.DEFAULT.withOnDemand(new OnDemand(
                Pattern.compile("c-.*"),
                Optional.of(brief),
                true,
                Integer.MAX_VALUE,
                Optional.empty(),
                Optional.empty())))
            .build());
  }
}
