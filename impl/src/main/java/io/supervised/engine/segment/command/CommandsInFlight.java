package io.supervised.engine.segment.command;

import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Limits the commands that a periodic check sends: one for each child at a time, and not too many at once. Thread-safe. */
final class CommandsInFlight {

  private static final int MAX_IN_FLIGHT = 100;

  private final Set<String> children = ConcurrentHashMap.newKeySet();

  /** Sends a command unless a limit is reached. A later check repeats one that was not sent, or has failed. */
  void begin(String child, Supplier<CompletableFuture<?>> command, Consumer<Throwable> onFailure) {
    if (children.size() < MAX_IN_FLIGHT && children.add(child)) {
      CompletableFuture<?> sent;
      try {
        sent = command.get();
      } catch (RuntimeException refused) {
        sent = CompletableFuture.failedFuture(refused);
      }
      var _ = sent.whenComplete((reply, failure) -> {
        if (failure != null) {
          onFailure.accept(failure);
        }
        children.remove(child);
      });
    }
  }
}
