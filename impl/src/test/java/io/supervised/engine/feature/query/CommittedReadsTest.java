package io.supervised.engine.feature.query;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.Entities;
import io.supervised.FormerNames;
import io.supervised.Keep;
import io.supervised.Removed;
import io.supervised.Secret;
import io.supervised.SupervisedEntity;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.DeliveryControl;
import io.supervised.engine.cluster.ReplicaOptions;
import io.supervised.engine.jdbc.TestDatabase;
import io.supervised.engine.registry.store.Store;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@link Entities#read}, with the state in the data grid and in the database alone. */
@Tag("nodes")
@Tag("gate")
@Tag("proves:reads")
class CommittedReadsTest {
  private final AtomicInteger activations = new AtomicInteger();
  private final Semaphore entered = new Semaphore(0);
  private final Semaphore released = new Semaphore(0);

  record Line(String product, int quantity) {}

  record Card(String holder, @Secret String number) {}

  record View(String id, int total, Collection<Line> lines) {}

  @SupervisedEntity
  static class Item {
    private final Runnable pause;

    @Keep
    int total;

    @Keep
    List<Line> lines = new ArrayList<>();

    @Keep
    @Secret
    String token;

    @Keep
    Map<String, Card> cards;

    Item(Runnable pause) {
      this.pause = pause;
    }

    void add(int quantity) {
      total += quantity;
      lines.add(new Line("tea", quantity));
    }

    void addSlowlyAndFail() {
      add(1_000);
      pause.run();
      throw new IllegalStateException("rolled back");
    }
  }

  @SupervisedEntity(name = "item")
  @Removed({"lines", "token", "cards"})
  static class NextItem {
    @Keep
    @FormerNames("total")
    long sum;

    @Keep
    List<String> notes = new ArrayList<>(List.of("none"));
  }

  @Test
  void with_partitioned_state_and_journals(@TempDir Path folder) throws Exception {
    try (QueryCluster cluster = new QueryCluster(
        "reads",
        options -> options
            .partitioned(new ReplicaOptions(2, Optional.empty()))
            .with(
                Store.in(folder, options.name(), options.segments(), false, Clock.systemUTC())))) {
      ClusterSupervisor a = start(cluster, "a");
      ClusterSupervisor b = start(cluster, "b");
      checkViews(a.entities(Item.class));
      checkLife(a, b);
      checkExpiry(a, b);
    }
  }

  @Test
  void with_a_strict_database() throws Exception {
    try (TestDatabase database = new TestDatabase();
        QueryCluster cluster = QueryCluster.strict("reads", database.source())) {
      ClusterSupervisor a = start(cluster, "a");
      QueryCluster.awaitArchive(a);
      a.entities(Item.class).get("lost").add(1);
      checkLife(a, a);
      a.close();
      checkNextRelease(cluster);
      try (Connection connection = database.source().getConnection();
          Statement statement = connection.createStatement()) {
        assertThat(statement.executeUpdate("DELETE FROM supervised_entry WHERE status = 2"))
            .isPositive();
      }

      Entities<Item> items = start(cluster, "a").entities(Item.class);
      assertThatThrownBy(() -> items.read("lost", View.class)).hasMessageContaining("SUPV07100");
    }
  }

  private ClusterSupervisor start(QueryCluster cluster, String name) {
    return cluster.start(name, Item.class, self -> {
      activations.incrementAndGet();
      return new Item(() -> {
        entered.release();
        released.acquireUninterruptibly();
      });
    });
  }

  private static Optional<View> view(String id, int... quantities) {
    List<Line> lines = new ArrayList<>();
    for (int quantity : quantities) {
      lines.add(new Line("tea", quantity));
    }
    return Optional.of(new View(id, lines.stream().mapToInt(Line::quantity).sum(), lines));
  }

  private void checkLife(ClusterSupervisor writer, ClusterSupervisor reader) throws Exception {
    Entities<Item> items = writer.entities(Item.class);
    Entities<Item> reads = reader.entities(Item.class);
    assertThat(reads.read(1, View.class)).isEmpty();
    assertThat(reads.ifExists(1)).isEmpty();
    for (int id = 1; id <= 4; id++) {
      items.get(id).add(id);
      assertThat(reads.read(id, View.class)).isEqualTo(view(String.valueOf(id), id));
    }
    reads.read(1, View.class).orElseThrow().lines().clear();
    checkDuringCall(items, reads, "1", view("1", 1));
    checkDuringCall(items, reads, "new", Optional.empty());
    assertThat(reads.ifExists("new")).isPresent();
    assertThat(reads.read("new", View.class))
        .hasValueSatisfying(initial -> assertThat(initial.total()).isZero());

    writer.move(items.child(2).name(), reader.localNode().name());
    assertThat(items.read(2, View.class)).isEqualTo(view("2", 2));
    assertThat(items.delete(3)).isTrue();
    assertThat(reads.read(3, View.class)).isEmpty();
    items.get(3).add(7);

    QueryCluster.awaitPassivation(writer);
    int before = activations.get();
    assertThat(Stream.of(1, 2, 3, 4).map(id -> reads.read(id, View.class)))
        .containsExactly(view("1", 1), view("2", 2), view("3", 7), view("4", 4));
    assertThat(activations).hasValue(before);
    checkDuringCall(items, reads, "4", view("4", 4));
    QueryCluster.awaitPassivation(writer);
  }

  private void checkDuringCall(
      Entities<Item> items, Entities<Item> reads, String id, Optional<View> expected)
      throws InterruptedException {
    CompletableFuture<Void> call =
        items.child(id).within(SOON).runAsync(Item::addSlowlyAndFail).toCompletableFuture();
    try {
      assertThat(entered.tryAcquire(SOON.toSeconds(), SECONDS)).isTrue();
      assertThat(reads.read(id, View.class)).isEqualTo(expected);
    } finally {
      released.release();
    }
    assertThatThrownBy(call::join).hasMessageContaining("rolled back");
  }

  private static void checkNextRelease(QueryCluster cluster) {
    record NextView(long sum, List<String> notes) {}

    try (ClusterSupervisor node = cluster.start("a", NextItem.class, self -> new NextItem())) {
      Entities<NextItem> items = node.entities(NextItem.class);
      items.read(4, NextView.class).orElseThrow().notes().clear();
      assertThat(items.read(4, NextView.class)).contains(new NextView(4, List.of("none")));
    }
  }

  private static void checkExpiry(ClusterSupervisor... nodes) {
    Entities<Item> items = nodes[0].entities(Item.class);
    advance(QueryCluster.EXPIRY.minusDays(1), nodes);
    assertThat(items.read(1, View.class)).isPresent();
    advance(QueryCluster.EXPIRY.plusDays(4), nodes);
    assertThat(items.read(1, View.class)).isEmpty();
  }

  private static void advance(Duration time, ClusterSupervisor... nodes) {
    Clock later = Clock.offset(Clock.systemUTC(), time);
    Stream.of(nodes).forEach(node -> DeliveryControl.probe(node).orElseThrow().useClock(later));
  }

  private static void checkViews(Entities<Item> items) {
    record Unknown(int sum) {}
    record OtherType(long total) {}
    record OtherElements(List<String> lines) {}
    record Token(String token) {}
    record Cards(Map<String, Card> cards) {}

    assertThatThrownBy(() -> items.read(1, Unknown.class))
        .hasMessageContainingAll("SUPV07750", "total");
    assertThatThrownBy(() -> items.read(1, OtherType.class)).hasMessageContaining("SUPV07705");
    assertThatThrownBy(() -> items.read(1, OtherElements.class)).hasMessageContaining("SUPV07705");
    assertThatThrownBy(() -> items.read(1, Token.class)).hasMessageContaining("SUPV07751");
    assertThatThrownBy(() -> items.read(1, Cards.class)).hasMessageContaining("SUPV07751");
    assertThat(items.read("", View.class)).isEmpty();
  }
}
