package io.supervised.engine.segment.command;

import io.supervised.ChildSpec;
import io.supervised.Constraint;
import io.supervised.Constraint.NearTo;
import io.supervised.Constraint.OnlyOn;
import io.supervised.StartResult;
import io.supervised.engine.core.State;
import io.supervised.engine.core.state.HeldSegments;
import io.supervised.engine.registry.RegistryKey;
import io.supervised.engine.registry.StoredSpec;
import io.supervised.engine.segment.OperationLog;
import io.supervised.engine.segment.Registrar.Reply;
import io.supervised.engine.segment.RegistrarNames;
import io.supervised.engine.segment.directory.ChildNames;
import io.supervised.engine.segment.placement.ConstraintText;
import io.supervised.engine.segment.placement.DeclaredPlacement;
import io.supervised.engine.segment.placement.FitLabels;
import io.supervised.engine.segment.placement.PlacementGroups;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;

/**
 * Starts a child with a placement constraint: finds the segment for the constraint, assigns the name to that segment
 * unless it is its home segment, and starts the child there.
 */
record PlacedStart(
    ChildOperations operations, OperationContext context, RegistrarClient registrars) {

  CompletableFuture<StartResult> start(ChildSpec<?> spec, Constraint constraint) {
    String description = ChildOperations.describeStart(spec);
    return segment(description, spec.name(), constraint)
        .thenCompose(segment -> segment == context.names().homeOf(spec.name())
            ? startIn(segment, spec)
            : place(description, spec.name(), segment)
                .thenCompose(reply -> reply.isDone()
                    ? startIn(segment, spec)
                    : CompletableFuture.completedFuture(
                        operations.rejectPlacementChange(spec, reply))));
  }

  /** A child near another one also inherits that one's constraint. */
  private CompletableFuture<StartResult> startIn(int segment, ChildSpec<?> spec) {
    StoredSpec stored = spec.constraint().orElseThrow() instanceof NearTo near
        ? context.specifications().stored(spec, ConstraintText.near(near, inherited(segment)))
        : context.specifications().stored(spec);
    return operations.startIn(RegistrarNames.of(segment), spec, stored);
  }

  /** The constraint of all children in a segment, as text. */
  String inherited(int segment) {
    return segment < context.hashSegments()
        ? StoredSpec.ANYWHERE
        : context
            .directory()
            .constraintOf(PlacementGroups.group(context.hashSegments(), segment))
            .orElseThrow(() -> new IllegalStateException("segment " + segment + " of no group"));
  }

  /** The segment of a name for a constraint. */
  CompletableFuture<Integer> segment(String description, String name, Constraint constraint) {
    if (constraint instanceof NearTo near) {
      int segment = near(name, near.child());
      return labelsOf(near.child(), segment)
          .map(group -> segment(description, near.child(), group))
          .orElseGet(() -> CompletableFuture.completedFuture(segment));
    }
    if (constraint instanceof OnlyOn only) {
      context.membership().warnIfAbsent(name, only.node());
    }
    String text = ConstraintText.of(constraint);
    OptionalInt known = context.placement().number(text);
    if (known.isPresent()) {
      return CompletableFuture.completedFuture(
          PlacementGroups.segment(context.hashSegments(), known.getAsInt(), name));
    }
    String home = context.names().homeRegistrarOf(RegistryKey.GROUPS);
    return registrars
        .send(description, home, registrar -> registrar.group(text, PlacementGroups.MAX_GROUPS))
        .thenApply(reply -> {
          if (!reply.isDone()) {
            throw OperationLog.LOG.tooManyGroups(PlacementGroups.MAX_GROUPS, reply.detail());
          }
          context.placement().settled(text, reply.asNumber());
          return PlacementGroups.segment(context.hashSegments(), reply.asNumber(), name);
        });
  }

  /** The constraint that the labels of its bean give a child. Right after its start, the child has not yet moved to their group. */
  private Optional<Constraint> labelsOf(String child, int segment) {
    State now = context.directory().state().get();
    return now.routes()
        .holder(segment)
        .flatMap(now::member)
        .filter(holder -> DeclaredPlacement.hasLabelledBeans(now.members()))
        .flatMap(holder -> context
            .directory()
            .specOrDeclaration(child)
            .filter(spec -> context.declaredPlacement().belongsToGroup(spec, holder)))
        .map(spec -> FitLabels.where(spec.bean()));
  }

  private int near(String name, String other) {
    int segment = context.directory().segmentOf(other);
    if (segment == HeldSegments.LOCAL || other.equals(name)) {
      throw OperationLog.LOG.notNear(name, other);
    }
    if (!context.directory().isPlaced(other)) {
      throw OperationLog.LOG.nearUnknownChild(name, other);
    }
    return segment;
  }

  /** Assigns a name to a segment, unless it belongs elsewhere. */
  CompletableFuture<Reply> place(String description, String child, int segment) {
    ChildNames names = context.names();
    String home = names.homeRegistrarOf(child);
    return registrars
        .send(description, home, registrar -> registrar.place(child, segment))
        .thenApply(reply -> {
          if (reply.isDone()) {
            names.placed().learn(child, segment);
          }
          return reply;
        });
  }
}
