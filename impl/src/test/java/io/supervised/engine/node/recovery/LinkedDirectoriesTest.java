package io.supervised.engine.node.recovery;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.Durability;
import io.supervised.Keep;
import io.supervised.StartupException;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.child.bean.BeanBuilder;
import io.supervised.engine.child.bean.InstanceFactory;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.state.StateRules;
import io.supervised.engine.cluster.ClusterOptions;
import io.supervised.engine.jdbc.TestDatabase;
import io.supervised.engine.jdbc.table.DatabaseStore;
import io.supervised.engine.registry.store.Store;
import io.supervised.engine.testing.LogCapture;
import io.supervised.engine.testing.TestNodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Nodes of one machine, each with the default directory of its own server. */
@Tag("nodes")
class LinkedDirectoriesTest {

  private static final SupervisedBean TICKETS = BeanBuilder.from(
          SupervisedBean.of("tickets", Tickets.class, InstanceFactory.of(Tickets::new)))
      .withState(StateRules.of(Tickets.class, Durability.EACH_CALL, Duration.ZERO, 0, List.of())
          .orElseThrow())
      .build();

  private final TestNodes nodes = new TestNodes("linked-directories");
  private final LogCapture log = new LogCapture();

  @TempDir
  Path folder;

  @AfterEach
  void stop_all() {
    nodes.close();
    log.close();
  }

  @Test
  @Tag("gate")
  void the_node_that_stopped_first_starts_alone_with_the_changes_of_the_others() {
    ClusterSupervisor a = start("a");
    next(a);
    ClusterSupervisor b = start("b");
    a.close();
    next(b);
    ClusterSupervisor c = start("c"); // which the directory of a does not know
    b.close();
    assertThat(next(c)).isEqualTo(3);
    c.close();

    assertThat(nextAlone("a")).isEqualTo(4);
    assertThat(nextAlone("c")).isEqualTo(5);
    assertThat(log.with("SUPV07233")).isEmpty();
  }

  @Test
  @Tag("gate")
  void a_second_checkout_keeps_its_own_data_and_does_not_join_the_first() {
    nextAlone("first");
    nextAlone("first");
    assertThat(nextAlone("second")).isEqualTo(1);

    ClusterSupervisor first = start("first");
    assertThatThrownBy(() -> start("second"))
        .isInstanceOf(StartupException.class)
        .hasMessageContainingAll("SUPV07231", folder.resolve("first").toString());

    assertThat(next(first)).isEqualTo(3);
    first.close();
    assertThat(nextAlone("second")).isEqualTo(2);
  }

  @Test
  void a_copy_of_a_server_joins_its_original_and_a_copy_that_starts_alone_does_not_follow_it()
      throws IOException {
    nextAlone("a");
    copy("a", "b");
    copy("a", "fork");
    ClusterSupervisor a = start("a");
    next(a);
    ClusterSupervisor b = start("b");
    a.close();
    assertThat(next(b)).isEqualTo(3);
    b.close();

    assertThat(nextAlone("fork")).isEqualTo(2);
    assertThat(nextAlone("a")).isEqualTo(4);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @Tag("gate")
  void a_new_store_does_not_hide_the_default_directory_but_gets_the_data_of_a_running_cluster(
      boolean inDatabase) {
    TestDatabase database = new TestDatabase();
    ClusterOptions options = nodes.options();
    Supplier<Store> chosen = () -> (inDatabase
            ? DatabaseStore.in(
                database::source, options.name(), options.segments(), Clock.systemUTC(), true)
            : configured("chosen"))
        .insteadOf(configured("default"));
    ClusterSupervisor first = start("default");
    next(first);
    first.close();

    for (int start = 1; start <= 2; start++) {
      assertThatThrownBy(() -> start("chosen", chosen.get()))
          .isInstanceOf(StartupException.class)
          .hasMessageContainingAll("SUPV07235", folder.resolve("default").toString());
    }

    ClusterSupervisor running = start("default");
    ClusterSupervisor rolled = start("chosen", chosen.get());
    running.close();
    assertThat(next(rolled)).isEqualTo(2);
    rolled.close();
    assertThat(next(start("chosen", chosen.get()))).isEqualTo(3);
  }

  @Test
  void nodes_that_share_a_moved_directory_start_together() throws IOException {
    nextAlone("old");
    Files.move(folder.resolve("old"), folder.resolve("new"));

    List<CompletableFuture<ClusterSupervisor>> started = Stream.of("a", "b")
        .map(name -> CompletableFuture.supplyAsync(
            () -> start(name, configured("new").linked()), task -> new Thread(task).start()))
        .toList();

    assertThat(started.stream().map(node -> next(node.join()))).containsExactly(2, 3);
  }

  @Test
  void no_node_starts_alone_without_a_linked_directory_until_the_journals_are_gathered()
      throws IOException {
    ClusterSupervisor a = start("a");
    ClusterSupervisor b = start("b");
    a.close();
    next(b);
    b.close();
    Files.move(folder.resolve("b"), folder.resolve("moved"));

    assertThatThrownBy(() -> start("moved")).hasMessageContaining("SUPV07232");
    assertThatThrownBy(() -> start("a")).hasMessageContaining("SUPV07232");

    copy("moved", "a");
    start("a", configured("a")).close();
    assertThat(nextAlone("a")).isEqualTo(2);
    assertThat(nextAlone("a")).isEqualTo(3);
  }

  @Test
  void a_directory_that_is_removed_beside_the_running_cluster_is_forgotten_at_the_next_join()
      throws IOException {
    ClusterSupervisor a = start("a");
    start("b").close();
    start("c").close();
    next(a);
    Files.move(folder.resolve("b"), folder.resolve("elsewhere"));

    start("c").close();
    a.close();

    assertThat(nextAlone("a")).isEqualTo(2);
  }

  @Test
  void a_directory_with_data_does_not_join_a_cluster_in_memory_but_an_empty_one_does() {
    nextAlone("used");
    nextAlone("used");
    ClusterSupervisor memory = nodes.start("memory", TICKETS);
    next(memory);

    assertThatThrownBy(() -> start("used")).hasMessageContaining("SUPV07231");
    ClusterSupervisor empty = start("empty");
    memory.close();
    empty.close();

    assertThat(nextAlone("empty")).isEqualTo(2);
    assertThat(nextAlone("used")).isEqualTo(3);
  }

  @Test
  @Tag("gate")
  void the_stored_form_of_the_directories_is_readable() {
    byte[] stored =
        "5f0c\nfile:///srv/a%20b/supervised-data/\nfile:///srv/c/supervised-data/".getBytes(UTF_8);

    DirectorySet read = DirectorySet.decode(stored, 7);

    assertThat(read.history()).isEqualTo("5f0c");
    assertThat(read.directories())
        .isEqualTo(Set.of(Path.of("/srv/a b/supervised-data"), Path.of("/srv/c/supervised-data")));
    assertThat(DirectorySet.of(read.nextEntry()).directories()).isEqualTo(read.directories());
  }

  private void copy(String from, String to) throws IOException {
    Path target = Files.createDirectories(folder.resolve(to));
    try (Stream<Path> files = Files.list(folder.resolve(from))) {
      for (Path file : files.toList()) {
        Files.copy(file, target.resolve(file.getFileName()));
      }
    }
  }

  private int nextAlone(String server) {
    try (ClusterSupervisor node = start(server)) {
      return next(node);
    }
  }

  private static int next(ClusterSupervisor node) {
    return node.child(Tickets.class, "tickets").call(Tickets::next);
  }

  private ClusterSupervisor start(String server) {
    return start(server, configured(server).linked());
  }

  private Store configured(String server) {
    ClusterOptions options = nodes.options();
    return Store.in(
        folder.resolve(server), options.name(), options.segments(), false, Clock.systemUTC());
  }

  private ClusterSupervisor start(String name, Store store) {
    return nodes.start(TestNodes.configuration(nodes.options().with(store)).named(name), TICKETS);
  }

  static class Tickets {
    @Keep
    private int last;

    int next() {
      return ++last;
    }
  }
}
