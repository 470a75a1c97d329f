package io.supervised.engine.segment;

import static io.supervised.engine.segment.MoveSimulation.CHILD;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.supervised.ClusterNode;
import io.supervised.StopReason;
import io.supervised.Token;
import io.supervised.engine.child.KeptSchedule;
import io.supervised.engine.child.activation.ActivationOutcome;
import io.supervised.engine.child.activation.ExitReason;
import io.supervised.engine.child.state.WriteOutcome;
import io.supervised.engine.codec.snapshot.PendingWork;
import io.supervised.engine.codec.snapshot.Snapshot;
import io.supervised.engine.core.member.GridView;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.registry.StoredSpec;
import io.supervised.engine.registry.Version;
import io.supervised.engine.segment.Registrar.Kind;
import io.supervised.engine.segment.Registrar.Reply;
import io.supervised.engine.segment.group.GroupDependencies;
import io.supervised.engine.segment.hosting.PendingStateWrites;
import io.supervised.engine.segment.registrar.SegmentRegistrar;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;

/** The holder of a segment of a {@link MoveSimulation} under one grant, whose actions take effect after a random delay. */
final class SimulatedSegmentHolder extends SimulatedSegmentContext {

  private static final GridView GRID = new GridView(1, Set.of());
  private static final GridView NEXT_GRID = new GridView(2, Set.of());

  private final int segment;
  private final MoveSimulation simulation;
  private final ClusterNode self;
  private final SegmentSupervisor supervisor;
  private final PendingStateWrites states = new PendingStateWrites(new StateWriteContext());
  private final InFlightWrites writes = new InFlightWrites();
  private final List<Runnable> inFlightWrites = new ArrayList<>();
  private final List<Runnable> pendingReplies = new ArrayList<>();
  private boolean leased = true;
  private boolean leaving;
  private boolean dead;

  SimulatedSegmentHolder(int segment, long grant, MoveSimulation simulation) {
    this.segment = segment;
    this.simulation = simulation;
    this.self = new ClusterNode("node" + segment, new UUID(segment, grant));
    this.supervisor = new SegmentSupervisor(
        List.of(),
        new Token(9, "p", grant, 0),
        new SegmentContext(this, this::writeState, this, this));
  }

  int segment() {
    return segment;
  }

  Registrar registrar() {
    return new SegmentRegistrar(supervisor);
  }

  void open() {
    supervisor.open();
  }

  void release() {
    if (!leaving) {
      leaving = true;
      supervisor.close();
      later(this::releaseIfDone);
    }
  }

  private void releaseIfDone() {
    if (leaving && supervisor.isClosed() && writes.isEmpty() && states.areDone()) {
      die();
      simulation.replaceHolder(this);
    }
  }

  /** Expires the lease, which is regained later under the same grant. */
  void expireLease() {
    if (leased && !leaving) {
      leased = false;
      supervisor.close();
      states.failWaiters();
      later(this::openAgain);
    }
  }

  private void openAgain() {
    if (!supervisor.isClosed()) {
      later(this::openAgain);
    } else {
      leased = true;
      if (!leaving) {
        open();
      }
    }
  }

  /** Kills the holder; each write in flight reaches all members or none. */
  void die() {
    dead = true;
    inFlightWrites.forEach(write -> {
      if (simulation.random.nextBoolean()) {
        write.run();
      }
    });
    pendingReplies.forEach(Runnable::run);
  }

  private void later(Runnable event) {
    simulation.later(() -> {
      if (!dead) {
        event.run();
      }
    });
  }

  // ---- from the simulation

  CompletionStage<Boolean> saveCount(Token token, int count) {
    return SegmentFixture.save(
        supervisor, CHILD, token, new Snapshot(0, Integer.toString(count).getBytes(UTF_8)));
  }

  void ended(Token token, ExitReason exit) {
    supervisor.ended(
        CHILD, token, new ActivationOutcome(exit, 5, null, PendingWork.NONE, KeptSchedule.NONE));
  }

  /** Executes a command, which is unsettled if the holder dies before it replies. */
  void execute(Function<Registrar, CompletionStage<Reply>> command, Consumer<Reply> reply) {
    CompletableFuture<Reply> answer = new CompletableFuture<>();
    var _ = answer.thenAccept(reply);
    pendingReplies.add(() -> answer.complete(Reply.of(Kind.UNSETTLED)));
    var _ = command.apply(registrar()).thenAccept(answer::complete);
  }

  // ---- from the segment

  @Override
  public void load() {
    later(() -> supervisor.loaded(simulation.known(segment)));
  }

  @Override
  public void opened() {
    // the simulation does not wait for it
  }

  @Override
  public void closed() {
    later(this::releaseIfDone);
  }

  @Override
  public void start(StartRequest request) {
    Token token = request.token();
    int restored = states
        .inFlight(CHILD)
        .map(entry -> (DesiredState.SavedState) entry.desired())
        .or(() -> stateOf(segment))
        .filter(kept -> kept.startId().equals(request.startId()))
        .map(kept -> count(kept.state()))
        .orElse(0);
    simulation.begins(this, token, restored);
    later(() -> supervisor.started(CHILD, token));
  }

  private Optional<DesiredState.SavedState> stateOf(int number) {
    ChildEntry state = simulation.state(number);
    return state == null || ((DesiredState.SavedState) state.desired()).state().isNone()
        ? Optional.empty()
        : Optional.of((DesiredState.SavedState) state.desired());
  }

  private static int count(Snapshot state) {
    return Integer.parseInt(new String(state.bytes(), UTF_8));
  }

  @Override
  public void stop(String child, Token token, StopReason reason) {
    later(() -> simulation.stopped(this, token));
  }

  @Override
  public void restartAfter(String child, Token token, Duration delay) {
    later(() -> supervisor.restartDue(child, token));
  }

  @Override
  public void put(String child, ChildEntry entry) {
    writes.add(child, entry);
    writeLater(() -> simulation.written(segment, entry), after -> {
      supervisor.written(child, entry.written(), GRID, after);
      writes.done(child, entry.written());
    });
  }

  private void writeLater(Runnable write, Consumer<GridView> then) {
    inFlightWrites.add(write);
    later(() -> {
      inFlightWrites.remove(write);
      write.run();
      then.accept(simulation.drawFault() ? NEXT_GRID : GRID);
      releaseIfDone();
    });
  }

  private CompletionStage<WriteOutcome> writeState(String child, ChildEntry state) {
    return states.write(child, state);
  }

  @Override
  public Runnable prepareDeletion(String child, StoredSpec spec, Version version) {
    DesiredState nothing = new DesiredState.SavedState(DesiredState.NO_OPERATION, Snapshot.NONE);
    return () -> {
      var _ = states.write(child, new ChildEntry(nothing, version, version, null));
    };
  }

  @Override
  public CompletionStage<Optional<DesiredState.SavedState>> readStateFrom(
      int number, String child) {
    CompletableFuture<Optional<DesiredState.SavedState>> answer = new CompletableFuture<>();
    later(() -> {
      Optional<DesiredState.SavedState> read = stateOf(number);
      later(() -> answer.complete(read));
    });
    return answer;
  }

  @Override
  public void handOff(String child, ChildEntry next, SegmentHint to) {
    if (states.inFlight(child).isPresent()) {
      later(() -> supervisor.onHandoffResult(child, to.moves(), false));
    } else {
      simulation.sendHandoff(
          Handover.of(child, segment, next),
          to,
          arrived -> later(() -> supervisor.onHandoffResult(child, to.moves(), arrived)));
    }
  }

  @Override
  public void retryLater(String child) {
    later(() -> supervisor.retryWrite(child));
  }

  @Override
  public boolean mayWrite() {
    return leased;
  }

  @Override
  public boolean mayAcknowledge(GridView before, GridView after) {
    return leased && before.equals(after);
  }

  @Override
  public Optional<GroupDependencies> groupDependencies(String child) {
    return Optional.empty();
  }

  @Override
  public ClusterNode self() {
    return self;
  }

  /** Writes states to the simulated data grid. */
  private final class StateWriteContext implements PendingStateWrites.WriteContext {

    @Override
    public void put(String child, ChildEntry state) {
      writeLater(
          () -> simulation.stateWritten(segment, state),
          after -> states.written(child, state.written(), GRID, after));
    }

    @Override
    public void later(Runnable retry) {
      SimulatedSegmentHolder.this.later(retry);
    }

    @Override
    public boolean mayWrite() {
      return leased;
    }

    @Override
    public boolean mayWait() {
      return leased;
    }

    @Override
    public boolean mayAcknowledge(GridView before, GridView after) {
      return SimulatedSegmentHolder.this.mayAcknowledge(before, after);
    }
  }
}
