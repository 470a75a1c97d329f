package io.supervised.cdi;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.atIndex;
import static org.awaitility.Awaitility.await;

import io.supervised.NotExecutedException;
import io.supervised.Supervised;
import io.supervised.engine.testing.TestPorts;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.Shutdown;
import jakarta.enterprise.event.Startup;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** An application that prepares what its children need, and puts it away afterwards. */
class StartupTest {

  private static final int PORT = TestPorts.draw();

  @Test
  void children_run_after_the_methods_for_startup_and_end_before_those_for_shutdown() {
    Application application =
        Application.start(PORT, Map.of(), Log.class, Schema.class, Reader.class);
    List<String> log = application.get(Log.class).entries();
    await().atMost(SOON).untilAsserted(() -> assertThat(log).contains("reader starts"));
    application.close();
    assertThat(log)
        .containsExactly("schema is ready", "reader starts", "reader ends", "schema is dropped");
  }

  @Test
  void a_call_in_a_method_for_startup_finds_its_child_and_one_before_hears_from_when_on_it_works() {
    try (Application application =
        Application.start(PORT, Map.of(), Log.class, Caller.class, Reader.class)) {
      assertThat(application.get(Log.class).entries())
          .hasSize(3)
          .satisfies(
              refused -> assertThat(refused)
                  .startsWith("SUPV00027")
                  .contains("@Observes Startup", "@Startup session bean"),
              atIndex(0))
          .endsWith("reader starts", "read");
    }
  }

  @ApplicationScoped
  static class Log {
    private final List<String> entries = new CopyOnWriteArrayList<>();

    List<String> entries() {
      return entries;
    }

    void add(String entry) {
      entries.add(entry);
    }
  }

  @ApplicationScoped
  static class Schema {
    @Inject
    Log log;

    void create(@Observes Startup event) {
      log.add("schema is ready");
    }

    void drop(@Observes Shutdown event) {
      log.add("schema is dropped");
    }
  }

  @ApplicationScoped
  static class Caller {
    @Inject
    Log log;

    @Inject
    Reader reader;

    void tooEarly(@Observes @Initialized(ApplicationScoped.class) Object event) {
      try {
        reader.read();
      } catch (NotExecutedException refused) {
        log.add(String.valueOf(refused.getMessage()));
      }
    }

    void inTime(@Observes Startup event) {
      log.add(reader.read());
    }
  }

  @Supervised
  static class Reader {
    @Inject
    Log log;

    @PostConstruct
    void start() {
      log.add("reader starts");
    }

    @PreDestroy
    void end() {
      log.add("reader ends");
    }

    String read() {
      return "read";
    }
  }
}
