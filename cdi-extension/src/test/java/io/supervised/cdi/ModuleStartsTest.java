package io.supervised.cdi;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.Supervised;
import io.supervised.engine.testing.TestPorts;
import jakarta.annotation.Priority;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.Shutdown;
import jakarta.enterprise.event.Startup;
import jakarta.enterprise.inject.spi.Extension;
import jakarta.enterprise.inject.spi.ObserverMethod;
import jakarta.enterprise.inject.spi.ProcessObserverMethod;
import jakarta.enterprise.inject.spi.ProcessSyntheticObserverMethod;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A server starts the application's module some time after the archive of the library. */
@Tag("nodes")
class ModuleStartsTest {

  private static final int PORT = TestPorts.draw();

  private final LateModule module = new LateModule();

  @Supervised
  static class Greeter {
    String greet() {
      return "hello";
    }
  }

  static class Schema {
    void create(@Observes Startup event) {}
  }

  /** Holds back the events for the synthetic observers of the test's classes, and then passes them without metadata, as WildFly does in an EAR. */
  public static class LateModule implements Extension {
    private final List<Runnable> held = new CopyOnWriteArrayList<>();

    void hold(@Observes ProcessSyntheticObserverMethod<?, ?> event) {
      if (event.getObserverMethod().getBeanClass().getEnclosingClass() == ModuleStartsTest.class) {
        defer(event);
      }
    }

    private <T> void defer(ProcessSyntheticObserverMethod<T, ?> event) {
      ObserverMethod<T> observer = event.getObserverMethod();
      event
          .configureObserverMethod()
          .notifyWith(fired -> held.add(() -> observer.notify(fired.getEvent())));
    }

    void start() {
      held.forEach(Runnable::run);
    }
  }

  /** Wraps the observers of {@code Shutdown} after this library has, as WildFly may in an EAR. */
  public static class ShutdownWrapper implements Extension {
    void wrap(@Observes @Priority(Integer.MAX_VALUE / 2) ProcessObserverMethod<Shutdown, ?> event) {
      ObserverMethod<Shutdown> observer = event.getObserverMethod();
      event.configureObserverMethod().notifyWith(fired -> observer.notify(fired.getEvent()));
    }
  }

  @Singleton
  static class Cleaner {
    final AtomicBoolean cleaned = new AtomicBoolean();

    void clean(@Observes Shutdown event) {
      cleaned.set(true);
    }
  }

  @Test
  void a_shutdown_observer_runs_if_the_server_passes_no_metadata() {
    Cleaner cleaner;
    try (Application application = Application.start(
        PORT, Map.of(), List.of(new ShutdownWrapper()), Greeter.class, Cleaner.class)) {
      cleaner = application.get(Cleaner.class);
    }
    assertThat(cleaner.cleaned).isTrue();
  }

  @Test
  void the_node_joins_when_the_module_has_started() {
    assertJoinsWithModule(Greeter.class);
  }

  @Test
  void it_also_waits_for_the_startup_observers_of_the_module() {
    assertJoinsWithModule(Greeter.class, Schema.class);
  }

  private void assertJoinsWithModule(Class<?>... beans) {
    try (Application application = Application.start(PORT, Map.of(), List.of(module), beans)) {
      assertThat(application.supervisor().hasJoined()).isFalse();
      module.start();
      assertThat(application.supervisor().hasJoined()).isTrue();
    }
  }

  @Test
  void a_call_of_the_starting_module_does_not_wait_for_that_module() {
    try (Application application =
        Application.start(PORT, Map.of(), List.of(module), Greeter.class)) {
      assertThat(application.get(Greeter.class).greet()).isEqualTo("hello");
      module.start();
      assertThat(application.get(Greeter.class).greet()).isEqualTo("hello");
    }
  }
}
