package io.supervised.engine.segment;

import io.supervised.ClusterNode;
import io.supervised.Restart;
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
import io.supervised.engine.registry.TombstoneHorizon;
import io.supervised.engine.registry.Version;
import io.supervised.engine.segment.Registrar.StartOrder;
import io.supervised.engine.segment.entity.SegmentPassivation;
import io.supervised.engine.segment.group.GroupDependencies;
import io.supervised.engine.segment.registrar.SegmentRegistrar;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * One segment on a fake node that performs its actions at once, except for writes, which wait until a test replicates them. Records
 * a trace of the actions.
 */
public final class SegmentFixture implements PlainSegmentServices {

  public static final GridView GRID = new GridView(1, Set.of(new UUID(0, 1)));
  private static final ClusterNode HERE = new ClusterNode("here", new UUID(0, 1));

  final List<String> trace = new ArrayList<>();

  /** The children whose waiting calls were released. */
  final List<String> released = new ArrayList<>();

  final Map<String, ChildEntry> registry = new LinkedHashMap<>();
  final Map<String, ChildEntry> writes = new LinkedHashMap<>();
  final Set<String> again = new HashSet<>();
  private final ClusterNode self;
  public final SegmentSupervisor segment;
  boolean leased = true;
  boolean suited = true;
  boolean slowToStop;
  boolean shuttingDown;
  boolean slowToCompare;

  /** Whether the expiry time of all passivated children has passed. */
  boolean overdue;

  Instant now = Instant.EPOCH.plusSeconds(1_000);
  final RecordingSegmentEvents recorded = new RecordingSegmentEvents();
  /** The cron ticks of the child that was started last. */
  Map<String, Instant> ticks = Map.of();

  UUID startId = DesiredState.NO_OPERATION;
  int index;

  /** The children that beans of this node declare and that hash to other segments. */
  final Map<String, DeclaredChild> declaredElsewhere = new LinkedHashMap<>();

  /** The saved states, by child. */
  final Map<String, ChildEntry> states = new LinkedHashMap<>();

  static final int NUMBER = 3;

  /** The minimum time for which a tombstone is retained. */
  static final Duration TOMBSTONE_RETENTION = Duration.ofMinutes(10);

  /** The handoffs that this segment has sent. */
  final List<Handover> handoffs = new ArrayList<>();

  /** The states that children have left in other segments. */
  final Map<String, DesiredState.SavedState> statesElsewhere = new LinkedHashMap<>();

  /** Set if the children have undelivered durable events; completes the commit of their termination. */
  @Nullable
  CompletableFuture<Boolean> deferredTermination;

  boolean slowToRead;
  private final List<Runnable> readings = new ArrayList<>();
  private final List<Runnable> comparisons = new ArrayList<>();
  private final Map<String, Token> tokens = new LinkedHashMap<>();

  public SegmentFixture(long grant, DeclaredChild... declared) {
    this(grant, HERE, declared);
  }

  /** Creates a segment on the given node. */
  SegmentFixture(long grant, ClusterNode self, DeclaredChild... declared) {
    this.self = self;
    this.segment = new SegmentSupervisor(
        List.of(declared),
        SampleEntries.token(grant, 0),
        new SegmentContext(this, this::writeState, this, this));
  }

  /** A segment in which a child runs. */
  static SegmentFixture started(String child) {
    SegmentFixture fixture = new SegmentFixture(1).open();
    fixture.start(child, 1, "EUR");
    fixture.replicate();
    return fixture;
  }

  /** A segment that a child is leaving, and that has sent its handoff once. */
  static SegmentFixture leaving(String child, int to, String constraint) {
    SegmentFixture fixture = started(child);
    fixture.move(child, 5, to, constraint);
    fixture.replicate();
    return fixture;
  }

  Handover lastHandoff() {
    return handoffs.get(handoffs.size() - 1);
  }

  // ---- for tests

  private Registrar registrar() {
    return new SegmentRegistrar(segment);
  }

  AsyncReply place(String child, int segment) {
    return new AsyncReply(registrar().place(child, segment).toCompletableFuture());
  }

  /** Requests a placement group, with a limit of two. */
  AsyncReply group(String constraint) {
    return new AsyncReply(registrar().group(constraint, 2).toCompletableFuture());
  }

  AsyncReply restart(String child, long operation) {
    return new AsyncReply(
        registrar().restart(child, new UUID(0, operation), true).toCompletableFuture());
  }

  /** Requested by the child itself, which waits for the reply. */
  AsyncReply restartItself(String child, long operation) {
    return new AsyncReply(
        registrar().restart(child, new UUID(0, operation), false).toCompletableFuture());
  }

  /** Requested by the child itself, which waits for the reply. */
  AsyncReply terminateItself(String child, long operation) {
    return new AsyncReply(
        registrar().terminate(child, new UUID(0, operation), false).toCompletableFuture());
  }

  AsyncReply move(String child, long operation, int to, String constraint) {
    return new AsyncReply(
        registrar().move(child, new UUID(0, operation), to, constraint).toCompletableFuture());
  }

  AsyncReply moved(String child, long operation) {
    return new AsyncReply(registrar().moved(child, new UUID(0, operation)).toCompletableFuture());
  }

  AsyncReply receive(Handover handover) {
    return new AsyncReply(registrar().receive(handover).toCompletableFuture());
  }

  AsyncReply refer(String child, int where, long moves) {
    return new AsyncReply(registrar().refer(child, where, moves).toCompletableFuture());
  }

  ChildEntry entry(String child) {
    return Objects.requireNonNull(registry.get(child), child);
  }

  /** Opens the segment with the registry's entries. */
  public SegmentFixture open() {
    segment.open();
    segment.loaded(Map.copyOf(registry));
    return this;
  }

  AsyncReply start(String child, long operation, String argument) {
    return start(child, operation, argument, Restart.PERMANENT);
  }

  AsyncReply start(String child, long operation, String argument, Restart restart) {
    StartOrder order =
        new StartOrder(child, new UUID(0, operation), SampleEntries.spec(argument, restart));
    return new AsyncReply(registrar()
        .start(List.of(order))
        .thenApply(replies -> replies.get(0))
        .toCompletableFuture());
  }

  AsyncReply terminate(String child, long operation) {
    return new AsyncReply(
        registrar().terminate(child, new UUID(0, operation), true).toCompletableFuture());
  }

  AsyncReply terminateAgain(String child, long operation) {
    return new AsyncReply(
        registrar().terminateAgain(child, new UUID(0, operation), true).toCompletableFuture());
  }

  AsyncReply find(String child) {
    return new AsyncReply(registrar().find(child).toCompletableFuture());
  }

  /** Whether a state that an activation writes may be acknowledged. */
  CompletionStage<Boolean> save(String child, Token token, Snapshot state) {
    return save(segment, child, token, state);
  }

  static CompletionStage<Boolean> save(
      SegmentSupervisor segment, String child, Token token, Snapshot state) {
    ChildController controller = segment.controller(child);
    return controller == null
        ? CompletableFuture.completedStage(false)
        : controller
            .activation()
            .states()
            .write(token, state, null)
            .thenApply(WriteOutcome::isSafe);
  }

  void passivate(String child) {
    var _ = new SegmentPassivation(segment).stopUnused(child, tokenOf(child), true);
  }

  /** All writes reach all members. */
  void replicate() {
    while (!writes.isEmpty()) {
      Map<String, ChildEntry> batch = new LinkedHashMap<>(writes);
      writes.clear();
      registry.putAll(batch);
      batch.forEach((child, entry) -> segment.written(child, entry.written(), GRID, GRID));
    }
  }

  /** Completes all writes during a view change, so that none can be acknowledged. */
  void replicateDuringViewChange() {
    Map<String, ChildEntry> batch = new LinkedHashMap<>(writes);
    writes.clear();
    batch.forEach(
        (child, entry) -> segment.written(child, entry.written(), GRID, new GridView(2, Set.of())));
  }

  void exits(String child, ExitReason exit) {
    Throwable cause = exit.isCrash() ? new IllegalStateException("sick") : null;
    segment.ended(
        child,
        tokenOf(child),
        new ActivationOutcome(exit, 5, cause, PendingWork.NONE, KeptSchedule.NONE));
  }

  void stops(String child) {
    exits(child, ExitReason.ASKED);
  }

  void endBackoff(String child) {
    segment.restartDue(child, tokenOf(child));
  }

  Token tokenOf(String child) {
    Token token = tokens.get(child);
    if (token == null) {
      throw new AssertionError(child + " was never started");
    }
    return token;
  }

  // ---- from the segment

  @Override
  public void load() {
    // the test supplies the entries
  }

  @Override
  public void opened() {
    trace.add("opened");
  }

  @Override
  public void closed() {
    trace.add("closed");
  }

  @Override
  public void start(StartRequest request) {
    String child = request.child();
    Token token = request.token();
    Token before = tokens.put(child, token);
    if (before != null && before.compareTo(token) >= 0) {
      throw new AssertionError(child + " is started with " + token + " after " + before);
    }
    trace.add("start " + child + " " + argument(request.spec()));
    ticks = request.ticks().get();
    startId = request.startId();
    index = request.index();
    segment.started(child, token);
  }

  @Override
  public void stop(String child, Token token, StopReason reason) {
    trace.add("stop " + child);
    if (!slowToStop) {
      segment.ended(
          child,
          token,
          new ActivationOutcome(ExitReason.ASKED, 5, null, PendingWork.NONE, KeptSchedule.NONE));
    }
  }

  @Override
  public boolean deliversEvents(String child) {
    return deferredTermination != null;
  }

  @Override
  public boolean hasEvents(String child) {
    return deliversEvents(child);
  }

  @Override
  public boolean closeForEvents(String child, Token token) {
    return !hasEvents(child);
  }

  @Override
  public CompletionStage<Boolean> commitTermination(
      String child, Token token, boolean awaited, boolean forced, Runnable begins) {
    begins.run();
    trace.add("defer " + child);
    return Objects.requireNonNull(deferredTermination);
  }

  @Override
  public void onChildStopped(String child) {
    released.add(child);
  }

  @Override
  public void restartAfter(String child, Token token, Duration delay) {
    trace.add("pause " + child + " " + delay.toMillis());
  }

  @Override
  public RestartBackoff backoff() {
    return RestartBackoff.DEFAULT;
  }

  @Override
  public double random() {
    return 1;
  }

  @Override
  public SegmentEvents events() {
    return recorded;
  }

  @Override
  public void put(String child, ChildEntry entry) {
    writes.put(child, entry);
  }

  private CompletionStage<WriteOutcome> writeState(String child, ChildEntry state) {
    states.put(child, state);
    return WriteOutcome.REPLICATED.completed();
  }

  @Override
  public Runnable prepareDeletion(String child, StoredSpec spec, Version version) {
    return () -> states.remove(child);
  }

  @Override
  public Duration tombstoneRetention() {
    return TOMBSTONE_RETENTION;
  }

  @Override
  public void purge(List<String> children, TombstoneHorizon horizon) {
    children.forEach(registry::remove);
  }

  @Override
  public CompletionStage<Optional<DesiredState.SavedState>> readStateFrom(
      int number, String child) {
    CompletableFuture<Optional<DesiredState.SavedState>> answer = new CompletableFuture<>();
    Runnable reading = () -> answer.complete(Optional.ofNullable(statesElsewhere.get(child)));
    if (slowToRead) {
      readings.add(reading);
    } else {
      reading.run();
    }
    return answer;
  }

  /** Completes the pending reads. */
  void read() {
    List<Runnable> ready = List.copyOf(readings);
    readings.clear();
    ready.forEach(Runnable::run);
  }

  @Override
  public void handOff(String child, ChildEntry next, SegmentHint to) {
    trace.add("hand over " + child + " to " + to.text());
    handoffs.add(Handover.of(child, NUMBER, next));
  }

  @Override
  public Optional<DeclaredChild> declared(String child) {
    return Optional.ofNullable(declaredElsewhere.get(child));
  }

  @Override
  public void retryLater(String child) {
    again.add(child);
  }

  /** Equal if they differ in the case of their letters only. */
  @Override
  public CompletionStage<Optional<String>> difference(StoredSpec existing, StoredSpec wanted) {
    CompletableFuture<Optional<String>> answer = new CompletableFuture<>();
    comparisons.add(() -> answer.complete(
        argument(existing).equalsIgnoreCase(argument(wanted))
            ? Optional.empty()
            : Optional.of(argument(existing))));
    if (!slowToCompare) {
      compare();
    }
    return answer;
  }

  private static String argument(StoredSpec spec) {
    return new String(spec.arguments(), StandardCharsets.UTF_8);
  }

  /** Completes the pending comparisons. */
  void compare() {
    List<Runnable> ready = List.copyOf(comparisons);
    comparisons.clear();
    ready.forEach(Runnable::run);
  }

  @Override
  public boolean canRunHere(StoredSpec spec) {
    return suited;
  }

  @Override
  public Optional<GroupDependencies> groupDependencies(String child) {
    return Optional.empty();
  }

  @Override
  public boolean isIdleTooLong(ChildEntry entry) {
    return overdue && entry.isPassivated();
  }

  @Override
  public boolean isShuttingDown() {
    return shuttingDown;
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
  public ClusterNode self() {
    return self;
  }

  @Override
  public Instant now() {
    return now;
  }
}
