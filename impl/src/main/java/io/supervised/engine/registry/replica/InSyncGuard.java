package io.supervised.engine.registry.replica;

import io.supervised.engine.core.State;
import io.supervised.engine.core.member.GridView;
import io.supervised.engine.core.replica.InSyncTable;
import io.supervised.engine.core.replica.InSyncTable.Status;
import io.supervised.engine.core.replica.WriteRule;
import io.supervised.engine.problem.Problem;
import io.supervised.engine.registry.ReplicaGuard;
import io.supervised.engine.registry.log.RegistryLog;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Supplier;

/** Applies the active {@link InSyncTable} to reads and writes, and reports lost segments. Thread-safe. */
final class InSyncGuard implements ReplicaGuard {

  private static final Duration READ_TIMEOUT = Duration.ofSeconds(15);
  private static final long POLL_MILLIS = 50;

  private final ReplicaContext context;
  private final LocalReplica local;
  private final Set<Integer> unrecovered = new HashSet<>();
  private volatile boolean joined;
  private volatile Set<Integer> lost = Set.of();
  private volatile List<Problem> problems = List.of();

  InSyncGuard(ReplicaContext context, LocalReplica local) {
    this.context = context;
    this.local = local;
  }

  @Override
  public <T> T read(int segment, Supplier<T> read) {
    if (isStarting()) {
      return read.get();
    }
    long deadline = System.nanoTime() + READ_TIMEOUT.toNanos();
    try {
      while (!lost.contains(segment) && System.nanoTime() - deadline < 0) {
        GridView view = local.view();
        if (serves(segment, view) || hasCurrentCopy(segment, view)) {
          T result = read.get();
          if (view.hasLastedUntil(local.view())) {
            return result;
          }
        } else if (local.isLeaving() || context.state().get().hasLostQuorum()) {
          break;
        } else {
          local.awaitChange(POLL_MILLIS);
        }
      }
    } catch (InterruptedException stop) {
      Thread.currentThread().interrupt();
    }
    throw RegistryLog.REPLICA_LOG.unavailable(segment);
  }

  @Override
  public <T> T read(String key, Supplier<T> read) {
    return read(context.segmentOf().applyAsInt(key), read);
  }

  void onJoined() {
    joined = true;
  }

  /** A node restores its store before it joins, when no table applies to it yet. */
  private boolean isStarting() {
    return !joined && context.state().get().epoch() == null;
  }

  boolean serves(int segment, GridView view) {
    return local.state().serves(segment, view, context.self().id());
  }

  /** An owner reads its own copy, so the children of a dead node can start before the next round. */
  private boolean hasCurrentCopy(int segment, GridView view) {
    State now = context.state().get();
    return WriteRule.mayRecordReplicas(now, view)
        && local.state().hasCurrentCopy(segment, view, now.id());
  }

  private boolean keepsOwners(int segment, GridView view) {
    Set<UUID> owners = local.cache().owners(segment);
    return local.state().keepsOwners(segment, view, context.self().id(), owners);
  }

  @Override
  public Set<Integer> lost() {
    return lost;
  }

  @Override
  public boolean isLost(String key) {
    return lost.contains(context.segmentOf().applyAsInt(key));
  }

  /** The holder repeats a write that has ended in a view without members. */
  @Override
  public GridView confirmed(String key, GridView view) {
    int segment = context.segmentOf().applyAsInt(key);
    return isStarting() || serves(segment, view) || keepsOwners(segment, view)
        ? view
        : GridView.NONE;
  }

  /** Called after a table was activated. */
  synchronized void activated() {
    InSyncTable table = local.state().active();
    Set<Integer> now = table.segments(Status.LOST);
    if (now.isEmpty()) {
      problems = List.of();
    } else if (!now.equals(lost)) {
      Set<String> nodes = new TreeSet<>();
      now.forEach(segment -> table.replicas(segment).forEach(replica -> nodes.add(replica.node())));
      String message = RegistryLog.REPLICA_LOG.lost(now.size(), table.rows().size(), nodes);
      RegistryLog.REPLICA_LOG.error(message);
      Instant since = problems.stream().map(Problem::since).findFirst().orElseGet(Instant::now);
      problems = List.of(new Problem("state-unavailable", message, now.size(), since));
    }
    lost = now;
    unrecovered.addAll(now);
    Set<Integer> recovered = table.segments(Status.AVAILABLE);
    recovered.retainAll(unrecovered);
    if (unrecovered.removeAll(recovered)) {
      RegistryLog.REPLICA_LOG.recovered(recovered.size());
      context.recovered().accept(recovered);
    }
  }

  /** All members know the same lost segments, so only the leader reports them. */
  List<Problem> problems() {

    return context.state().get().leads() ? problems : List.of();
  }
}
