package io.supervised.junit;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.ChildContext;
import io.supervised.DeliveryPolicy;
import io.supervised.Entities;
import io.supervised.Keep;
import io.supervised.NoSuchChildException;
import io.supervised.OutboxFullException;
import io.supervised.ReadOnly;
import io.supervised.SupervisedEntity;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.child.MailboxTask;
import io.supervised.engine.child.activation.LiveChild;
import io.supervised.engine.child.delivery.DeliveryOperations;
import io.supervised.engine.ledger.PendingDelivery;
import io.supervised.event.Durable;
import io.supervised.event.EventDelivery;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Durable events with a failing observer, across passivation, deletion and failover. */
@Tag("nodes")
@Tag("proves:durable-events")
@SupervisedCluster(
    nodes = 1,
    discovery = false,
    beans = {DurableEventsTest.Parcel.class, DurableEventsTest.History.class},
    settings = "supervised.segments=16")
class DurableEventsTest {

  private static final Duration HOUR = Duration.ofHours(1);
  private static final Set<String> FAILING = ConcurrentHashMap.newKeySet();
  private static final List<Attempt> ATTEMPTS = new CopyOnWriteArrayList<>();

  record Scanned(String parcel, int number) {}

  record Unobserved() {}

  private record Attempt(Scanned event, EventDelivery delivery, boolean failed) {}

  @SupervisedEntity
  @DeliveryPolicy(maxAttempts = 3, backoff = "1d", maxBackoff = "1d", outboxCapacity = 3)
  static class Parcel {
    @Inject
    ChildContext self;

    @Inject
    Entities<Parcel> parcels;

    @Inject
    @Durable
    Event<Scanned> scanned;

    @Inject
    @Durable
    Event<Unobserved> unobserved;

    @Keep
    private int scans;

    void scan() {
      scanned.fire(new Scanned(self.id(), ++scans));
    }

    void scanAndFail() {
      scan();
      throw new IllegalStateException("undone");
    }

    void scanAndFireUnobserved() {
      scan();
      unobserved.fire(new Unobserved());
    }

    void scanAndEnd() {
      scan();
      parcels.delete(self.id());
    }

    /** Queues an operator's retry, which runs after this call. */
    @ReadOnly
    List<String> retryParked() {
      DeliveryOperations operations = new DeliveryOperations((LiveChild) self);
      var _ = MailboxTask.submit(operations.child(), operations::retryParked);
      return operations.list().stream()
          .filter(PendingDelivery::parked)
          .map(PendingDelivery::kind)
          .toList();
    }

    @ReadOnly
    int scans() {
      return scans;
    }
  }

  @ApplicationScoped
  static class History {
    @Inject
    @Durable
    Event<Scanned> scanned;

    void fire() {
      scanned.fire(new Scanned("none", 0));
    }

    void record(@Observes @Durable Scanned event, EventDelivery delivery) {
      boolean fails = FAILING.contains(event.parcel());
      ATTEMPTS.add(new Attempt(event, delivery, fails));
      if (fails) {
        throw new IllegalStateException("the database is down");
      }
    }
  }

  private static Entities<Parcel> parcels(TestNode node) {
    return node.supervisor().entities(Parcel.class);
  }

  private static List<Attempt> attempts(String parcel) {
    return ATTEMPTS.stream()
        .filter(each -> each.event().parcel().equals(parcel))
        .toList();
  }

  /** The numbers of the events that the observer has accepted, once for each id. */
  private static List<Integer> recorded(String parcel) {
    Set<String> ids = ConcurrentHashMap.newKeySet();
    return attempts(parcel).stream()
        .filter(each -> !each.failed() && ids.add(each.delivery().id()))
        .map(each -> each.event().number())
        .toList();
  }

  @Test
  void events_commit_with_the_state_and_are_parked_after_their_retries(TestCluster cluster) {
    TestNode node = cluster.node(0);
    Parcel parcel = parcels(node).get("parked");
    parcel.scan();
    assertThatThrownBy(parcel::scanAndFail).hasMessage("undone");
    assertThatThrownBy(parcel::scanAndFireUnobserved).hasMessageContaining("SUPV07820");
    assertThatThrownBy(node.get(History.class)::fire).hasMessageContaining("SUPV07821");
    assertThatThrownBy(() -> node.get(EventDelivery.class)).hasMessageContaining("SUPV07832");
    cluster.awaitDeliveries();
    assertThat(attempts("parked"))
        .singleElement()
        .extracting(each -> each.delivery().child())
        .isEqualTo("parcel/parked");

    FAILING.add("parked");
    List.of(2, 3, 4).forEach(number -> parcel.scan());
    assertThatThrownBy(parcel::scan).isInstanceOf(OutboxFullException.class);
    cluster.elapse(Duration.ofDays(7));
    assertThat(node.supervisor().countChildren()).isZero();
    assertThat(attempts("parked")).hasSize(4);
    assertThat(node.get(ClusterSupervisor.class).problems().affectedByKind())
        .containsKey("delivery-parked");

    FAILING.remove("parked");
    assertThat(parcel.retryParked()).containsExactly("event");
    assertThat(parcel.scans()).isEqualTo(4);
    cluster.awaitDeliveries();
    assertThat(recorded("parked")).containsExactly(1, 2, 3, 4);
    assertThat(attempts("parked").subList(1, 5))
        .extracting(Attempt::delivery)
        .containsOnly(attempts("parked").get(1).delivery());
  }

  @Test
  void events_outlive_their_entity_and_its_node(TestCluster cluster) throws Exception {
    cluster.start();
    cluster.settle();
    Entities<Parcel> parcels = parcels(cluster.node(0));
    List<String> ids = List.of("passivated", "active", "itself", "reused", "kept");
    FAILING.addAll(ids);
    for (String id : ids) {
      parcels.get(id).scan();
    }
    cluster.elapse(HOUR);
    assertThat(cluster.node(0).supervisor().countChildren()).isZero();

    CompletableFuture<Integer> seen = new CompletableFuture<>();
    CompletionStage<Integer> waiting = parcels
        .child("active")
        .await(Parcel::scans, scans -> seen.complete(scans) && scans < 0, HOUR);
    seen.get(SOON.toSeconds(), SECONDS);
    parcels.get("active").scan();
    Parcel active = parcels.ifExists("active").orElseThrow();
    parcels.get("itself").scanAndEnd();
    List<CompletableFuture<Boolean>> deletions = new ArrayList<>();
    for (String id : List.of("passivated", "active", "reused")) {
      deletions.add(CompletableFuture.supplyAsync(
          () -> parcels.delete(id), task -> new Thread(task).start()));
    }
    assertThat(deletions).allMatch(CompletableFuture::join);
    for (String id : ids.subList(0, 4)) {
      assertThat(parcels.ifExists(id)).as(id).isEmpty();
      assertThat(parcels.delete(id)).as(id).isFalse();
    }
    assertThatThrownBy(active::scans).isInstanceOf(NoSuchChildException.class);
    assertThatThrownBy(() -> waiting.toCompletableFuture().get(SOON.toSeconds(), SECONDS))
        .hasCauseInstanceOf(NoSuchChildException.class);
    parcels.get("reused").scan();
    assertThat(parcels.get("reused").scans()).isOne();

    TestNode victim = cluster.nodeOf("parcel/passivated");
    TestNode survivor = cluster.another(victim);
    victim.kill();
    assertThat(parcels(survivor).ifExists("passivated")).isEmpty();
    FAILING.removeAll(ids);
    cluster.elapse(Duration.ofDays(2));
    assertThat(ids.stream().map(DurableEventsTest::recorded))
        .containsExactly(List.of(1), List.of(1, 2), List.of(1, 2), List.of(1, 1), List.of(1));
    assertThat(parcels(survivor).ids()).containsExactlyInAnyOrder("reused", "kept");
    assertThat(survivor.get(ClusterSupervisor.class).problems().affectedByKind())
        .doesNotContainKey("messages-dropped");
  }
}
