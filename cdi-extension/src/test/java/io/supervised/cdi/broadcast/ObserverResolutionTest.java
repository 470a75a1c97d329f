package io.supervised.cdi.broadcast;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static java.lang.annotation.RetentionPolicy.RUNTIME;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.supervised.SerializationException;
import io.supervised.Supervised;
import io.supervised.cdi.Application;
import io.supervised.cdi.LogBook;
import io.supervised.engine.testing.TestPorts;
import io.supervised.event.ClusterWide;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.RequestScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.ObservesAsync;
import jakarta.enterprise.event.TransactionPhase;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.enterprise.inject.spi.EventMetadata;
import jakarta.enterprise.util.AnnotationLiteral;
import jakarta.enterprise.util.Nonbinding;
import jakarta.enterprise.util.TypeLiteral;
import jakarta.inject.Inject;
import jakarta.inject.Qualifier;
import java.lang.annotation.Retention;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Which observers receive a cluster-wide event, what surrounds them, and which ones are refused. */
@Tag("proves:cluster-events")
class ObserverResolutionTest {

  private static final List<String> SEEN = new CopyOnWriteArrayList<>();
  private static Application application;
  private static Event<Object> events;

  @BeforeAll
  static void start() {
    application = Application.start(TestPorts.draw(), Map.of(), Observers.class, Request.class);
    events = application.get(BeanManager.class).getEvent().select(ClusterWide.Literal.INSTANCE);
  }

  @BeforeEach
  void forget() {
    SEEN.clear();
  }

  @AfterAll
  static void stop() {
    application.close();
  }

  private static List<String> seen() {
    events.fire(Marker.END);
    await().atMost(SOON).pollInterval(Duration.ofMillis(2)).until(() -> SEEN.remove("END"));
    return List.copyOf(SEEN);
  }

  @Test
  void observers_of_supertypes_are_notified_in_the_order_of_their_priorities() {
    events.fire(new Paid("1"));
    events.fire(new Shipped("2"));

    assertThat(seen()).containsExactly("paid 1", "change 1", "change 2");
  }

  @Test
  void qualifiers_and_their_binding_members_select_observers() {
    events.select(new RoomLiteral("a b", "other")).fire(new Shipped("1"));
    events.select(new RoomLiteral("c", "")).fire(new Shipped("2"));

    assertThat(seen()).containsExactly("change 1", "room 1", "change 2");
  }

  @Test
  void type_arguments_select_observers() {
    events.select(new TypeLiteral<List<Paid>>() {}).fire(new ArrayList<>(List.of(new Paid("1"))));
    events.select(new TypeLiteral<List<String>>() {}).fire(new ArrayList<>(List.of("a", "b")));

    assertThat(seen()).containsExactly("payments 1", "list 1", "list 2");
  }

  @Test
  void an_observer_without_the_qualifier_is_local_and_notified_once_by_the_container() {
    events.fire(new Local());
    assertThat(SEEN).startsWith("local on " + Thread.currentThread().getName());

    assertThat(seen()).hasSize(1);
  }

  @Test
  void an_event_without_the_qualifier_reaches_no_cluster_wide_observer() {
    application.get(BeanManager.class).getEvent().fire(new Paid("1"));

    assertThat(seen()).isEmpty();
  }

  @Test
  void an_observer_receives_the_event_as_it_was_when_it_was_fired() {
    Basket basket = new Basket();
    basket.items.add("first");

    events.fire(basket);
    basket.items.add("second");

    assertThat(seen()).containsExactly("basket [first]");
  }

  @Test
  void an_observer_may_throw_or_fire_again() {
    try (LogBook log = new LogBook()) {
      events.fire(new Countdown(2));

      await().atMost(SOON).until(() -> SEEN.contains("countdown 0"));
      assertThat(seen()).containsExactly("countdown 2", "countdown 1", "countdown 0");
      assertThat(log.lines()).filteredOn(line -> line.contains("SUPV00107")).hasSize(3);
    }
  }

  @Test
  void each_notification_has_its_own_request_context_and_the_loader_of_the_application() {
    events.fire(new Probe());
    events.fire(new Probe());

    assertThat(seen()).containsExactly("1 URLClassLoader", "1 URLClassLoader");
  }

  @Test
  void a_class_that_no_observed_type_reaches_is_refused() {
    assertThatThrownBy(() -> events.fire(new Unlisted()))
        .isInstanceOf(SerializationException.class)
        .hasMessageContaining("SUPV00335");
  }

  @Test
  void fire_async_fails_and_sends_nothing() {
    try (LogBook log = new LogBook()) {
      assertThat(events.fireAsync(new Paid("1"))).failsWithin(SOON);

      assertThat(log.lines()).anyMatch(line -> line.contains("SUPV06714"));
      assertThat(seen()).isEmpty();
    }
  }

  @Test
  void observers_that_cannot_work_fail_the_deployment() {
    assertThatThrownBy(
            () -> Application.start(TestPorts.draw(), Map.of(), Refused.class, Child.class))
        .hasMessageContainingAll(
            "SUPV06710", "SUPV06711", "SUPV06712", "SUPV06713", Child.class.getName());
  }

  sealed interface Change {
    String id();
  }

  record Paid(String id) implements Change {}

  record Shipped(String id) implements Change {}

  record Countdown(int left) {}

  record Probe() {}

  record Local() {}

  record Unlisted() {}

  enum Marker {
    END
  }

  static class Basket {
    final List<String> items = new ArrayList<>();
  }

  @Qualifier
  @Retention(RUNTIME)
  @interface Room {
    String value();

    @Nonbinding
    String comment() default "";
  }

  static final class RoomLiteral extends AnnotationLiteral<Room> implements Room {

    private static final long serialVersionUID = 1L;
    private final String value;
    private final String comment;

    RoomLiteral(String value, String comment) {
      this.value = value;
      this.comment = comment;
    }

    @Override
    public String value() {
      return value;
    }

    @Override
    public String comment() {
      return comment;
    }
  }

  @RequestScoped
  static class Request {
    private int uses;

    int use() {
      return ++uses;
    }
  }

  @ApplicationScoped
  static class Observers {

    @Inject
    @ClusterWide
    Event<Countdown> countdowns;

    @Inject
    @ClusterWide
    Event<Local> unobserved;

    void end(@Observes @ClusterWide Marker marker) {
      SEEN.add(marker.name());
    }

    void paid(@Observes @Priority(1) @ClusterWide Paid paid) {
      SEEN.add("paid " + paid.id());
    }

    void change(@Observes @Priority(2) @ClusterWide Change change) {
      SEEN.add("change " + change.id());
    }

    void room(@Observes @Priority(3) @ClusterWide @Room("a b") Change change) {
      SEEN.add("room " + change.id());
    }

    void payments(@Observes @Priority(1) @ClusterWide Collection<Paid> payments) {
      SEEN.add("payments " + payments.size());
    }

    void list(@Observes @Priority(2) @ClusterWide List<?> list) {
      SEEN.add("list " + list.size());
    }

    void local(@Observes Local local) {
      SEEN.add("local on " + Thread.currentThread().getName());
    }

    void basket(@Observes @ClusterWide Basket basket) {
      SEEN.add("basket " + basket.items);
    }

    void fail(@Observes @Priority(1) @ClusterWide Countdown countdown) {
      throw new IllegalStateException("failed at " + countdown.left());
    }

    void again(@Observes @Priority(2) @ClusterWide Countdown countdown) {
      SEEN.add("countdown " + countdown.left());
      if (countdown.left() > 0) {
        countdowns.fire(new Countdown(countdown.left() - 1));
      }
    }

    void probe(@Observes @ClusterWide Probe probe, Request request) {
      ClassLoader loader = Thread.currentThread().getContextClassLoader();
      SEEN.add(request.use() + " " + loader.getClass().getSimpleName());
    }
  }

  @ApplicationScoped
  static class Refused {

    void async(@ObservesAsync @ClusterWide Paid paid) {}

    void phase(@Observes(during = TransactionPhase.AFTER_SUCCESS) @ClusterWide Paid paid) {}

    void bounded(@Observes @ClusterWide List<? extends Change> changes) {}

    void metadata(@Observes @ClusterWide Paid paid, EventMetadata metadata) {}
  }

  @Supervised
  static class Child {
    void paid(@Observes @ClusterWide Paid paid) {}
  }
}
