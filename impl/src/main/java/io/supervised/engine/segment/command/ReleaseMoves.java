package io.supervised.engine.segment.command;

import io.supervised.Constraint;
import io.supervised.engine.registry.StoredSpec;
import io.supervised.engine.segment.placement.ConstraintText;
import io.supervised.engine.segment.placement.FitLabels;
import io.supervised.engine.segment.placement.ReleaseVisit;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Moves children to the nodes of another release, and back. Methods may block, and their futures complete when all members know of the move. */
record ReleaseMoves(ChildOperations operations) {

  /** The stored constraint of a child; empty if that binds the child to its place. */
  Optional<String> movableConstraint(String child) {
    Optional<StoredSpec> spec = operations.context().directory().specOf(child);
    return Optional.of(spec.map(StoredSpec::constraint).orElse(StoredSpec.ANYWHERE))
        .filter(constraint -> operations.context().names().nodeIn(child) == null
            && (MoveRules.mayMove(constraint)
                || spec.filter(this::fitsAllMembers).isPresent()));
  }

  /** A visit leads to any node of a release, so the labels of a bean allow it only if they exclude no node. */
  private boolean fitsAllMembers(StoredSpec spec) {
    OperationContext context = operations.context();
    return FitLabels.isFollowedBy(spec.constraint())
        && context
            .declaredPlacement()
            .eligible(context.directory().state().get().members())
            .stream()
            .noneMatch(member -> FitLabels.isUnfit(member.labels(), spec.bean()));
  }

  /** Whether other children must run near a child. */
  boolean hasNeighbours(String child) {
    return operations.context().directory().hasResidentNeighbours(child);
  }

  /** Moves a child to the placement group of a constraint, or without one to the segment of its name, and stores a text as its constraint. */
  CompletableFuture<?> move(String child, @Nullable Constraint group, String text) {
    String description = "The move of child '" + child + "' between releases";
    return new ChildMove(operations, description, child, group, UUID.randomUUID())
        .decide(operations.clientFor(child), text);
  }

  /** Returns a child to the place that it had before the cluster gave it this constraint. */
  CompletableFuture<?> moveBack(String child, String constraint) {
    String former = ReleaseVisit.formerOf(constraint);
    return move(child, ConstraintText.read(former).orElse(null), former);
  }
}
