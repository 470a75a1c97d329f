package io.supervised.engine.segment.hosting;

import io.supervised.StopReason;
import io.supervised.Token;
import io.supervised.engine.child.StateOperations;
import io.supervised.engine.child.activation.ActivationOutcome;
import io.supervised.engine.child.activation.BetweenCalls;
import io.supervised.engine.child.activation.CallDrain;
import io.supervised.engine.child.activation.ChildHost;
import io.supervised.engine.child.activation.LiveChild;
import io.supervised.engine.child.bean.OnDemand;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.entity.EntityLife;
import io.supervised.engine.child.entity.EntityRecord;
import io.supervised.engine.child.state.StateRules;
import io.supervised.engine.core.State;
import io.supervised.engine.core.message.Effect.AwaitIdle;
import io.supervised.engine.core.state.HeldSegments;
import io.supervised.engine.registry.ArchiveReader;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.StoredSpec;
import io.supervised.engine.segment.SegmentChildren;
import io.supervised.engine.segment.SegmentContext;
import io.supervised.engine.segment.SegmentEnvironment;
import io.supervised.engine.segment.SegmentLog;
import io.supervised.engine.segment.SegmentSupervisor;
import io.supervised.engine.segment.StartRequest;
import io.supervised.engine.segment.entity.SegmentPassivation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A segment that this node holds; opens and closes it, and runs the children that its supervisor starts. For the thread of the segments.
 */
public final class HostedSegment implements SegmentChildren {

  public final int number;

  private final SegmentServices shared;
  private final SegmentEnvironment environment;
  private final SegmentThreads threads;
  private final ChildHost children;

  private final SegmentSupervisor supervisor;
  final PendingOperations operations = new PendingOperations();
  final RegistryStorage storage;
  final SegmentStates states;
  final PendingStateWrites pendingWrites;
  final SegmentClosing closing;
  private final IdleSegmentWaiter idle;
  final PassivationListener passivation;
  private @Nullable Token openToken;
  private boolean again;

  HostedSegment(
      int number,
      Token grant,
      SegmentServices shared,
      SegmentEnvironment environment,
      Function<HostedSegment, PassivationListener> listeners) {
    this.number = number;
    this.shared = shared;
    this.environment = environment;
    this.threads = shared.threads;
    this.children = shared.children;
    this.states = new SegmentStates(number, shared);
    this.storage = new RegistryStorage(this, states, shared);
    this.pendingWrites = states.pendingWrites();
    this.supervisor = new SegmentSupervisor(
        shared.plan.declaredIn(number),
        grant,
        new SegmentContext(storage, pendingWrites::write, this, environment));
    this.closing = new SegmentClosing(
        threads,
        SegmentPlan.stateWriteTimeout(shared.plan.stopTimeout()),
        storage.writes,
        pendingWrites,
        this::staysHere,
        () -> shared.events.closed(number, requireOpenToken()));
    this.idle = new IdleSegmentWaiter(
        this::running,
        this::preReplicate,
        new PreReplication(threads::execute, threads::after),
        threads::after,
        System::nanoTime);
    // last, since it publishes this segment to other threads
    this.passivation = listeners.apply(this);
  }

  public SegmentSupervisor supervisor() {
    return supervisor;
  }

  /** Whether this node may make decisions in the segment now. For any thread. */
  public boolean mayWrite() {
    return storage.mayWrite();
  }

  /** As {@link RegistryStorage#scan}. */
  public <T> CompletionStage<Boolean> scan(
      BiFunction<Map<String, ChildEntry>, Optional<ArchiveReader>, T> summary, Consumer<T> result) {
    return storage.scan(summary, result);
  }

  void open(Token token) {
    assert threads.isCurrent();
    closing.reopen();
    again = openToken != null;
    openToken = token;
    supervisor.open();
  }

  /** Whether this node still holds the segment, even if it currently runs nothing. */
  boolean isHeld() {
    HeldSegments held = shared.state.get().heldSegments();
    return held.grant(number).filter(supervisor::isUnderGrant).isPresent();
  }

  private boolean staysHere() {
    State now = shared.state.get();
    return now.hasQuorum() && now.heldSegments().isToStay(number);
  }

  @Override
  public void opened() {
    shared.events.opened(number, requireOpenToken());
    shared.events.childrenStarting(number, count(), again);
  }

  private int count() {
    int[] children = {0};
    supervisor.forEachRunning((child, token) -> children[0]++);
    return children[0] + supervisor.awaitedClaims();
  }

  /** Reports when the segment can move without interrupting work, if that happens soon. */
  void awaitIdle(AwaitIdle asked, Supplier<Boolean> isBelowMoveLimit) {
    idle.tryIdle(isBelowMoveLimit, () -> shared.events.idle(asked));
  }

  /** Whether the segment is about to move for rebalancing. */
  boolean isAboutToMove() {
    return idle.isAttempting();
  }

  private List<LiveChild> running() {
    List<LiveChild> running = new ArrayList<>();
    supervisor.forEachRunning(
        (child, token) -> children.find(child, token).ifPresent(running::add));
    return running;
  }

  /** Stops all children. Their states are replicated beforehand, if there is time. */
  void close() {
    assert threads.isCurrent();
    shared.events.childrenStopping(number, count());
    closing.preReplication.begin(
        idle.closing() ? List::of : this::preReplicate, () -> stopAfter(new CallDrain()));
  }

  private void stopAfter(CallDrain calls) {
    if (closing.preReplication.isHurried() || !mayRunFor(IdleSegmentWaiter.POLL_MILLIS)) {
      supervisor.close();
    } else if (!calls.tryStop(running(), supervisor::close)) {
      // Invariant S5: the running calls end before the children stop.
      threads.after(IdleSegmentWaiter.POLL_MILLIS, () -> stopAfter(calls));
    }
  }

  /** Whether the lease lets the children of a closing segment run a little longer. */
  private boolean mayRunFor(long millis) {
    return mayWrite() && shared.state.get().mayRunFor(millis);
  }

  private List<CompletableFuture<Void>> preReplicate() {
    List<CompletableFuture<Void>> saves = new ArrayList<>();
    if (mayRunFor(PreReplication.LIMIT_MILLIS)) {
      supervisor.forEachActive(
          child -> saves.add(children.preReplicate(child.name(), child.token())));
    }
    return saves;
  }

  @Override
  public void closed() {
    assert threads.isCurrent();
    idle.closed();
    states.dropLookedUpRows();
    closing.stopped(mayWrite());
  }

  Token requireOpenToken() {
    if (openToken == null) {
      throw new IllegalStateException("segment " + number + " was never opened");
    }
    return openToken;
  }

  @Override
  public void start(StartRequest request) {
    assert threads.isCurrent();
    String child = request.child();
    Token token = request.token();
    try {
      children.start(
          shared.plan.childPlan(request, number, states.writerFor(request)),
          token,
          environment.self());
    } catch (RuntimeException | Error failed) {
      // out of threads: one child must not block the others
      SegmentLog.LOG.notStarted(child, failed);
      threads.execute(() -> supervisor.ended(child, token, ActivationOutcome.notTried()));
    }
  }

  @Override
  public boolean claimRows(String child, StoredSpec spec) {
    SupervisedBean bean = environment.bean(spec).orElse(null);
    return bean != null && shared.claims.request(this, child, bean);
  }

  @Override
  public boolean hasPlainState(StoredSpec spec) {
    SupervisedBean bean = environment.bean(spec).orElse(null);
    return bean != null
        && bean.entity().isPresent()
        && !bean.hasTransactionalState()
        && bean.state().filter(StateRules::replicatesEachCall).isPresent();
  }

  @Override
  public void announceLater(String child) {
    threads.afterAboutASecond(() -> {
      if (supervisor.isStarting(child)) {
        threads.execute(() -> supervisor.announceStart(child));
      }
    });
  }

  @Override
  public void stop(String child, Token token, StopReason reason) {
    assert threads.isCurrent();
    children.stop(child, token, reason);
  }

  private Optional<EntityLife> life(String child, Token token) {
    return children.find(child, token).map(LiveChild::life);
  }

  @Override
  public EntityRecord recordOf(String child, Token token) {
    return life(child, token).map(EntityLife::record).orElse(EntityRecord.UNKNOWN);
  }

  @Override
  public boolean announcesEnd(StoredSpec spec) {
    return environment.bean(spec).filter(children.deliveries()::announcesEndOf).isPresent();
  }

  @Override
  public void endNotAnnounced(String child) {
    children.deliveries().dropped(child, 1);
  }

  @Override
  public void expire(String child, Token token) {
    life(child, token).ifPresent(EntityLife::expire);
  }

  @Override
  public boolean deliversEvents(String child) {
    return !children.deliveries().observers().all().isEmpty() && !cannotStart(child);
  }

  @Override
  public boolean cannotStart(String child) {
    return children.problems().cannotStart(child);
  }

  @Override
  public boolean mayHaveMessages(String child, Token token) {
    return life(child, token).map(EntityLife::mayHaveMessages).orElse(true);
  }

  @Override
  public boolean hasFailedToStart(String child) {
    return children.problems().startFailure(child).isPresent();
  }

  @Override
  public boolean hasJustFailed(String child) {
    return children.problems().hasJustFailed(child);
  }

  @Override
  public boolean hasEvents(String child) {
    return children.find(child).filter(live -> live.life().hasEvents()).isPresent();
  }

  @Override
  public boolean mayBeInUnit(String child, Token token) {
    return life(child, token).map(EntityLife::mayBeInUnit).orElse(true);
  }

  @Override
  public boolean closeForEvents(String child, Token token) {
    return life(child, token).filter(EntityLife::closeForEvents).isPresent();
  }

  @Override
  public CompletionStage<Boolean> commitTermination(
      String child, Token token, boolean awaited, boolean forced, Runnable begins) {
    return life(child, token)
        .map(life -> life.commitTermination(awaited, forced, begins)
            .handleAsync((done, failure) -> failure == null && done, threads::execute))
        .orElse(CompletableFuture.completedStage(false));
  }

  @Override
  public BooleanSupplier committedEnd(String child, Token token) {
    Optional<LiveChild> live = children.find(child, token);
    return () -> live.isPresent() && live.get().life().hasCommittedEnd();
  }

  @Override
  public <T> CompletionStage<T> betweenCalls(String child, Supplier<CompletionStage<T>> decision) {
    LiveChild live = children.find(child).orElse(null);
    return live != null && live.bean().entity().isPresent()
        ? new BetweenCalls(live, children, threads::execute).decide(decision)
        : decision.get();
  }

  @Override
  public void onChildStopped(String child) {
    states.onChildStopped(child);
    children.refuseWaitingCalls(child);
  }

  @Override
  public void restartAfter(String child, Token token, Duration delay) {
    states.onChildStopped(child);
    threads.after(delay.toMillis(), () -> supervisor.restartDue(child, token));
  }

  @Override
  public void expireLater(String child, ChildEntry passivated) {
    passivated
        .storedSpec()
        .flatMap(environment::bean)
        .flatMap(bean -> bean.policy().onDemand())
        .filter(demand -> !demand.passivates())
        .flatMap(OnDemand::idleTimeout)
        .ifPresent(delay -> threads.after(delay.toMillis(), () -> {
          var _ = new SegmentPassivation(supervisor).expire(child, passivated);
        }));
  }

  @Override
  public CompletionStage<Optional<String>> whyUnsaved(String child) {
    CompletableFuture<Optional<String>> reason = children
        .find(child)
        .flatMap(LiveChild::state)
        .map(StateOperations::whyUnsaved)
        .orElseGet(() -> CompletableFuture.completedFuture(Optional.empty()));
    return reason.isDone() ? reason : reason.thenApplyAsync(same -> same, threads::execute);
  }
}
