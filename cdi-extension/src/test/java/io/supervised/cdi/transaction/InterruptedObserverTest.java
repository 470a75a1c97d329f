package io.supervised.cdi.transaction;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.arjuna.ats.jta.cdi.TransactionExtension;
import io.supervised.ClusterNode;
import io.supervised.Entities;
import io.supervised.Keep;
import io.supervised.SupervisedEntity;
import io.supervised.cdi.Application;
import io.supervised.engine.testing.TestPorts;
import io.supervised.event.ClusterWide;
import io.supervised.event.Durable;
import io.supervised.event.NodeUp;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.ObservesAsync;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node that stops does not commit the transaction of an observer that it has cut short. */
@Tag("nodes")
class InterruptedObserverTest {

  private static volatile JtaRows rows;
  private static volatile CountDownLatch waiting;
  private static volatile Semaphore release;

  record Booked(String row) {}

  @SupervisedEntity
  static class Ledger {
    @Inject
    @Durable
    Event<Booked> durable;

    @Inject
    @ClusterWide
    Event<Booked> everywhere;

    @Keep
    int bookings;

    void book(String row, boolean durably) {
      bookings++;
      (durably ? durable : everywhere).fire(new Booked(row));
    }
  }

  @ApplicationScoped
  static class Projection {
    @Inject
    Entities<Ledger> ledgers;

    void book(String row, boolean durably) {
      ledgers.get("main").book(row, durably);
    }

    @Transactional
    void durably(@Observes @Durable Booked event) throws Exception {
      write(event);
    }

    @Transactional
    void everywhere(@Observes @ClusterWide Booked event) throws Exception {
      write(event);
    }
  }

  @ApplicationScoped
  static class Roster {
    @Transactional
    void up(@Observes @NodeUp ClusterNode node) throws Exception {
      write(new Booked("half"));
    }
  }

  @ApplicationScoped
  static class LateRoster {
    @Transactional
    void up(@ObservesAsync @NodeUp ClusterNode node) throws Exception {
      write(new Booked("half"));
    }
  }

  private static void write(Booked event) throws Exception {
    rows.insert(event.row());
    if (!event.row().equals("whole")) {
      waiting.countDown();
      release.acquire();
    }
  }

  @BeforeEach
  void prepare() {
    rows = new JtaRows();
    waiting = new CountDownLatch(1);
    release = new Semaphore(0);
  }

  private static Application start(String stopTimeout, Class<?>... beans) {
    return Application.start(
        TestPorts.draw(),
        Map.of("supervised.node.child-stop-timeout", stopTimeout),
        List.of(new TransactionExtension()),
        beans);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void only_the_complete_notification_commits(boolean durably) throws InterruptedException {
    try (Application application = start("200ms", Ledger.class, Projection.class)) {
      application.get(Projection.class).book("whole", durably);
      application.get(Projection.class).book("half", durably);
      waiting.await();
    }

    assertThat(rows.completionOf("half")).succeedsWithin(SOON);
    assertThat(rows.committed()).containsExactly("whole");
  }

  @Test
  void a_notification_that_ends_during_the_shutdown_commits() throws InterruptedException {
    CompletableFuture<Void> released;
    try (Application application = start("1m", Ledger.class, Projection.class)) {
      application.get(Projection.class).book("late", true);
      waiting.await();
      released = CompletableFuture.runAsync(
          InterruptedObserverTest::releaseOnceAwaited, task -> new Thread(task).start());
    }

    assertThat(released).succeedsWithin(SOON);
    assertThat(rows.committed()).containsExactly("late");
  }

  private static void releaseOnceAwaited() {
    await()
        .atMost(SOON)
        .until(() -> Thread.getAllStackTraces().values().stream()
            .flatMap(Stream::of)
            .anyMatch(frame -> frame.getMethodName().equals("awaitObservers")));
    release.release();
  }

  @ParameterizedTest
  @ValueSource(classes = {Roster.class, LateRoster.class})
  void the_observer_of_a_node_event_commits_nothing_either(Class<?> observer)
      throws InterruptedException {
    try (Application _ = start("200ms", Ledger.class, observer)) {
      waiting.await();
    }

    assertThat(rows.completionOf("half")).succeedsWithin(SOON);
    assertThat(rows.committed()).isEmpty();
  }
}
