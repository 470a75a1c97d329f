package io.supervised.engine.feature.watch;

import io.supervised.engine.base.thread.Scheduler;
import io.supervised.engine.child.activation.ChildHost;
import io.supervised.engine.codec.snapshot.Snapshot;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.segment.directory.ChildNames;
import io.supervised.engine.segment.hosting.HeldChild;
import io.supervised.engine.segment.hosting.SegmentHost;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;

/**
 * Finds the versions of this node's children for their watchers.
 *
 * @param thread reads the states of passivated children one at a time, because a failover brings thousands of requests
 *     at once
 */
record VersionReader(ChildHost host, SegmentHost segments, ChildNames names, Scheduler thread) {

  /** Returns a test for the versions that are not outdated. Neither blocks nor activates the child. Empty if this node cannot answer for the name now. */
  CompletionStage<Optional<Predicate<StateVersion>>> currentVersions(String child) {
    Optional<Predicate<StateVersion>> active =
        host.find(child).map(live -> orAbsent(PresentState.of(live)));
    if (active.isPresent()) {
      return CompletableFuture.completedStage(active);
    }
    CompletableFuture<Optional<Predicate<StateVersion>>> stored = new CompletableFuture<>();
    thread.after(0, () -> stored.complete(read(child)));
    return stored;
  }

  private Optional<Predicate<StateVersion>> read(String child) {
    try {
      return segments
          .heldChild(names.segmentOf(child), child)
          .map(held -> orAbsent(held.entry()
              .filter(ChildEntry::isPassivated)
              .map(entry -> ofPassivated(held, entry))));
    } catch (RuntimeException unavailable) {
      WatchLog.LOG.debugf(unavailable, "the watchers of '%s' ask again", child);
      return Optional.empty();
    }
  }

  private static Predicate<StateVersion> orAbsent(Optional<PresentState> state) {
    return state.isPresent() ? state.get() : StateVersion::matchesAbsence;
  }

  private static PresentState ofPassivated(HeldChild held, ChildEntry entry) {
    UUID startId = entry.desired().startId();
    return new PresentState(
        startId, held.readState(entry).map(state -> state.stateOf(startId)).orElse(Snapshot.NONE));
  }
}
