package io.supervised.engine.segment.hosting;

import io.supervised.Token;
import io.supervised.engine.child.StateOperations;
import io.supervised.engine.child.activation.ActivationOutcome;
import io.supervised.engine.child.activation.LiveChild;
import io.supervised.engine.child.bean.OnDemand;
import io.supervised.engine.child.entity.Presence;
import io.supervised.engine.core.State;
import io.supervised.engine.core.message.Effect.AwaitIdle;
import io.supervised.engine.registry.ArchiveReader;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.segment.SegmentChildren;
import io.supervised.engine.segment.SegmentContext;
import io.supervised.engine.segment.SegmentLog;
import io.supervised.engine.segment.SegmentPassivation;
import io.supervised.engine.segment.SegmentSupervisor;
import io.supervised.engine.segment.StartRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A segment that this node holds; opens and closes it, and runs the children that its supervisor starts. For the thread of the segments.
 */
public final class HostedSegment implements SegmentChildren {

  public final int number;
  final SegmentHost host;

  private final SegmentSupervisor supervisor;
  private final PendingOperations operations = new PendingOperations();
  private final RegistryStorage storage;
  private final SegmentStates states;
  final PendingStateWrites pendingWrites;
  final SegmentClosing closing;
  private final IdleSegmentWaiter idle;
  final PassivationListener passivation;
  private @Nullable Token openToken;
  private boolean again;

  HostedSegment(int number, Token grant, SegmentHost host) {
    this.number = number;
    this.host = host;
    this.storage = new RegistryStorage(this);
    this.states = storage.states;
    this.pendingWrites = states.pendingWrites();
    this.supervisor = new SegmentSupervisor(
        host.plan().declaredIn(number),
        grant,
        new SegmentContext(storage, pendingWrites::write, this, host.environment()));
    this.closing = new SegmentClosing(
        host.threads(),
        host.plan().stateWriteTimeout(),
        storage.writes,
        pendingWrites,
        this::staysHere,
        () -> host.events().closed(number, requireOpenToken()));
    this.idle = new IdleSegmentWaiter(
        this::running,
        this::preReplicate,
        new PreReplication(host.threads()::execute, host.threads()::after),
        host.threads()::after,
        System::nanoTime);
    this.passivation =
        host.listenerFor(this); // last, since it publishes this segment to other threads
  }

  public SegmentSupervisor supervisor() {
    return supervisor;
  }

  RegistryStorage storage() {
    return storage;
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
    assert host.threads().isCurrent();
    closing.reopen();
    again = openToken != null;
    openToken = token;
    supervisor.open();
  }

  /** Whether this node still holds the segment, even if it currently runs nothing. */
  boolean isHeld() {
    return host.state()
        .heldSegments()
        .grant(number)
        .filter(supervisor::isUnderGrant)
        .isPresent();
  }

  private boolean staysHere() {
    State now = host.state();
    return now.hasQuorum() && now.heldSegments().isToStay(number);
  }

  @Override
  public void opened() {
    host.events().opened(number, requireOpenToken());
    host.events().childrenStarting(number, count(), again);
  }

  private int count() {
    int[] children = {0};
    supervisor.forEachRunning((child, token) -> children[0]++);
    return children[0];
  }

  /** Reports when the segment can move without interrupting work, if that happens soon. */
  void awaitIdle(AwaitIdle asked) {
    idle.tryIdle(host::isBelowMoveLimit, () -> host.events().idle(asked));
  }

  /** Whether the segment is about to move for rebalancing. */
  boolean isAboutToMove() {
    return idle.isAttempting();
  }

  private List<LiveChild> running() {
    List<LiveChild> running = new ArrayList<>();
    supervisor.forEachRunning(
        (child, token) -> host.children().find(child, token).ifPresent(running::add));
    return running;
  }

  /** Stops all children. Their states are replicated beforehand, if there is time. */
  void close() {
    assert host.threads().isCurrent();
    host.events().childrenStopping(number, count());
    closing.begin(idle.closing() ? List::of : this::preReplicate, supervisor::close);
  }

  private List<CompletableFuture<Void>> preReplicate() {
    List<CompletableFuture<Void>> saves = new ArrayList<>();
    if (mayWrite() && host.state().mayRunFor(PreReplication.LIMIT_MILLIS)) {
      supervisor.forEachActive(
          child -> saves.add(host.children().preReplicate(child.name(), child.token())));
    }
    return saves;
  }

  @Override
  public void closed() {
    assert host.threads().isCurrent();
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
    assert host.threads().isCurrent();
    String child = request.child();
    Token token = request.token();
    try {
      host.children()
          .start(
              host.plan().childPlan(request, number, states.writerFor(request)),
              token,
              host.environment().self());
    } catch (RuntimeException | Error failed) {
      // out of threads: one child must not block the others
      SegmentLog.LOG.notStarted(child, failed);
      host.threads().execute(() -> supervisor.ended(child, token, ActivationOutcome.notTried()));
    }
  }

  @Override
  public void stop(String child, Token token) {
    assert host.threads().isCurrent();
    host.children().stop(child, token);
  }

  @Override
  public Optional<Presence> presence(String child, Token token) {
    return host.children().find(child, token).map(live -> live.life().presence());
  }

  @Override
  public boolean deliversEvents(String child) {
    return !host.children().deliveries().observers().all().isEmpty()
        && host.children().problems().startFailure(child).isEmpty();
  }

  @Override
  public boolean hasEvents(String child) {
    return host.children().find(child).filter(live -> live.life().hasEvents()).isPresent();
  }

  @Override
  public boolean closeForEvents(String child, Token token) {
    return host.children()
        .find(child, token)
        .filter(live -> live.life().closeForEvents())
        .isPresent();
  }

  @Override
  public CompletionStage<Boolean> terminateAfterEvents(String child, Token token, boolean awaited) {
    return host.children()
        .find(child, token)
        .map(live -> live.life()
            .terminateAfterEvents(awaited)
            .handleAsync((done, failure) -> failure == null && done, host.threads()::execute))
        .orElse(CompletableFuture.completedStage(false));
  }

  @Override
  public void onChildStopped(String child) {
    states.onChildStopped(child);
    host.children().refuseWaitingCalls(child);
  }

  @Override
  public void restartAfter(String child, Token token, Duration delay) {
    states.onChildStopped(child);
    host.threads().after(delay.toMillis(), () -> supervisor.restartDue(child, token));
  }

  @Override
  public void expireLater(String child, ChildEntry passivated) {
    passivated
        .storedSpec()
        .flatMap(host.environment()::bean)
        .flatMap(bean -> bean.policy().onDemand())
        .filter(demand -> !demand.passivates())
        .flatMap(OnDemand::idleTimeout)
        .ifPresent(delay -> host.threads().after(delay.toMillis(), () -> {
          var unused = new SegmentPassivation(supervisor).expire(child, passivated);
        }));
  }

  SegmentStates states() {
    return states;
  }

  PendingOperations operations() {
    return operations;
  }

  @Override
  public CompletionStage<Optional<String>> whyUnsaved(String child) {
    CompletableFuture<Optional<String>> reason = host.children()
        .find(child)
        .flatMap(LiveChild::state)
        .map(StateOperations::whyUnsaved)
        .orElseGet(() -> CompletableFuture.completedFuture(Optional.empty()));
    return reason.isDone() ? reason : reason.thenApplyAsync(same -> same, host.threads()::execute);
  }
}
