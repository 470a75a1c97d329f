package io.supervised.engine.segment.command;

import io.supervised.engine.registry.StoredSpec;
import io.supervised.engine.segment.placement.StateLabel;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/** Moves children to the nodes of another release. */
public record ReleaseMoves(ChildOperations operations) {
  /** The stored constraint of a child; empty if the child is bound to its place. May block. */
  public Optional<String> movableConstraint(String child) {
    return Optional.of(operations
            .context()
            .directory()
            .specOf(child)
            .map(StoredSpec::constraint)
            .orElse(StoredSpec.ANYWHERE))
        .filter(constraint ->
            operations.context().names().nodeIn(child) == null && MoveRules.mayMove(constraint));
  }

  /** Completes when all members know of the move. */
  public CompletableFuture<?> move(String child, StateLabel release) {
    String description = "The move of child '" + child + "' to a node that can read its state";
    return new ChildMove(operations, description, child, release.constraint(), UUID.randomUUID())
        .decide(operations.clientFor(child));
  }
}
