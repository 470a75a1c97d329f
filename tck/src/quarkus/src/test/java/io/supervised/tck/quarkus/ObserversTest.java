package io.supervised.tck.quarkus;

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
}
