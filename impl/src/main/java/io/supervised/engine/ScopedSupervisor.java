package io.supervised.engine;

import static java.util.Objects.requireNonNull;

import io.supervised.Child;
import io.supervised.ChildSpec;
import io.supervised.Entities;
import io.supervised.PlannedMove;
import io.supervised.StartResult;
import io.supervised.StartResult.AlreadyStarted;
import io.supervised.StartResult.Rejected;
import io.supervised.StartResult.Started;
import io.supervised.engine.call.BlockingGuard;
import io.supervised.engine.node.CurrentActivation;
import io.supervised.engine.node.EngineLog;
import io.supervised.engine.node.Node;
import io.supervised.engine.segment.command.ChildOperations;
import io.supervised.engine.segment.directory.SupervisorScope;
import io.supervised.spi.ChildActivation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** A supervisor as its users see it: the names in its {@link SupervisorScope}, on the node that it shares with others. Thread-safe. */
public class ScopedSupervisor extends ScopedQueries {

  private static final int PAGE_SIZE = 1_000;

  private final SupervisorScope scope;
  private final NodeSlot slot;
  private final Optional<Duration> deadline;

  /** Creates a supervisor whose calls and operations have the given deadline, or else the configured default. */
  ScopedSupervisor(SupervisorScope scope, NodeSlot slot, Optional<Duration> deadline) {
    this(scope, slot, deadline, PAGE_SIZE);
  }

  /** Creates a supervisor that streams children in pages of the given size. */
  ScopedSupervisor(
      SupervisorScope scope, NodeSlot slot, Optional<Duration> deadline, int pageSize) {
    super(scope, slot, pageSize);
    this.scope = scope;
    this.slot = slot;
    this.deadline = deadline;
  }

  @Override
  public <T> Child<T> child(Class<T> type, String name) {
    return slot.child(type, scope, scope.full(name), deadline);
  }

  @Override
  public <T> Entities<T> entities(Class<T> type) {
    return new ScopedEntities<>(type, slot.entityType(type), this, scope, slot);
  }

  @Override
  public <T> Child<T> startChild(ChildSpec<T> spec) {
    BlockingGuard.check("startChild");
    ChildSpec<T> full = full(spec);
    String description = ChildOperations.describeStart(full);
    ChildOperations operations = operations(description);
    throwIfRejected(operations.await(description, operations.start(full)));
    return child(spec.type(), spec.name());
  }

  @Override
  public <T> CompletionStage<Child<T>> startChildAsync(ChildSpec<T> spec) {
    requireNonNull(spec, "spec");
    CompletableFuture<Child<T>> child = new CompletableFuture<>();
    try {
      ChildSpec<T> full = full(spec);
      ChildOperations operations = operations(ChildOperations.describeStart(full));
      var unused = operations
          .start(full)
          .whenCompleteAsync(
              (result, failure) -> complete(child, spec, result, failure),
              operations.context().callbacks());
    } catch (RuntimeException notStarted) {
      child.completeExceptionally(notStarted);
    }
    return child;
  }

  private <T> void complete(
      CompletableFuture<Child<T>> child,
      ChildSpec<T> spec,
      @Nullable StartResult result,
      @Nullable Throwable failure) {
    if (result == null) {
      child.completeExceptionally(ChildOperations.reason(failure));
    } else if (result instanceof Rejected rejected) {
      child.completeExceptionally(rejected.why());
    } else {
      child.complete(child(spec.type(), spec.name()));
    }
  }

  private <T> ChildSpec<T> full(ChildSpec<T> spec) {
    slot.checkEntityName(spec);
    return scope.full(spec);
  }

  private static void throwIfRejected(StartResult result) {
    if (result instanceof Rejected rejected) {
      throw rejected.why();
    }
  }

  @Override
  public List<StartResult> startChildren(Collection<? extends ChildSpec<?>> specs) {
    BlockingGuard.check("startChildren");
    StartResult[] results = new StartResult[specs.size()];
    List<ChildSpec<?>> given = List.copyOf(specs);
    List<ChildSpec<?>> valid = new ArrayList<>();
    List<Integer> indexes = new ArrayList<>();
    for (int index = 0; index < results.length; index++) {
      try {
        valid.add(full(given.get(index)));
        indexes.add(index);
      } catch (IllegalArgumentException invalid) {
        results[index] = new Rejected(given.get(index).name(), invalid);
      }
    }
    List<StartResult> started =
        operations("The start of " + results.length + " children").startAll(valid);
    for (int i = 0; i < started.size(); i++) {
      results[indexes.get(i)] = result(given.get(indexes.get(i)), started.get(i));
    }
    return List.of(results);
  }

  private StartResult result(ChildSpec<?> spec, StartResult full) {
    if (full instanceof Started) {
      return new Started(child(spec.type(), spec.name()));
    } else if (full instanceof AlreadyStarted present) {
      return new AlreadyStarted(child(spec.type(), spec.name()), present.node());
    }
    return new Rejected(spec.name(), ((Rejected) full).why());
  }

  @Override
  public boolean terminateChild(String name) {
    BlockingGuard.check("terminateChild");
    String full = scope.full(name);
    return operations("The termination of child '" + full + "'").terminate(full);
  }

  @Override
  public void restartChild(String name) {
    BlockingGuard.check("restartChild");
    String full = scope.full(name);
    operations("The restart of child '" + full + "'").restart(full);
  }

  @Override
  public void move(String name, String node) {
    BlockingGuard.check("move");
    String full = scope.full(name);
    operations("The move of child '" + full + "'").move(full, node);
  }

  private ChildOperations operations(String description) {
    return slot.node()
        .orElseThrow(() -> EngineLog.LOG.commandWithoutNode(description))
        .operations(spec -> slot.child(spec.type(), scope, spec.name(), deadline), deadline);
  }

  @Override
  public CompletionStage<Void> drain() {
    return slot.node()
        .map(running -> running.drain().request())
        .orElseGet(() -> CompletableFuture.failedFuture(
            EngineLog.LOG.commandWithoutNode("The drain of the node")))
        .minimalCompletionStage();
  }

  @Override
  public Optional<ChildActivation> currentActivation() {
    return slot.current().flatMap(CurrentActivation::on);
  }

  @Override
  public void resume() {
    slot.node().orElseThrow(EngineLog.LOG::notRunning).drain().resume();
  }

  @Override
  public List<PlannedMove> rebalance() {
    return inScope(slot.node().map(Node::rebalance).orElse(List.of()));
  }
}
