package io.supervised.tck.quarkus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quarkus.test.junit.QuarkusTest;
import io.supervised.Supervised;
import io.supervised.Supervisor;
import io.vertx.core.Vertx;
import jakarta.inject.Inject;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

@QuarkusTest
class EventLoopTest {

  @Supervised
  public static class Probe {
    public String thread() {
      return Thread.currentThread().getName();
    }

    public CompletionStage<String> threadLater() {
      return CompletableFuture.completedStage(thread());
    }
  }

  @Inject
  Vertx vertx;

  @Inject
  Probe probe;

  @Inject
  Supervisor supervisor;

  @Test
  void blocking_calls_and_operations_are_refused() {
    assertThatThrownBy(() -> onEventLoop(probe::thread)).hasMessageContaining("SUPV02700");
    assertThatThrownBy(() -> onEventLoop(() -> supervisor.terminateChild("probe")))
        .hasMessageContaining("SUPV02700");
  }

  @Test
  void an_asynchronous_call_runs_on_a_thread_of_the_node() {
    assertThat(onEventLoop(probe::threadLater).toCompletableFuture().join())
        .startsWith("supervised-");
  }

  private <T> T onEventLoop(Supplier<T> work) {
    return CompletableFuture.supplyAsync(work, task -> vertx.runOnContext(none -> task.run()))
        .join();
  }
}
