package io.supervised.cdi;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.supervised.ChildContext;
import io.supervised.Creates;
import io.supervised.DeliveryPolicy;
import io.supervised.Entities;
import io.supervised.Keep;
import io.supervised.NoSuchChildException;
import io.supervised.ReadOnly;
import io.supervised.Receive;
import io.supervised.Stateful;
import io.supervised.Supervised;
import io.supervised.SupervisedEntity;
import io.supervised.Undeliverable;
import io.supervised.engine.testing.TestPorts;
import io.supervised.event.Durable;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Entities with a {@link Creates} method. */
@Tag("nodes")
@Tag("gate")
@Tag("proves:entities")
class ExplicitCreationTest {

  private static final int PORT = TestPorts.draw();

  @TempDir
  static Path store;

  private static Application application;
  private static Entities<Auction> auctions;

  record Import(String title) {}

  record Bid(int cents) {}

  @SupervisedEntity
  @DeliveryPolicy(maxAttempts = 1)
  static class Auction {
    @Inject
    ChildContext self;

    @Inject
    Entities<Auction> auctions;

    @Keep
    String title = "";

    @Keep
    int bids;

    @Keep
    int returned;

    @Creates
    void open(String title) {
      this.title = title;
      self.remind("close", Duration.ofDays(1), new Bid(0));
      if (title.isEmpty()) {
        throw new IllegalArgumentException("no title");
      } else if (title.equals("fatal")) {
        throw new AssertionError("crashed");
      }
    }

    @Creates
    CompletionStage<Void> openLater(String title) {
      return CompletableFuture.runAsync(() -> open(title), task -> new Thread(task).start());
    }

    @Creates
    @Receive
    void on(Import order) {
      open(order.title());
    }

    @Receive
    void on(Bid bid) {
      bids++;
    }

    int bid() {
      return ++bids;
    }

    void send(String to, Record message) {
      self.sendReliably(auctions.child(to), message);
    }

    @Undeliverable
    void returned(Record message, Throwable cause) {
      returned++;
    }

    @ReadOnly
    String title() {
      return title;
    }

    @ReadOnly
    int returnedMessages() {
      return returned;
    }
  }

  @SupervisedEntity
  static class Marker implements Stateful<String> {
    @Creates
    void set() {}

    @Override
    public @Nullable String snapshot() {
      return null;
    }

    @Override
    public void restore(String state) {}
  }

  @BeforeAll
  static void start() {
    application = Application.start(
        PORT,
        Map.of("supervised.node.name", "one", "supervised.store.path", store.toString()),
        Auction.class,
        Marker.class);
    auctions = application.supervisor().entities(Auction.class);
  }

  @AfterAll
  static void stop() {
    application.close();
  }

  private static void assertAbsent(String id) {
    assertThat(auctions.ifExists(id)).isEmpty();
    assertThat(auctions.delete(id)).isFalse();
    assertThatThrownBy(auctions.get(id)::title).isInstanceOf(NoSuchChildException.class);
  }

  @Test
  void only_a_creating_method_creates() {
    assertThatThrownBy(auctions.get("lamp")::bid).isInstanceOf(NoSuchChildException.class);
    assertAbsent("lamp");

    auctions.get("lamp").open("Lamp");
    assertThat(auctions.get("lamp").bid()).isEqualTo(1);
    Auction existing = auctions.ifExists("lamp").orElseThrow();

    assertThat(auctions.delete("lamp")).isTrue();
    assertThatThrownBy(() -> existing.open("Lamp")).isInstanceOf(NoSuchChildException.class);
    assertAbsent("lamp");
  }

  @Test
  void a_failed_first_call_leaves_nothing() {
    assertThatThrownBy(() -> auctions.get("void").open("")).hasMessage("no title");
    assertThat(auctions.ids()).doesNotContain("void");
    assertAbsent("void");

    assertThatThrownBy(auctions.get("void").openLater("").toCompletableFuture()::join)
        .hasRootCauseMessage("no title");
    assertThat(auctions.ids()).doesNotContain("void");

    assertThatThrownBy(() -> auctions.get("void").open("fatal")).hasMessageContaining("crashed");
    assertAbsent("void");
    await().atMost(SOON).until(() -> auctions.ids().noneMatch("void"::equals));
  }

  @Test
  void a_failed_call_does_not_undo_an_earlier_creation() {
    auctions.get("vase").openLater("Vase").toCompletableFuture().join();

    assertThatThrownBy(() -> auctions.get("vase").open("")).hasMessage("no title");

    assertThat(auctions.get("vase").title()).isEqualTo("Vase");
  }

  @Test
  void a_call_behind_a_failed_creation_finds_no_entity_and_a_later_creation_succeeds() {
    var auction = auctions.child("queue").within(SOON);
    var failed = auction.runAsync(each -> each.open("")).toCompletableFuture();
    var early = auction.callAsync(Auction::bid).toCompletableFuture();
    var opened = auction.runAsync(each -> each.open("Chair")).toCompletableFuture();
    var late = auction.callAsync(Auction::bid).toCompletableFuture();

    assertThatThrownBy(failed::join).hasRootCauseMessage("no title");
    assertThatThrownBy(early::join).hasCauseInstanceOf(NoSuchChildException.class);
    opened.join();
    assertThat(late.join()).isEqualTo(1);
  }

  @Test
  void a_message_creates_only_through_a_creating_handler() {
    Auction sender = auctions.get("sender");
    sender.open("Sender");
    sender.send("unknown", new Bid(1));
    sender.send("invalid", new Import(""));
    sender.send("imported", new Import("Desk"));

    await().atMost(SOON).until(() -> sender.returnedMessages() == 2);
    await().atMost(SOON).until(() -> auctions.ifExists("imported").isPresent());
    assertAbsent("unknown");
    assertAbsent("invalid");
  }

  @Test
  void another_node_gets_the_same_answers() {
    int port = TestPorts.draw();
    try (Application holder =
            Application.start(port, Map.of("supervised.node.name", "a"), Auction.class);
        Application caller =
            Application.start(port, Map.of("supervised.node.name", "b"), Auction.class)) {
      await()
          .atMost(SOON)
          .until(() -> holder.supervisor().isBalanced() && caller.supervisor().isBalanced());
      Entities<Auction> remote = caller.supervisor().entities(Auction.class);
      List<String> ids = IntStream.range(0, 100)
          .mapToObj(Integer::toString)
          .filter(id -> holder.supervisor().isMine(remote.child(id).name()))
          .toList();
      String own = IntStream.range(0, 100)
          .mapToObj(Integer::toString)
          .filter(id -> !ids.contains(id))
          .findFirst()
          .orElseThrow();

      assertThatThrownBy(remote.get(ids.get(0))::bid).isInstanceOf(NoSuchChildException.class);
      assertThat(remote.count()).isZero();

      Auction sender = remote.get(own);
      sender.open("Sender");
      sender.send(ids.get(0), new Bid(1));
      sender.send(ids.get(1), new Import("Desk"));
      await().atMost(SOON).until(() -> sender.returnedMessages() == 1);
      await()
          .atMost(SOON)
          .until(() -> remote.ids().collect(Collectors.toSet()).equals(Set.of(own, ids.get(1))));
    }
  }

  @Test
  void a_creation_survives_a_restart_even_without_a_state() {
    auctions.get("clock").open("Clock");
    application.supervisor().entities(Marker.class).get("empty").set();

    stop();
    start();

    assertThat(auctions.ifExists("clock").map(Auction::title)).contains("Clock");
    assertThat(application.supervisor().entities(Marker.class).ifExists("empty"))
        .isPresent();
  }

  @SupervisedEntity(name = "lot")
  static class ImplicitLot {
    @Keep
    String title = "";

    void open(String title) {
      this.title = title;
    }
  }

  @SupervisedEntity(name = "lot")
  static class Lot {
    @Inject
    @Durable
    Event<Import> imports;

    @Keep
    String title = "";

    @Creates
    void open(String title) {
      if (title.isEmpty()) {
        throw new IllegalArgumentException("no title");
      }
      this.title = title;
      imports.fire(new Import(title));
    }
  }

  @ApplicationScoped
  static class FailingObserver {
    void on(@Observes @Durable Import event) {
      throw new IllegalStateException("down");
    }
  }

  @Test
  void a_failed_successor_of_an_entity_that_predates_the_annotation_does_not_exist(
      @TempDir Path folder) {
    int port = TestPorts.draw();
    Map<String, String> keys = Map.of(
        "supervised.node.name", "one",
        "supervised.store.path", folder.toString(),
        "supervised.call.deadline", SOON.toString());
    try (Application first = Application.start(port, keys, ImplicitLot.class)) {
      first.supervisor().entities(ImplicitLot.class).get(1).open("Tea");
    }
    try (Application next = Application.start(port, keys, Lot.class, FailingObserver.class)) {
      Entities<Lot> lots = next.supervisor().entities(Lot.class);
      lots.get(1).open("Rum");
      assertThat(lots.delete(1)).isTrue();

      assertThatThrownBy(() -> lots.get(1).open("")).hasMessage("no title");

      assertThat(lots.ifExists(1)).isEmpty();
      assertThat(lots.ids()).isEmpty();
      assertThat(lots.delete(1)).isFalse();
      lots.get(1).open("Gin");
      assertThat(lots.ids()).containsExactly("1");
    }
  }

  @Supervised(onDemand = true)
  static class NoEntity {
    @Creates
    void open() {}
  }

  @SupervisedEntity
  static class Reading {
    @Keep
    int count;

    @Creates
    @ReadOnly
    void open() {}
  }

  @Test
  void a_misplaced_annotation_is_a_definition_error() {
    assertThatThrownBy(
            () -> Application.start(TestPorts.draw(), Map.of(), NoEntity.class, Reading.class)
                .close())
        .message()
        .containsPattern("SUPV00101.*NoEntity.*@Creates")
        .containsPattern("SUPV00101.*Reading.*@Creates");
  }
}
