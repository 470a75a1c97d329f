package io.supervised.faults.combination.feature;

import static io.supervised.faults.combination.run.Timing.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.ChildContext;
import io.supervised.DeliveryPolicy;
import io.supervised.Entities;
import io.supervised.Indexed;
import io.supervised.Keep;
import io.supervised.SupervisedEntity;
import io.supervised.event.Durable;
import io.supervised.event.EntityEnded;
import io.supervised.event.EventDelivery;
import io.supervised.faults.combination.bank.Bank;
import io.supervised.faults.combination.run.Audit;
import io.supervised.faults.combination.run.Client;
import io.supervised.faults.combination.run.Feature;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BinaryOperator;

/** Sessions expire, and a projection of their durable events ends up as empty as the cluster. */
public final class Expiry implements Feature {

  public record Visited(String session) {}

  public record Visits(int visits) {}

  @SupervisedEntity(passivateAfter = "1s", expireAfter = "1500ms")
  @DeliveryPolicy(maxAttempts = 100_000, backoff = "20ms", maxBackoff = "500ms")
  public static class Session {
    @Inject
    ChildContext self;

    @Inject
    @Durable
    Event<Visited> events;

    @Keep
    @Indexed
    int visits;

    public int visit() {
      events.fire(new Visited(self.id()));
      return ++visits;
    }
  }

  @ApplicationScoped
  public static class Projection {
    private record Row(long number, boolean open) {}

    @Inject
    Bank bank;

    void open(@Observes @Durable Visited visited, EventDelivery delivery) {
      write(delivery, true);
    }

    void close(@Observes @Durable EntityEnded ended, EventDelivery delivery) {
      // If the last state is lost, this throws, and the row stays open.
      var _ = bank.entities(Session.class).lastState(ended, Visits.class);
      write(delivery, false);
    }

    private void write(EventDelivery delivery, boolean open) {
      rows(bank)
          .merge(
              delivery.child(),
              new Row(delivery.number(), open),
              BinaryOperator.maxBy(Comparator.comparingLong(Row::number)));
    }

    private static Map<String, Row> rows(Bank bank) {
      return bank.external(Table.class, Table::new).rows;
    }

    private static final class Table {
      final Map<String, Row> rows = new ConcurrentHashMap<>();
    }
  }

  @Override
  public List<Class<?>> beans() {
    return List.of(Session.class, Projection.class);
  }

  @Override
  public void operate(Client client) {
    String id = "t" + client.random().nextInt(30);
    client.ask(
        "visits session/" + id, bank -> bank.entities(Session.class).get(id).visit());
  }

  @Override
  public void audit(Audit audit) {
    Entities<Session> sessions = audit.bank().entities(Session.class);
    patiently("the expiry of all sessions").untilAsserted(() -> {
      assertThat(sessions.ids()).isEmpty();
      assertThat(sessions.count()).isZero();
      assertThat(sessions.query().ids()).isEmpty();
      assertThat(Projection.rows(audit.bank()).entrySet())
          .as("the projection")
          .filteredOn(row -> row.getValue().open())
          .isEmpty();
    });
  }
}
