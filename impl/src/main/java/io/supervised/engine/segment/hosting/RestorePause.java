package io.supervised.engine.segment.hosting;

import io.supervised.StateUnavailableException;
import io.supervised.engine.core.State;
import io.supervised.engine.core.member.NodeId;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.ChildRegistry;
import io.supervised.engine.registry.Consistency;
import io.supervised.engine.registry.RestoreMarker;
import io.supervised.engine.segment.RegistrarNames;
import io.supervised.engine.segment.SegmentLog;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps this node's children stopped for as long as the {@link RestoreMarker} demands it, so that no restored child
 * meets one that has yet to be restored. The node reads the marker before it runs its first child, when a restore asks
 * it to, and periodically. Thread-safe.
 */
public final class RestorePause {

  /** The period of {@link #poll}. */
  public static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  private final ChildRegistry registry;
  private final Supplier<State> state;
  private final SegmentThreads threads;
  private final Collection<HostedSegment> segments;
  private volatile Predicate<String> exempt = child -> false;
  private volatile @Nullable ChildEntry newest;
  private volatile boolean paused;
  private volatile boolean sinceJoin;

  /** Follows {@link #paused} once the children have been asked to stop, so that a refused call crashes none. */
  private volatile boolean refusing;

  /** The last incarnation of this node that has read the marker. A restore notifies only the members. */
  private volatile NodeId informed = NodeId.NONE;

  RestorePause(
      ChildRegistry registry,
      Supplier<State> state,
      SegmentThreads threads,
      Collection<HostedSegment> segments) {
    this.registry = registry;
    this.state = state;
    this.threads = threads;
    this.segments = segments;
  }

  /** Selects the children that keep running. To be called before the join. */
  public void exempt(Predicate<String> children) {
    exempt = children;
  }

  public boolean isInEffect() {
    return paused;
  }

  /** Whether the node has joined during the pause, and so has run no child yet. */
  public boolean hasLastedSinceJoin() {
    return sinceJoin;
  }

  /** Whether a child must not run. */
  public boolean covers(String child) {
    return paused && !RegistrarNames.isRegistrar(child) && !exempt.test(child);
  }

  /** Whether this node's calls to a child must fail, because they could otherwise reach it after the restore. */
  public boolean refusesCallsTo(String child) {
    return refusing && covers(child);
  }

  /** The restore that is running or was interrupted, through whichever node. Never blocks. */
  public Optional<RestoreMarker> incomplete() {
    return marker().filter(marker -> !marker.complete());
  }

  /** The time of the last restore. Each restore notifies all members, so only the first use may block. */
  public Optional<Instant> lastRestore() {
    catchUp();
    return marker().map(RestoreMarker::time);
  }

  private Optional<RestoreMarker> marker() {
    return Optional.ofNullable(newest).flatMap(RestoreMarker::of);
  }

  /** Whether no other restore has begun since this one. */
  boolean isLatest(UUID restore) {
    return marker().filter(marker -> marker.id().equals(restore)).isPresent();
  }

  /** Reads the marker in the background, in case the node of a restore fails before it has notified this one. */
  public void poll() {
    threads.poll(RestoreMarker.KEY, () -> read(Consistency.AVAILABLE));
  }

  /** Applies the current marker, and completes with a child that has yet to stop. */
  public CompletionStage<Optional<String>> refresh() {
    return CompletableFuture.runAsync(() -> read(Consistency.ACKNOWLEDGED), threads.replying())
        .thenApplyAsync(
            read -> segments.stream()
                .flatMap(segment -> segment.supervisor().busy())
                .filter(this::covers)
                .findAny(),
            threads::execute);
  }

  /**
   * Reads the marker once in each incarnation. Blocks.
   *
   * @throws StateUnavailableException if the caller has to try again
   */
  void catchUp() {
    NodeId self = state.get().self().id();
    if (!self.equals(informed)) {
      if (registry.guard().isLost(RestoreMarker.KEY)) {
        tryRead(Consistency.AVAILABLE); // the loss of one segment must not stop all others
      } else {
        read(Consistency.IN_SYNC);
      }
      informed = self;
    }
  }

  /** Lets the first readiness probe see the marker. Never fails. */
  public void onJoin() {
    tryRead(Consistency.CACHED);
    synchronized (this) {
      sinceJoin = paused;
    }
  }

  private void tryRead(Consistency consistency) {
    try {
      read(consistency);
    } catch (RuntimeException unavailable) {
      SegmentLog.LOG.debug("the restore marker is read later", unavailable);
    }
  }

  private void read(Consistency consistency) {
    registry.read(RestoreMarker.KEY, consistency).ifPresent(this::learn);
  }

  private synchronized void learn(ChildEntry marker) {
    ChildEntry known = newest;
    if (known != null && !marker.isNewerThan(known)) {
      return;
    }
    newest = marker;
    boolean pauses = RestoreMarker.pauses(marker);
    if (pauses != paused) {
      paused = pauses;
      if (pauses) {
        SegmentLog.LOG.pausedForRestore();
      }
      threads.execute(() -> {
        segments.forEach(segment -> segment.supervisor().reconcileAll());
        refusing = pauses;
        if (!pauses) {
          sinceJoin = false;
        }
      });
    }
  }
}
