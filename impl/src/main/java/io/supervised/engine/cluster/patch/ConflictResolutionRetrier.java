package io.supervised.engine.cluster.patch;

import io.supervised.engine.base.retry.Backoff;
import io.supervised.engine.cluster.log.ClusterLog;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.infinispan.AdvancedCache;
import org.infinispan.conflict.impl.InternalConflictManager;
import org.infinispan.factories.ComponentRegistry;
import org.infinispan.factories.impl.BasicComponentRegistry;
import org.infinispan.remoting.transport.Address;
import org.infinispan.remoting.transport.Transport;
import org.infinispan.topology.CacheTopology;
import org.infinispan.topology.ClusterTopologyManager;
import org.infinispan.topology.ClusterTopologyManager.ClusterManagerStatus;
import org.infinispan.util.concurrent.BlockingManager;
import org.jspecify.annotations.Nullable;

/**
 * On the coordinator, repeats a conflict resolution until it has succeeded within one view and the replicas agree. Infinispan treats one as
 * complete that has failed, was cancelled by a shutdown, or could not write an entry. Thread-safe.
 *
 * <p>Can be removed together with {@link MergeStrategy}.
 */
public final class ConflictResolutionRetrier {

  private final ClusterTopologyManager topologies;
  private final AtomicReference<@Nullable Resolution> current = new AtomicReference<>();

  ConflictResolutionRetrier(ClusterTopologyManager topologies) {
    this.topologies = topologies;
  }

  /** The merge policy of the cache. */
  public interface ConflictSource {
    /** From now on, passes the key of each conflict to this listener instead of the previous one. */
    void onConflict(Consumer<Object> listener);
  }

  /** Applies to the resolutions of a running cache from now on. */
  @SuppressWarnings("unchecked") // the declared parameters
  public void attach(AdvancedCache<?, ?> cache) {
    InternalConflictManager<?, ?> conflicts =
        ComponentRegistry.componentOf(cache, InternalConflictManager.class);
    Object retrying = InterceptedMethod.RESOLVE_CONFLICTS.intercept(
        conflicts,
        arguments -> start(new Resolution(
            cache, conflicts, (CacheTopology) arguments[0], (Set<Address>) arguments[1])));
    ComponentRegistry.componentOf(cache, BasicComponentRegistry.class)
        .replaceComponent(InternalConflictManager.class.getName(), retrying, false);
  }

  private CompletionStage<Void> start(Resolution resolution) {
    abandon();
    current.set(resolution);
    resolution.schedule(0);
    return resolution.done;
  }

  /** An abandoned resolution never completes, because Infinispan would then end the phase of its successor. */
  void abandon() {
    Resolution abandoned = current.getAndSet(null);
    if (abandoned != null) {
      // It may be waiting for a node that has left, and the next one queues behind it.
      abandoned.conflicts.cancelConflictResolution();
      abandoned.conflicts.getStateReceiver().cancelRequests();
    }
  }

  private final class Resolution {

    private final CompletableFuture<Void> done = new CompletableFuture<>();
    private final AdvancedCache<?, ?> cache;
    private final InternalConflictManager<?, ?> conflicts;
    private final CacheTopology topology;
    private final Set<Address> preferred;
    private final Transport transport;
    private final AtomicInteger passes = new AtomicInteger();

    /** The keys whose replicas have differed in every complete pass; null before the first. */
    private volatile @Nullable Set<Object> unresolved;

    Resolution(
        AdvancedCache<?, ?> cache,
        InternalConflictManager<?, ?> conflicts,
        CacheTopology topology,
        Set<Address> preferred) {
      this.cache = cache;
      this.conflicts = conflicts;
      this.topology = topology;
      this.preferred = preferred;
      this.transport = cache.getRpcManager().getTransport();
    }

    private boolean isStillNeeded() {
      return equals(current.get())
          && transport.isCoordinator()
          && cache.getStatus().allowInvocations();
    }

    /** Blocks while it computes the checksums of this node. */
    private void attempt() {
      if (isStillNeeded()) {
        int view = transport.getViewId();
        long begun = System.nanoTime();
        Set<Object> differing = ConcurrentHashMap.newKeySet();
        policy().onConflict(differing::add);
        var _ = CompletableFuture.completedStage(topology)
            .thenCompose(merged -> conflicts.resolveConflicts(merged, preferred)) // may also throw
            .whenComplete((nothing, failure) -> onAttemptEnded(view, begun, differing, failure));
      }
    }

    private ConflictSource policy() {
      return (ConflictSource)
          cache.getCacheConfiguration().clustering().partitionHandling().mergePolicy();
    }

    private void onAttemptEnded(
        int view, long begun, Set<Object> differing, @Nullable Throwable failure) {
      if (!isStillNeeded()) {
        return;
      }
      boolean undisturbed = view == transport.getViewId()
          && topologies.getStatus() == ClusterManagerStatus.COORDINATOR
          && transport.getMembers().containsAll(topology.getMembers());
      if (!undisturbed) {
        schedule(Backoff.OUTAGE.millis());
      } else if (failure != null) {
        ClusterLog.LOG.mergeFailed(topology.getMembers(), failure);
        raiseTimeoutTo(2 * TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begun));
        schedule(Backoff.OUTAGE.millis());
      } else {
        onPassCompleted(differing, begun);
      }
    }

    /**
     * The next pass verifies the merged entries. A key that once had equal replicas can differ only by a later write, which its holder repeats
     * until it is acknowledged. Such keys do not count, or a busy cluster would never finish.
     */
    private void onPassCompleted(Set<Object> differing, long begun) {
      Set<Object> before = unresolved;
      if (before != null) {
        differing.retainAll(before);
      }
      unresolved = differing;
      ClusterLog.LOG.mergeProgress(
          passes.incrementAndGet(),
          topology.getMembers(),
          TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begun),
          differing.size());
      if (!differing.isEmpty()) {
        schedule(before == null ? 0 : Backoff.OUTAGE.millis());
      } else if (current.compareAndSet(this, null)) {
        done.complete(null);
      }
    }

    /** One time limit covers all entries, so a large registry would exceed it in every attempt. */
    private void raiseTimeoutTo(long millis) {
      long limit = (long) PrivateField.CONFLICT_TIMEOUT.get(conflicts);
      PrivateField.CONFLICT_TIMEOUT.set(conflicts, Math.max(limit, millis));
    }

    void schedule(long delayMillis) {
      var _ = ComponentRegistry.componentOf(cache, BlockingManager.class)
          .scheduleRunBlocking(this::attempt, delayMillis, TimeUnit.MILLISECONDS, "merge");
    }
  }
}
