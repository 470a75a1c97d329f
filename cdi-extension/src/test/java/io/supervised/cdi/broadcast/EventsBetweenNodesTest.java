package io.supervised.cdi.broadcast;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.supervised.ChildSpec;
import io.supervised.Keep;
import io.supervised.OutcomeUnknownException;
import io.supervised.Supervised;
import io.supervised.cdi.Application;
import io.supervised.cdi.LogBook;
import io.supervised.engine.FaultInjection;
import io.supervised.engine.call.broadcast.Broadcaster.Counts;
import io.supervised.engine.child.commit.HeldEvents;
import io.supervised.engine.testing.TestPorts;
import io.supervised.event.ClusterWide;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Cluster-wide events between nodes that join, leave, differ or fall behind. */
@Tag("nodes")
@Tag("proves:cluster-events")
@Tag("proves:events-after-commit")
class EventsBetweenNodesTest {

  private static final int PORT = TestPorts.draw();

  private final List<Application> nodes = new ArrayList<>();
  private final Map<String, String> settings = new HashMap<>();

  @AfterEach
  void stop() {
    nodes.forEach(Application::close);
  }

  private Application start(String name, Class<?>... beans) {
    settings.put("supervised.node.name", name);
    Application node = Application.start(PORT, settings, beans);
    nodes.add(node);
    await()
        .atMost(SOON)
        .until(() ->
            nodes.stream().allMatch(each -> each.supervisor().nodes().size() == nodes.size()));
    return node;
  }

  private static List<Integer> range(int from, int to) {
    return IntStream.range(from, to).boxed().toList();
  }

  private static void awaitSeen(Application node, List<Integer> numbers) {
    await()
        .atMost(SOON)
        .pollInterval(Duration.ofMillis(5))
        .untilAsserted(() -> assertThat(node.get(Listener.class).seen()).isEqualTo(numbers));
  }

  private static Counts counts(Application node) {
    return node.supervisor().eventCounts().orElseThrow();
  }

  private static Map<String, Long> problems(Application node) {
    return node.supervisor().problems().affectedByKind();
  }

  @Test
  void members_with_an_observer_receive_all_events_in_order_over_tls_until_the_sender_leaves() {
    settings.put("supervised.transport.secret", "0123456789abcdef0123456789abcdef");
    Application observing = start("a", Listener.class);
    Application sending = start("b", Source.class, Subtypes.class);
    Source source = sending.get(Source.class);
    range(0, 5_000).forEach(number -> source.fire(number, 0));
    awaitSeen(observing, range(0, 5_000));

    Application late = start("c", Listener.class, Source.class);
    sending.get(Subtypes.class).fire();
    range(5_000, 10_000).forEach(number -> source.fire(number, 0));
    awaitSeen(late, range(5_000, 10_000));
    assertThat(problems(late)).containsKey("events-unreadable");
    assertThat(counts(late)).isEqualTo(new Counts(0, 5_000, 1));

    late.get(Source.class).fire(10_000, 0);
    awaitSeen(observing, range(0, 10_001));
    awaitSeen(late, range(5_000, 10_001));
    assertThat(counts(sending)).isEqualTo(new Counts(10_001, 0, 0));

    range(10_001, 12_000).forEach(number -> source.fire(number, 0));
    nodes.remove(sending);
    sending.close();
    awaitSeen(observing, range(0, 12_000));
  }

  @Test
  void a_blocked_observer_loses_the_events_beyond_its_queue_and_delays_nothing_else() {
    Application sending = start("a", Source.class);
    Application observing = start("b", Listener.class, Blocked.class);
    Source source = sending.get(Source.class);
    int total = HeldEvents.MAX_EVENTS + 20_000;

    try (LogBook log = new LogBook("io.supervised")) {
      for (int from = 0; from < total; from += 20_000) {
        range(from, from + 20_000).forEach(number -> source.fire(number, 0));
        awaitSeen(observing, range(0, from + 20_000));
      }
      assertThat(log.lines()).filteredOn(line -> line.contains("SUPV06700")).isNotEmpty();
    }

    long dropped = counts(observing).dropped();
    assertThat(dropped).isBetween(1L, 20_000L);
    assertThat(problems(observing)).containsEntry("events-dropped", dropped);
    observing.get(Blocked.class).release();
    await().atMost(SOON).until(() -> counts(observing).delivered() == 2L * total - dropped);
    assertThat(observing.get(Blocked.class).seen()).isSorted().doesNotHaveDuplicates();
  }

  @Test
  void a_silent_node_delays_neither_the_sender_nor_other_nodes() {
    settings.put("supervised.lease.duration", "PT1M");
    Application sending = start("a", Source.class);
    Application observing = start("b", Listener.class);
    Application silent = start("c", Listener.class);
    FaultInjection.pause(silent.supervisor());

    for (int number = 0; number < 45; number++) {
      sending.get(Source.class).fire(number, 1 << 20);
      awaitSeen(observing, range(0, number + 1));
    }

    assertThat(counts(sending).dropped()).isPositive();
    assertThat(silent.get(Listener.class).seen()).isEmpty();
    nodes.forEach(node -> FaultInjection.crash(node.supervisor()));
  }

  @Test
  void the_event_of_a_call_whose_write_fails_never_leaves() {
    start("a", Listener.class, Counter.class);
    start("b", Listener.class, Counter.class);
    Application isolated = start("c", Listener.class, Source.class, Counter.class);
    Counter counter = isolated
        .supervisor()
        .startChild(ChildSpec.of(Counter.class).named("counter").onlyOn("c").build())
        .proxy();
    counter.next();
    nodes.forEach(node -> awaitSeen(node, List.of(1)));

    Counter.beforeCommit = () -> FaultInjection.cutOff(isolated.supervisor());
    assertThatThrownBy(counter::next).isInstanceOf(OutcomeUnknownException.class);
    isolated.get(Source.class).fire(-1, 0);

    awaitSeen(isolated, List.of(1, -1));
    nodes.forEach(node -> FaultInjection.crash(node.supervisor()));
  }

  interface Numbered {
    int number();
  }

  @SuppressWarnings("ArrayRecordComponent") // events are never compared
  record Tick(int number, byte[] ballast) implements Numbered {}

  record Unknown(int number) implements Numbered {}

  @ApplicationScoped
  static class Source {

    @Inject
    @ClusterWide
    Event<Tick> ticks;

    void fire(int number, int bytes) {
      ticks.fire(new Tick(number, new byte[bytes]));
    }
  }

  /** Fires a class that the other nodes do not allow. */
  @ApplicationScoped
  static class Subtypes {

    @Inject
    @ClusterWide
    Event<Unknown> events;

    void fire() {
      events.fire(new Unknown(-1));
    }
  }

  abstract static class Recorder {

    final List<Integer> seen = Collections.synchronizedList(new ArrayList<>());

    List<Integer> seen() {
      return new ArrayList<>(seen);
    }
  }

  @ApplicationScoped
  static class Listener extends Recorder {

    @Inject
    @ClusterWide
    Event<Tick> allowed;

    void observe(@Observes @ClusterWide Numbered event) {
      seen.add(event.number());
    }
  }

  @ApplicationScoped
  static class Blocked extends Recorder {

    private final CountDownLatch gate = new CountDownLatch(1);

    void release() {
      gate.countDown();
    }

    void observe(@Observes @ClusterWide Tick tick) throws InterruptedException {
      gate.await();
      seen.add(tick.number());
    }
  }

  @Supervised(autoStart = false)
  static class Counter {

    static volatile Runnable beforeCommit = () -> {};

    @Inject
    @ClusterWide
    Event<Tick> ticks;

    @Keep
    private int count;

    public void next() {
      ticks.fire(new Tick(++count, new byte[0]));
      beforeCommit.run();
    }
  }
}
