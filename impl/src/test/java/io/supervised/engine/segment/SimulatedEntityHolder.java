package io.supervised.engine.segment;

import static io.supervised.engine.segment.LifeSimulation.CHILD;
import static java.util.Objects.requireNonNull;

import io.supervised.ChildInfo;
import io.supervised.ChildState;
import io.supervised.ClusterNode;
import io.supervised.StopReason;
import io.supervised.Token;
import io.supervised.engine.child.KeptSchedule;
import io.supervised.engine.child.activation.ActivationOutcome;
import io.supervised.engine.child.activation.ExitReason;
import io.supervised.engine.codec.snapshot.PendingWork;
import io.supervised.engine.codec.snapshot.Snapshot;
import io.supervised.engine.core.member.GridView;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.DeletionMark;
import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.registry.StoredSpec;
import io.supervised.engine.registry.Version;
import io.supervised.engine.segment.group.GroupDependencies;
import io.supervised.engine.segment.hosting.PendingStateWrites;
import io.supervised.engine.segment.registrar.SegmentRegistrar;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** The holder of the segment of a {@link LifeSimulation} under one grant. Its entity counts its calls. */
final class SimulatedEntityHolder extends SimulatedSegmentContext {
  private static final GridView GRID = new GridView(1, Set.of());

  final SegmentSupervisor supervisor;

  private final LifeSimulation simulation;
  private final ClusterNode self;
  private final PendingStateWrites states = new PendingStateWrites(new StateWriteContext());
  private final Set<Token> constructed = new HashSet<>();
  private @Nullable Running running;
  private boolean leased = true;

  private static final class Running {
    final StartRequest request;
    boolean hasRead;
    boolean active;
    boolean stopping;
    int calls;

    Running(StartRequest request) {
      this.request = request;
    }
  }

  SimulatedEntityHolder(long grant, LifeSimulation simulation) {
    this.simulation = simulation;
    this.self = new ClusterNode("node" + grant, new UUID(0, grant));
    this.supervisor = new SegmentSupervisor(
        List.of(),
        SampleEntries.token(grant, 0),
        new SegmentContext(this, states::write, this, this));
  }

  SegmentRegistrar registrar() {
    return new SegmentRegistrar(supervisor);
  }

  boolean isWanted() {
    ChildEntry entry = supervisor.known(CHILD);
    return entry != null && entry.shouldRun();
  }

  /** Failed starts can exhaust the restart limit, because time stands still. */
  boolean isGivenUp() {
    return requireNonNull(supervisor.known(CHILD)).isGivenUp();
  }

  boolean isActive() {
    return running != null && running.active && !running.stopping;
  }

  void call() {
    Running entity = requireNonNull(running);
    UUID start = entity.request.startId();
    if (entity.request.aheadOfEntry()
        && simulation.owners.stream().anyMatch(owner -> owner.entry == null)) {
      simulation.violations.add("a call has run before all owners had the entry");
    }
    int calls = ++entity.calls;
    var _ = entity
        .request
        .activation()
        .states()
        .write(entity.request.token(), new Snapshot(0, new byte[] {(byte) calls}), null)
        .thenAccept(outcome -> {
          if (outcome.isSafe()) {
            simulation.acknowledged.merge(start, calls, Math::max);
          }
        });
  }

  void expireLease() {
    if (supervisor.isOpen()) {
      leased = false;
      supervisor.close();
      states.failWaiters();
    }
  }

  // ---- the entity

  @Override
  public void start(StartRequest request) {
    Running entity = new Running(request);
    running = entity;
    simulation.later(() -> construct(entity));
  }

  private void construct(Running entity) {
    UUID start = entity.request.startId();
    ChildEntry state = states.inFlight(CHILD).orElse(simulation.anyOwner().state);
    if (entity.stopping || (simulation.startsFail && simulation.random.nextInt(10) == 0)) {
      end(entity, ExitReason.CRASHED);
      return;
    } else if (state != null
        && DeletionMark.ends(start, state.desired())
        && simulation.mutant != LifeSimulation.Mutant.IGNORES_MARK) {
      supervisor.completeDeletion(CHILD, start);
      end(entity, ExitReason.NOT_TRIED);
      return;
    }
    Snapshot own = state == null ? Snapshot.NONE : state.stateOf(start);
    entity.calls = own.isNone() ? 0 : own.bytes()[0];
    entity.hasRead = true;
    if (entity.calls < simulation.acknowledged.getOrDefault(start, 0)) {
      simulation.violations.add("an entity has lost an acknowledged call");
    }
    constructed.add(entity.request.token());
    CompletionStage<Boolean> entry = entity.request.aheadOfEntry()
            && simulation.mutant != LifeSimulation.Mutant.CALLS_BEFORE_ENTRY
        ? entity.request.activation().awaitEntry(entity.request.token())
        : CompletableFuture.completedStage(true);
    var _ = entry.thenAccept(known -> simulation.later(() -> activate(entity, known)));
  }

  private void activate(Running entity, boolean known) {
    if (known && !entity.stopping) {
      entity.active = true;
      supervisor.started(CHILD, entity.request.token());
    } else {
      end(entity, ExitReason.NOT_TRIED);
    }
  }

  private void end(Running entity, ExitReason exit) {
    running = null;
    supervisor.ended(
        CHILD,
        entity.request.token(),
        new ActivationOutcome(
            entity.stopping ? ExitReason.ASKED : exit,
            0,
            null,
            PendingWork.NONE,
            KeptSchedule.NONE));
  }

  @Override
  public void stop(String child, Token token, StopReason reason) {
    Running entity = requireNonNull(running);
    entity.stopping = true;
    if (entity.active) {
      simulation.later(() -> end(entity, ExitReason.ASKED));
    }
  }

  @Override
  public void restartAfter(String child, Token token, Duration delay) {
    simulation.later(() -> supervisor.restartDue(child, token));
  }

  @Override
  public boolean hasPlainState(StoredSpec spec) {
    return true;
  }

  @Override
  public void announceLater(String child) {
    if (simulation.startsFail) {
      simulation.later(() -> supervisor.announceStart(child));
    }
  }

  // ---- the segment

  @Override
  public void load() {
    simulation.later(() -> {
      ChildEntry entry = simulation.anyOwner().entry;
      supervisor.loaded(entry == null ? Map.of() : Map.of(CHILD, entry));
    });
  }

  @Override
  public void opened() {
    // the simulation does not wait for it
  }

  @Override
  public void closed() {
    simulation.later(() -> {
      leased = true;
      supervisor.open();
    });
  }

  // ---- the owners

  @Override
  public void put(String child, ChildEntry entry) {
    ChildInfo report = entry.report();
    if (report != null
        && report.state() == ChildState.ACTIVE
        && report.node().equals(self)
        && !constructed.contains(report.token())) {
      simulation.violations.add("an entity without an instance is reported as active");
    }
    write(entry, null);
  }

  @Override
  public boolean mayDeleteAtOnce(String child, UUID startId) {
    return running != null && running.hasRead && running.request.startId().equals(startId);
  }

  @Override
  public void putWithMark(String child, ChildEntry tombstone, ChildEntry mark) {
    var _ = states.write(child, mark, () -> write(tombstone, mark));
  }

  @Override
  public Runnable prepareDeletion(String child, StoredSpec spec, Version version) {
    DesiredState nothing = new DesiredState.SavedState(DesiredState.NO_OPERATION, Snapshot.DROPPED);
    return () -> {
      if (states
          .inFlight(child)
          .filter(last -> last.written().compareTo(version) > 0)
          .isEmpty()) {
        var _ = states.write(child, new ChildEntry(nothing, version, version, null));
      }
    };
  }

  private void write(@Nullable ChildEntry entry, @Nullable ChildEntry state) {
    simulation.writes++;
    List<LifeSimulation.Owner> missing = new ArrayList<>(simulation.owners);
    for (LifeSimulation.Owner owner : simulation.owners) {
      owner.incoming.add(() -> {
        owner.entry = newer(owner.entry, entry);
        owner.state = newer(owner.state, state);
        if (state != null && owner.entry == null) {
          simulation.violations.add("an owner has a state without an entry");
        }
        if (missing.remove(owner) && missing.isEmpty()) {
          simulation.later(() -> confirm(entry, state));
        }
      });
    }
  }

  private static @Nullable ChildEntry newer(
      @Nullable ChildEntry present, @Nullable ChildEntry next) {
    return present == null || (next != null && next.isNewerThan(present)) ? next : present;
  }

  private void confirm(@Nullable ChildEntry entry, @Nullable ChildEntry state) {
    if (entry != null) {
      simulation.owners.stream()
          .map(owner -> requireNonNull(owner.entry))
          .filter(present -> present.isNewerThan(entry)
              && !present.written().grant().equals(entry.written().grant()))
          .findFirst()
          .ifPresentOrElse(
              present -> supervisor.superseded(CHILD, present),
              () -> supervisor.written(CHILD, entry.written(), GRID, GRID));
    }
    if (state != null) {
      states.written(CHILD, state.written(), GRID, GRID);
    }
  }

  @Override
  public CompletionStage<Optional<DesiredState.SavedState>> readStateFrom(
      int number, String child) {
    throw new AssertionError("nothing moves");
  }

  @Override
  public void handOff(String child, ChildEntry next, SegmentHint to) {
    throw new AssertionError("nothing moves");
  }

  @Override
  public void retryLater(String child) {
    simulation.later(() -> supervisor.retryWrite(child));
  }

  @Override
  public boolean mayWrite() {
    return leased;
  }

  @Override
  public boolean mayAcknowledge(GridView before, GridView after) {
    return leased;
  }

  @Override
  public Optional<GroupDependencies> groupDependencies(String child) {
    return Optional.empty();
  }

  @Override
  public ClusterNode self() {
    return self;
  }

  private final class StateWriteContext implements PendingStateWrites.WriteContext {

    @Override
    public void put(String child, ChildEntry state) {
      write(null, state);
    }

    @Override
    public void later(Runnable retry) {
      simulation.later(retry);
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
      return leased;
    }
  }
}
