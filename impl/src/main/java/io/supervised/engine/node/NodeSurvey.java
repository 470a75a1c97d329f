package io.supervised.engine.node;

import io.supervised.engine.core.Member;
import io.supervised.engine.core.State;
import io.supervised.engine.segment.Registrar;
import io.supervised.engine.segment.RegistrarNames;
import io.supervised.engine.segment.command.RegistrarClient;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/** Asks all other members one question at the same time. */
record NodeSurvey(String self, Supplier<State> state, RegistrarClient registrars) {

  /** A node that hangs must not hold up a report. */
  private static final Duration TIMEOUT = Duration.ofSeconds(1);

  /** Completes within a second with the answers by node name. Nodes that are silent, or too old to know the question, are missing. */
  <R> CompletableFuture<Map<String, R>> ask(Function<Registrar, CompletionStage<R>> question) {
    Map<String, R> answers = new ConcurrentHashMap<>();
    CompletableFuture<?>[] pending = others().stream()
        .map(node -> registrars
            .within(TIMEOUT)
            .send(new RegistrarClient.RegistrarCommand<>(
                "The request for a report of node '" + node + "'",
                RegistrarNames.at(node),
                question,
                answer -> false))
            .thenAccept(answer -> answers.put(node, answer)))
        .toArray(CompletableFuture<?>[]::new);
    return CompletableFuture.allOf(pending)
        .orTimeout(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS) // this node may stop meanwhile
        .handle((all, someSilent) -> new TreeMap<>(answers));
  }

  List<String> others() {
    return state.get().members().stream()
        .map(Member::name)
        .filter(name -> !name.equals(self))
        .toList();
  }
}
