package io.supervised.cdi.transaction;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.arjuna.ats.jta.cdi.TransactionExtension;
import io.supervised.ChildContext;
import io.supervised.DeliveryPolicy;
import io.supervised.Keep;
import io.supervised.ReadOnly;
import io.supervised.Receive;
import io.supervised.SupervisedEntity;
import io.supervised.Undeliverable;
import io.supervised.cdi.Application;
import io.supervised.engine.testing.TestPorts;
import io.supervised.event.Durable;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** JTA rolls a marked transaction back without an exception, which must not complete a delivery. */
@Tag("nodes")
@Tag("gate")
class RolledBackDeliveriesTest {

  private static Application application;
  private static volatile Work work = () -> {};

  private final JtaRows rows = new JtaRows();
  private final AtomicInteger attempts = new AtomicInteger();

  interface Work {
    void run() throws Exception;
  }

  enum Delivery {
    REMINDER,
    MESSAGE,
    UNDELIVERABLE,
    EVENT
  }

  record Booking() {}

  record Overbooking() {}

  @SupervisedEntity
  @DeliveryPolicy(backoff = "10ms", maxAttempts = 2)
  static class Booker {
    @Inject
    ChildContext self;

    @Inject
    @Durable
    Event<Booking> events;

    @Keep
    private int received;

    void send(Delivery delivery) {
      switch (delivery) {
        case REMINDER -> self.remind("due", Duration.ZERO, new Booking());
        case MESSAGE ->
          self.sendReliably(
              application.supervisor().entities(Booker.class).child(self.id()), new Booking());
        case UNDELIVERABLE -> self.remind("due", Duration.ZERO, new Overbooking());
        case EVENT -> events.fire(new Booking());
      }
    }

    @Receive
    @Transactional
    void receive(Booking booking) throws Exception {
      received++;
      work.run();
    }

    @Receive
    void refuse(Overbooking booking) {
      throw new IllegalStateException();
    }

    @Undeliverable
    @Transactional
    void apologize(Overbooking booking, Throwable cause) throws Exception {
      received++;
      work.run();
    }

    @ReadOnly
    int received() {
      return received;
    }
  }

  @ApplicationScoped
  static class History {
    @Transactional
    void record(@Observes @Durable Booking booking) throws Exception {
      work.run();
    }
  }

  @ApplicationScoped
  static class Service {
    @Transactional
    void refuse() {
      throw new IllegalArgumentException();
    }

    @Transactional(TxType.REQUIRES_NEW)
    void refuseSeparately() {
      throw new IllegalArgumentException();
    }
  }

  @BeforeAll
  static void start() {
    application = Application.start(
        TestPorts.draw(),
        Map.of(),
        List.of(new TransactionExtension()),
        Booker.class,
        History.class,
        Service.class);
  }

  @AfterAll
  static void stop() {
    application.close();
  }

  /** The first attempt handles the exception of the service, and returns. */
  private void deliver(Delivery delivery, Runnable service, String committingAttempt) {
    work = () -> {
      int attempt = attempts.incrementAndGet();
      rows.insert("attempt " + attempt);
      try {
        if (attempt == 1) {
          service.run();
        }
      } catch (IllegalArgumentException handled) {
        // JTA has marked the transaction of the service for rollback.
      }
    };
    Booker booker = application.supervisor().entities(Booker.class).get(UUID.randomUUID());

    booker.send(delivery);

    await().atMost(SOON).until(rows::committed, List.of(committingAttempt)::equals);
    assertThat(booker.received()).isEqualTo(delivery == Delivery.EVENT ? 0 : 1);
  }

  @ParameterizedTest
  @EnumSource
  void a_delivery_whose_transaction_cannot_commit_is_repeated(Delivery delivery) {
    deliver(delivery, application.get(Service.class)::refuse, "attempt 2");
  }

  @ParameterizedTest
  @EnumSource
  void the_rollback_of_another_transaction_causes_no_repetition(Delivery delivery) {
    deliver(delivery, application.get(Service.class)::refuseSeparately, "attempt 1");
  }
}
