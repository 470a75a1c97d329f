package io.supervised.engine.segment.command;

import static java.util.Objects.requireNonNull;

import io.supervised.ChildSpec;
import io.supervised.Constraint;
import io.supervised.Constraint.NearTo;
import io.supervised.StartResult;
import io.supervised.StartResult.Rejected;
import io.supervised.engine.base.thread.Waits;
import io.supervised.engine.segment.OperationLog;
import io.supervised.engine.segment.Registrar.Reply;
import io.supervised.engine.segment.Registrar.StartOrder;
import io.supervised.engine.segment.command.StartBatches.Item;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Starts many children in batches for each segment, with a limited number of batches in flight. Children that must be
 * near others start last. Returns one result for each child, in the same order.
 */
final class BulkStart {

  private static final int MAX_BATCHES_IN_FLIGHT = 32;
  private static final String DESCRIPTION = "The start of children";

  private final ChildOperations operations;
  private final List<ChildSpec<?>> specs;
  private final StartResult[] results;
  private final Semaphore permits = new Semaphore(MAX_BATCHES_IN_FLIGHT);
  private final List<CompletableFuture<Void>> inFlight = new ArrayList<>();

  BulkStart(ChildOperations operations, List<ChildSpec<?>> specs) {
    this.operations = operations;
    this.specs = specs;
    this.results = new StartResult[specs.size()];
  }

  List<StartResult> run() {
    StartBatches batches = new StartBatches(operations.context().maxBytes());
    List<Integer> alone = new ArrayList<>();
    List<Integer> near = new ArrayList<>();
    for (int index = 0; index < results.length; index++) {
      Optional<Constraint> constraint = specs.get(index).constraint();
      if (constraint.isEmpty()) {
        addTo(batches, index);
      } else {
        (constraint.get() instanceof NearTo ? near : alone).add(index);
      }
    }
    alone.forEach(this::startAlone);
    batches.forEach(this::start);
    awaitAll();
    startNear(near);
    return List.of(results);
  }

  /** Adds a child to its batch, or rejects it here if no command can be built for it. */
  private void addTo(StartBatches batches, int index) {
    ChildSpec<?> spec = specs.get(index);
    try {
      StartOrder command = operations.startCommand(spec);
      batches.add(
          operations.context().names().homeRegistrarOf(spec.name()), new Item(index, command));
    } catch (RuntimeException invalid) {
      results[index] = new Rejected(spec.name(), invalid);
    }
  }

  /**
   * Starts each child after the one that it must be near. Those in a cycle are tried in the given order, since none of
   * them can start.
   */
  private void startNear(List<Integer> indexes) {
    List<Integer> left = indexes;
    while (!left.isEmpty()) {
      Set<String> pending =
          left.stream().map(index -> specs.get(index).name()).collect(Collectors.toSet());
      Map<Boolean, List<Integer>> waits = left.stream()
          .collect(Collectors.partitioningBy(index -> pending.contains(neighbour(index))));
      List<Integer> next = requireNonNull(waits.get(false));
      List<Integer> later = requireNonNull(waits.get(true));
      (next.isEmpty() ? later : next).forEach(this::startAlone);
      awaitAll();
      left = next.isEmpty() ? List.of() : later;
    }
  }

  private String neighbour(int index) {
    return ((NearTo) specs.get(index).constraint().orElseThrow()).child();
  }

  private void startAlone(int index) {
    ChildSpec<?> spec = specs.get(index);
    acquire();
    CompletableFuture<StartResult> started;
    try {
      started = operations.start(spec);
    } catch (RuntimeException invalid) {
      started = CompletableFuture.failedFuture(invalid);
    }
    inFlight.add(started.handle((result, failure) -> {
      recordResult(index, result, failure);
      permits.release();
      return null;
    }));
  }

  private void start(String registrar, List<Item> batch) {
    List<StartOrder> commands = batch.stream().map(Item::command).toList();
    String description =
        "The start of " + batch.size() + " children, '" + commands.get(0).child() + "' among them,";
    acquire();
    inFlight.add(operations
        .start(registrar, description, commands)
        .whenComplete((replies, failure) -> permits.release())
        .exceptionally(failure -> {
          batch.forEach(item -> recordResult(item.index(), null, failure));
          return List.of();
        })
        .thenCompose(replies -> conclude(batch, replies)));
  }

  private void acquire() {
    try {
      permits.acquire();
    } catch (InterruptedException stop) {
      Thread.currentThread().interrupt();
      throw OperationLog.LOG.commandInterrupted(DESCRIPTION);
    }
  }

  private void awaitAll() {
    try {
      // each completes by its deadline, and none fails
      Waits.get(CompletableFuture.allOf(inFlight.toArray(CompletableFuture[]::new)));
      inFlight.clear();
    } catch (ExecutionException impossible) {
      throw new IllegalStateException(impossible);
    } catch (InterruptedException stop) {
      Thread.currentThread().interrupt();
      throw OperationLog.LOG.commandInterrupted(DESCRIPTION);
    }
  }

  private CompletableFuture<Void> conclude(List<Item> batch, List<Reply> replies) {
    CompletableFuture<?>[] concluded = new CompletableFuture<?>[replies.size()];
    for (int i = 0; i < concluded.length; i++) {
      int index = batch.get(i).index();
      concluded[i] = operations
          .conclude(specs.get(index), replies.get(i))
          .handle((result, failure) -> recordResult(index, result, failure));
    }
    return CompletableFuture.allOf(concluded);
  }

  private boolean recordResult(
      int index, @Nullable StartResult result, @Nullable Throwable failure) {
    results[index] = result == null
        ? new Rejected(specs.get(index).name(), ChildOperations.reason(failure))
        : result;
    return true;
  }
}
