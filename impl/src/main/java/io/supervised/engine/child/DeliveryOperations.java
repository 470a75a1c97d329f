package io.supervised.engine.child;

import io.supervised.engine.ledger.Ledger;
import io.supervised.engine.ledger.PendingDelivery;
import io.supervised.engine.state.WriteOutcome;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;

/** An operator's access to the reminders and outgoing messages of an active child. Changes are made in its turn, and return empty for an unknown id. */
public record DeliveryOperations(LiveChild child) {
  public List<PendingDelivery> list() {
    return NodeDeliveries.ledgerOf(child).pending();
  }

  /** Resets the attempts of a delivery, which ends its backoff or parking. */
  public Optional<CompletableFuture<WriteOutcome>> retry(String id) {
    long now = child.now().toEpochMilli();
    return amend(id, ledger -> ledger.retry(id, now));
  }

  /** Deletes a delivery. An attempt that is in flight may still succeed. */
  public Optional<CompletableFuture<WriteOutcome>> discard(String id) {
    return amend(id, ledger -> ledger.discard(id));
  }

  private Optional<CompletableFuture<WriteOutcome>> amend(String id, UnaryOperator<Ledger> change) {
    return NodeDeliveries.ledgerOf(child).has(id)
        ? Optional.of(child.requireKeeper().amend(change))
        : Optional.empty();
  }
}
