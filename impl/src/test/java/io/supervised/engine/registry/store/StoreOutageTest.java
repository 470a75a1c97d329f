package io.supervised.engine.registry.store;

import static io.supervised.engine.testing.StoredCounter.add;
import static io.supervised.engine.testing.StoredCounter.read;
import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.supervised.ChildSpec;
import io.supervised.Durability;
import io.supervised.StoreOutcomeUnknownException;
import io.supervised.StoreUnavailableException;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.FaultInjection;
import io.supervised.engine.jdbc.TestDatabase;
import io.supervised.engine.jdbc.table.DatabaseStore;
import io.supervised.engine.node.event.SupervisorListener;
import io.supervised.engine.registry.EntryCodec;
import io.supervised.engine.registry.RegistryKey;
import io.supervised.engine.registry.store.backend.FailurePolicy;
import io.supervised.engine.testing.StoredCounter;
import io.supervised.engine.testing.TestNodes;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Call outcomes and stored data while nodes cannot write to their database. */
@Tag("proves:store")
@Tag("nodes")
@Tag("gate")
class StoreOutageTest {

  private final TestNodes nodes = new TestNodes("store-outage-test");
  private final TestDatabase database = new TestDatabase();
  private final Map<String, Store> stores = new HashMap<>();
  private final Set<String> down = ConcurrentHashMap.newKeySet();

  /** The outage of these nodes begins with their next real write, so that the periodic check cannot notice it first. */
  private final Set<String> downAtNextWrite = ConcurrentHashMap.newKeySet();

  @AfterEach
  void stop_all() throws SQLException {
    down.clear();
    nodes.close();
    database.close();
  }

  @Test
  void callers_learn_whether_a_call_ran_and_no_retry_is_acknowledged_without_the_store() {
    ClusterSupervisor a = start("a", true);
    ClusterSupervisor b = start("b", true);
    await().atMost(SOON).until(() -> TestNodes.areBalanced(List.of(a, b)));
    List<String> names = namesOn(b, "b");
    String stored = names.get(0);
    String changed = names.get(1);
    add(a, stored, 1);
    add(a, changed, 1);
    downAtNextWrite.add("b");
    assertThatThrownBy(() -> add(a, changed, 1)).isInstanceOf(StoreOutcomeUnknownException.class);
    for (ClusterSupervisor caller : List.of(a, b)) {
      assertThatThrownBy(() -> add(caller, changed, 0))
          .isInstanceOf(StoreUnavailableException.class);
      assertThatThrownBy(() -> add(caller, names.get(2), 1))
          .isInstanceOf(StoreUnavailableException.class);
      assertThatThrownBy(() -> read(caller, changed))
          .isInstanceOf(StoreOutcomeUnknownException.class);
      assertThat(read(caller, stored)).isEqualTo(1);
    }
    recover("b");
    assertThat(add(a, changed, 1)).isEqualTo(3);
    assertThat(add(a, names.get(2), 1)).isEqualTo(1);
  }

  @Test
  void starts_and_terminations_are_not_acknowledged_without_the_store() {
    ClusterSupervisor a = start("a", true);
    ChildSpec<StoredCounter> spec =
        ChildSpec.of(StoredCounter.class).named("order").build();
    assertThat(a.terminateChild("order"))
        .as("an answer of its segment, which has loaded then")
        .isFalse();
    downAtNextWrite.add("a");
    assertThatThrownBy(() -> a.startChild(spec)).isInstanceOf(StoreOutcomeUnknownException.class);
    assertThatThrownBy(() -> a.startChild(spec)).isInstanceOf(StoreUnavailableException.class);
    assertThatThrownBy(() -> add(a, "order", 1)).isInstanceOf(StoreUnavailableException.class);
    recover("a");
    assertThat(add(a, "order", 1)).isEqualTo(1);
    downAtNextWrite.add("a");
    assertThatThrownBy(() -> a.terminateChild("order"))
        .isInstanceOf(StoreOutcomeUnknownException.class);
    assertThatThrownBy(() -> a.terminateChild("order"))
        .isInstanceOf(StoreUnavailableException.class);
    recover("a");
    assertThat(EntryCodec.read("order", rows().get("order")).orElseThrow().shouldRun())
        .isFalse();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void another_node_stores_what_a_node_could_not(boolean failingNodeEndsFirst) {
    ClusterSupervisor a = start("a", false);
    ClusterSupervisor b = start("b", false);
    await().atMost(SOON).until(() -> TestNodes.areBalanced(List.of(a, b)));
    List<String> names = namesOn(b, "b");
    down.add("b");
    names.forEach(name -> add(a, name, 1));
    if (failingNodeEndsFirst) {
      FaultInjection.crash(b);
    } else {
      a.close();
    }
    await()
        .atMost(SOON)
        .untilAsserted(() -> assertThat(rows().keySet())
            .containsAll(names.stream().map(RegistryKey::stateOf).toList()));
  }

  private static List<String> namesOn(ClusterSupervisor node, String name) {
    return IntStream.range(0, 1_000)
        .mapToObj(number -> "c-" + number)
        .filter(child -> node.nodeFor(child).orElseThrow().name().equals(name))
        .limit(5)
        .toList();
  }

  private void recover(String node) {
    down.remove(node);
    await().atMost(SOON).until(() -> stores.get(node).problems().isEmpty());
  }

  private Map<String, byte[]> rows() {
    return store(database.source()).open("reader");
  }

  private Store store(DataSource source) {
    return DatabaseStore.in(
        () -> source, nodes.options().name(), nodes.options().segments(), Clock.systemUTC(), true);
  }

  private ClusterSupervisor start(String name, boolean refuse) {
    DataSource source =
        Intercepted.of(DataSource.class, database.source(), (operation, arguments, real) -> {
          boolean entry =
              operation.getName().equals("setBytes") && ((byte[]) arguments[1]).length > 100;
          if (entry && downAtNextWrite.remove(name)) {
            down.add(name);
          }
          if (down.contains(name) && operation.getName().startsWith("execute")) {
            throw new SQLException("connection lost", "08006");
          }
          return real.proceed();
        });
    Duration hardLimit =
        name.equals("b") && !refuse ? Duration.ofSeconds(3) : SOON; // that node ends with a backlog
    Store store = store(source).with(new FailurePolicy(refuse, SOON, hardLimit));
    stores.put(name, store);
    return nodes.start(
        name,
        nodes.options().with(store),
        SupervisorListener.NONE,
        StoredCounter.bean(Durability.EACH_CALL));
  }
}
