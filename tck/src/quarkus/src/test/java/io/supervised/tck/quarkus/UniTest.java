package io.supervised.tck.quarkus;

import io.smallrye.common.vertx.ContextLocals;
import io.smallrye.common.vertx.VertxContext;
import io.vertx.core.Context;
import java.util.concurrent.CompletionStage;
import static org.assertj.core.api.Assertions.assertThat;

import io.quarkus.test.junit.QuarkusTest;
import io.smallrye.mutiny.Uni;
import io.supervised.Entities;
import io.supervised.Keep;
import io.supervised.SupervisedEntity;
import io.vertx.core.Vertx;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

@QuarkusTest
class UniTest {

  @SupervisedEntity
  public static class Tickets {
    @Keep
    private int sold;

    public Uni<Integer> sell() {
      return Uni.createFrom()
          .voidItem()
          .onItem()
          .delayIt()
          .by(Duration.ofMillis(1))
          .map(none -> ++sold);
    }
  }

  @Inject
  Vertx vertx;

  @Inject
  Entities<Tickets> tickets;

  @Test
  void an_event_loop_can_call_a_method_that_returns_a_uni() {
    CompletableFuture<Integer> sold = new CompletableFuture<>();
    Uni<Integer> twice = tickets.get(1).sell().chain(() -> tickets.get(1).sell());
    vertx.runOnContext(none -> twice.subscribe().with(sold::complete, sold::completeExceptionally));
    assertThat(sold).succeedsWithin(Duration.ofMinutes(1)).isEqualTo(2);
  }

  @Test
  void a_uni_emits_on_the_event_loop_and_the_context_of_its_subscriber() {
    CompletableFuture<String> after = new CompletableFuture<>();
    VertxContext.createNewDuplicatedContext(vertx.getOrCreateContext())
        .runOnContext(none -> sellFor("acme").subscribe().with(after::complete, after::completeExceptionally));
    assertThat(after).succeedsWithin(Duration.ofMinutes(1)).isEqualTo("acme true");
  }

  @Test
  void a_subscriber_on_a_worker_keeps_its_context_and_may_still_block() {
    CompletionStage<String> after = VertxContext.createNewDuplicatedContext(vertx.getOrCreateContext())
        .executeBlocking(() -> sellFor("acme").await().atMost(Duration.ofMinutes(1)))
        .toCompletionStage();
    assertThat(after).succeedsWithin(Duration.ofMinutes(1)).isEqualTo("acme false");
  }

  private Uni<String> sellFor(String tenant) {
    ContextLocals.put("tenant", tenant);
    return tickets
        .get(2)
        .sell()
        .map(sold -> ContextLocals.get("tenant", "none") + " " + Context.isOnEventLoopThread());
  }
}
