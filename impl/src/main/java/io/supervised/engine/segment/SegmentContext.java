package io.supervised.engine.segment;

import io.supervised.ClusterNode;
import io.supervised.Token;
import io.supervised.engine.bean.SupervisedBean;
import io.supervised.engine.child.CallReport;
import io.supervised.engine.core.GridView;
import io.supervised.engine.group.GroupTies;
import io.supervised.engine.problem.Problem;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.registry.StoredSpec;
import io.supervised.engine.registry.TombstoneHorizon;
import io.supervised.engine.registry.Version;
import io.supervised.engine.state.WriteOutcome;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** What a {@link SegmentSupervisor} needs of the rest of the node. Nothing here waits. */
public interface SegmentContext {

  /** Answered by {@link SegmentSupervisor#loaded} or {@link SegmentSupervisor#notLoaded}. */
  void load();

  /** The children run, as far as they should: the core may count the segment as running. */
  void opened();

  /** Nothing of the segment runs any more. */
  void closed();

  /** Answered by {@link SegmentSupervisor#started}, if all goes well, and in the end by {@link SegmentSupervisor#ended}. */
  void start(StartRequest beginning);

  /** Answered by {@link SegmentSupervisor#ended}. */
  void stop(String child, Token token);

  /** The child has ended, and nobody need wait here for its next start. */
  void rests(String child);

  /** Answered by {@link SegmentSupervisor#restartDue}. */
  void restartAfter(String child, Token token, Duration pause);

  /** How long children wait for their restarts. */
  Backoff backoff();

  /** A number from 0 to 1. */
  double chance();

  /** Hears of what becomes of children. */
  SegmentEvents events();

  /** Answered by {@link SegmentSupervisor#written} or {@link SegmentSupervisor#superseded}. */
  void put(String child, ChildEntry entry);

  /** Replicates a state for the child's next activation. */
  CompletionStage<WriteOutcome> writeState(String child, ChildEntry state);

  /** Why stopping a running child would lose its state, if it would. Completed on the thread of the segments. */
  default CompletionStage<Optional<String>> whyUnsaved(String child) {
    return CompletableFuture.completedFuture(Optional.empty());
  }

  /** The child is over, and so is its state. */
  void forgetState(String child, StoredSpec spec, Version version);

  /** How long a name that is over is remembered at least. */
  Duration remembersEnded();

  /** Removes names that are over from the registry. */
  void forget(List<String> children, TombstoneHorizon horizon);

  /** What a child has left in another segment, as all members have it; completed on the thread of the segments. */
  CompletionStage<Optional<DesiredState.Kept>> stateIn(int segment, String child);

  /** Has a child go on in another segment. Answered by {@link SegmentSupervisor#handedOver}. */
  void handOver(String child, ChildEntry next, SegmentHint to);

  /** What a bean of this node says of a child that starts by itself; empty if none does. */
  Optional<DeclaredChild> declared(String child);

  /** What a child is to be: if its bean has declared it, what that says now, at the place that the child was given since. */
  default StoredSpec ruling(String child, DesiredState.Started started) {
    StoredSpec stored = started.spec();
    return started.operation().equals(DesiredState.NO_OPERATION)
        ? declared(child)
            .map(known -> known.spec().constrained(stored.constraint()))
            .orElse(stored)
        : stored;
  }

  /** Answered by {@link SegmentSupervisor#unsettled}, after a short while. */
  void again(String child);

  /**
   * Compares by value, which may take a while: what is there, as text, if something else is wanted; empty if both are equal. Completed on
   * the thread of the segments.
   */
  CompletionStage<Optional<String>> difference(StoredSpec there, StoredSpec wanted);

  /** The bean of a child, if this node has it. */
  default Optional<SupervisedBean> bean(StoredSpec spec) {
    return Optional.empty();
  }

  /** Answered by {@link SegmentPassivation#expire}, if the bean of this passivated child lets unused children expire. */
  default void expireLater(String child, ChildEntry passivated) {}

  /**
   * Reconstructs the identity of a {@link ChildEntry#isLegacyPassivation legacy passivation}; empty if that is impossible. Completed on the thread
   * of the segments.
   *
   * @param wanted what a caller takes the child for, if anything
   */
  default CompletionStage<Optional<DesiredState.Passivated>> identify(
      String child, Optional<StoredSpec> wanted) {
    return CompletableFuture.completedFuture(Optional.empty());
  }

  /** Whether a child like that may run on this node at all. */
  boolean suits(StoredSpec spec);

  /** An equal specification, if this node has it at hand: most children of a bean say the same, and there may be many. */
  default StoredSpec shared(StoredSpec spec) {
    return spec;
  }

  /** What a child has to do with others, if it belongs to a group. */
  Optional<GroupTies> ties(String child);

  /** As {@link Registrar#calls}. */
  CompletionStage<CallReport> calls(List<String> named, int busiest);

  /** The problems of all components of this node. */
  default CompletionStage<List<Problem>> nodeProblems() {
    return CompletableFuture.completedFuture(List.of());
  }

  /** Whether this node is about to end, so that what children need may be gone. */
  boolean isEnding();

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

  /** Why new children are refused, if a node is near its heap limit. */
  default Optional<String> memoryShortage() {
    return Optional.empty();
  }
}
