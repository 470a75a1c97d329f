package io.supervised.cdi.transaction;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.arjuna.ats.jta.cdi.TransactionExtension;
import io.supervised.DeliveryPolicy;
import io.supervised.Entities;
import io.supervised.Keep;
import io.supervised.ReadOnly;
import io.supervised.SupervisedEntity;
import io.supervised.cdi.Application;
import io.supervised.engine.testing.TestPorts;
import io.supervised.event.ChildEvent;
import io.supervised.event.ChildStarted;
import io.supervised.event.ClusterWide;
import io.supervised.event.Durable;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.ObservesAsync;
import jakarta.inject.Inject;
import jakarta.transaction.NotSupportedException;
import jakarta.transaction.Status;
import jakarta.transaction.SystemException;
import jakarta.transaction.Transaction;
import jakarta.transaction.TransactionManager;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A transaction that application code leaves open on a thread of the node is rolled back before other code runs there. */
class AbandonedTransactionsTest {
  private static final TransactionManager MANAGER =
      com.arjuna.ats.jta.TransactionManager.transactionManager();

  /** By the code that has left it open. */
  private static final Map<String, Transaction> ABANDONED = new ConcurrentHashMap<>();

  /** The status of the transaction that the following observer has found on its thread. */
  private static final Map<String, CompletableFuture<Integer>> FOUND = new ConcurrentHashMap<>();

  private static Application application;

  record Changed(boolean throwing) {}

  record Announced() {}

  @SupervisedEntity
  @DeliveryPolicy(backoff = "10ms")
  static class Order {
    @Inject
    @Durable
    Event<Changed> changed;

    @Inject
    @ClusterWide
    Event<Announced> announced;

    @Keep
    private int changes;

    void change(boolean throwing) {
      changes++;
      changed.fire(new Changed(throwing));
    }

    void announce() {
      announced.fire(new Announced());
    }

    @ReadOnly
    int changes() {
      return changes;
    }
  }

  @ApplicationScoped
  static class Observers {
    void durable(@Observes @Priority(1) @Durable Changed event) {
      if (abandonOnce("durable " + event.throwing()) && event.throwing()) {
        throw new IllegalStateException("between begin and commit");
      }
    }

    void nextDurable(@Observes @Priority(2) @Durable Changed event) throws SystemException {
      found("durable " + event.throwing()).complete(MANAGER.getStatus());
    }

    void clusterWide(@Observes @Priority(1) @ClusterWide Announced event) {
      abandonOnce("cluster-wide");
    }

    void nextClusterWide(@Observes @Priority(2) @ClusterWide Announced event)
        throws SystemException {
      found("cluster-wide").complete(MANAGER.getStatus());
    }

    void started(@Observes @Priority(1) @ChildStarted ChildEvent event) {
      abandonOnce("started");
    }

    void nextStarted(@Observes @Priority(2) @ChildStarted ChildEvent event) throws SystemException {
      found("started").complete(MANAGER.getStatus());
    }

    void asynchronous(@ObservesAsync @Priority(1) @ChildStarted ChildEvent event) {
      abandonOnce("asynchronous");
    }

    void nextAsynchronous(@ObservesAsync @Priority(2) @ChildStarted ChildEvent event)
        throws SystemException {
      found("asynchronous").complete(MANAGER.getStatus());
    }
  }

  private static synchronized boolean abandonOnce(String code) {
    if (ABANDONED.containsKey(code)) {
      return false;
    }
    try {
      MANAGER.begin();
      ABANDONED.put(code, MANAGER.getTransaction());
      return true;
    } catch (NotSupportedException | SystemException failed) {
      throw new IllegalStateException(failed);
    }
  }

  private static CompletableFuture<Integer> found(String code) {
    return FOUND.computeIfAbsent(code, any -> new CompletableFuture<>());
  }

  @BeforeAll
  static void start() {
    application = Application.start(
        TestPorts.draw(),
        Map.of(),
        List.of(new TransactionExtension()),
        Order.class,
        Observers.class);
  }

  @AfterAll
  static void stop() {
    application.close();
  }

  private static Entities<Order> orders() {
    return application.supervisor().entities(Order.class);
  }

  private static void assertIsolated(String code) throws Exception {
    assertThat(found(code).get(SOON.toSeconds(), SECONDS)).isEqualTo(Status.STATUS_NO_TRANSACTION);
    assertThat(ABANDONED.get(code).getStatus()).isEqualTo(Status.STATUS_ROLLEDBACK);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void a_durable_event_is_repeated_outside_the_transaction(boolean throwing) throws Exception {
    orders().get("durable " + throwing).change(throwing);

    assertIsolated("durable " + throwing);
  }

  @Test
  void observers_of_cluster_wide_events_share_no_transaction() throws Exception {
    orders().get("announcing").announce();

    assertIsolated("cluster-wide");
  }

  @ParameterizedTest
  @ValueSource(strings = {"started", "asynchronous"})
  void observers_of_the_supervisor_share_no_transaction(String observer) throws Exception {
    assertThat(orders().get(observer).changes()).isZero();

    assertIsolated(observer);
  }

  @Test
  void the_transaction_of_a_callback_ends_with_it() throws Exception {
    assertThat(orders().get("awaited").changes()).isZero();

    orders()
        .child("awaited")
        .await(Order::changes, changes -> abandonOnce("callback"), Duration.ofMinutes(1))
        .toCompletableFuture()
        .get();

    await().until(() -> ABANDONED.get("callback").getStatus() == Status.STATUS_ROLLEDBACK);
  }
}
