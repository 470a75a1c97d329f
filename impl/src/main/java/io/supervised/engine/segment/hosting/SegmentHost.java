package io.supervised.engine.segment.hosting;

import static java.util.Objects.requireNonNull;

import io.supervised.Token;
import io.supervised.engine.base.thread.Waits;
import io.supervised.engine.child.ChildPlan;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.mailbox.Callee;
import io.supervised.engine.codec.Codec;
import io.supervised.engine.core.message.Effect.AwaitIdle;
import io.supervised.engine.core.state.HeldSegments;
import io.supervised.engine.problem.Problem;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.Consistency;
import io.supervised.engine.registry.ReplicaGuard;
import io.supervised.engine.registry.WriteListener;
import io.supervised.engine.segment.ChildController;
import io.supervised.engine.segment.Registrar;
import io.supervised.engine.segment.Registrar.Committed;
import io.supervised.engine.segment.Registrar.Reply;
import io.supervised.engine.segment.RegistrarNames;
import io.supervised.engine.segment.SegmentEnvironment;
import io.supervised.engine.segment.SegmentLog;
import io.supervised.engine.segment.SegmentSupervisor;
import io.supervised.engine.segment.entity.EntityExpiry;
import io.supervised.engine.segment.entity.SegmentPassivation;
import io.supervised.engine.segment.memory.MemoryGuard;
import io.supervised.engine.segment.registrar.SegmentPart;
import io.supervised.engine.segment.registrar.SegmentRegistrar;
import io.supervised.event.ChildEvent;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Hosts the segments that this node holds, each with its {@link SegmentSupervisor}, all on one thread that never
 * blocks. Thread-safe.
 */
public final class SegmentHost implements AutoCloseable {

  private final SegmentServices shared;
  private final Semaphore limit;

  private final SegmentTable segments;
  private final SegmentEnvironment environment;
  private volatile @Nullable Function<HostedSegment, PassivationListener> passivation;
  private final SegmentMaintenance maintenance;
  private volatile Optional<MemoryGuard> memory = Optional.empty();

  /** Creates a host without segments. */
  public SegmentHost(SegmentServices shared) {
    this.shared = shared;
    this.segments = shared.segments;
    this.limit = new Semaphore(shared.plan.maxQueuedCommands());
    this.environment = new HostEnvironment(shared, () -> memory.flatMap(MemoryGuard::refusal));
    this.maintenance = new SegmentMaintenance(shared);
  }

  /** While the children are held, no segment is loaded. Only a node that is starting may hold them. */
  public void holdChildren(boolean held) {
    shared.held = held;
  }

  /** Lets a feature keep a part for each held segment. To be called before the join. */
  public <P extends SegmentPart> void addPart(Class<P> type, Function<SegmentAccess, P> factory) {
    shared.partFactories.put(type, factory);
  }

  public ChildInventory inventory() {
    return new ChildInventory(segments, shared.plan, shared.threads);
  }

  public int homeOf(String child) {
    return shared.reader.homeOf(child);
  }

  public RestorePause pause() {
    return shared.pause;
  }

  public ShutdownOrder shutdownOrder() {
    return shared.shutdown;
  }

  public SegmentThreads threads() {
    return shared.threads;
  }

  public Map<String, SupervisedBean> beans() {
    return shared.plan.beans();
  }

  public Codec stateCodec() {
    return shared.children.stateCodec();
  }

  public EntityExpiry expiry() {
    return shared.expiry;
  }

  /** Sets the factory of each segment's listener. Must be called before a segment opens. */
  public void setPassivation(Function<HostedSegment, PassivationListener> listeners) {
    passivation = listeners;
  }

  public SegmentMaintenance maintenance() {
    return maintenance;
  }

  public Collection<HostedSegment> held() {
    return segments.values();
  }

  /** Visits the unacknowledged entries and states of all segments, by registry key. Never blocks. */
  public void forEachWriteInFlight(BiConsumer<String, ChildEntry> action) {
    for (HostedSegment segment : held()) {
      segment.storage.writes.forEach(
          (child, entry) -> action.accept(shared.reader.key(segment.number, child), entry));
      segment.pendingWrites.forEachInFlight(
          (child, state) -> action.accept(segment.states.stateKey(child), state));
    }
  }

  public void setMemoryGuard(MemoryGuard guard) {
    memory = Optional.of(guard);
  }

  public Optional<Problem> memoryProblem() {
    return memory.flatMap(MemoryGuard::problem);
  }

  // ---- from the core

  /** Opens a segment and runs its children, in the current incarnation of this node. */
  public void open(int number, Token token) {
    shared.restored.granted(token);
    shared.threads.execute(() -> {
      // The core opens a segment only under a lease, but may report the quorum later.
      shared.children.onLeaseRegained();
      HostedSegment present = segments.get(number);
      if (present == null || !present.supervisor().isUnderGrant(token)) {
        if (present != null) {
          present.pendingWrites.retire();
        }
        present = new HostedSegment(
            number, token, shared, environment, requireNonNull(passivation, "no passivation"));
        segments.put(present);
      }
      present.open(token);
    });
  }

  /** Reports when a segment can move for rebalancing, if that happens soon. */
  public void awaitIdle(AwaitIdle request) {
    segments.onHosted(
        request.segment(), segment -> segment.awaitIdle(request, this::isBelowMoveLimit));
  }

  /**
   * Busy segments may all become idle at once, so the usual limit on concurrent moves also bounds how many are paused.
   */
  private boolean isBelowMoveLimit() {
    return segments.values().stream().filter(HostedSegment::isAboutToMove).count()
        < shared.state.get().maxConcurrentMoves();
  }

  /** Stops all children of a segment. */
  public void close(int number) {
    segments.onHosted(number, HostedSegment::close);
  }

  /** Called when children of a segment also run on another node, so that a close stops them without delay. */
  public void runsElsewhere(int number) {
    segments.onHosted(number, segment -> segment.closing.preReplication.hurry());
  }

  /** Called when the lease is about to expire, before the segments close. */
  public void onLeaseExpiring() {
    shared.threads.execute(() -> {
      shared.children.onLeaseExpiring(shared.state.get().graceAfterLapse());
      failWaiters();
    });
  }

  private void failWaiters() {
    segments.values().forEach(segment -> segment.closing.onLeaseExpiring());
  }

  /** Called when the node has quorum again. */
  public void onQuorumRegained() {
    shared.threads.execute(
        () -> segments.values().forEach(segment -> segment.closing.releaseIfWritten()));
  }

  /** Visits the active children of a segment. */
  public void forEachActive(int number, Consumer<ChildEvent> consumer) {
    segments.on(number, segment -> segment.forEachActive(consumer));
  }

  /** The bean that an entry names, if this node has it. */
  public Optional<SupervisedBean> recordedBean(String child, ChildEntry entry) {
    return shared.plan.specOf(child, entry).flatMap(shared.plan::bean);
  }

  /** A name for an operator's request; empty if this node cannot answer for it now. Blocks. */
  public Optional<HeldChild> heldChild(int number, String name) {
    return Waits.join(segments.ask(
        number,
        Optional.<HeldChild>empty(),
        held -> new HeldChild(requireNonNull(segments.get(number)), name, shared).ifResponsible()));
  }

  /** The entry of a name in a segment that is open on this node; empty for an evicted child. */
  public Optional<ChildEntry> entry(String child) {
    return openFor(child).map(segment -> segment.known(child));
  }

  /** Whether this node is opening the segment of a name, or starting its child. */
  public boolean isAboutToStart(String child) {
    SegmentSupervisor segment = segments.findFor(child);
    return segment != null
        && !shared.pause.covers(child)
        && (segment.isLoading() || segment.isStarting(child));
  }

  /** Notes that a call waits for a child, so that its rows are claimed before those of others. */
  public void preferClaim(String child) {
    if (openFor(child).filter(segment -> segment.awaitsClaim(child)).isPresent()) {
      shared.threads.execute(() -> shared.claims.prefer(child));
    }
  }

  /** Whether this node holds the segment of a name, and needs the archive to start its child. */
  public boolean dependsOnArchive(String child) {
    int number = segments.segmentOf(child);
    SegmentSupervisor segment = segments.find(number);
    return segment != null
        && (segment.isOpen() || segment.isLoading())
        && shared.reader.archiveOf(number).isPresent();
  }

  /** The segment of a name, if it is open on this node. */
  public Optional<SegmentSupervisor> openFor(String child) {
    return Optional.ofNullable(segments.findFor(child)).filter(SegmentSupervisor::isOpen);
  }

  /**
   * Loads a name, then passivates or activates its child. The reply is {@code UNSETTLED} if this node cannot answer for
   * it now.
   */
  public CompletableFuture<Reply> change(
      String child, Function<SegmentPassivation, CompletionStage<Reply>> operation) {
    return segments.askDirectly(
        segments.segmentOf(child),
        Reply.UNSETTLED,
        segment -> segment
            .resolving(
                child, Reply.UNSETTLED, () -> operation.apply(new SegmentPassivation(segment)))
            .exceptionally(SegmentHost::failed));
  }

  /** Whether a name belongs to the segment of its hash, and that is open on this node. */
  public boolean isOpenHomeOf(String child) {
    int home = shared.reader.homeOf(child);
    return home != HeldSegments.LOCAL && segments.segmentOf(child) == home && segments.isOpen(home);
  }

  /** Starts a child in the segment of its hash. The reply is {@code UNSETTLED} if this node cannot decide there now. */
  public CompletableFuture<Reply> start(Registrar.StartOrder order) {
    return segments.askDirectly(
        shared.reader.homeOf(order.child()),
        Reply.UNSETTLED,
        segment ->
            new SegmentRegistrar(segment).startOne(order).exceptionally(SegmentHost::failed));
  }

  /**
   * Reads an active entity of this node on the calling thread. Empty unless its registrar is idle and has the state at
   * once; the caller must then send the request, which can wait and follow the entity.
   */
  public Optional<Committed> tryRead(String child) {
    SegmentSupervisor segment = openFor(child).orElse(null);
    ChildEntry entry = segment == null ? null : segment.known(child);
    if (segment == null || entry == null || !entry.shouldRun() || lacksReplica(child)) {
      return Optional.empty();
    }
    CompletableFuture<Committed> answer = new CompletableFuture<>();
    shared.threads.decisions().tryRun(() -> {
      var _ = new SegmentRegistrar(segment).committed(child).thenAccept(answer::complete);
    });
    return Optional.ofNullable(answer.getNow(null))
        .filter(found -> found.reply().kind() == Registrar.Kind.PRESENT);
  }

  private static Reply failed(Throwable cause) {
    SegmentLog.LOG.failed(cause);
    return Reply.UNSETTLED;
  }

  /** The entry of a name, which is loaded if its child is evicted. Completes on the thread of the segments. */
  public CompletableFuture<Optional<ChildEntry>> load(String child) {
    return change(child, segment -> CompletableFuture.completedFuture(Reply.UNSETTLED))
        .thenApply(done -> entry(child));
  }

  /** Whether a child of an open segment runs, is passivated with its specification, or may be evicted. */
  public boolean mayActivate(String child) {
    return openFor(child).filter(segment -> segment.mayActivate(child)).isPresent();
  }

  /** The problems of the children in this node's segments. */
  public List<Problem> problems() {
    List<Problem> problems = new ArrayList<>(
        shared.children.problems().list(this::exists, shared.children.runningStates()));
    memoryProblem().ifPresent(problems::add);
    shared.failedScans.problem().ifPresent(problems::add);
    return problems;
  }

  /** Never waits for the network, so a name whose replicas are elsewhere counts as that of an evicted child. */
  public boolean exists(String child) {
    return entry(child)
        .map(known -> known.shouldRun() || known.isPassivated())
        .orElseGet(() -> mayActivate(child)
            && shared.registry.mayContain(shared.reader.key(segments.segmentOf(child), child)));
  }

  // ---- for calls

  /** Whether a child or a registrar is in a segment of a partitioned registry that has no current replica. */
  public boolean lacksReplica(String called) {
    ReplicaGuard guard = shared.registry.guard();
    if (guard.lost().isEmpty()) {
      return false;
    } else if (RegistrarNames.isRegistrar(called)) {
      return RegistrarNames.node(called) == null
          && guard.lost().contains(RegistrarNames.segment(called) % shared.plan.hashed());
    }
    return guard.isLost(shared.reader.key(segments.segmentOf(called), called));
  }

  /** Whether there is definitely no child of that name, which this node knows only for its own segments. */
  public boolean lacks(String child) {
    SegmentSupervisor present = segments.findFor(child);
    return present != null && !shared.pause.covers(child) && present.lacks(child);
  }

  /**
   * Whether the absence of a child that this node {@link #lacks} would survive a failover. If not, the holder begins to
   * replicate it.
   */
  public boolean confirmAbsence(String child) {
    SegmentSupervisor present = segments.findFor(child);
    if (present != null && present.isEndUnconfirmed(child)) {
      shared.threads.execute(() -> present.confirmEnd(child));
      return false;
    }
    return present != null;
  }

  /** The reason why a child of this node's segments was given up; empty if it is not known to be. */
  public Optional<String> givenUpReason(String child) {
    SegmentSupervisor present = segments.findFor(child);
    return present == null ? Optional.empty() : present.givenUpReason(child);
  }

  /** The registrar of a segment, or null while the segment is not open here. */
  public @Nullable Callee registrar(int number) {
    HostedSegment hosted = segments.get(number);
    return hosted == null || !segments.isOpen(number)
        ? null
        : new RegistrarEndpoint(
            shared.threads,
            limit,
            () -> opened(number),
            hosted::mayWrite,
            shared.children::isStoreRefusing,
            hosted.operations);
  }

  private @Nullable Registrar opened(int number) {
    SegmentSupervisor present = segments.find(number);
    return present != null && present.isOpen() ? new SegmentRegistrar(present) : null;
  }

  // ---- events of children, writes and the data grid

  public SegmentTable table() {
    return segments;
  }

  /** Passes the controller of a child, if it has one, to an action on the thread of the segments. */
  public void withController(ChildPlan child, Consumer<ChildController> action) {
    segments.on(
        child.segment(),
        segment -> Optional.ofNullable(segment.controller(child.name())).ifPresent(action));
  }

  /** The listener for the outcomes of these segments' writes. */
  public WriteListener writes() {
    return shared.commits;
  }

  /** Reads the entry of a key in the background, if there is one; to be called periodically. */
  public void poll(String key, Consumer<ChildEntry> known) {
    shared.threads.poll(
        key, () -> shared.registry.read(key, Consistency.AVAILABLE).ifPresent(known));
  }

  /** Fails the callers that wait for replication, and accepts no further tasks. */
  @Override
  public void close() {
    shared.threads.execute(this::failWaiters);
    shared.threads.close();
  }
}
