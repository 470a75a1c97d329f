package io.supervised.cdi;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.supervised.Deadline;
import io.supervised.Entities;
import io.supervised.Keep;
import io.supervised.NotExecutedException;
import io.supervised.StartupException;
import io.supervised.Supervised;
import io.supervised.SupervisedEntity;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.testing.TestPorts;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A server sends requests to an application whose node is still starting, or has failed to. */
@Tag("nodes")
class StartingNodeTest {

  private static final int PORT = TestPorts.draw();
  private static Consumer<Requests> beforeStart;

  private FutureTask<Object> call;
  private FutureTask<Object> query;
  private Requests requests;

  @Supervised
  static class Greeter {
    String greet() {
      return "hello";
    }

    @Deadline("20ms")
    void hurry() {}
  }

  @SupervisedEntity
  static class Cart {
    @Keep
    int items;
  }

  static class Requests {
    @Inject
    Greeter greeter;

    @Inject
    Entities<Cart> carts;

    @Inject
    ClusterSupervisor node;

    void deploying(@Observes @Initialized(ApplicationScoped.class) Object event) {
      beforeStart.accept(this);
    }
  }

  private Application start(Map<String, String> settings) {
    return Application.start(PORT, settings, Greeter.class, Cart.class, Requests.class);
  }

  private void sendRequests(Requests early) {
    requests = early;
    call = sent(early.greeter::greet);
    query = sent(early.carts::count);
  }

  private static FutureTask<Object> sent(Callable<Object> request) {
    FutureTask<Object> response = new FutureTask<>(request);
    Thread thread = new Thread(response);
    thread.start();
    await()
        .atMost(SOON)
        .until(() -> response.isDone() || thread.getState() == Thread.State.TIMED_WAITING);
    return response;
  }

  @Test
  void requests_wait_for_the_node_until_their_deadlines() {
    beforeStart = early -> {
      sendRequests(early);
      assertThat(sent(() -> {
            early.greeter.hurry();
            return "in time";
          }))
          .failsWithin(SOON)
          .withThrowableThat()
          .havingCause()
          .isInstanceOf(NotExecutedException.class)
          .withMessageContaining("SUPV07080");
    };
    try (Application application = start(Map.of())) {
      assertThat(call).succeedsWithin(SOON).isEqualTo("hello");
      assertThat(query).succeedsWithin(SOON).isEqualTo(0L);
      assertThat(application.supervisor().startFailure()).isEmpty();
    }
  }

  @Test
  void waiting_and_later_requests_get_the_cause_of_a_failed_start(@TempDir Path directory)
      throws IOException {
    Path noDirectory = Files.createFile(directory.resolve("file"));
    beforeStart = this::sendRequests;
    assertThatThrownBy(() -> start(Map.of("supervised.store.path", noDirectory.toString())))
        .isInstanceOf(StartupException.class);

    Throwable cause = requests.node.startFailure().orElseThrow();
    for (FutureTask<Object> request : List.of(call, query, sent(requests.greeter::greet))) {
      assertThat(request)
          .failsWithin(SOON)
          .withThrowableThat()
          .havingCause()
          .isInstanceOf(NotExecutedException.class)
          .withMessageContaining("SUPV07081")
          .withCause(cause);
    }
    assertThat(HealthTest.readinessOf(requests.node).getData().orElseThrow())
        .containsEntry("start-failure", cause.getMessage().substring(0, "SUPV00000".length()));
  }
}
