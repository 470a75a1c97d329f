package io.supervised.cdi.broadcast;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.supervised.ChildContext;
import io.supervised.Entities;
import io.supervised.Keep;
import io.supervised.ReadOnly;
import io.supervised.SupervisedEntity;
import io.supervised.cdi.Application;
import io.supervised.engine.testing.TestPorts;
import io.supervised.event.Durable;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An observer that outlives the activation of its entity is not overtaken by the events of the next one. */
@Tag("proves:durable-events")
class SlowObserverTest {

  private static final Map<String, Row> ROWS = new ConcurrentHashMap<>();
  private static Application application;

  record Changed(String order, String status) {}

  /** The first write of a row waits until it is released. */
  private static final class Row {
    final CompletableFuture<Boolean> begun = new CompletableFuture<>();
    final CompletableFuture<Boolean> released = new CompletableFuture<>();
    final List<String> writes = new CopyOnWriteArrayList<>();
  }

  @SupervisedEntity
  static class Order {
    @Inject
    ChildContext self;

    @Inject
    Entities<Order> orders;

    @Inject
    @Durable
    Event<Changed> changed;

    @Keep
    private String status = "";

    void set(String next) {
      status = next;
      changed.fire(new Changed(self.id(), next));
    }

    void crash() {
      throw new AssertionError("crashed");
    }

    void close() {
      orders.delete(self.id());
    }

    @ReadOnly
    String status() {
      return status;
    }
  }

  @ApplicationScoped
  static class SearchIndex {
    @Inject
    Entities<Order> orders;

    void on(@Observes @Durable Changed event) {
      Row row = row(event.order());
      if (row.begun.complete(true)) {
        row.released.join();
        assertThat(orders.get(event.order()).status()).isEqualTo("shipped");
      }
      row.writes.add(event.status());
    }
  }

  private static Row row(String order) {
    return ROWS.computeIfAbsent(order, any -> new Row());
  }

  @BeforeAll
  static void start() {
    application = Application.start(TestPorts.draw(), Map.of(), Order.class, SearchIndex.class);
  }

  @AfterAll
  static void stop() {
    application.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"restarted", "crashed", "deleted", "closed"})
  void the_newest_event_is_observed_last(String id) throws Exception {
    Entities<Order> orders = application.supervisor().entities(Order.class);
    Row row = row(id);
    orders.get(id).set("placed");
    row.begun.get(SOON.toSeconds(), SECONDS);

    switch (id) {
      case "restarted" -> application.supervisor().restartChild("order/" + id);
      case "crashed" -> assertThatThrownBy(orders.get(id)::crash).hasMessageContaining("crashed");
      case "deleted" -> orders.delete(id);
      default -> orders.get(id).close();
    }
    orders.get(id).set("shipped");
    awaitEventOfAnotherEntity(id + " control");
    assertThat(row.writes).isEmpty();
    row.released.complete(true);

    await().atMost(SOON).until(() -> row.writes.contains("shipped"));
    // The next activation repeats the event only if it was not waiting for the observer yet.
    assertThat(row.writes)
        .isIn(List.of("placed", "shipped"), List.of("placed", "placed", "shipped"));
  }

  /** Such an event is not held back, and takes as long as one that would overtake. */
  private static void awaitEventOfAnotherEntity(String id) {
    row(id).begun.complete(true);
    application.supervisor().entities(Order.class).get(id).set("placed");
    await().atMost(SOON).until(() -> !row(id).writes.isEmpty());
  }
}
