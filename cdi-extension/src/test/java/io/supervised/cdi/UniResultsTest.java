package io.supervised.cdi;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.smallrye.mutiny.Uni;
import io.supervised.Child;
import io.supervised.ChildContext;
import io.supervised.Entities;
import io.supervised.IdempotencyKey;
import io.supervised.Keep;
import io.supervised.Receive;
import io.supervised.SupervisedEntity;
import io.supervised.engine.testing.TestPorts;
import jakarta.inject.Inject;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class UniResultsTest {

  private static final int PORT = TestPorts.draw();
  private static Application application;
  private static Entities<Tickets> tickets;

  record Ticket(int number, String node) {}

  @SupervisedEntity
  static class Tickets {
    @Inject
    ChildContext self;

    @Keep
    private int sold;

    /** Does nothing until it is subscribed, and then continues on another thread. */
    Uni<Ticket> sell() {
      return Uni.createFrom()
          .completionStage(
              () -> CompletableFuture.supplyAsync(() -> ++sold, task -> new Thread(task).start()))
          .map(number -> new Ticket(number, self.node().name()));
    }

    Uni<Ticket> sellOnce(@IdempotencyKey String key) {
      return sell();
    }

    Uni<Ticket> sellAndFail() {
      return sell().onItem().failWith(() -> new IllegalStateException("sold out"));
    }

    void sellLater() {
      self.remind("sale", self.now(), "now");
    }

    @Receive
    Uni<Void> on(String message) {
      return sell().replaceWithVoid();
    }

    int sold() {
      return sold;
    }
  }

  @BeforeAll
  static void start() {
    application = node("first");
    tickets = application.supervisor().entities(Tickets.class);
  }

  private static Application node(String name) {
    return Application.start(PORT, Map.of("supervised.node.name", name), Tickets.class);
  }

  @AfterAll
  static void stop() {
    application.close();
  }

  private static <T> T resultOf(Uni<T> uni) {
    return uni.await().atMost(SOON);
  }

  @Test
  void each_subscription_makes_one_call() {
    Uni<Ticket> sale = tickets.get("lazy").sell();
    assertThat(tickets.get("lazy").sold()).isZero();
    assertThat(resultOf(sale).number()).isEqualTo(1);
    assertThat(resultOf(sale).number()).isEqualTo(2);
  }

  @Test
  void a_failure_reaches_the_caller_and_rolls_back() {
    assertThatThrownBy(() -> resultOf(tickets.get("failing").sellAndFail()))
        .isInstanceOf(IllegalStateException.class)
        .hasMessage("sold out");
    assertThat(tickets.get("failing").sold()).isZero();
  }

  @Test
  void a_key_replays_the_item_after_a_restart() {
    Uni<Ticket> sale = tickets.get("keyed").sellOnce("once");
    Ticket first = resultOf(sale);
    application.supervisor().restartChild(tickets.child("keyed").name());
    assertThat(resultOf(sale)).isEqualTo(first);
    assertThat(tickets.get("keyed").sold()).isEqualTo(1);
  }

  @Test
  void the_child_subscribes_for_every_form_of_call() {
    Child<Tickets> child = tickets.child("forms");
    assertThat(resultOf(child.call(it -> it.sell())).number()).isEqualTo(1);
    Uni<Ticket> sent = child.callAsync(it -> it.sell()).toCompletableFuture().join();
    assertThat(resultOf(sent)).isEqualTo(resultOf(sent));
    child.run(it -> it.sell());
    child.cast(it -> it.sell());
    child.send("now");
    child.run(Tickets::sellLater);
    Awaitility.await().atMost(SOON).until(() -> child.call(Tickets::sold), sold -> sold == 6);
  }

  @Test
  @Tag("nodes")
  void a_remote_child_subscribes_on_its_own_node() {
    try (Application second = node("second")) {
      Entities<Tickets> remote = second.supervisor().entities(Tickets.class);
      assertThat(IntStream.range(0, 40)
              .mapToObj(id -> resultOf(remote.get(id).sellOnce("a")).node()))
          .contains("first");
    }
  }
}
