package io.supervised.cdi;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.ClusterNode;
import io.supervised.Supervised;
import io.supervised.Supervisor;
import io.supervised.engine.node.event.SupervisorEvent;
import io.supervised.engine.testing.TestPorts;
import io.supervised.event.ChildEvent;
import io.supervised.event.ChildStarted;
import io.supervised.event.ChildStopped;
import io.supervised.event.ClusterWide;
import io.supervised.event.NodeDown;
import io.supervised.event.NodeUp;
import io.supervised.event.StateDiscarded;
import io.supervised.event.StateEvent;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.ObservesAsync;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.enterprise.inject.spi.EventMetadata;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Several observers of one event. */
@Tag("proves:observers")
@Tag("slow")
class ObserversTest {

  private static final int PORT = TestPorts.draw();

  @Test
  void one_that_fails_keeps_no_other_from_hearing() {
    LogBook log = new LogBook();
    try (Application one = Application.start(
        PORT, Map.of("supervised.node.name", "one"), Listeners.class, Lamp.class)) {
      List<String> heard = one.get(Listeners.class).heard();
      await()
          .atMost(SOON)
          .untilAsserted(() -> assertThat(heard)
              .contains("one is up", "async one is up", "lamp is lit", "lamp is lit somewhere"));
      assertThat(heard).containsSubsequence("first of one", "one is up", "any of one");
      assertThat(log.lines())
          .filteredOn(line -> line.contains("SUPV00107"))
          .anyMatch(line -> line.contains("Listeners") && line.contains("one"));
      one.supervisor().terminateChild("lamp");
      await().atMost(SOON).untilAsserted(() -> assertThat(heard).contains("lamp true"));
      await()
          .atMost(SOON)
          .untilAsserted(() -> assertThat(log.lines())
              .anyMatch(line -> line.contains("SUPV00107") && line.contains("Listeners.alone")));
      await()
          .atMost(SOON)
          .untilAsserted(
              () -> assertThat(log.lines()).anyMatch(line -> line.contains("SUPV00105")));
    } finally {
      log.close();
    }
  }

  @Test
  void a_child_hears_of_nodes_in_its_turn_wherever_it_runs() {
    try (Application one =
        Application.start(PORT, Map.of("supervised.node.name", "one"), Register.class)) {
      Register register = one.get(Register.class);
      try (Application two =
          Application.start(PORT, Map.of("supervised.node.name", "two"), Register.class)) {
        await().atMost(SOON).until(() -> two.get(Register.class).present().contains("two"));
      }
      await().atMost(SOON).until(() -> register.present().equals(Set.of("one")));
    }
  }

  /** Knows the members. */
  @Supervised
  static class Register {
    @Inject
    Supervisor supervisor;

    private final Set<String> present = new TreeSet<>();

    @PostConstruct
    void begin() {
      supervisor.nodes().forEach(this::up);
    }

    void up(@Observes @NodeUp ClusterNode node) {
      present.add(node.name());
    }

    void down(@Observes @NodeDown ClusterNode node) {
      present.remove(node.name());
    }

    Set<String> present() {
      return present;
    }
  }

  @Test
  void the_application_hears_of_a_state_that_is_discarded() {
    try (Application one = Application.start(
        PORT, Map.of("supervised.node.name", "one"), Listeners.class, Lamp.class)) {
      new EventPublisher(
              one.get(BeanManager.class), new ContainerAdapter() {}, Runnable::run, Runnable::run)
          .onEvent(new SupervisorEvent.StateDiscarded(
              new StateEvent("lamp", "lamp", Map.of("uses", 7), 0)));
      assertThat(one.get(Listeners.class).heard()).contains("lamp had {uses=7}");
    }
  }

  @ApplicationScoped
  static class Listeners {
    private final List<String> heard = new CopyOnWriteArrayList<>();

    List<String> heard() {
      return heard;
    }

    void first(@Observes @NodeUp @Priority(1) ClusterNode node) {
      heard.add("first of " + node.name());
      throw new IllegalStateException("not me");
    }

    void second(@Observes @NodeUp @Priority(2) ClusterNode node) {
      heard.add("second of " + node.name());
      throw new AssertionError("nor me");
    }

    void older(@Observes @StateDiscarded StateEvent event) {
      heard.add(event.name() + " had " + event.state());
    }

    void up(@Observes @NodeUp @Priority(3) ClusterNode node, EventMetadata told) {
      assertThat(told.getQualifiers()).contains(NodeUp.Literal.INSTANCE);
      heard.add(node.name() + " is up");
    }

    void any(@Observes @Any @Priority(4) ClusterNode node) {
      heard.add("any of " + node.name());
    }

    void alone(@Observes @ChildStopped ChildEvent event, EventMetadata told) {
      heard.add(event.name() + " " + told.getQualifiers().contains(ChildStopped.Literal.INSTANCE));
      throw new IllegalStateException("not alone either");
    }

    void failing(@ObservesAsync @NodeUp @Priority(1) ClusterNode node) {
      throw new IllegalStateException("not me either");
    }

    void later(@ObservesAsync @NodeUp @Priority(2) ClusterNode node) {
      heard.add("async " + node.name() + " is up");
    }

    void failing(@Observes @ChildStarted @Priority(1) ChildEvent event) {
      throw new IllegalStateException("not this one");
    }

    void started(@Observes @ChildStarted @Priority(2) ChildEvent event) {
      heard.add(event.name() + " is lit");
    }

    void failingAnywhere(@Observes @ClusterWide @ChildStarted @Priority(1) ChildEvent event) {
      throw new AssertionError("nor this one");
    }

    void anywhere(
        @Observes @ClusterWide @ChildStarted @Priority(2) ChildEvent event, EventMetadata told) {
      assertThat(told.getQualifiers()).contains(ClusterWide.Literal.INSTANCE);
      heard.add(event.name() + " is lit somewhere");
    }
  }

  @Supervised
  static class Lamp {}
}
