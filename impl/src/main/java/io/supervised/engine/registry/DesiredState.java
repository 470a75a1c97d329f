package io.supervised.engine.registry;

import io.supervised.engine.codec.snapshot.PendingWork;
import io.supervised.engine.codec.snapshot.Snapshot;
import io.supervised.engine.registry.history.OperationIds;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The desired state of a name, according to the latest decision. */
public sealed interface DesiredState {

  /** The operation id of changes that no user has requested. */
  UUID NO_OPERATION = new UUID(0, 0);

  /** The operation that started the child; zero if its bean declares it, or if there is no child. */
  default UUID startId() {
    return NO_OPERATION;
  }

  /** No operation has affected the child: it runs if a bean declares it. */
  record AsDeclared() implements DesiredState {}

  /**
   * The child is to run.
   *
   * @param operation the id of the start operation, which the requester knows
   */
  record Started(UUID operation, StoredSpec spec) implements DesiredState {

    @Override
    public UUID startId() {
      return operation;
    }
  }

  /**
   * The tombstone of a child that has ended.
   *
   * @param operation the id of the terminate operation, which the requester knows
   * @param temporary whether the child never starts automatically, so that the name can be {@link TombstoneHorizon purged}
   */
  record Ended(UUID operation, boolean temporary) implements DesiredState {

    /** Creates a tombstone that is never purged. */
    public Ended(UUID operation) {
      this(operation, false);
    }

    /** Whether this is a passivated child whose start operation and specification were not recorded; see {@link OperationIds#passivationOf}. */
    public boolean isLegacyPassivation() {
      return OperationIds.isPassivation(operation);
    }

    /** Whether this is the legacy passivation of the child that an operation has started. */
    public boolean isPassivationOf(UUID startId) {
      return operation.equals(OperationIds.passivationOf(startId));
    }
  }

  /**
   * The child exists but has no instance until it is needed.
   *
   * @param startId the operation that started it, to which its state belongs
   * @param expiry null unless it is an entity that expires and has no pending work
   */
  record Passivated(
      UUID startId,
      StoredSpec spec,
      PendingWork work,
      @Nullable Expiry expiry) implements DesiredState {
    public Passivated(UUID startId, StoredSpec spec, PendingWork work) {
      this(startId, spec, work, null);
    }

    public Passivated(UUID startId, StoredSpec spec) {
      this(startId, spec, PendingWork.NONE);
    }
  }

  /**
   * The name was placed in another segment or has moved to it; that segment decides its desired state.
   *
   * @param segment the other segment
   */
  record Placed(int segment) implements DesiredState {}

  /**
   * The child must continue in another segment and nowhere else, but the holder of that segment has not confirmed the move yet.
   *
   * @param startId the operation that started the child; zero if its bean declares it
   * @param spec its specification in the target segment
   * @param segment the target segment
   */
  record Moved(UUID startId, StoredSpec spec, int segment) implements DesiredState {}

  /** The placeholder for an entry that only a newer version can read. A node that cannot read it leaves the name alone. Never written. */
  record Unreadable() implements DesiredState {}

  /**
   * The saved state of a child, rather than a desired state.
   *
   * @param startId the operation that started the child, or zero if its bean declares it; a later child of the same name does not inherit the
   *     state
   * @param state empty if the state was cleared
   */
  record SavedState(UUID startId, Snapshot state) implements DesiredState {}

  /**
   * The constraints of all placement groups, in order of creation. Belongs to no child.
   *
   * @param constraints the constraints as text
   */
  record Groups(List<String> constraints) implements DesiredState {

    public Groups {
      constraints = List.copyOf(constraints);
    }
  }
}
