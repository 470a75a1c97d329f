package io.supervised.engine.child.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.child.ledger.MessageId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Each turn stands for another activation of one entity, which has begun while the first observer was running. */
class ObserverTurnsTest {
  private static final String CHILD = "order/1";
  private static final UUID STREAM = new UUID(1, 1);

  private final ObserverTurns turns = new ObserverTurns();
  private final Queue<Runnable> tasks = new ArrayDeque<>();
  private final List<Integer> observed = new ArrayList<>();

  private CompletableFuture<Void> take(int event) {
    return take(event, () -> observed.add(event));
  }

  private CompletableFuture<Void> take(int event, Runnable observer) {
    CompletableFuture<Void> outcome = new CompletableFuture<>();
    turns.take(CHILD, new MessageId(STREAM, event), observer, tasks::add, outcome);
    return outcome;
  }

  private void runAll() {
    while (!tasks.isEmpty()) {
      assertThat(tasks).as("one at a time").hasSize(1);
      tasks.remove().run();
    }
    assertThat(turns.isObserving(CHILD)).isFalse();
  }

  @Test
  void later_activations_adopt_the_success_of_the_observer_that_they_have_waited_for() {
    List<CompletableFuture<Void>> outcomes = List.of(take(1), take(1), take(1), take(2));

    runAll();

    assertThat(observed).containsExactly(1, 2);
    assertThat(outcomes).allSatisfy(outcome -> assertThat(outcome).isCompleted());
  }

  @Test
  void an_event_is_repeated_after_a_failure() {
    CompletableFuture<Void> first = take(1, () -> {
      throw new IllegalStateException("the index is down");
    });
    CompletableFuture<Void> second = take(1);

    runAll();

    assertThat(first).isCompletedExceptionally();
    assertThat(second).isCompleted();
    assertThat(observed).containsExactly(1);
  }

  @Test
  void an_event_is_repeated_after_an_earlier_one_so_that_a_projection_ends_with_the_newest() {
    List<CompletableFuture<Void>> outcomes = List.of(take(2), take(1), take(2));

    runAll();

    assertThat(observed).containsExactly(2, 1, 2);
    assertThat(outcomes).allSatisfy(outcome -> assertThat(outcome).isCompleted());
  }
}
