package io.supervised.engine.registry.replica;

import io.supervised.engine.base.thread.Waits;
import io.supervised.engine.base.wire.FrameChannel;
import io.supervised.engine.core.member.Member;
import io.supervised.engine.problem.Problem;
import io.supervised.engine.registry.ReplicaGuard;
import io.supervised.engine.registry.log.RegistryLog;
import io.supervised.engine.registry.replica.ReplicaRequest.Successor;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/** Tracks the in-sync replicas of a partitioned registry on one node. Created before the cache starts, and closed before it stops. Thread-safe. */
public final class ReplicaManager implements FrameChannel.Receiver {

  private static final Duration FOUNDERS_TIMEOUT = Duration.ofSeconds(5);
  private static final Duration REPLY_TIMEOUT = Duration.ofSeconds(1);
  private static final long POLL_MILLIS = 100;

  private final ReplicaContext context;
  private final LocalReplica local;
  private final ReplicaChannel channel;
  private final ReplicaJournal journal;
  private final InSyncGuard guard;
  private final ReplicaCoordinator coordinator;

  public ReplicaManager(ReplicaContext context, FrameChannel frames) {
    this.context = context;
    this.local = new LocalReplica(context);
    this.channel = new ReplicaChannel(frames, context.threadName("replica-requests"));
    this.journal = new ReplicaJournal(context, local);
    this.guard = new InSyncGuard(context, local);
    this.coordinator = new ReplicaCoordinator(context, local, channel);
    answerRounds();
    answerLeavers();
  }

  /** To be called once. */
  public ImportTurns importTurns() {
    return new ImportTurns(context, channel);
  }

  private void answerRounds() {
    SegmentRepair repair = new SegmentRepair(context, local);
    channel.handle(ReplicaRequest.PREPARE, (from, ballot) -> local.prepare(ballot));
    channel.handle(ReplicaRequest.RECORD, (from, table) -> saveIf(local.record(table)));
    channel.handle(ReplicaRequest.ACTIVATE, (from, ballot) -> {
      boolean activated = local.activate(ballot);
      guard.activated();
      return saveIf(activated);
    });
    channel.handle(ReplicaRequest.DIGESTS, (from, segments) -> repair.digests(segments));
    channel.handle(ReplicaRequest.PUSH, (from, segments) -> repair.push(segments));
  }

  private void answerLeavers() {
    channel.handle(ReplicaRequest.LEAVING, (from, hasCopies) -> {
      local.expectHandoff(from, hasCopies);
      return new Successor(
          !local.isLeaving(), context.state().get().hasQuorum(), local.state().active());
    });
    channel.handle(ReplicaRequest.ENTRIES, (from, entries) -> {
      boolean accepted = local.inheritFrom(from, entries, Map.of());
      if (accepted) {
        journal.save(entries);
      }
      return accepted;
    });
    channel.handle(
        ReplicaRequest.INHERIT,
        (from, replicas) -> saveIf(local.inheritFrom(from, Map.of(), replicas)));
  }

  private boolean saveIf(boolean changed) {
    if (changed) {
      journal.saveState();
    }
    return changed;
  }

  @Override
  public void receive(UUID from, byte[] bytes, int offset, int length) {
    channel.receive(from, bytes, offset, length);
  }

  public ReplicaGuard guard() {
    return guard;
  }

  /**
   * Whether a round has found the owners of a key in sync in the present view. Until then, it may write a retained copy
   * back to them. Never blocks.
   */
  public boolean isInSync(String key) {
    return guard.serves(context.segmentOf().applyAsInt(key), local.view());
  }

  public ReplicaJournal journal() {
    return journal;
  }

  /**
   * On the leader of a new cluster, waits a few seconds at most until all members own segments. The leader would otherwise grant itself all
   * segments, and then load them from the other nodes one by one.
   */
  public void attach(PartitionedCache cache) {
    local.attach(cache);
    long deadline = System.nanoTime() + FOUNDERS_TIMEOUT.toNanos();
    Waits.untilInterrupted(() -> {
      while (context.state().get().leads()
          && !allOwnSegments(cache)
          && System.nanoTime() - deadline < 0) {
        local.awaitChange(POLL_MILLIS);
      }
    });
  }

  private boolean allOwnSegments(PartitionedCache cache) {
    Set<UUID> owners = new HashSet<>();
    cache.owners().forEach(owners::addAll);
    return context.state().get().members().stream().map(Member::data).allMatch(owners::contains);
  }

  /** Called once the node is a member and its cache is attached. */
  public void start() {
    guard.onJoined();
    coordinator.start();
  }

  /**
   * Whether none of these nodes has a later table than this one. An earlier table may list replicas that have missed writes since. Blocks
   * for up to a second.
   */
  public boolean hasCaughtUpWith(Set<UUID> peers) {
    long deadline = System.nanoTime() + REPLY_TIMEOUT.toNanos();
    var reports = channel.ask(
        ReplicaRequest.PREPARE,
        ReplicaChannel.toAll(peers, LocalReplica.NO_BALLOT),
        node -> System.nanoTime() - deadline < 0);
    long recorded = local.state().recorded().ballot();
    return reports.size() == peers.size()
        && reports.values().stream()
            .allMatch(report -> report.state().recorded().ballot() <= recorded);
  }

  /** Called when this node has become the leader. Never blocks. */
  public void onLeadership() {
    coordinator.wake();
  }

  /** Never blocks. */
  public List<Problem> problems() {
    return guard.problems();
  }

  /**
   * Makes these segments available with whatever entries the members still have of them.
   *
   * @return those segments
   * @throws io.supervised.OutcomeUnknownException if the members do not confirm it in time
   */
  public Set<Integer> acceptLoss(Set<Integer> segments) {
    try {
      return coordinator.acceptLoss(segments);
    } catch (InterruptedException stop) {
      Thread.currentThread().interrupt();
      throw RegistryLog.REPLICA_LOG.lossNotAccepted(context.node());
    } finally {
      guard.activated(); // the caller may be faster than the thread that activated the table
    }
  }

  /** Hands this node's copies over, unless it is already closed, and closes. Blocks. */
  public void leave() {
    try {
      if (!local.isLeaving() && local.beginLeaving()) {
        new ReplicaHandoff(context, local, channel).run();
      }
    } catch (InterruptedException stop) {
      Thread.currentThread().interrupt();
    } finally {
      close();
    }
  }

  /** Stops without a handoff. */
  public void close() {
    local.beginLeaving();
    coordinator.stop();
    channel.close();
  }
}
