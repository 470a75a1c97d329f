package io.supervised.engine.registry.replica;

import static java.util.Objects.requireNonNull;

import io.supervised.engine.base.retry.Backoff;
import io.supervised.engine.base.thread.DaemonThreads;
import io.supervised.engine.core.State;
import io.supervised.engine.core.member.Epoch;
import io.supervised.engine.core.member.GridView;
import io.supervised.engine.core.replica.ReplicaRound;
import io.supervised.engine.core.replica.ReplicaRound.Outcome;
import io.supervised.engine.core.replica.WriteRule;
import io.supervised.engine.registry.log.RegistryLog;
import java.time.Duration;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Runs a {@link ReplicaRound} for each view and epoch while this node is the leader, and when an operator accepts a loss. Thread-safe. */
final class ReplicaCoordinator {

  private static final long IDLE_MILLIS = 100;
  private static final Duration POLL = Duration.ofSeconds(1);
  private static final Duration ACCEPT_TIMEOUT = Duration.ofSeconds(20);

  private final ReplicaContext context;
  private final LocalReplica local;
  private final ReplicaChannel channel;
  private final Thread thread;
  private final Semaphore needed = new Semaphore(0);
  private volatile Set<Integer> expendable = Set.of();

  // used by the thread alone
  private @Nullable ReplicaRound round;
  private @Nullable Epoch epoch;
  private Outcome outcome = Outcome.UNFINISHED;
  private long attempted;

  ReplicaCoordinator(ReplicaContext context, LocalReplica local, ReplicaChannel channel) {
    this.context = context;
    this.local = local;
    this.channel = channel;
    this.thread = DaemonThreads.create(this::run, context.threadName("replicas"));
  }

  void start() {
    thread.start();
  }

  void stop() {
    thread.interrupt();
  }

  /** Ends the wait of a node that had no reason to run rounds. */
  void wake() {
    needed.release();
  }

  private void run() {
    try {
      while (!local.isLeaving()) {
        boolean busy = false;
        boolean responsible = context.state().get().leads() || !expendable.isEmpty();
        try {
          busy = attemptIfDue();
        } catch (RuntimeException | Error failed) { // without rounds, no write is acknowledged
          RegistryLog.REPLICA_LOG.debug("round failed", failed);
        }
        if (responsible) {
          local.awaitChange(busy ? Backoff.TOPOLOGY.millis() : IDLE_MILLIS);
        } else {
          needed.acquire();
        }
      }
    } catch (InterruptedException stop) {
      Thread.currentThread().interrupt();
    }
  }

  private boolean attemptIfDue() {
    State state = context.state().get();
    GridView view = local.view();
    Set<Integer> accepted = expendable;
    if ((!state.leads() && accepted.isEmpty()) || !WriteRule.mayRecordReplicas(state, view)) {
      return false;
    }
    Epoch current = requireNonNull(state.epoch()).epoch();
    if (round == null || !round.view().equals(view) || !current.equals(epoch)) {
      StoreReload store = new StoreReload(context, new SegmentRepair(context, local));
      round = new ReplicaRound(
          new RemoteReplicas(context, channel, store, node -> view.hasLastedUntil(local.view())),
          view,
          local.cache().owners().stream().map(all -> reachable(all, view)).toList());
      epoch = current;
      outcome = Outcome.UNFINISHED;
    }
    long promised = local.state().promised();
    // another node may have begun a round and not finished it
    boolean polling = outcome == Outcome.DEGRADED || promised != round.ballot();
    if (outcome != Outcome.UNFINISHED
        && accepted.isEmpty()
        && !(polling && System.nanoTime() - attempted > POLL.toNanos())) {
      return false;
    }
    outcome = round.attempt(
        current, promised, segment -> context.acceptsLoss() || accepted.contains(segment));
    attempted = System.nanoTime();
    RegistryLog.REPLICA_LOG.debugf(
        "node '%s': round in topology %d is %s", context.node(), view.topology(), outcome);
    return true;
  }

  /** A dead node leaves the view long before it leaves the topology. */
  private Set<UUID> reachable(Set<UUID> owners, GridView view) {
    return owners.stream()
        .filter(node -> view.members().contains(node) || context.connected().test(node))
        .collect(Collectors.toSet());
  }

  /** Returns the segments once they are available. Other segments that are lost meanwhile are not affected. */
  synchronized Set<Integer> acceptLoss(Set<Integer> lost) throws InterruptedException {
    long deadline = System.nanoTime() + ACCEPT_TIMEOUT.toNanos();
    expendable = lost;
    wake();
    try {
      while (!areServed(lost)) {
        if (System.nanoTime() - deadline > 0 || !context.state().get().hasQuorum()) {
          throw RegistryLog.REPLICA_LOG.lossNotAccepted(context.node());
        }
        local.awaitChange(IDLE_MILLIS);
      }
    } finally {
      expendable = Set.of();
    }
    if (!lost.isEmpty()) {
      RegistryLog.REPLICA_LOG.lossAccepted(lost);
    }
    return lost;
  }

  private boolean areServed(Set<Integer> segments) {
    return segments.stream()
        .allMatch(segment ->
            local.state().serves(segment, local.view(), context.self().id()));
  }
}
