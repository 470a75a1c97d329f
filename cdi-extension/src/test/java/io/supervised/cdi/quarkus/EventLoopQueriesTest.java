package io.supervised.cdi.quarkus;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;

import io.quarkus.runtime.BlockingOperationControl;
import io.supervised.Entities;
import io.supervised.Keep;
import io.supervised.SupervisedEntity;
import io.supervised.Supervisor;
import io.supervised.cdi.Application;
import io.supervised.engine.testing.TestPorts;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("nodes")
class EventLoopQueriesTest {

  @SupervisedEntity
  static class Cart {
    @Keep
    int items;
  }

  @ParameterizedTest
  @ValueSource(strings = {"replicated", "distributed"})
  void a_query_is_refused_only_if_it_may_wait(String registry) {
    try (Application application =
        Application.start(TestPorts.draw(), Map.of("supervised.registry", registry), Cart.class)) {
      Supervisor supervisor = application.supervisor();
      Entities<Cart> carts = supervisor.entities(Cart.class);
      List<Callable<?>> queries = List.of(
          carts::count,
          () -> carts.ids(null, 1),
          () -> supervisor.exists("cart/1"),
          () -> supervisor.find("cart/1"),
          supervisor::countPassivatedChildren);
      for (Callable<?> query : queries) {
        if (registry.equals("replicated")) {
          assertThat(onEventLoop(query)).succeedsWithin(SOON);
        } else {
          assertThat(onEventLoop(query))
              .failsWithin(SOON)
              .withThrowableThat()
              .withMessageContaining("SUPV02700");
        }
      }
      assertThat(onEventLoop(supervisor::nodes)).succeedsWithin(SOON);
    }
  }

  private static <V> Future<V> onEventLoop(Callable<V> work) {
    FutureTask<V> task = new FutureTask<>(work);
    new Thread(task, BlockingOperationControl.EVENT_LOOP).start();
    return task;
  }
}
