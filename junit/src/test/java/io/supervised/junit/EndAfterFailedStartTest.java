package io.supervised.junit;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.supervised.ActivationFailedException;
import io.supervised.ChildContext;
import io.supervised.Entities;
import io.supervised.Keep;
import io.supervised.OutcomeUnknownException;
import io.supervised.SupervisedEntity;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.event.Durable;
import io.supervised.event.EntityEnded;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.time.Duration;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A deletion or an expiry drops the events of an entity only if its own attempt to start it fails for a lasting reason. */
@Tag("nodes")
@Tag("proves:durable-events")
@SupervisedCluster(
    nodes = 1,
    discovery = false,
    beans = {EndAfterFailedStartTest.Order.class, EndAfterFailedStartTest.Books.class},
    settings = "supervised.segments=16")
class EndAfterFailedStartTest {
  private static final int ALWAYS = Integer.MAX_VALUE;
  private static final Map<String, Iterator<RuntimeException>> FAILURES = new ConcurrentHashMap<>();
  private static final Set<String> ENDED = ConcurrentHashMap.newKeySet();

  private TestCluster cluster;
  private Entities<Order> orders;

  @SupervisedEntity(expireAfter = "30d")
  static class Order {
    @Inject
    ChildContext self;

    @Keep
    private int payments;

    @PostConstruct
    void load() {
      Iterator<RuntimeException> failures = FAILURES.get(self.id());
      if (failures != null && failures.hasNext()) {
        throw failures.next();
      }
    }

    int pay() {
      return ++payments;
    }
  }

  @ApplicationScoped
  static class Books {
    void close(@Observes @Durable EntityEnded event) {
      ENDED.add(event.id());
    }
  }

  @BeforeEach
  void lookUp(TestCluster started) {
    cluster = started;
    orders = cluster.node(0).supervisor().entities(Order.class);
  }

  private void passivateAndFail(String id, int starts, RuntimeException failure) {
    orders.get(id).pay();
    cluster.elapse(Duration.ofHours(1));
    assertThat(cluster.node(0).supervisor().countChildren()).isZero();
    FAILURES.put(id, Collections.nCopies(starts, failure).iterator());
  }

  @Test
  void a_deletion_tries_the_start_again() {
    passivateAndFail("viewed", ALWAYS, new IllegalStateException("no rows"));
    assertThatThrownBy(orders.get("viewed")::pay).isInstanceOf(ActivationFailedException.class);
    FAILURES.remove("viewed");

    assertThat(orders.delete("viewed")).isTrue();
    cluster.awaitDeliveries();
    assertThat(ENDED).contains("viewed");
  }

  @Test
  void a_deletion_waits_while_the_failure_is_transient() {
    Map.of("waiting", new SQLTransientConnectionException(), "full", new SQLException("", "53300"))
        .forEach((id, failure) -> {
          passivateAndFail(id, 4, new IllegalStateException(failure));

          assertThat(orders.delete(id)).isTrue();
          cluster.awaitDeliveries();
          assertThat(ENDED).contains(id);
        });
  }

  @Test
  void an_expiry_drops_the_end_only_after_a_lasting_failure() {
    passivateAndFail("once", 1, new IllegalStateException("no rows"));
    passivateAndFail("late", 3, new OutcomeUnknownException("no answer"));
    passivateAndFail("never", ALWAYS, new IllegalStateException("no rows"));

    cluster.advanceTime(Duration.ofDays(31));
    assertThat(List.of("once", "late", "never"))
        .allMatch(id -> orders.ifExists(id).isEmpty());
    await()
        .atMost(SOON)
        .untilAsserted(() -> assertThat(ENDED).contains("once", "late").doesNotContain("never"));
  }

  @Test
  void an_entity_that_never_starts_is_deleted_whatever_its_exception_says() {
    passivateAndFail("broken", ALWAYS, new IllegalStateException("SUPV01851: retired"));

    assertThat(orders.delete("broken")).isTrue();
    assertThat(ENDED).doesNotContain("broken");
    assertThat(cluster.node(0).get(ClusterSupervisor.class).problems().affectedByKind())
        .containsKey("messages-dropped");
  }
}
