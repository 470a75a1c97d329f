package io.supervised.benchmarks.sweep;

import static io.supervised.benchmarks.sweep.Scenario.await;
import static io.supervised.benchmarks.sweep.Scenario.below;
import static io.supervised.benchmarks.sweep.Scenario.forEach;

import io.supervised.Child;
import io.supervised.ChildContext;
import io.supervised.Entities;
import io.supervised.Every;
import io.supervised.Keep;
import io.supervised.ReadOnly;
import io.supervised.Receive;
import io.supervised.SupervisedEntity;
import io.supervised.benchmarks.sweep.Scenario.Probe;
import io.supervised.event.ClusterWide;
import io.supervised.event.Durable;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Timers, reminders, messages, events and watches. */
final class DeliveryScenarios {

  private static final int BURST = 100;

  /** Counts the deliveries on all nodes. */
  private static final Semaphore DELIVERED = new Semaphore(0);

  static final List<Scenario> ALL = List.of(
      new Scenario("timers", "timers", 300, List.of(Meter.class), DeliveryScenarios::timers),
      new Scenario(
          "reminders",
          "reminders of an entity",
          500,
          List.of(Desk.class),
          DeliveryScenarios::reminders),
      new Scenario(
          "outbox", "messages of a call", 100, List.of(Desk.class), DeliveryScenarios::outbox),
      new Scenario(
          "senders",
          "senders",
          300,
          List.of(Desk.class, Journal.class),
          DeliveryScenarios::senders),
      new Scenario(
          "watchers",
          "watches of an entity",
          100,
          List.of(Desk.class),
          DeliveryScenarios::watchers),
      new Scenario(
          "watched", "watched entities", 500, List.of(Desk.class), DeliveryScenarios::watched));

  record Note() {}

  record Filed() {}

  record Announced() {}

  @SupervisedEntity
  public static class Meter {
    @Keep
    long readings;

    public void install() {
      readings++;
    }

    @Every("1s")
    void read() {
      readings++;
      DELIVERED.release();
    }
  }

  @SupervisedEntity
  public static class Desk {
    @Inject
    ChildContext self;

    @Inject
    Entities<Desk> desks;

    @Inject
    @Durable
    Event<Filed> filed;

    @Inject
    @ClusterWide
    Event<Announced> announced;

    @Keep
    long changes;

    public void remind(int from, int to, Duration delay) {
      IntStream.range(from, to).forEach(number -> self.remind("note-" + number, delay, new Note()));
    }

    public void send(int messages, int receivers) {
      IntStream.range(0, messages)
          .forEach(number ->
              self.sendReliably(desks.child("receiver-" + number % receivers), new Note()));
    }

    public void file() {
      filed.fire(new Filed());
    }

    public void announce() {
      announced.fire(new Announced());
    }

    public long change() {
      return ++changes;
    }

    @ReadOnly
    public long changes() {
      return changes;
    }

    @Receive
    void receive(Note note) {
      changes++;
      DELIVERED.release();
    }
  }

  @ApplicationScoped
  public static class Journal {
    void record(@Observes @Durable Filed event) {
      DELIVERED.release();
    }

    void count(@Observes @ClusterWide Announced event) {
      DELIVERED.release();
    }
  }

  private DeliveryScenarios() {}

  /** One thread causes deliveries, each of which is an operation. */
  private static Probe deliveries(String name, int count, Scenario.Action cause) {
    return new Probe(name, 1, thread -> {
      DELIVERED.drainPermits();
      cause.run(thread);
      await(DELIVERED, count);
      return count;
    });
  }

  private static List<Probe> timers(Nodes nodes, int from, int to) throws Exception {
    forEach(from, to, number -> nodes.entities(Meter.class).get(number).install());
    return List.of(deliveries("A run of a timer", to, _ -> {}));
  }

  private static List<Probe> reminders(Nodes nodes, int from, int to) {
    Desk desk = nodes.entities(Desk.class).get(0);
    desk.remind(from, to, Duration.ofDays(1));
    return List.of(deliveries("A reminder", 1, _ -> desk.remind(-1, 0, Duration.ZERO)));
  }

  private static List<Probe> outbox(Nodes nodes, int from, int to) {
    return List.of(deliveries(
        "A reliable message", to, _ -> nodes.entities(Desk.class).get(0).send(to, 10)));
  }

  private static List<Probe> senders(Nodes nodes, int from, int to) throws Exception {
    Entities<Desk> desks = nodes.entities(Desk.class);
    DELIVERED.drainPermits();
    forEach(from, to, number -> desks.get(number).send(1, 1));
    await(DELIVERED, to - from);
    return List.of(
        deliveries(
            "A reliable message to one receiver",
            BURST,
            _ -> burst(to, desk -> desks.get(desk).send(1, 1))),
        deliveries(
            "A durable event", BURST, _ -> burst(to, desk -> desks.get(desk).file())),
        deliveries(
            "A cluster-wide event, for each node",
            BURST * nodes.size(),
            _ -> burst(to, desk -> desks.get(desk).announce())));
  }

  private static void burst(int desks, IntConsumer action) throws Exception {
    Scenario.onThreads(
        4, _ -> IntStream.range(0, BURST / 4).forEach(_ -> action.accept(below(desks))));
  }

  private static List<Probe> watchers(Nodes nodes, int from, int to) throws Exception {
    Entities<Desk> desks = nodes.entities(Desk.class);
    watch(from, to, _ -> desks.child(0));
    return List.of(deliveries("A change, for each watch", to, _ -> desks.get(0).change()));
  }

  private static List<Probe> watched(Nodes nodes, int from, int to) throws Exception {
    Entities<Desk> desks = nodes.entities(Desk.class);
    watch(from, to, desks::child);
    return List.of(
        deliveries("A change of a watched entity", 1, _ -> desks.get(below(to)).change()));
  }

  /** Returns when each watch has its first value. */
  private static void watch(int from, int to, IntFunction<Child<Desk>> desks) throws Exception {
    forEach(from, to, number -> desks.apply(number).call(Desk::changes));
    DELIVERED.drainPermits();
    for (int number = from; number < to; number++) {
      var _ = desks
          .apply(number)
          .await(
              Desk::changes,
              _ -> {
                DELIVERED.release();
                return false;
              },
              Duration.ofDays(1));
    }
    await(DELIVERED, to - from);
  }
}
