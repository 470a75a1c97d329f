package io.supervised.engine;

import static io.supervised.engine.ArchiveProbe.archiveAll;
import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.supervised.Child;
import io.supervised.ChildContext;
import io.supervised.ChildSpec;
import io.supervised.Durability;
import io.supervised.Keep;
import io.supervised.NotExecutedException;
import io.supervised.PassivatedChild;
import io.supervised.ReadOnly;
import io.supervised.Receive;
import io.supervised.StateUnavailableException;
import io.supervised.engine.base.wire.Digests;
import io.supervised.engine.child.bean.BeanBuilder;
import io.supervised.engine.child.bean.BeanPolicy;
import io.supervised.engine.child.bean.InstanceFactory;
import io.supervised.engine.child.bean.OnDemand;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.state.StateRules;
import io.supervised.engine.cluster.ClusterOptions;
import io.supervised.engine.cluster.ReplicaOptions;
import io.supervised.engine.jdbc.DatabaseServer;
import io.supervised.engine.jdbc.TestDatabase;
import io.supervised.engine.jdbc.table.DatabaseStore;
import io.supervised.engine.node.NodePartition;
import io.supervised.engine.node.NodeWiring;
import io.supervised.engine.node.RegistryInspector;
import io.supervised.engine.node.options.SupervisionOptions;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.ChildRegistry;
import io.supervised.engine.registry.Consistency;
import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.registry.RegistryKey;
import io.supervised.engine.registry.Version;
import io.supervised.engine.registry.store.Intercepted;
import io.supervised.engine.registry.store.Store;
import io.supervised.engine.registry.store.backend.FailurePolicy;
import io.supervised.engine.testing.BackupCluster;
import io.supervised.engine.testing.StoredCounter;
import io.supervised.engine.testing.TestNodes;
import io.supervised.launcher.DatabaseKind;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** With a strict database store, passivated children live in the database alone. */
@Tag("proves:store")
@Tag("nodes")
class ArchivedChildrenTest {

  private static final List<String> NAMES =
      IntStream.range(0, 20).mapToObj(number -> "c-" + number).toList();
  private static final Duration BRIEF = Duration.ofMillis(100);

  private final TestNodes nodes = new TestNodes("archive-test");
  private final TestDatabase database = new TestDatabase();
  private DataSource table = database.source();
  private boolean partitioned;
  private volatile boolean outage;

  /** The parameters of each query of the archive. */
  private final Deque<Set<Object>> lookups = new ConcurrentLinkedDeque<>();

  @AfterEach
  void stop_all() throws SQLException {
    outage = false;
    nodes.close();
    database.close();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void archived_children_survive_a_failover_and_a_restart_that_loads_none_of_them(
      boolean withOneCopy) {
    partitioned = withOneCopy;
    failOverAndRestart();
  }

  private ClusterSupervisor failOverAndRestart() {
    ClusterSupervisor a = start("a", true);
    countTo(1, a);
    ClusterSupervisor b = start("b", true);
    await().atMost(SOON).until(() -> TestNodes.areBalanced(List.of(a, b)));
    archive(NAMES, a, b);
    assertThat(b.passivatedChildren(null, 100).children())
        .extracting(PassivatedChild::name)
        .containsExactlyInAnyOrderElementsOf(NAMES);
    assertThat(b.exists("c-3")).isTrue();

    FaultInjection.crash(a);
    // A call that is sent to the dead node has an unknown outcome.
    await().atMost(SOON).until(() -> b.nodes().size() == 1);
    countTo(2, b);
    awaitPassivation(NAMES, b);
    b.close();

    ClusterSupervisor restarted = start("a", true);
    ChildRegistry registry = new ArchiveProbe(restarted).registry();
    assertThat(NAMES)
        .noneMatch(name -> registry.read(name, Consistency.IN_SYNC).isPresent()
            || registry.readState(name, Consistency.IN_SYNC).isPresent());
    countTo(3, restarted);
    return restarted;
  }

  @Test
  @Tag("processes")
  void archived_children_survive_a_failover_a_restart_and_a_purge_on_mariadb() throws Exception {
    try (DatabaseServer server = new DatabaseServer(DatabaseKind.MARIADB)) {
      table = server.pool();
      ClusterSupervisor node = failOverAndRestart();
      archive(NAMES, node);
      List<String> remaining = NAMES.subList(0, 8);
      terminateAndPurge(node, remaining);
      NAMES.forEach(name -> assertThat(StoredCounter.read(node, name))
          .as(name)
          .isEqualTo(remaining.contains(name) ? 3 : 0));
      node.close();
    }
  }

  @Test
  void a_passivated_child_leaves_the_heap_before_it_is_archived() {
    ClusterSupervisor a = start("a", true);
    countTo(1, a);

    await()
        .atMost(SOON)
        .until(() -> RegistryInspector.areEvicted(a.slot.current().orElseThrow(), NAMES));
  }

  @Test
  void a_wake_up_and_a_creation_each_take_one_lookup() {
    ClusterSupervisor a = start("a", true);
    countTo(1, a);
    archive(NAMES, a);
    List<String> created = NAMES.stream().map(name -> name + "-new").toList();

    lookups.clear();
    countTo(2, a);
    created.forEach(name -> assertThat(StoredCounter.add(a, name, 1)).isEqualTo(1));

    // a periodic sweep may drop a row between its lookup and the activation
    assertThat(NAMES).map(this::lookupsOfState).contains(1L);
    assertThat(created).map(this::lookupsOfState).contains(1L);
  }

  private long lookupsOfState(String child) {
    String id = Digests.hex(storeless().name() + '\0' + RegistryKey.stateOf(child), 32);
    return lookups.stream().filter(bound -> bound.contains(id)).count();
  }

  /** Only a store that refuses during an outage records in the entry that a child has a state. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @Tag("gate")
  void a_child_that_two_callers_look_up_in_one_query_starts_with_its_state(boolean recorded) {
    ClusterSupervisor first = start("a", recorded);
    countTo(1, first);
    awaitPassivation(NAMES, first);
    first.close();
    ClusterSupervisor a = start("a", true);
    archive(NAMES, a);

    lookUpTwice(a);

    countTo(2, a);
  }

  @ParameterizedTest
  @CsvSource({"1, SUPV07103", "2, SUPV07100"})
  void a_deleted_row_is_noticed_when_two_callers_look_it_up_in_one_query(int status, String cause)
      throws SQLException {
    ClusterSupervisor a = start("a", true);
    countTo(1, a);
    archive(NAMES, a);
    database.execute("DELETE FROM supervised_entry WHERE status = " + status);

    lookUpTwice(a);

    assertUnavailable(a, NAMES, cause);
  }

  private static void lookUpTwice(ClusterSupervisor node) {
    List<String> twice =
        Collections.nCopies(2, NAMES).stream().flatMap(List::stream).toList();
    assertThat(RegistryInspector.lookUpTogether(node.slot.current().orElseThrow(), twice))
        .succeedsWithin(SOON);
  }

  @Test
  void an_archived_child_is_unavailable_during_an_outage_and_never_starts_empty() {
    ClusterSupervisor a = start("a", true);
    countTo(1, a);
    archive(NAMES, a);

    outage = true;
    assertThatThrownBy(() -> a.exists("c-0")).isInstanceOf(StateUnavailableException.class);
    assertThatThrownBy(() -> a.child(StoredCounter.class, "c-0")
            .within(Duration.ofSeconds(1))
            .call(counter -> counter.add(1)))
        .isInstanceOf(NotExecutedException.class)
        .hasMessageContaining("SUPV04611");

    outage = false;
    await().atMost(SOON).until(() -> !a.problems().affectedByKind().containsKey("store-failing"));
    countTo(2, a);
  }

  @Test
  void
      a_child_whose_state_row_was_deleted_is_unavailable_until_the_row_is_back_or_it_is_terminated()
          throws SQLException {
    ClusterSupervisor a = start("a", true);
    countTo(1, a);
    archive(NAMES, a);
    database.execute("CREATE TABLE dump AS SELECT * FROM supervised_entry WHERE status = 2");
    database.execute("DELETE FROM supervised_entry WHERE status = 2");

    for (int attempt = 0; attempt < 2; attempt++) {
      assertUnavailable(a, NAMES.subList(0, 2), "SUPV07100");
    }
    assertThat(a.problems().all()).anyMatch(problem -> problem.message().contains("SUPV07100"));
    assertThat(a.terminateChild("c-0")).isTrue();
    assertThat(StoredCounter.add(a, "c-0", 5)).isEqualTo(5);

    database.execute(
        "INSERT INTO supervised_entry SELECT * FROM dump WHERE id NOT IN (SELECT id FROM supervised_entry)");
    assertThat(StoredCounter.add(a, "c-1", 1)).isEqualTo(2);
  }

  @Test
  void a_call_does_not_create_a_child_anew_whose_entry_was_deleted() throws SQLException {
    ClusterSupervisor a = start("a", true);
    countTo(1, a);
    archive(NAMES, a);
    database.execute("CREATE TABLE dump AS SELECT * FROM supervised_entry WHERE status = 1");
    database.execute("DELETE FROM supervised_entry WHERE status = 1");

    assertUnavailable(a, NAMES.subList(0, 2), "SUPV07103");
    assertThat(a.problems().all()).anyMatch(problem -> problem.message().contains("SUPV07103"));

    database.execute("INSERT INTO supervised_entry SELECT * FROM dump");

    countTo(2, a);
  }

  @Test
  void after_the_rows_of_the_cluster_were_deleted_calls_fail_at_once_until_the_loss_is_accepted()
      throws SQLException {
    ClusterSupervisor a = start("a", true);
    countTo(1, a);
    ClusterSupervisor b = start("b", true);
    await().atMost(SOON).until(() -> TestNodes.areBalanced(List.of(a, b)));
    archive(NAMES, a, b);

    database.execute("DELETE FROM supervised_entry WHERE cluster_name <> '#store'");

    assertUnavailable(a, NAMES, "SUPV04610");
    assertThat(a.problems().affectedByKind()).containsKey("store-lost-rows");
    NodeWiring parts = a.slot.current().orElseThrow().parts();
    assertThat(parts.configuration.cluster().store().orElseThrow().acceptLoss()).isTrue();
    await().atMost(SOON).until(() -> !a.problems().affectedByKind().containsKey("store-lost-rows"));
    countTo(1, a);
  }

  /** The deadline is longer than any test may take, so a call that waits for it fails the test. */
  private static void assertUnavailable(ClusterSupervisor node, List<String> names, String cause) {
    names.forEach(name -> assertThat(node.child(StoredCounter.class, name)
            .within(Duration.ofHours(1))
            .callAsync(counter -> counter.add(1)))
        .failsWithin(SOON)
        .withThrowableThat()
        .havingCause()
        .isInstanceOf(NotExecutedException.class)
        .withMessageContaining(cause));
  }

  @Test
  void nodes_without_the_database_and_an_indexed_table_never_share_a_cluster(@TempDir Path folder) {
    ClusterSupervisor a = start("a", true);
    countTo(1, a);
    archive(NAMES, a);
    ClusterOptions storeless = storeless();

    assertThatThrownBy(() -> start("b", storeless)).hasMessageContaining("SUPV07112");
    assertThatThrownBy(() -> start(
            "b", storeless.with(Store.in(folder, storeless.name(), 4, false, Clock.systemUTC()))))
        .hasMessageContaining("SUPV07112");
    countTo(2, a);
    a.close();

    ClusterSupervisor first = start("b", storeless);
    countTo(1, first);
    assertThatThrownBy(() -> start("a", true)).hasMessageContaining("SUPV07113");
    first.close();
    countTo(3, start("a", true));
  }

  /** A later release of its bean may be stateless, and start during an outage with the record that the data grid has. */
  @Test
  void a_woken_child_of_start_child_returns_its_reminders_to_the_data_grid() {
    ClusterSupervisor a = start("a", true);
    Child<Alarm> alarm =
        a.startChild(ChildSpec.of(Alarm.class).named("alarm").build()).within(SOON);
    alarm.call(Alarm::set);
    archive(List.of("alarm"), a);
    ChildRegistry registry = new ArchiveProbe(a).registry();
    assertThat(registry.readState("alarm", Consistency.IN_SYNC)).isEmpty();

    assertThat(alarm.call(Alarm::count)).isOne();

    await()
        .atMost(SOON)
        .until(() -> registry.readState("alarm", Consistency.IN_SYNC).isPresent());
  }

  static class Alarm {
    private final ChildContext self;

    @Keep
    private int count;

    Alarm(ChildContext self) {
      this.self = self;
    }

    int set() {
      self.remind("ring", Duration.ofDays(1), "ring");
      return ++count;
    }

    @ReadOnly
    int count() {
      return count;
    }

    @Receive
    void ring(String message) {
      count--;
    }
  }

  @Test
  void purging_tombstones_spares_archived_children_also_for_a_node_without_an_archive() {
    ClusterSupervisor a = start("a", true);
    countTo(1, a);
    archive(NAMES, a);
    List<String> remaining = NAMES.subList(0, 8);
    terminateAndPurge(a, remaining);
    assertThat(a.countPassivatedChildren()).isEqualTo(remaining.size());
    assertThat(StoredCounter.read(a, "c-0")).isEqualTo(1);
    a.close();

    ClusterSupervisor lenient = start("a", false);
    NAMES.forEach(name -> assertThat(StoredCounter.read(lenient, name))
        .as(name)
        .isEqualTo(remaining.contains(name) ? 1 : 0));
  }

  /** A merge of partitions writes the entries of a stale replica wherever the other side has none. */
  @Test
  void stale_copies_replace_no_archived_state_and_revive_no_purged_child() {
    ClusterSupervisor a = start("a", true);
    ChildRegistry registry = new ArchiveProbe(a).registry();
    countTo(1, a);
    awaitPassivation(NAMES, a);
    Map<String, ChildEntry> stale = new HashMap<>();
    for (String name : NAMES) {
      stale.put(name, registry.locate(name).entry().orElseThrow());
      stale.put(
          RegistryKey.stateOf(name),
          registry.readState(name, Consistency.ACKNOWLEDGED).orElseThrow());
    }
    ChildEntry passivated = registry.locate("c-0").entry().orElseThrow();
    stale.put(
        "c-0",
        new ChildEntry(
            new DesiredState.Started(
                passivated.desired().startId(), passivated.storedSpec().orElseThrow()),
            passivated.decided(),
            passivated.written(),
            null));
    countTo(2, a);
    List<String> remaining = NAMES.subList(0, 8);
    archive(NAMES, a);
    terminateAndPurge(a, remaining);
    archive(remaining, a);

    stale.forEach(registry::put);
    await()
        .atMost(SOON)
        .until(() -> NAMES.stream()
            .allMatch(name -> registry.read(name, Consistency.IN_SYNC).isPresent()));
    ClusterSupervisor b = start("b", true);
    await().atMost(SOON).until(() -> TestNodes.areBalanced(List.of(a, b)));

    awaitPassivation(remaining, b);
    NAMES.forEach(name -> assertThat(StoredCounter.read(b, name))
        .as(name)
        .isEqualTo(remaining.contains(name) ? 2 : 0));
  }

  @Test
  @Tag("gate")
  void a_purge_removes_an_archived_state_that_its_holder_has_failed_to_empty() {
    ClusterSupervisor a = start("a", true);
    countTo(1, a);
    archive(NAMES, a);
    ChildRegistry registry = new ArchiveProbe(a).registry();
    Version last = registry.locate("c-0").entry().orElseThrow().written();
    Version next = new Version(last.grant(), last.sequence() + 1);
    registry.put(
        "c-0", new ChildEntry(new DesiredState.Ended(UUID.randomUUID(), true), next, next, null));
    await().atMost(SOON).until(() -> registry.read("c-0", Consistency.IN_SYNC).isPresent());

    assertThat(a.terminateChild("c-0")).as("lets the holder find the tombstone").isFalse();

    await().atMost(SOON).untilAsserted(() -> {
      assertThat(registry.read("c-0", Consistency.ACKNOWLEDGED)).isEmpty();
      assertThat(registry.readState("c-0", Consistency.ACKNOWLEDGED)).isEmpty();
    });
    assertThat(NAMES.subList(1, NAMES.size())).allMatch(name -> StoredCounter.read(a, name) == 1);
  }

  @Test
  void the_data_grid_stays_complete_for_a_member_that_continues_during_an_outage() {
    ClusterSupervisor a = start("a", true);
    countTo(1, a);
    archive(NAMES, a);
    ClusterSupervisor lenient = start("b", false);
    await().atMost(SOON).until(() -> TestNodes.areBalanced(List.of(a, lenient)));
    new ArchiveProbe(a).sweep();
    new ArchiveProbe(a).sweep();

    a.close();
    countTo(2, lenient);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void a_member_that_continues_reads_the_table_again_when_it_returns(boolean withOneCopy) {
    partitioned = withOneCopy;
    List<ClusterSupervisor> all = List.of(start("a", true), start("b", true), start("c", false));

    archiveWithoutTheLast(all);

    await().atMost(SOON).until(() -> TestNodes.areBalanced(all));
    countTo(2, all.get(2));
  }

  @Test
  void a_member_without_the_database_starts_no_child_when_it_returns() {
    ClusterSupervisor without = start("c", storeless());
    List<ClusterSupervisor> all = List.of(start("a", true), start("b", true), without);

    archiveWithoutTheLast(all);

    await()
        .atMost(SOON)
        .untilAsserted(() -> assertThat(without.problems().all())
            .anySatisfy(
                problem -> assertThat(problem.message()).contains("SUPV07114", "SUPV07112")));
    without.close();
    countTo(2, all.get(0));
  }

  /** Creates and archives the children while a network partition has removed the last node from the cluster. */
  private static void archiveWithoutTheLast(List<ClusterSupervisor> all) {
    await().atMost(SOON).until(() -> TestNodes.areBalanced(all));
    List<ClusterSupervisor> majority = all.subList(0, 2);
    NodePartition partition = new NodePartition(all.get(2).slot.current().orElseThrow());
    await().atMost(SOON).until(() -> TestNodes.areBalanced(majority));
    countTo(1, majority.get(0));
    archive(NAMES, majority.get(0), majority.get(1));
    partition.heal();
  }

  @Test
  void a_backup_contains_the_archived_children(@TempDir Path folder) {
    List<String> carts = NAMES.stream().map(name -> "cart-" + name).toList();
    try (BackupCluster cluster = new BackupCluster("archive-backup-test")) {
      ClusterSupervisor source = cluster.start("a", options -> strict(options, database));
      carts.forEach(cart -> BackupCluster.add(source, cart, 7));
      await().atMost(SOON).until(() -> source.countPassivatedChildren() == carts.size());
      archiveAll(List.of(source));
      BackupCluster.command(source, 0, "backup", folder.resolve("all"));
      source.close();

      ClusterSupervisor target = cluster.start("a");
      BackupCluster.command(target, 0, "restore", folder.resolve("all"));
      carts.forEach(cart -> assertThat(BackupCluster.add(target, cart, 0)).isEqualTo(7));
    }
  }

  @Test
  void a_restored_child_does_not_start_without_its_state_row(@TempDir Path folder)
      throws SQLException {
    try (BackupCluster cluster = new BackupCluster("archive-backup-test");
        TestDatabase other = new TestDatabase()) {
      ClusterSupervisor source = cluster.start("a", options -> strict(options, database));
      BackupCluster.add(source, "cart-1", 7);
      await().atMost(SOON).until(() -> source.countPassivatedChildren() == 1);
      BackupCluster.command(source, 0, "backup", folder.resolve("all"));
      source.close();

      ClusterSupervisor target = cluster.start("a", options -> strict(options, other));
      BackupCluster.command(target, 0, "restore", folder.resolve("all"));
      archiveAll(List.of(target));
      other.execute("DELETE FROM supervised_entry WHERE status = 2");

      assertThatThrownBy(() -> BackupCluster.add(target, "cart-1", 0))
          .hasMessageContaining("SUPV07100");
      target.close();
    }
  }

  private static ClusterOptions strict(ClusterOptions options, TestDatabase in) {
    return options.with(
        DatabaseStore.in(in::source, options.name(), options.segments(), Clock.systemUTC(), true)
            .with(new FailurePolicy(true, SOON)));
  }

  private static void terminateAndPurge(ClusterSupervisor node, List<String> remaining) {
    NAMES.stream()
        .skip(remaining.size())
        .forEach(name -> assertThat(node.terminateChild(name)).isTrue());
    await()
        .atMost(SOON)
        .until(() -> RegistryInspector.names(node.slot.current().orElseThrow())
            .equals(Set.copyOf(remaining)));
  }

  private static void countTo(int expected, ClusterSupervisor node) {
    NAMES.forEach(
        name -> assertThat(StoredCounter.add(node, name, 1)).as(name).isEqualTo(expected));
  }

  private static void awaitPassivation(List<String> names, ClusterSupervisor node) {
    await()
        .atMost(SOON)
        .until(() -> node.countChildren() == 0 && node.countPassivatedChildren() == names.size());
  }

  /** Also waits until the holders have dropped the names, so that the next use needs the database. */
  private static void archive(List<String> names, ClusterSupervisor... members) {
    awaitPassivation(names, members[0]);
    archiveAll(List.of(members));
    await()
        .atMost(SOON)
        .until(() -> names.stream()
            .allMatch(name -> Arrays.stream(members)
                .anyMatch(member ->
                    RegistryInspector.isUnresolved(member.slot.current().orElseThrow(), name))));
  }

  private ClusterOptions storeless() {
    ClusterOptions usual = nodes.options();
    return new ClusterOptions(usual.name(), usual.discovery(), 4, false, usual.startTimeout());
  }

  private ClusterSupervisor start(String name, boolean refuse) {
    DataSource source = Intercepted.of(DataSource.class, table, (operation, arguments, real) -> {
      if (outage && operation.getName().startsWith("execute")) {
        throw new SQLException("connection lost", "08006");
      }
      if (Thread.currentThread().getName().contains("store-lookups")) {
        switch (operation.getName()) {
          case "prepareStatement" -> lookups.add(ConcurrentHashMap.newKeySet());
          case "setString" ->
            Optional.ofNullable(lookups.peekLast()).ifPresent(bound -> bound.add(arguments[1]));
          default -> {}
        }
      }
      return real.proceed();
    });
    ClusterOptions options = storeless();
    return start(
        name,
        options.with(DatabaseStore.in(() -> source, options.name(), 4, Clock.systemUTC(), true)
            .with(new FailurePolicy(refuse, SOON, SOON))));
  }

  private ClusterSupervisor start(String name, ClusterOptions options) {
    return nodes.start(
        nodes
            .configuration()
            .in(
                partitioned
                    ? options.partitioned(new ReplicaOptions(1, Optional.empty()))
                    : options)
            .with(SupervisionOptions.defaults().withRememberEnded(BRIEF))
            .named(name),
        BeanBuilder.from(StoredCounter.bean(Durability.EACH_CALL))
            .withPolicy(BeanPolicy.DEFAULT.withOnDemand(new OnDemand(
                Pattern.compile("c-.*"),
                Optional.of(BRIEF),
                true,
                Integer.MAX_VALUE,
                Optional.empty(),
                Optional.empty())))
            .build(),
        BeanBuilder.from(new SupervisedBean(
                "alarm",
                Alarm.class,
                1,
                false,
                false,
                self -> InstanceFactory.of(() -> new Alarm(self)).create(self)))
            .withState(StateRules.of(Alarm.class, Durability.EACH_CALL, SOON, 0, List.of())
                .orElseThrow())
            .withPolicy(BeanPolicy.DEFAULT.withOnDemand(new OnDemand(
                Pattern.compile("alarm"),
                Optional.of(BRIEF),
                true,
                Integer.MAX_VALUE,
                Optional.empty(),
                Optional.empty())))
            .build());
  }
}
