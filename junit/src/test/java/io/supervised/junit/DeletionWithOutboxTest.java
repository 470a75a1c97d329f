package io.supervised.junit;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.supervised.ChildContext;
import io.supervised.DeliveryPolicy;
import io.supervised.Entities;
import io.supervised.Keep;
import io.supervised.Receive;
import io.supervised.SupervisedEntity;
import io.supervised.Supervisor;
import io.supervised.Undeliverable;
import io.supervised.engine.DeliveryControl;
import io.supervised.event.Durable;
import io.supervised.event.EntityEnded;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An entity that another caller deletes delivers its committed messages first. */
@Tag("nodes")
@Tag("proves:reliability")
class DeletionWithOutboxTest {
  private static final Set<String> FAILING = ConcurrentHashMap.newKeySet();
  private static final List<String> SEEN = new CopyOnWriteArrayList<>();

  private TestCluster cluster;

  record Refund(String order) {}

  @SupervisedEntity
  @DeliveryPolicy(maxAttempts = 4, backoff = "1h", maxBackoff = "1h")
  static class Order {
    @Inject
    ChildContext self;

    @Inject
    Entities<Wallet> wallets;

    @Keep
    private int refunds;

    @PostConstruct
    void load() {
      failIfAsked("start");
    }

    void cancel() {
      refunds++;
      self.sendReliably(wallets.child("ada"), new Refund(self.id()));
    }

    int refunds() {
      return refunds;
    }

    @Undeliverable
    void keep(Refund refund, Throwable cause) {
      refunds = -1;
    }
  }

  @SupervisedEntity
  static class Wallet {
    @Keep
    private int refunds;

    @Receive
    void on(Refund refund) {
      failIfAsked("wallet");
      refunds++;
      SEEN.add("refund " + refund.order());
    }
  }

  @ApplicationScoped
  static class Books {
    void close(@Observes @Durable EntityEnded event) {
      SEEN.add("end " + event.id());
    }
  }

  private static void failIfAsked(String place) {
    if (FAILING.contains(place)) {
      throw new IllegalStateException("out of order");
    }
  }

  /** The first attempt of each refund has failed afterwards. */
  private void startWithCancelled(List<Class<?>> beans, String... ids) {
    FAILING.clear();
    FAILING.add("wallet");
    SEEN.clear();
    cluster = new TestCluster(false, beans, Map.of("supervised.segments", "4"));
    cluster.start();
    List.of(ids).forEach(id -> orders().get(id).cancel());
    cluster.awaitDeliveries();
  }

  private void startWithCancelled(String... ids) {
    startWithCancelled(List.of(Order.class, Wallet.class), ids);
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  private Supervisor supervisor() {
    return cluster.node(cluster.nodes().size() - 1).supervisor();
  }

  private Entities<Order> orders() {
    return supervisor().entities(Order.class);
  }

  private void passivate() {
    cluster.elapse(Duration.ofMinutes(20));
    assertThat(supervisor().countChildren()).isZero();
  }

  private void repair() {
    FAILING.clear();
    cluster.advanceTime(Duration.ofHours(2));
  }

  @Test
  void the_messages_of_passivated_and_active_entities_arrive_even_after_a_failover() {
    startWithCancelled("passivated");
    passivate();
    orders().get("active").cancel();
    cluster.awaitDeliveries();
    TestNode first = cluster.node(0);
    cluster.start();

    for (String id : List.of("passivated", "active")) {
      assertThat(orders().delete(id)).isTrue();
      assertThat(orders().ifExists(id)).isEmpty();
      assertThat(orders().delete(id)).isFalse();
    }
    first.kill();
    repair();

    assertThat(SEEN).containsExactlyInAnyOrder("refund passivated", "refund active");
    assertThat(orders().get("active").refunds()).isZero();
  }

  @Test
  void the_end_is_announced_after_the_messages() {
    startWithCancelled(List.of(Order.class, Wallet.class, Books.class), "1");
    assertThat(orders().delete("1")).isTrue();
    repair();

    await().atMost(SOON).untilAsserted(() -> assertThat(SEEN).containsExactly("refund 1", "end 1"));
  }

  @Test
  void an_undeliverable_message_that_changes_the_state_cancels_the_deletion() {
    startWithCancelled("1");
    assertThat(orders().delete("1")).isTrue();
    cluster.elapse(Duration.ofHours(5));

    assertThat(orders().ifExists("1").orElseThrow().refunds()).isEqualTo(-1);
  }

  @Test
  void an_entity_that_cannot_start_is_not_deleted_with_its_messages() {
    startWithCancelled("1");
    passivate();
    FAILING.add("start");

    assertThatThrownBy(() -> orders().delete("1")).hasMessageContaining("SUPV00368");
    repair();
    await().atMost(SOON).untilAsserted(() -> assertThat(SEEN).containsExactly("refund 1"));
    assertThat(orders().delete("1")).isTrue();
  }

  @Test
  void an_operator_gives_the_messages_up_even_after_a_deletion() {
    startWithCancelled(List.of(Order.class, Wallet.class, Books.class), "alive", "deleted");
    assertThat(orders().delete("deleted")).isTrue();

    for (String id : List.of("alive", "deleted")) {
      assertThat(DeliveryControl.forceTermination(
              cluster.node(0).engine(), orders().child(id).name()))
          .isTrue();
    }
    await()
        .atMost(SOON)
        .untilAsserted(() -> assertThat(cluster.node(0).engine().problems().affectedByKind())
            .containsEntry("messages-dropped", 2L));
    repair();
    await()
        .atMost(SOON)
        .untilAsserted(
            () -> assertThat(SEEN).containsExactlyInAnyOrder("end alive", "end deleted"));
  }
}
