package io.supervised.tck.application.tolerance;

import io.supervised.Entities;
import io.supervised.NotExecutedException;
import io.supervised.OutcomeUnknownException;
import io.supervised.UnitAbortedException;
import io.supervised.tck.application.ToleranceCommands;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Carries out a test's commands, each on two new {@link Fund}s. */
@ApplicationScoped
@SuppressWarnings("NullAway.Init") // injected
public class FundOffice implements ToleranceCommands {

  @Inject
  Entities<Fund> funds;

  @Inject
  Broker broker;

  /** Returns the balances of the payer and the payee. */
  @Override
  public String perform(String command) {
    String from = command + "-payer";
    String to = command + "-payee";
    switch (command) {
      case "plain-retry" -> funds.get(from).withdraw();
      case "entity-retry" -> funds.get(from).retried(to);
      case "entity-fallback" -> funds.get(from).replaced(to);
      case "entity-breaker" -> whileLocked(to, released -> payAfterConflicts(from, to, released));
      case "bean-retry" -> broker.retried(from, to);
      case "bean-argument" ->
        expectAbort(() -> broker.discounted(from, to, new ArrayList<>(List.of(15))));
      case "bean-once" -> whileLocked(to, released -> expectAbort(() -> broker.once(from, to)));
      case "bean-fallback" -> broker.replaced(from, to);
      case "bean-breaker" ->
        whileLocked(to, released -> {
          broker.afterAttemptOf(from, released);
          broker.guarded(from, to);
        });
      case "bean-asynchronous" -> broker.later(from, to).toCompletableFuture().join();
      case "bean-key" -> {
        String key = UUID.randomUUID().toString();
        broker.keyed(key, from, to);
        broker.keyed(key, from, to);
      }
      default -> throw new IllegalArgumentException("no such command: " + command);
    }
    String balances = funds.get(from).balance() + " " + funds.get(to).balance();
    funds.delete(from);
    funds.delete(to);
    return balances;
  }

  private static void expectAbort(Runnable unit) {
    try {
      unit.run();
    } catch (UnitAbortedException expected) {
      return;
    }
    throw new IllegalStateException("the unit has committed");
  }

  private void payAfterConflicts(String from, String to, CompletableFuture<String> released) {
    try {
      funds.child(from).within(Duration.ofSeconds(3)).proxy().guarded(to);
    } catch (NotExecutedException | OutcomeUnknownException stillLocked) {
      released.complete(to);
    }
    funds.get(from).guarded(to);
  }

  private void whileLocked(String id, Consumer<CompletableFuture<String>> work) {
    CompletableFuture<String> locked = new CompletableFuture<>();
    CompletableFuture<String> released = new CompletableFuture<>();
    CompletableFuture<String> holder = broker.hold(id, locked, released).toCompletableFuture();
    try {
      CompletableFuture.anyOf(locked, holder).join();
      work.accept(released);
    } finally {
      released.complete(id);
    }
    holder.join();
  }
}
