package io.supervised.engine.segment.hosting;

import io.supervised.StateUnavailableException;
import io.supervised.Token;
import io.supervised.engine.child.ActivationOutcome;
import io.supervised.engine.child.ChildPlan;
import io.supervised.engine.child.LiveChild;
import io.supervised.engine.child.bean.OnDemand;
import io.supervised.engine.child.state.WriteOutcome;
import io.supervised.engine.core.Effect.AwaitIdle;
import io.supervised.engine.core.GridView;
import io.supervised.engine.core.State;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.registry.InFlightWrites;
import io.supervised.engine.registry.StoredSpec;
import io.supervised.engine.registry.Version;
import io.supervised.engine.segment.Handover;
import io.supervised.engine.segment.NameSource;
import io.supervised.engine.segment.SegmentHint;
import io.supervised.engine.segment.SegmentLog;
import io.supervised.engine.segment.SegmentPassivation;
import io.supervised.engine.segment.SegmentSupervisor;
import io.supervised.engine.segment.StartRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A segment that this node holds; carries out the actions that its supervisor requests. For the thread of the segments.
 */
final class HostedSegment extends HostContext {

  private static final long WRITE_RETRY_MILLIS = 20;
  private static final long ROW_RETRY_MILLIS = 500;
  private static final long LOAD_RETRY_MILLIS = 10;
  private static final long AWAIT_REPLICA_MILLIS = 200;

  private final SegmentSupervisor supervisor;
  private final InFlightWrites writes = new InFlightWrites();
  private final PendingOperations operations = new PendingOperations();
  private final SegmentLoader loader = new SegmentLoader(this, writes);
  private final SegmentStates states;
  private final SegmentClosing closing;
  private final IdleSegmentWaiter idle;
  private @Nullable Token openToken;
  private boolean again;

  HostedSegment(int number, Token grant, SegmentHost host) {
    super(number, host);
    this.states = new SegmentStates(number, host);
    this.supervisor = new SegmentSupervisor(host.plan().declaredIn(number), grant, this);
    this.closing = new SegmentClosing(
        host.threads(),
        host.plan().stateWriteTimeout(),
        writes,
        states.pendingWrites(),
        this::staysHere,
        () -> host.events().closed(number, requireOpenToken()));
    this.idle = new IdleSegmentWaiter(
        this::running,
        this::preReplicate,
        new PreReplication(host.threads()::execute, host.threads()::after),
        host.threads()::after,
        System::nanoTime);
  }

  SegmentSupervisor supervisor() {
    return supervisor;
  }

  SegmentLoader loader() {
    return loader;
  }

  @Override
  public NameSource nameSource() {
    return loader;
  }

  @Override
  public Optional<String> memoryShortage() {
    return host.memoryShortage();
  }

  void open(Token token) {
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
  public void load() {
    if (!host.registry().isOpen()) {
      host.threads().after(LOAD_RETRY_MILLIS, this::load); // the node is about to join
      return;
    }
    Token opening = requireOpenToken();
    loader.readResident(supervisor::loaded, failed -> {
      if (failed instanceof StateUnavailableException) { // the problem list reports it
        host.threads().after(AWAIT_REPLICA_MILLIS, () -> loadAgain(opening));
      } else {
        SegmentLog.LOG.notLoaded(number, failed);
        supervisor.notLoaded();
      }
    });
  }

  private void loadAgain(Token opening) {
    if (opening.equals(openToken) && !supervisor.isClosed()) {
      load();
    }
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
    host.events().childrenStopping(number, count());
    closing.begin(idle.closing() ? List::of : this::preReplicate, supervisor::close);
  }

  private List<CompletableFuture<Void>> preReplicate() {
    List<CompletableFuture<Void>> saves = new ArrayList<>();
    if (mayWrite() && host.state().mayRunFor(PreReplication.LIMIT_MILLIS)) {
      supervisor.forEachActive(child -> saves.add(host.preReplicationLimit().replicate(child)));
    }
    return saves;
  }

  /** Called when children of the segment also run on another node, so that closing it must not wait. */
  void runsElsewhere() {
    closing.hurry();
  }

  /** Called when the lease is about to expire: no call may delay its child by waiting for replication. */
  void onLeaseExpiring() {
    closing.onLeaseExpiring();
  }

  /** Called when the node has quorum again: a segment that closed with the last lease can be reopened. */
  void onQuorumRegained() {
    closing.releaseIfWritten();
  }

  @Override
  public void closed() {
    idle.closed();
    closing.stopped(mayWrite());
  }

  void written(String child, Version version, GridView before, GridView after) {
    supervisor.written(child, version, before, after);
    writes.done(child, version);
    closing.releaseIfWritten();
  }

  void superseded(String child, ChildEntry by) {
    supervisor.superseded(child, by);
    writes.done(child, by.written());
    closing.releaseIfWritten();
  }

  private Token requireOpenToken() {
    if (openToken == null) {
      throw new IllegalStateException("segment " + number + " was never opened");
    }
    return openToken;
  }

  @Override
  public void start(StartRequest request) {
    String child = request.child();
    Token token = request.token();
    try {
      host.children().start(plan(request), token, self());
    } catch (RuntimeException | Error failed) {
      // out of threads: one child must not block the others
      SegmentLog.LOG.notStarted(child, failed);
      notTried(child, token);
    }
  }

  private ChildPlan plan(StartRequest request) {
    return host.plan().childPlan(request, number, states.writerFor(request));
  }

  private void notTried(String child, Token token) {
    host.threads().execute(() -> supervisor.ended(child, token, ActivationOutcome.notTried()));
  }

  @Override
  public void stop(String child, Token token) {
    host.children().stop(child, token);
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
        .flatMap(this::bean)
        .flatMap(bean -> bean.policy().onDemand())
        .filter(demand -> !demand.passivates())
        .flatMap(OnDemand::idleTimeout)
        .ifPresent(delay -> host.threads()
            .after(
                delay.toMillis(),
                () -> new SegmentPassivation(supervisor).expire(child, passivated)));
  }

  @Override
  public void put(String child, ChildEntry entry) {
    writes.add(child, entry);
    loader.index().countParked(child, entry);
    host.groups().onEntry(child, entry);
    host.reader().learn(number, child, entry);
    host.registry().put(host.reader().key(number, child), entry);
  }

  @Override
  public CompletionStage<WriteOutcome> writeState(String child, ChildEntry state) {
    return states.pendingWrites().write(child, state);
  }

  @Override
  public void deleteState(String child, StoredSpec spec, Version version) {
    ChildEntry entry = supervisor.known(child);
    if (entry != null && entry.desired() instanceof DesiredState.Ended) {
      states.deleteTerminated(child, spec, version);
    } else {
      states.deleteMoved(child, spec, version);
    }
  }

  @Override
  public void handOff(String child, ChildEntry next, SegmentHint to) {
    if (states.pendingWrites().inFlight(child).isPresent()) {
      host.threads()
          .execute(
              () -> supervisor.onHandoffResult(child, to.moves(), false)); // not replicated yet
      return;
    }
    var unused = next.storedSpec()
        .flatMap(spec -> states.row(child, spec))
        .map(row -> states.replicate(row, supervisor.nextVersion(), () -> isMoving(child, to)))
        .orElse(CompletableFuture.completedStage(true))
        .thenAccept(replicated -> {
          Consumer<Boolean> arrived = done -> supervisor.onHandoffResult(child, to.moves(), done);
          if (replicated) {
            host.handoffs().send(Handover.of(child, number, next), to, arrived);
          } else {
            host.threads().after(ROW_RETRY_MILLIS, () -> arrived.accept(false));
          }
        });
  }

  private boolean isMoving(String child, SegmentHint to) {
    ChildEntry entry = supervisor.known(child);
    return entry != null
        && entry.desired() instanceof DesiredState.Moved
        && entry.moves() == to.moves();
  }

  void stateWritten(String child, Version version, GridView before, GridView after) {
    states.pendingWrites().written(child, version, before, after);
    closing.releaseIfWritten();
  }

  void stateNotStored(String child, Version version, GridView before, GridView after) {
    states.pendingWrites().notStored(child, version, before, after);
    closing.releaseIfWritten();
  }

  SegmentStates states() {
    return states;
  }

  PendingOperations operations() {
    return operations;
  }

  void stateSuperseded(String child, Version version, ChildEntry by) {
    states.superseded(child, version, by);
    closing.releaseIfWritten();
  }

  @Override
  public void retryLater(String child) {
    host.threads().after(WRITE_RETRY_MILLIS, () -> supervisor.retryWrite(child));
  }
}
