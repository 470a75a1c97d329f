package io.supervised.cdi.transaction;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;

import com.arjuna.ats.jta.cdi.TransactionExtension;
import io.supervised.Entities;
import io.supervised.Keep;
import io.supervised.SupervisedEntity;
import io.supervised.cdi.Application;
import io.supervised.engine.testing.TestPorts;
import io.supervised.event.ClusterWide;
import io.supervised.event.Durable;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node that stops does not commit the transaction of an observer that it has cut short. */
@Tag("nodes")
class InterruptedObserverTest {

  private static volatile JtaRows rows;
  private static volatile CountDownLatch waiting;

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

    private static void write(Booked event) throws Exception {
      rows.insert(event.row());
      if (event.row().equals("half")) {
        waiting.countDown();
        new Semaphore(0).acquire();
      }
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void only_the_complete_notification_commits(boolean durably) throws InterruptedException {
    rows = new JtaRows();
    waiting = new CountDownLatch(1);

    try (Application application = Application.start(
        TestPorts.draw(),
        Map.of("supervised.node.child-stop-timeout", "200ms"),
        List.of(new TransactionExtension()),
        Ledger.class,
        Projection.class)) {
      application.get(Projection.class).book("whole", durably);
      application.get(Projection.class).book("half", durably);
      waiting.await();
    }

    assertThat(rows.completionOf("half")).succeedsWithin(SOON);
    assertThat(rows.committed()).containsExactly("whole");
  }
}
