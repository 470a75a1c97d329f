package io.supervised.cdi;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.supervised.ActivationFailedException;
import io.supervised.ChildSpec;
import io.supervised.Durability;
import io.supervised.FormerNames;
import io.supervised.IdempotencyKey;
import io.supervised.Keep;
import io.supervised.NoSuchChildException;
import io.supervised.Restart;
import io.supervised.Supervised;
import io.supervised.engine.testing.TestPorts;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two releases of an application in one cluster. */
@SuppressWarnings("SameNameButDifferent") // as in two releases
@Tag("nodes")
class RolloutTest {
  private static final int PORT = TestPorts.draw();
  private static final List<String> ORDERS =
      IntStream.range(0, 8).mapToObj(number -> "order-" + number).toList();

  public interface Order {
    String step();
  }

  @Supervised(name = "order", onDemand = true, durability = Durability.EACH_CALL)
  public static class OldOrder implements Order {
    enum Step {
      NEW
    }

    @Keep
    Step step = Step.NEW;

    @Override
    public String step() {
      return step.name();
    }
  }

  /** Has the same version, so only the attempt shows that the old release cannot read its state. */
  @Supervised(name = "order", onDemand = true, durability = Durability.EACH_CALL)
  public static class NewOrder implements Order {
    enum Step {
      NEW,
      RETURNED
    }

    @Keep
    Step step = Step.RETURNED;

    @Override
    public String step() {
      return step.name();
    }
  }

  public abstract static class Counter {
    @Keep
    int count;

    public int next() {
      return ++count;
    }
  }

  @Supervised(durability = Durability.EACH_CALL)
  public static class Invoices extends Counter {}

  @Supervised(durability = Durability.EACH_CALL, stateVersion = 2)
  @FormerNames("Invoices")
  public static class Bills extends Counter {}

  @Supervised
  public static class Dropped extends Counter {}

  @Supervised(name = "added", instances = 8)
  public static class Added extends Counter {}

  @Supervised(restart = Restart.TEMPORARY)
  public static class Trial extends Counter {
    public void crash() {
      throw new AssertionError("crash");
    }
  }

  /** Has no state, but a stored key. */
  @Supervised
  public static class Mailer {
    public void send(@IdempotencyKey String key) {}
  }

  private static Application start(String name, Class<?>... beans) {
    return Application.start(
        PORT, Map.of("supervised.node.name", name, "supervised.segments", "8"), beans);
  }

  @Test
  void a_call_waits_for_a_declared_child_that_the_other_release_lacks() {
    try (Application old = start("old", Invoices.class)) {
      old.get(Invoices.class).next();
      try (Application next = start("next", Invoices.class, Added.class)) {
        List<CompletableFuture<Integer>> calls = IntStream.range(0, 8)
            .mapToObj(index -> next.supervisor()
                .child(Added.class, "added-" + index)
                .callAsync(Added::next)
                .toCompletableFuture())
            .toList();

        assertThat(calls).map(CompletableFuture::join).containsOnly(1);
      }
    }
  }

  @Test
  void a_call_does_not_wait_for_a_terminated_child_that_the_other_release_lacks() {
    try (Application old = start("old", Invoices.class);
        Application next = start("next", Invoices.class, Dropped.class)) {
      await().atMost(SOON).until(() -> old.supervisor().exists("dropped"));
      assertThat(next.supervisor().terminateChild("dropped")).isTrue();

      assertThatThrownBy(next.get(Dropped.class)::next).isInstanceOf(NoSuchChildException.class);
    }
  }

  @Test
  void a_call_does_not_wait_for_a_temporary_child_that_has_crashed() {
    try (Application old = start("old", Invoices.class);
        Application next = start("next", Invoices.class, Trial.class)) {
      assertThatThrownBy(next.get(Trial.class)::crash).hasStackTraceContaining("crash");
      await().atMost(SOON).until(() -> !old.supervisor().exists("trial"));

      assertThatThrownBy(next.get(Trial.class)::next).isInstanceOf(NoSuchChildException.class);
    }
  }

  @Test
  void children_run_where_their_state_can_be_read() {
    try (Application old = start("old", OldOrder.class, Invoices.class, Mailer.class)) {
      old.get(Mailer.class).send("welcome");
      assertThat(old.get(Invoices.class).next()).isEqualTo(1);
      try (Application next = start("next", NewOrder.class, Bills.class, Dropped.class)) {
        next.supervisor().move("invoices", "next");
        assertThat(old.get(Invoices.class).next()).isEqualTo(2);
        assertThatThrownBy(() -> next.supervisor().move("invoices", "old"))
            .hasMessageContaining("SUPV02150");
        next.get(Dropped.class).next();
        for (String order : ORDERS) {
          next.supervisor()
              .startChild(
                  ChildSpec.of(NewOrder.class).named(order).onNode("next").build())
              .call(Order::step);
          next.supervisor().move(order, "old");
          assertThat(old.supervisor().child(Order.class, order).call(Order::step))
              .isEqualTo("RETURNED");
        }
      }
      assertThatThrownBy(
              () -> old.supervisor().child(OldOrder.class, ORDERS.get(0)).call(Order::step))
          .isInstanceOf(ActivationFailedException.class)
          .hasMessageContainingAll("SUPV02000", "'step'", "RETURNED");
      await()
          .atMost(SOON)
          .untilAsserted(() -> assertThat(old.supervisor().problems().affectedByKind())
              .containsEntry("state-unclaimed", 1L));
      assertThat(old.supervisor().terminateChild("dropped")).isTrue();
      try (Application again = start("again", NewOrder.class, Bills.class)) {
        assertThat(again.get(Bills.class).next()).isEqualTo(3);
        ORDERS.forEach(
            order -> assertThat(again.supervisor().child(Order.class, order).call(Order::step))
                .isEqualTo("RETURNED"));
      }
    }
  }
}
