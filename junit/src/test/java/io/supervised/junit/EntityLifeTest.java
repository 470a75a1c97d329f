package io.supervised.junit;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.supervised.ChildContext;
import io.supervised.Creates;
import io.supervised.DeliveryPolicy;
import io.supervised.Entities;
import io.supervised.Indexed;
import io.supervised.Keep;
import io.supervised.NoSuchChildException;
import io.supervised.ReadOnly;
import io.supervised.Receive;
import io.supervised.StateUnavailableException;
import io.supervised.SupervisedEntity;
import io.supervised.Undeliverable;
import io.supervised.event.Durable;
import io.supervised.event.EntityEnded;
import io.supervised.event.EventDelivery;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Creation, deletion, expiry and succession of entities whose observer is slow, as every kind of read and a projection see them. */
@Tag("nodes")
@Tag("proves:durable-events")
@SupervisedCluster(
    nodes = 2,
    discovery = false,
    beans = {
      EntityLifeTest.Note.class,
      EntityLifeTest.Auction.class,
      EntityLifeTest.Projection.class
    },
    settings = {"supervised.segments=16", "supervised.node.child-stop-timeout=1m"})
class EntityLifeTest {

  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final Duration UNTIL_PASSIVATION = Duration.ofHours(1);
  private static final Duration UNTIL_EXPIRY = Duration.ofDays(2_000);
  private static final Map<String, Row> ROWS = new ConcurrentHashMap<>();

  record Saved(String id, String text) {}

  record Letter(boolean accepted) {}

  record Content(String text) {}

  /** What the projection has received for one id. */
  private static final class Row {
    final List<String> texts = new CopyOnWriteArrayList<>();
    final List<EventDelivery> deliveries = new CopyOnWriteArrayList<>();
    final Map<Long, String> lastTexts = new ConcurrentSkipListMap<>();
    final CompletableFuture<Throwable> read = new CompletableFuture<>();
    final AtomicInteger running = new AtomicInteger();
    final AtomicInteger failures = new AtomicInteger();
    final AtomicInteger outages = new AtomicInteger();
    final List<String> faults = new CopyOnWriteArrayList<>();
    volatile CompletableFuture<Boolean> gate = CompletableFuture.completedFuture(true);

    void write(String text, EventDelivery delivery) {
      if (running.incrementAndGet() > 1) {
        faults.add("overlap at " + text);
      }
      try {
        gate.join();
        if (failures.getAndUpdate(left -> Math.max(0, left - 1)) > 0) {
          throw new IllegalStateException("the index is down");
        } else if (deliveries.isEmpty()
            || delivery.number() > deliveries.get(deliveries.size() - 1).number()) {
          deliveries.add(delivery);
          texts.add(text);
        } else if (deliveries.stream()
            .noneMatch(first -> first.equals(delivery) && first.number() == delivery.number())) {
          faults.add("a number that does not rise at " + text);
        }
      } finally {
        running.decrementAndGet();
      }
    }

    void slowDown() {
      if (gate.isDone()) {
        gate = new CompletableFuture<>();
      }
    }

    void awaitObserver() {
      await().atMost(SOON).until(() -> running.get() > 0);
    }

    void finishesWith(List<String> expected) {
      gate.complete(true);
      await()
          .atMost(SOON)
          .pollDelay(Duration.ZERO)
          .untilAsserted(() -> assertThat(texts).isEqualTo(expected));
      assertThat(faults).isEmpty();
    }
  }

  abstract static class Text {
    @Inject
    ChildContext self;

    @Inject
    @Durable
    Event<Saved> saved;

    @Keep
    @Indexed
    String text = "";

    void save(String next) {
      text = next;
      saved.fire(new Saved(self.id(), next));
    }

    @ReadOnly
    String text() {
      return text;
    }
  }

  @SupervisedEntity(expireAfter = "1000d")
  @DeliveryPolicy(maxAttempts = 3, backoff = "1s", maxBackoff = "1s")
  static class Note extends Text {
    @Inject
    Entities<Note> notes;

    @PostConstruct
    void load() {
      if (row(self.id()).outages.getAndUpdate(left -> Math.max(0, left - 1)) > 0) {
        throw new StateUnavailableException("the store is down");
      }
    }

    void close(String last) {
      notes.delete(self.id());
      save(last);
    }

    void closeAndWrite(String receiver, boolean accepted) {
      self.sendReliably(notes.child(receiver), new Letter(accepted));
      notes.delete(self.id());
    }

    @Receive
    void on(Letter letter) {
      if (!letter.accepted()) {
        throw new IllegalStateException("rejected");
      }
    }

    @Undeliverable
    void returned(Letter letter, Throwable cause) {
      save("returned");
    }
  }

  @SupervisedEntity(expireAfter = "1000d")
  static class Auction extends Text {
    @PostConstruct
    void remind() {
      self.remind("soon", MINUTE, new Letter(true));
    }

    @Receive
    void on(Letter reminder) {}

    @Creates
    void open(String title) {
      save(title);
    }

    @Creates
    void openAndFail() {
      throw new IllegalStateException("denied");
    }

    @Creates
    void openInVain() {
      save("undone");
      row(self.id()).write("opening", new EventDelivery("none", self.name(), self.now()));
      throw new IllegalStateException("denied");
    }
  }

  @ApplicationScoped
  static class Projection {
    @Inject
    Entities<Note> notes;

    void save(@Observes @Durable Saved event, EventDelivery delivery) {
      row(event.id()).write(event.text(), delivery);
    }

    void remove(@Observes @Durable EntityEnded event, EventDelivery delivery) {
      row(event.id()).write(event.type() + (event.expired() ? " expired" : " deleted"), delivery);
      notes
          .lastState(event, Content.class)
          .ifPresent(last -> row(event.id()).lastTexts.put(delivery.number(), last.text()));
      if (event.id().equals("curious")) {
        row(event.id()).read.complete(catchThrowable(notes.get(event.id())::text));
      }
    }
  }

  private static Row row(String id) {
    return ROWS.computeIfAbsent(id, any -> new Row());
  }

  private static Entities<Note> notes(TestNode node) {
    return node.supervisor().entities(Note.class);
  }

  @AfterEach
  void release() {
    ROWS.values().forEach(row -> row.gate.complete(true));
  }

  /** Every way to ask gives the same answer, on every node. Other tests have other prefixes. */
  private static void assertExisting(
      TestCluster cluster, Class<? extends Text> type, String prefix, Set<String> ids) {
    for (TestNode node : cluster.nodes().stream().filter(TestNode::isMember).toList()) {
      Entities<? extends Text> entities = node.supervisor().entities(type);
      List<String> all = entities.ids().toList();
      assertThat(all.stream().filter(id -> id.startsWith(prefix)))
          .containsExactlyInAnyOrderElementsOf(ids);
      assertThat(entities.count()).isEqualTo(all.size());
      assertThat(entities.query().startsWith("text", prefix).count()).isEqualTo(ids.size());
    }
  }

  @Test
  @Tag("gate")
  void an_outage_of_the_store_delays_the_end_of_an_entity_and_drops_no_event(TestCluster cluster) {
    Entities<Note> notes =
        notes(cluster.nodes().stream().filter(TestNode::isMember).findFirst().orElseThrow());
    List<String> ids = List.of("outage-deleted", "outage-expired");
    ids.forEach(id -> notes.get(id).save("outage"));
    cluster.elapse(UNTIL_PASSIVATION);
    ids.forEach(id -> row(id).outages.set(2));

    assertThat(notes.delete("outage-deleted")).isTrue();
    cluster.elapse(UNTIL_EXPIRY);

    row("outage-deleted").finishesWith(List.of("outage", "note deleted"));
    row("outage-expired").finishesWith(List.of("outage", "note expired"));
  }

  @Test
  void the_life_of_entities_follows_a_map(TestCluster cluster) {
    Random random = new Random(Long.getLong("model.seed", 1));
    Map<String, String> model = new TreeMap<>();
    Map<String, List<String>> events = new HashMap<>();
    for (int step = 0; step < Integer.getInteger("model.steps", 80); step++) {
      String id = "m" + random.nextInt(4);
      String text = "m" + step;
      TestNode node = cluster.node(random.nextInt(2));
      List<String> expected = events.computeIfAbsent(id, any -> new ArrayList<>());
      int operation = random.nextInt(20);
      if (operation < 7) {
        assertThat(notes(node).get(id).text()).isEqualTo(model.getOrDefault(id, ""));
        notes(node).get(id).save(text);
        model.put(id, text);
        expected.add(text);
      } else if (operation < 10) {
        boolean existed = model.remove(id) != null;
        assertThat(notes(node).delete(id)).isEqualTo(existed);
        expected.addAll(existed ? List.of("note deleted") : List.of());
      } else if (operation < 12) {
        notes(node).get(id).close(text);
        model.remove(id);
        expected.addAll(List.of(text, "note deleted"));
      } else if (operation < 15) {
        row(id).slowDown();
      } else if (operation < 16 && model.containsKey(id)) {
        node.supervisor().restartChild("note/" + id);
      } else if (operation < 18 && model.containsKey(id)) {
        node.supervisor().move("note/" + id, node.name());
      } else if (operation >= 18) {
        events.forEach((each, texts) -> row(each).finishesWith(texts));
        cluster.elapse(operation == 18 ? UNTIL_PASSIVATION : UNTIL_EXPIRY);
        if (operation == 19) {
          model.keySet().forEach(each -> events.get(each).add("note expired"));
          model.clear();
        }
      }
      assertThat(notes(node).ifExists(id).isPresent())
          .as("step %d", step)
          .isEqualTo(model.containsKey(id));
      assertExisting(cluster, Note.class, "m", model.keySet());
    }
    events.forEach((id, texts) -> row(id).finishesWith(texts));
  }

  @Test
  void a_wait_ends_with_its_entity_although_a_successor_has_inherited_the_events(
      TestCluster cluster) throws Exception {
    Entities<Note> notes = notes(cluster.node(0));
    row("watched").slowDown();
    notes.get("watched").save("old");
    CompletableFuture<Boolean> busy = new CompletableFuture<>();
    CompletableFuture<Boolean> replaced = new CompletableFuture<>();
    CompletionStage<String> wait = notes
        .child("watched")
        .await(
            Note::text,
            text -> busy.complete(true) ? !replaced.join() : text.equals("new"),
            Duration.ofHours(1));
    busy.get(SOON.toSeconds(), SECONDS);

    notes.delete("watched");
    notes.get("watched").save("new");
    replaced.complete(true);

    assertThatThrownBy(() -> wait.toCompletableFuture().get(SOON.toSeconds(), SECONDS))
        .hasCauseInstanceOf(NoSuchChildException.class);
    row("watched").finishesWith(List.of("old", "note deleted", "new"));
  }

  @Test
  void the_events_of_a_moved_entity_wait_for_the_observer_on_its_former_node(TestCluster cluster) {
    Entities<Note> notes = notes(cluster.node(0));
    row("travelling").slowDown();
    notes.get("travelling").save("placed");
    row("travelling").awaitObserver();
    TestNode target = cluster.another(cluster.nodeOf("note/travelling"));

    target.supervisor().move("note/travelling", target.name());
    notes.get("travelling").save("shipped");
    notes.get("bystander").save("done"); // takes as long as an event that would overtake
    row("bystander").finishesWith(List.of("done"));

    row("travelling").finishesWith(List.of("placed", "shipped"));
  }

  @Test
  void a_node_does_not_leave_before_its_observer_has_ended(TestCluster cluster) throws Exception {
    Entities<Note> notes = notes(cluster.node(0));
    TestNode leaving = cluster.start();
    notes.get("left").save("first");
    row("left").finishesWith(List.of("first"));
    leaving.supervisor().move("note/left", leaving.name());
    row("left").slowDown();
    notes.get("left").save("placed");
    row("left").awaitObserver();

    CompletableFuture<Void> stop =
        CompletableFuture.runAsync(leaving::stop, task -> new Thread(task).start());
    await().atMost(SOON).until(() -> leaving.supervisor().localChildren().isEmpty());
    notes.delete("left");

    assertThat(cluster.node(0).supervisor().nodes()).hasSize(3);
    row("left").finishesWith(List.of("first", "placed", "note deleted"));
    stop.get(SOON.toSeconds(), SECONDS);
  }

  @Test
  void a_delivery_counts_its_attempts(TestCluster cluster) {
    row("retried").failures.set(2);

    notes(cluster.node(0)).get("retried").save("third time");
    cluster.elapse(MINUTE);

    assertThat(row("retried").deliveries).extracting(EventDelivery::attempt).containsExactly(3);
  }

  @Test
  void an_end_is_announced_only_if_no_undeliverable_message_cancels_it(TestCluster cluster) {
    Entities<Note> notes = notes(cluster.node(0));

    notes.get("sender").closeAndWrite("receiver", false);
    cluster.elapse(MINUTE);
    row("sender").finishesWith(List.of("returned"));

    notes.get("sender").closeAndWrite("receiver", true);
    row("sender").finishesWith(List.of("returned", "note deleted"));
  }

  @Test
  void an_entity_expires_although_each_activation_sets_a_reminder(TestCluster cluster) {
    cluster.node(0).supervisor().entities(Auction.class).get("closed").open("closed");

    cluster.elapse(UNTIL_EXPIRY);

    assertExisting(cluster, Auction.class, "closed", Set.of());
    row("closed").finishesWith(List.of("closed", "auction expired"));
  }

  @Test
  @Tag("gate")
  void a_successor_whose_creation_fails_does_not_exist_and_loses_no_event(TestCluster cluster) {
    Entities<Auction> auctions = cluster.node(0).supervisor().entities(Auction.class);
    row("heir").slowDown();
    auctions.get("heir").open("heir of none");
    auctions.delete("heir");

    assertThatThrownBy(auctions.get("heir")::openAndFail).hasMessage("denied");

    assertThat(auctions.ifExists("heir")).isEmpty();
    assertExisting(cluster, Auction.class, "heir", Set.of());
    assertThatThrownBy(auctions.get("heir")::text).isInstanceOf(NoSuchChildException.class);

    auctions.get("heir").open("heir of one");

    assertExisting(cluster, Auction.class, "heir", Set.of("heir"));
    row("heir").finishesWith(List.of("heir of none", "auction deleted", "heir of one"));
    auctions.delete("heir");
  }

  @Test
  void the_events_of_a_deleted_entity_outlast_a_successor_that_fails(TestCluster cluster) {
    Entities<Auction> auctions = cluster.node(0).supervisor().entities(Auction.class);
    row("last").slowDown();
    auctions.get("last").open("last");
    auctions.delete("last");

    assertThatThrownBy(auctions.get("last")::openAndFail).hasMessage("denied");

    row("last").finishesWith(List.of("last", "auction deleted"));
    await()
        .atMost(SOON)
        .until(() -> cluster.node(0).supervisor().whereIs("auction/last").isEmpty());
    assertThat(auctions.ifExists("last")).isEmpty();
  }

  @Test
  void an_entity_is_not_listed_while_its_creation_can_fail(TestCluster cluster) {
    Entities<Auction> auctions = cluster.node(0).supervisor().entities(Auction.class);
    row("denied").slowDown();
    CompletionStage<Void> opening = auctions.child("denied").runAsync(Auction::openInVain);
    row("denied").awaitObserver();

    assertExisting(cluster, Auction.class, "denied", Set.of());

    row("denied").gate.complete(true);
    assertThat(opening).failsWithin(SOON);
    cluster.awaitDeliveries();
    row("denied").finishesWith(List.of("opening"));
  }

  @Test
  @Tag("gate")
  void an_observer_has_the_last_state_of_an_expired_entity_and_does_not_revive_it(
      TestCluster cluster) {
    Entities<Note> notes = notes(cluster.node(0));
    notes.get("curious").save("stock");
    cluster.elapse(UNTIL_EXPIRY);

    assertThat(row("curious").read).succeedsWithin(SOON).isInstanceOf(NoSuchChildException.class);
    row("curious").finishesWith(List.of("stock", "note expired"));
    assertThat(row("curious").lastTexts.values()).containsExactly("stock");
    assertThat(notes.ifExists("curious")).isEmpty();
    assertThatThrownBy(
            () -> notes.lastState(new EntityEnded("note", "curious", true), Content.class))
        .hasMessageContaining("SUPV04330");
  }

  @Test
  void each_end_keeps_its_own_last_state_across_successors_and_a_move(TestCluster cluster) {
    Entities<Note> notes = notes(cluster.node(0));
    notes.get("series").save("first");
    row("series").finishesWith(List.of("first"));
    row("series").slowDown();
    notes.delete("series");
    notes.get("series").close("second");
    notes.get("series").save("third");
    TestNode target = cluster.another(cluster.nodeOf("note/series"));
    target.supervisor().move("note/series", target.name());

    row("series").finishesWith(List.of("first", "note deleted", "second", "note deleted", "third"));
    assertThat(row("series").lastTexts.values()).containsExactly("first", "second");
  }
}
