package io.supervised.engine.node.recovery;

import io.supervised.engine.base.thread.Waits;
import io.supervised.engine.core.member.GridView;
import io.supervised.engine.registry.RegistryKey;
import io.supervised.engine.registry.replica.ImportTarget;
import io.supervised.engine.registry.replica.ImportTurns;
import io.supervised.engine.registry.replica.ImportTurns.EntryBatch;
import java.util.Collection;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;

/**
 * Adds stored entries straight to the replicas of nodes that start together, which costs a fraction of a write through the data grid. A node
 * confirms a batch only if its view is the sender's both before and afterwards, so any state transfer from it begins later and includes the batch.
 * Thread-safe.
 */
final class DirectImport {

  private final ImportTarget map;
  private final ImportTurns turns;
  private final Map<UUID, Map<String, byte[]>> lastReceived = new ConcurrentHashMap<>();

  private volatile CompletableFuture<Void> passing = CompletableFuture.completedFuture(null);

  /** The outcome of {@link #send}. */
  enum Outcome {
    /** No member has received the entries. */
    NOT_SENT,
    /** Any of the members may have any of them. */
    UNCONFIRMED,
    CONFIRMED
  }

  /** Begins to accept batches. The executor passes their entries to {@code received}, while the sender prepares the next batch. */
  DirectImport(
      ImportTarget map, ImportTurns turns, Executor executor, BiConsumer<String, byte[]> received) {
    this.map = map;
    this.turns = turns;
    turns.receiveWith((from, batch) -> {
      lastReceived.put(from, batch.entries());
      boolean applied = apply(batch);
      if (applied) {
        Waits.join(passing); // bounds the heap that batches take
        passing = CompletableFuture.runAsync(() -> batch.entries().forEach(received), executor);
      }
      return applied;
    });
  }

  /** Requires the turn, and entries that are not {@linkplain RegistryKey#isInternal internal}. */
  Outcome send(Map<String, byte[]> entries) {
    if (entries.isEmpty() || !turns.othersSaveLater()) {
      return Outcome.NOT_SENT;
    }
    EntryBatch batch = new EntryBatch(map.view(), entries);
    return apply(batch) && turns.distribute(batch) ? Outcome.CONFIRMED : Outcome.UNCONFIRMED;
  }

  /** Stops accepting batches, and returns the last one of each sender, which may have died before all members had it. See {@link ImportTurns#beginSaving}. */
  Collection<Map<String, byte[]>> finish(BooleanSupplier patient) throws InterruptedException {
    turns.beginSaving(patient);
    Waits.join(passing);
    return lastReceived.values();
  }

  private boolean apply(EntryBatch batch) {
    return isStable(map, batch.view())
        && batch.entries().entrySet().stream()
            .allMatch(each -> map.addLocal(each.getKey(), each.getValue()))
        && isStable(map, batch.view());
  }

  /** A view without members is that of a merge. */
  static boolean isStable(ImportTarget map, GridView view) {
    return !view.members().isEmpty() && !map.isTransferring() && view.hasLastedUntil(map.view());
  }
}
