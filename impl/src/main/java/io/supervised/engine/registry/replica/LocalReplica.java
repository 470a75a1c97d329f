package io.supervised.engine.registry.replica;

import static java.util.Objects.requireNonNull;

import io.supervised.engine.core.member.GridView;
import io.supervised.engine.core.replica.InSyncTable;
import io.supervised.engine.core.replica.ReplicaId;
import io.supervised.engine.core.replica.ReplicaPeers.Report;
import io.supervised.engine.core.replica.ReplicaState;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * This node's {@link ReplicaState} and the copies that it retains. The data grid discards a segment as soon as it assigns other owners, even empty
 * ones; the node retains the entries until a table confirms that those owners are in sync. Thread-safe.
 */
final class LocalReplica implements PartitionedCache.Observer {

  /** Reported while the cache changes its topology or stops. It matches no round. */
  private static final GridView UNSTABLE = new GridView(-2, Set.of());

  /** Asks for a report without a promise. It is below the ballot of every round. */
  static final long NO_BALLOT = 0;

  private static final Duration HANDOFF_IDLE_TIMEOUT = Duration.ofSeconds(5);

  private final ReplicaContext context;
  private final Map<Integer, RetainedCopy> copies = new HashMap<>();
  private final Map<UUID, Long> leavers = new HashMap<>();
  private volatile ReplicaState state;
  private volatile @Nullable PartitionedCache cache;
  private volatile boolean changing;
  private volatile boolean leaving;

  LocalReplica(ReplicaContext context) {
    this.context = context;
    this.state =
        ReplicaState.of(new ReplicaId(UUID.randomUUID(), context.node()), InSyncTable.NONE);
  }

  void attach(PartitionedCache started) {
    started.observe(this);
    cache = started;
  }

  PartitionedCache cache() {
    return requireNonNull(cache, "the cache has not started");
  }

  ReplicaState state() {
    return state;
  }

  GridView view() {
    PartitionedCache started = cache;
    GridView view = started == null || leaving ? GridView.NONE : started.map().view();
    return changing || leaving ? UNSTABLE : view; // read last: it is set before the view changes
  }

  /** Starts from a stored table, unless a round has already included this node. */
  synchronized void reset(InSyncTable stored) {
    if (!state.hasPromised()) {
      state = ReplicaState.of(state.id(), stored);
      copies.clear();
    }
  }

  /** Waits for a new topology or table, or until the timeout. */
  @SuppressWarnings("WaitNotInLoop") // the callers loop
  synchronized void awaitChange(long millis) throws InterruptedException {
    wait(millis);
  }

  // ---- rounds

  synchronized Report prepare(long ballot) {
    boolean highest = ballot > state.promised();
    if (ballot != NO_BALLOT) {
      state = state.promising(ballot, context.self().id());
    }
    leavers
        .values()
        .removeIf(lastSeen -> System.nanoTime() - lastSeen > HANDOFF_IDLE_TIMEOUT.toNanos());
    return new Report(highest, state, view(), !leavers.isEmpty());
  }

  synchronized boolean record(InSyncTable table) {
    return transitionTo(state.recording(table));
  }

  synchronized boolean activate(long ballot) {
    return transitionTo(state.activating(ballot, view()));
  }

  private synchronized boolean transitionTo(Optional<ReplicaState> next) {
    state = next.orElse(state);
    copies.keySet().retainAll(state.retained().keySet());
    notifyAll();
    return next.isPresent();
  }

  // ---- copies

  @Override
  public synchronized void changing() {
    changing = true;
  }

  @Override
  public synchronized void retain(Map<Integer, Map<String, byte[]>> segments) {
    if (state
        .hasPromised()) { // otherwise no table lists this node, and none would release the copies
      add(segments);
    }
  }

  @Override
  public synchronized void changed() {
    changing = false;
    notifyAll();
  }

  /** Retains the entries of stopped replicas, and answers for those replicas from now on. */
  synchronized void inherit(Map<String, byte[]> entries, Map<Integer, Set<ReplicaId>> replicas) {
    Map<Integer, Set<ReplicaId>> added = new HashMap<>();
    entries.forEach((key, entry) -> {
      int segment = context.segmentOf().applyAsInt(key);
      copyToFill(segment).add(key, entry);
      added.put(segment, Set.of());
    });
    state = state.retaining(added);
    state = state.retaining(replicas);
  }

  private void add(Map<Integer, Map<String, byte[]>> segments) {
    Map<Integer, Set<ReplicaId>> added = new HashMap<>();
    segments.forEach((segment, entries) -> {
      copyToFill(segment).addAll(entries);
      added.put(segment, Set.of());
    });
    state = state.retaining(added);
  }

  private RetainedCopy copyToFill(int segment) {
    return copies.computeIfAbsent(segment, none -> new RetainedCopy(context.store()));
  }

  synchronized RetainedCopy copy(int segment) {
    return copies.getOrDefault(segment, new RetainedCopy(Optional.empty()));
  }

  /** Loads the retained entries of a segment into the heap. */
  Map<String, byte[]> retained(int segment) {
    return copy(segment).newerThan(Map.of());
  }

  // ---- handoff

  synchronized void expectHandoff(UUID leaver, boolean expected) {
    if (expected) {
      leavers.put(leaver, System.nanoTime());
    } else {
      leavers.remove(leaver);
    }
  }

  /** Refuses while the leaver is in this node's view: a table of that view may still count on the leaver, and would release its entries. */
  synchronized boolean inheritFrom(
      UUID leaver, Map<String, byte[]> entries, Map<Integer, Set<ReplicaId>> replicas) {
    Set<UUID> members = view().members();
    if (members.isEmpty() || members.contains(leaver)) {
      return false;
    }
    expectHandoff(leaver, true);
    inherit(entries, replicas);
    return true;
  }

  boolean isLeaving() {
    return leaving;
  }

  /** Withdraws from rounds and handoffs. Returns whether a table may list this node. */
  synchronized boolean beginLeaving() {
    leaving = true;
    return cache != null && state.hasPromised();
  }
}
