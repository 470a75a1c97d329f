package io.supervised.tck.quarkus;

import jakarta.enterprise.event.Event;
import io.supervised.event.EventDelivery;
import io.supervised.event.Durable;
import io.supervised.DeliveryPolicy;
import io.supervised.SupervisedEntity;
import io.supervised.ReadOnly;
import io.supervised.Keep;
import io.supervised.Entities;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quarkus.test.junit.QuarkusTest;
import io.supervised.ChildSpec;
import io.supervised.Supervised;
import io.supervised.Supervisor;
import io.supervised.event.ChildEvent;
import io.supervised.event.ChildStarted;
import io.supervised.event.ClusterWide;
import jakarta.annotation.Priority;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.ObservesAsync;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

@QuarkusTest
class ObserversTest {

  @Supervised(autoStart = false)
  public static class Subject {}

  @Singleton
  public static class Watch {
    final List<String> local = new CopyOnWriteArrayList<>();
    final List<String> async = new CopyOnWriteArrayList<>();
    final List<String> anywhere = new CopyOnWriteArrayList<>();

    void failing(@Observes @Priority(1) @ChildStarted ChildEvent event) {
      if (event.name().equals("first")) {
        throw new IllegalStateException("expected by the test");
      }
    }

    void local(@Observes @ChildStarted ChildEvent event) {
      local.add(event.name());
    }

    void async(@ObservesAsync @ChildStarted ChildEvent event) {
      async.add(event.name());
    }

    void anywhere(@Observes @ClusterWide @ChildStarted ChildEvent event) {
      anywhere.add(event.name());
    }
  }

  @Supervised(autoStart = false)
  public static class Register {
    private final List<String> started = new ArrayList<>();

    private void add(@Observes @ChildStarted ChildEvent event) {
      started.add(event.name());
    }

    public List<String> started() {
      return started;
    }
  }

  public record Booked(int number) {}

  @SupervisedEntity
  @DeliveryPolicy(backoff = "10ms")
  public static class Journal {
    @Inject
    @Durable
    Event<Booked> booked;

    @Keep
    int bookings;

    public void book() {
      booked.fire(new Booked(++bookings));
    }

    @ReadOnly
    public int bookings() {
      return bookings;
    }
  }

  @Singleton
  public static class Auditor {
    final List<String> attempts = new CopyOnWriteArrayList<>();

    void audit(@Observes @Durable Booked event, EventDelivery delivery) {
      attempts.add(event.number() + " " + delivery.id());
      if (attempts.size() == 1) {
        throw new IllegalStateException("expected by the test");
      }
    }
  }

  @Inject
  Entities<Journal> journals;

  @Inject
  Auditor auditor;

  @Inject
  Supervisor supervisor;

  @Inject
  Watch watch;

  @Test
  void each_observer_and_each_child_is_notified_once_although_one_observer_throws() {
    Register one =
        supervisor.startChild(ChildSpec.of(Register.class).named("one").build()).proxy();
    Register other = supervisor
        .startChild(ChildSpec.of(Register.class).named("other").build())
        .proxy();
    for (String name : List.of("first", "second")) {
      supervisor.startChild(ChildSpec.of(Subject.class).named(name).build());
      await()
          .atMost(Duration.ofMinutes(1))
          .untilAsserted(() -> assertThat(
                  List.of(watch.local, watch.async, watch.anywhere, one.started(), other.started()))
              .allSatisfy(names -> assertThat(names).contains(name).containsOnlyOnce("first")));
    }
  }

  @Test
  void a_durable_event_is_repeated_with_its_id_while_a_caller_awaits_the_change() {
    var booked = journals.child(1).await(Journal::bookings, count -> count == 1, Duration.ofMinutes(1));
    journals.get(1).book();

    assertThat(booked).succeedsWithin(Duration.ofMinutes(1)).isEqualTo(1);
    await().atMost(Duration.ofMinutes(1)).until(() -> auditor.attempts.size() == 2);
    assertThat(auditor.attempts.get(1)).startsWith("1 ").isEqualTo(auditor.attempts.get(0));
  }
}
