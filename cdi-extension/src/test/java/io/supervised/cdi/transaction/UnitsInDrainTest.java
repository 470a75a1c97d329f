package io.supervised.cdi.transaction;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.ChildContext;
import io.supervised.Entities;
import io.supervised.Keep;
import io.supervised.SupervisedEntity;
import io.supervised.UnitOfWork;
import io.supervised.cdi.Application;
import io.supervised.engine.testing.TestNodes;
import io.supervised.engine.testing.TestPorts;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * A segment closes while its coordinator holds the reply of a unit that a participant in the same segment has yet to
 * apply. No deadline ends a wait here.
 */
@Tag("nodes")
@Tag("gate")
@Tag("proves:units")
class UnitsInDrainTest {

  private static final Map<String, ChildContext> ACTIVATIONS = new ConcurrentHashMap<>();
  private static volatile String payer;
  private static volatile String payee;
  private static volatile Runnable atStartOfPayee;
  private static volatile Runnable afterBooking;

  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final CompletableFuture<Void> payeeMayStart = new CompletableFuture<>();
  private Application host;
  private Application other;

  enum Coordinator {
    ENTITY,
    BEAN
  }

  @SupervisedEntity
  static class Account {
    @Inject
    ChildContext self;

    @Inject
    Entities<Account> accounts;

    @Keep
    int balance;

    @PostConstruct
    void start() {
      ACTIVATIONS.put(self.id(), self);
      if (self.id().equals(payee)) {
        atStartOfPayee.run();
      }
    }

    int add(int amount) {
      return balance += amount;
    }

    @UnitOfWork
    void pay(int amount) {
      balance -= amount;
      accounts.get(payee).add(amount);
      afterBooking.run();
    }
  }

  @ApplicationScoped
  static class Transfers {
    @Inject
    Entities<Account> accounts;

    @UnitOfWork
    public void pay(int amount) {
      accounts.get(payer).add(-amount);
      accounts.get(payee).add(amount);
      afterBooking.run();
    }
  }

  @BeforeEach
  void start() {
    atStartOfPayee = () -> {};
    int port = TestPorts.draw();
    host = start(port, "a");
    other = start(port, "b");
    await()
        .atMost(SOON)
        .until(() -> TestNodes.areBalanced(List.of(host.supervisor(), other.supervisor())));
    List<String> ids = IntStream.range(0, 1_000)
        .mapToObj(String::valueOf)
        .filter(id ->
            host.supervisor().nodeFor("account/" + id).orElseThrow().name().equals("a"))
        .toList();
    payer = ids.get(0);
    payee = ids.get(1);
    List.of(payer, payee).forEach(id -> account(other, id).add(10));
  }

  /** Each node holds one segment. */
  private static Application start(int port, String name) {
    return Application.start(
        port,
        Map.of(
            "supervised.node.name", name,
            "supervised.segments", "2",
            "supervised.node.child-stop-timeout", "10m",
            "supervised.call.deadline", "10m"),
        Account.class,
        Transfers.class);
  }

  @AfterEach
  void stop() {
    payeeMayStart.complete(null);
    threads.shutdownNow();
    host.close();
    other.close();
  }

  private static Account account(Application node, String id) {
    return node.supervisor().entities(Account.class).get(id);
  }

  @ParameterizedTest
  @EnumSource
  void the_unit_is_answered_and_the_drain_ends(Coordinator coordinator) {
    ChildContext stopping = ACTIVATIONS.get(payer);
    afterBooking = this::restartPayeeSlowly;
    Future<?> transfer = threads.submit(
        coordinator == Coordinator.ENTITY
            ? () -> account(other, payer).pay(3)
            : () -> other.get(Transfers.class).pay(3));
    // The payer takes the next call once its decision is replicated.
    assertThat(threads.submit(() ->
            await().atMost(SOON).until(() -> account(other, payer).add(0) == 7)))
        .succeedsWithin(SOON);
    assertThat(transfer).isNotDone();

    CompletionStage<Void> drained = host.supervisor().drain();
    await().atMost(SOON).until(() -> !stopping.isActive());
    payeeMayStart.complete(null);

    assertThat(transfer).succeedsWithin(SOON);
    assertThat(drained).succeedsWithin(SOON);
    assertThat(account(other, payer).add(0)).isEqualTo(7);
    assertThat(account(other, payee).add(0)).isEqualTo(13);
  }

  /** The next activation inherits the lock, and cannot apply the unit before it has started. */
  private void restartPayeeSlowly() {
    CompletableFuture<Void> starting = new CompletableFuture<>();
    atStartOfPayee = () -> {
      starting.complete(null);
      payeeMayStart.join();
    };
    threads.execute(() -> other.supervisor().restartChild("account/" + payee));
    starting.join();
  }
}
