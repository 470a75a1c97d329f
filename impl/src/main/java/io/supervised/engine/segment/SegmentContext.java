package io.supervised.engine.segment;

import io.supervised.ClusterNode;
import io.supervised.Token;
import io.supervised.engine.child.CallReport;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.state.WriteOutcome;
import io.supervised.engine.core.GridView;
import io.supervised.engine.problem.Problem;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.registry.StoredSpec;
import io.supervised.engine.registry.TombstoneHorizon;
import io.supervised.engine.registry.Version;
import io.supervised.engine.segment.group.GroupDependencies;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The services that a {@link SegmentSupervisor} needs from the rest of the node. No method blocks. */
public interface SegmentContext {

  /** Answered by {@link SegmentSupervisor#loaded} or {@link SegmentSupervisor#notLoaded}. */
  void load();

  /** Reports that the children run as far as they should, so the core may count the segment as running. */
  void opened();

  /** Reports that nothing runs in the segment any more. */
  void closed();

  /**
   * Answered by {@link SegmentSupervisor#started} if the start succeeds, and finally by
   * {@link SegmentSupervisor#ended}.
   */
  void start(StartRequest request);

  /** Answered by {@link SegmentSupervisor#ended}. */
  void stop(String child, Token token);

  /** Reports that the child has ended, and no call needs to wait here for its next start. */
  void onChildStopped(String child);

  /** Answered by {@link SegmentSupervisor#restartDue}. */
  void restartAfter(String child, Token token, Duration delay);

  /** The backoff for restarts. */
  Backoff backoff();

  /** A random number from 0 to 1. */
  double random();

  /** The listener for the lifecycle events of children. */
  SegmentEvents events();

  /** Answered by {@link SegmentSupervisor#written} or {@link SegmentSupervisor#superseded}. */
  void put(String child, ChildEntry entry);

  /** Replicates a state for the child's next activation. */
  CompletionStage<WriteOutcome> writeState(String child, ChildEntry state);

  /**
   * The reason why stopping a running child would lose its state, if it would. Completed on the thread of the segments.
   */
  default CompletionStage<Optional<String>> whyUnsaved(String child) {
    return CompletableFuture.completedFuture(Optional.empty());
  }

  /** Deletes the state of a child that has been terminated or has left the segment. */
  void deleteState(String child, StoredSpec spec, Version version);

  /** The minimum time for which a tombstone is retained. */
  Duration tombstoneRetention();

  /** Removes tombstones from the registry. */
  void purge(List<String> children, TombstoneHorizon horizon);

  /** Reads the replicated state that a child has left in another segment; completed on the thread of the segments. */
  CompletionStage<Optional<DesiredState.SavedState>> readStateFrom(int segment, String child);

  /** Hands off a child to another segment. Answered by {@link SegmentSupervisor#onHandoffResult}. */
  void handOff(String child, ChildEntry next, SegmentHint to);

  /** The declaration of a child by a bean of this node; empty if no bean declares it. */
  Optional<DeclaredChild> declared(String child);

  /**
   * The effective specification of a child. For a declared child, this is its bean's current declaration with the
   * constraint that the child has been given since.
   */
  default StoredSpec effectiveSpec(String child, DesiredState.Started started) {
    StoredSpec stored = started.spec();
    return started.operation().equals(DesiredState.NO_OPERATION)
        ? declared(child)
            .map(known -> known.spec().constrained(stored.constraint()))
            .orElse(stored)
        : stored;
  }

  /** Answered by {@link SegmentSupervisor#retryWrite}, after a short delay. */
  void retryLater(String child);

  /**
   * Compares two specifications by value, which may be slow. Yields the existing one as text if they differ, and empty
   * if they are equal. Completed on the thread of the segments.
   */
  CompletionStage<Optional<String>> difference(StoredSpec existing, StoredSpec wanted);

  /** The bean of a child, if this node has it. */
  default Optional<SupervisedBean> bean(StoredSpec spec) {
    return Optional.empty();
  }

  /** Answered by {@link SegmentPassivation#expire}, if the bean of this passivated child lets unused children expire. */
  default void expireLater(String child, ChildEntry passivated) {}

  /**
   * Reconstructs the identity of a {@link ChildEntry#isLegacyPassivation legacy passivation}; empty if that is
   * impossible. Completed on the thread of the segments.
   *
   * @param wanted the specification that a caller expects, if any
   */
  default CompletionStage<Optional<DesiredState.Passivated>> identify(
      String child, Optional<StoredSpec> wanted) {
    return CompletableFuture.completedFuture(Optional.empty());
  }

  /** Whether a child with this specification may run on this node at all. */
  boolean canRunHere(StoredSpec spec);

  /**
   * Returns an equal specification that this node already has, if any: a bean may have many children, most with the
   * same one.
   */
  default StoredSpec intern(StoredSpec spec) {
    return spec;
  }

  /** The child's ties to the rest of its group, if it belongs to one. */
  Optional<GroupDependencies> groupDependencies(String child);

  /** As {@link Registrar#calls}. */
  CompletionStage<CallReport> calls(List<String> named, int busiest);

  /** The problems of all components of this node. */
  default CompletionStage<List<Problem>> nodeProblems() {
    return CompletableFuture.completedFuture(List.of());
  }

  /** Whether this node is shutting down, so that resources that children need may be gone. */
  boolean isShuttingDown();

  boolean mayWrite();

  boolean mayAcknowledge(GridView before, GridView after);

  ClusterNode self();

  Instant now();

  /** As {@link Registrar#saveStates}. */
  default CompletionStage<List<String>> saveStates() {
    return CompletableFuture.completedFuture(List.of());
  }

  default NameSource nameSource() {
    return NameSource.NONE;
  }

  /** The reason for refusing new children, if a node is near its heap limit. */
  default Optional<String> memoryShortage() {
    return Optional.empty();
  }
}
