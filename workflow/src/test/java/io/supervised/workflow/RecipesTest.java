package io.supervised.workflow;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.SupervisedEntity;
import io.supervised.junit.SupervisedCluster;
import jakarta.inject.Inject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Runs the recipes of the guide. */
@SupervisedCluster(nodes = 1)
class RecipesTest extends ScriptedRuns {

  @Test
  void the_guide_shows_this_code() throws IOException {
    String recipes = Files.readString(Path.of("../docs/tasks/workflow-recipes.md"))
        .split("## Recipes|## Test a", -1)[1];
    String tested = Files.readString(
            Path.of("src/test/java/io/supervised/workflow/RecipesTest.java"))
        .replace("static class", "class");
    assertThat(Pattern.compile("(?s)```java\n(.*?)```").matcher(recipes).results())
        .hasSize(3)
        .allSatisfy(shown -> assertThat(tested).containsIgnoringWhitespaces(shown.group(1)));
  }

  @SupervisedEntity(expireAfter = "30d")
  public static class Delivery extends Workflow<List<String>, Integer> {
    static final Signal<Boolean> ARRIVED = new Signal<>("arrived", Boolean.class);

    @Inject
    Workflows workflows;

    @Override
    protected Integer run(Steps steps, List<String> parcels) {
      for (String id : parcels) {
        steps.unit("start " + id, () -> workflows.of(Parcel.class, id).start(steps.id()));
        steps.onFailure(() -> unlessEnded(
            steps, "cancel " + id, () -> workflows.of(Parcel.class, id).cancel()));
      }
      for (int count = 0; count < parcels.size(); count++) {
        if (!steps.await("arrival " + count, ARRIVED, Duration.ofDays(7)).orElse(false)) {
          throw new WorkflowFailure("a parcel is lost");
        }
      }
      return parcels.size();
    }

    static void unlessEnded(Steps steps, String name, Runnable request) {
      steps.run(name, key -> {
        try {
          request.run();
        } catch (RunNotActiveException ended) {
          // Without this handler, the step would fail, and a compensation would be stuck.
        }
      });
    }
  }

  @SupervisedEntity(expireAfter = "30d")
  public static class Parcel extends Workflow<String, String> {
    static final Signal<String> SIGNED = new Signal<>("signed", String.class);

    @Inject
    Workflows workflows;

    @Override
    protected String run(Steps steps, String parent) {
      steps.onFailure(() -> report(steps, parent, false));
      String recipient = steps
          .await("signature", SIGNED, Duration.ofDays(3))
          .orElseThrow(() -> new WorkflowFailure("lost"));
      report(steps, parent, true);
      return recipient;
    }

    private void report(Steps steps, String parent, boolean arrived) {
      Delivery.unlessEnded(
          steps,
          "report " + arrived,
          () -> workflows.of(Delivery.class, parent).signal(Delivery.ARRIVED, steps.id(), arrived));
    }
  }

  private WorkflowRun<List<String>, Integer> deliverFirstOf(String first, String second) {
    WorkflowRun<List<String>, Integer> delivery = workflows.of(Delivery.class, first + second);
    delivery.start(List.of(first, second));
    cluster.awaitDeliveries();
    workflows.of(Parcel.class, first).signal(Parcel.SIGNED, "door", "Ada");
    cluster.awaitDeliveries();
    return delivery;
  }

  @Test
  void a_parent_collects_its_children_fails_with_one_and_cancels_those_that_still_run() {
    var complete = deliverFirstOf("a", "b");
    workflows.of(Parcel.class, "b").signal(Parcel.SIGNED, "door", "Bob");
    assertThat(resultOf(complete)).isEqualTo(2);

    var cancelled = deliverFirstOf("c", "d");
    cancelled.cancel();
    var lost = deliverFirstOf("e", "f");
    cluster.elapse(Duration.ofDays(4));
    assertThat(List.<WorkflowRun<?, ?>>of(cancelled, workflows.of(Parcel.class, "d"), lost))
        .map(each -> each.history().orElseThrow().status())
        .containsExactly(WorkflowStatus.CANCELLED, WorkflowStatus.CANCELLED, WorkflowStatus.FAILED);
  }

  @SupervisedEntity(expireAfter = "30d")
  public static class Offer extends Workflow<Integer, Integer> {
    public sealed interface Answer {}

    public record Accepted() implements Answer {}

    public record Countered(int cents) implements Answer {}

    public static final Signal<Answer> ANSWER = new Signal<>("answer", Answer.class);

    @Override
    protected Integer run(Steps steps, Integer cents) {
      Answer answer = steps
          .await("answer", ANSWER, Duration.ofDays(7))
          .orElseThrow(() -> new WorkflowFailure("expired"));
      return answer instanceof Countered counter ? counter.cents() : cents;
    }
  }

  @Test
  void one_wait_takes_any_of_several_answers() {
    assertThat(List.of(new Offer.Accepted(), new Offer.Countered(80)))
        .map(answer -> {
          WorkflowRun<Integer, Integer> offer =
              workflows.of(Offer.class, answer.getClass().getSimpleName());
          offer.start(100);
          offer.signal(Offer.ANSWER, "mail", answer);
          return resultOf(offer);
        })
        .containsExactly(100, 80);
  }

  interface Carrier {
    Future<Integer> quote(String key);
  }

  int price(Steps steps, Carrier carrier, Duration timeout, int listPrice) {
    try {
      return steps.call("quote", Retry.NEVER, key -> {
        Future<Integer> quote = carrier.quote(key);
        try {
          return quote.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } finally {
          quote.cancel(true);
        }
      });
    } catch (WorkflowFailure failure) {
      if (failure.causedBy(TimeoutException.class)) {
        return listPrice;
      }
      throw failure;
    }
  }

  @Test
  void a_step_that_times_out_has_a_fallback() {
    play(steps ->
        effect(steps, "pay " + price(steps, key -> new CompletableFuture<>(), Duration.ZERO, 9)));
    assertEnded(WorkflowStatus.COMPLETED, "pay 9");
    play(steps ->
        effect(steps, "pay " + price(steps, key -> CompletableFuture.completedFuture(7), DAY, 9)));
    assertEnded(WorkflowStatus.COMPLETED, "pay 7");
  }
}
