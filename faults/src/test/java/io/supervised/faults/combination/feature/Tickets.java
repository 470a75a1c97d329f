package io.supervised.faults.combination.feature;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.NotExecutedException;
import io.supervised.OutcomeUnknownException;
import io.supervised.faults.combination.run.Audit;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;

/** Numbers the calls of bursts that may be refused, and records what their callers have learned. Thread-safe. */
final class Tickets {

  /** Calls that would have been late were refused. */
  static final Set<String> WARNINGS = Set.of("SUPV01782");

  private final AtomicInteger next = new AtomicInteger();
  private final Set<Integer> served = ConcurrentHashMap.newKeySet();
  private final Set<Integer> refused = ConcurrentHashMap.newKeySet();

  /** Begins the call at a place of its burst. */
  interface Call {
    CompletionStage<?> begin(int place, int ticket);
  }

  /** Begins calls with consecutive tickets, and then waits for their answers. */
  List<String> sendAtOnce(int count, Call call) throws InterruptedException, ExecutionException {
    int first = next.getAndAdd(count);
    List<CompletionStage<?>> calls = new ArrayList<>();
    for (int place = 0; place < count; place++) {
      calls.add(call.begin(place, first + place));
    }
    List<String> answers = new ArrayList<>();
    for (CompletionStage<?> begun : calls) {
      answers.add(answerTo(first + answers.size(), begun));
    }
    return answers;
  }

  private String answerTo(int ticket, CompletionStage<?> call)
      throws InterruptedException, ExecutionException {
    try {
      call.toCompletableFuture().get();
      served.add(ticket);
      return ticket + " served";
    } catch (ExecutionException failed) {
      if (failed.getCause() instanceof NotExecutedException) {
        refused.add(ticket);
      } else if (!(failed.getCause() instanceof OutcomeUnknownException)) {
        throw failed;
      }
      return ticket + " " + failed.getCause();
    }
  }

  /** Each served ticket has had its effect once, and a refused one never. */
  void assertEffects(String entity, List<Integer> effects, Audit audit) {
    assertThat(effects)
        .as("the effects of the tickets for " + entity)
        .doesNotHaveDuplicates()
        .noneMatch(refused::contains);
    if (!audit.restored()) {
      assertThat(served).as("the served tickets for " + entity).isSubsetOf(effects);
    }
  }
}
