package io.supervised.engine.admin.operator;

import io.supervised.UnitOfWork;
import io.supervised.engine.base.version.BuildVersion;
import io.supervised.engine.call.CallExchange;
import io.supervised.engine.call.monitor.CallerCounts;
import io.supervised.engine.child.CallReport;
import io.supervised.engine.child.JobStatus;
import io.supervised.engine.child.activation.ChildHost;
import io.supervised.engine.child.activation.StateFlush;
import io.supervised.engine.child.bean.BeanNames;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.ledger.UnitId;
import io.supervised.engine.child.metrics.NodeMetrics;
import io.supervised.engine.child.unit.OpenUnit;
import io.supervised.engine.codec.Codec;
import io.supervised.engine.feature.unit.UnitRoles;
import io.supervised.engine.metrics.CallSample;
import io.supervised.engine.metrics.MethodCalls;
import io.supervised.engine.operator.DeliveryList;
import io.supervised.engine.operator.JsonState;
import io.supervised.engine.operator.NodeActivity;
import io.supervised.engine.operator.NodeFacts;
import io.supervised.engine.operator.NodeOperator;
import io.supervised.engine.operator.ParkedChildren;
import io.supervised.engine.operator.RecordedWrites;
import io.supervised.engine.operator.StateChanges;
import io.supervised.engine.operator.UnitDecision;
import io.supervised.engine.problem.Problem;
import io.supervised.engine.registry.store.Store;
import io.supervised.engine.segment.hosting.RestorePause;
import io.supervised.engine.segment.hosting.SegmentHost;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Executes operators' requests on this node. Thread-safe.
 */
public final class LocalOperator implements NodeOperator {
  private final ChildHost host;
  private final Executor callbacks;
  private final SegmentHost segments;
  private final CallExchange calls;
  private final Codec stateCodec;
  private final List<SupervisedBean> beans;
  private final Supplier<List<Problem>> problems;
  private final LibraryRules libraries;
  private final StuckRuns stuckRuns;
  private final Supplier<UnitRoles> roles;
  private final Optional<Store> store;
  private final WriteRecorder recorder;

  /** Only a node with an admin endpoint shows events. */
  private volatile ActionListener actions = (_, _, _, _) -> {};

  /** Gets the arguments of {@link #recordAction}. */
  public interface ActionListener {
    void acted(UUID id, String via, String child, String action);
  }

  public LocalOperator(
      ChildHost host,
      Executor callbacks,
      SegmentHost segments,
      CallExchange calls,
      Codec stateCodec,
      List<SupervisedBean> beans,
      Supplier<List<Problem>> problems,
      StuckRuns stuckRuns,
      Supplier<UnitRoles> roles,
      Optional<Store> store,
      WriteRecorder recorder) {
    this.host = host;
    this.callbacks = callbacks;
    this.segments = segments;
    this.calls = calls;
    this.stateCodec = stateCodec;
    this.beans = beans;
    this.problems = problems;
    this.libraries = new LibraryRules(beans);
    this.stuckRuns = stuckRuns;
    this.roles = roles;
    this.store = store;
    this.recorder = recorder;
  }

  public void onAction(ActionListener listener) {
    actions = listener;
  }

  @Override
  public boolean recordAction(UUID id, String via, String child, String action) {
    actions.acted(id, via, child, action);
    return true;
  }

  @Override
  public CompletionStage<CallReport> calls(List<String> named, int busiest) {
    return CompletableFuture.completedFuture(host.calls(named, busiest));
  }

  @Override
  public CompletionStage<List<String>> commitBound() {
    return CompletableFuture.completedFuture(host.commitBound(System.nanoTime()));
  }

  @Override
  public CompletionStage<Long> wallClock() {
    return CompletableFuture.completedFuture(host.deliveries().clock().millis());
  }

  @Override
  public CompletionStage<List<Problem>> problems() {
    return CompletableFuture.completedFuture(problems.get());
  }

  @Override
  public CompletionStage<List<String>> saveStates() {
    return StateFlush.of(host);
  }

  @Override
  public CompletionStage<RecordedWrites> recordWrites(
      UUID recording, String epoch, RecordedWrites.Step step) {
    return CompletableFuture.completedFuture(recorder.perform(recording, epoch, step));
  }

  @Override
  public CompletionStage<Boolean> isObserving(String child) {
    return CompletableFuture.completedFuture(host.deliveries().observerTurns().isObserving(child));
  }

  @Override
  public CompletionStage<Optional<String>> followRestore() {
    RestorePause pause = segments.pause();
    return pause
        .refresh()
        .thenApplyAsync(
            running -> running.or(() -> Stream.of(
                    host.abandonedCalls().children(),
                    host.deliveries().observerTurns().observed(),
                    calls.receivers())
                .flatMap(names -> names)
                .filter(pause::covers)
                .findAny()),
            callbacks);
  }

  @Override
  public NodeFacts facts() {
    Runtime jvm = Runtime.getRuntime();
    return new NodeFacts(
        BuildVersion.RUNNING.version(),
        BuildVersion.RUNNING.commit(),
        System.getProperty("java.version"),
        Duration.between(host.startedAt(), Instant.now()).toSeconds(),
        jvm.totalMemory() - jvm.freeMemory(),
        jvm.maxMemory(),
        jvm.availableProcessors(),
        host.countRunning());
  }

  @Override
  public NodeActivity activity() {
    CallerCounts.Totals totals = calls.router().counts().lastMinute();
    return new NodeActivity(
        totals.calls(), totals.failed(), store.flatMap(Store::metrics).orElse(null));
  }

  @Override
  public Optional<List<MethodCalls>> methods() {
    return metrics().map(counted -> counted.methods(System.nanoTime()));
  }

  @Override
  public Optional<List<CallSample>> history() {
    return metrics().map(counted -> counted.history(System.nanoTime()));
  }

  private Optional<NodeMetrics> metrics() {
    return host.countsCalls() ? Optional.of(host.metrics()) : Optional.empty();
  }

  @Override
  public List<JobStatus> jobs(String namePart, int limit) {
    return new TimerOperations(beans, host, segments).list(namePart, limit);
  }

  @Override
  public List<JobStatus> jobsOf(String child) {
    return new TimerOperations(beans, host, segments).of(child);
  }

  @Override
  public Optional<JobProgress> runJob(int segment, String child, String method) {
    return find(segment, child)
        .flatMap(target -> new TimerOperations(beans, host, segments).run(target, method));
  }

  @Override
  public Optional<JobStatus> setJobPaused(
      int segment, String child, String method, boolean paused) {
    return find(segment, child)
        .flatMap(
            target -> new TimerOperations(beans, host, segments).setPaused(target, method, paused));
  }

  @Override
  public Optional<JsonState> readState(int segment, String child) {
    return find(segment, child)
        .flatMap(target -> new StateEditor(target, host, store, stateCodec, libraries).read());
  }

  @Override
  public Optional<StateChanges> editState(
      int segment, String child, JsonState document, boolean dryRun) {
    return find(segment, child)
        .map(target -> new StateEditor(target, host, store, stateCodec, libraries))
        .flatMap(editor -> dryRun ? editor.preview(document) : editor.replace(document));
  }

  @Override
  public Map<String, Integer> parked(int limit) {
    return host.deliveries().parkedByChild().entrySet().stream()
        .limit(limit)
        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
  }

  @Override
  public List<String> stuckRuns(int limit) {
    return stuckRuns.names().stream().limit(limit).toList();
  }

  @Override
  public Optional<DeliveryList> deliveries(int segment, String child, int limit) {
    return deliveriesOf(segment, child).map(editor -> DeliveryList.of(editor.list(), limit));
  }

  @Override
  public Optional<Boolean> retryDelivery(int segment, String child, String id) {
    return deliveriesOf(segment, child).flatMap(editor -> editor.resolve(id, false));
  }

  @Override
  public Optional<Boolean> discardDelivery(int segment, String child, String id) {
    return deliveriesOf(segment, child).flatMap(editor -> editor.resolve(id, true));
  }

  /**
   * Includes the children that should run but do not, because only their stored state shows their deliveries. Blocks.
   */
  @Override
  public ParkedChildren parkedChildren(String bean, String after, int hashedSegments) {
    List<SupervisedBean> named = beans.stream()
        .filter(
            each -> bean.isEmpty() || BeanNames.all(each).stream().anyMatch(bean::equalsIgnoreCase))
        .toList();
    List<Integer> open = open(IntStream.range(0, hashedSegments).boxed().toList());
    Set<String> parked = host.deliveries().parkedByChild().keySet();
    TreeSet<String> names = new TreeSet<>();
    segments.inventory().forEachOf(named, (child, entry) -> {
      boolean candidate = parked.contains(child)
          || (entry.isPassivated() ? entry.parked() > 0 : host.find(child).isEmpty());
      if (candidate
          && child.compareTo(after) > 0
          && names.add(child)
          && names.size() > ParkedChildren.PAGE) {
        names.pollLast();
      }
    });
    return new ParkedChildren(List.copyOf(names), open(open), !named.isEmpty());
  }

  private List<Integer> open(List<Integer> numbers) {
    return numbers.stream()
        .filter(segment -> segments.registrar(segment) != null)
        .toList();
  }

  @Override
  public Optional<Integer> resolveParked(int segment, String child, boolean discard) {
    return deliveriesOf(segment, child).flatMap(editor -> editor.resolveParked(discard));
  }

  /** Limited to what one unit can have, which is the entities that it has called and its coordinator. */
  @Override
  public List<OpenUnit> units(String label) {
    return roles.get().inDoubt().list(segments::exists).stream()
        .filter(unit -> label.isEmpty() || unit.id().label().equals(label))
        .limit(UnitOfWork.MAX_ENTITIES + 1L)
        .toList();
  }

  @Override
  public Optional<UnitDecision> unitDecision(int segment, String coordinator, UnitId unit) {
    return find(segment, coordinator).flatMap(target -> unitEditor(target, unit).decision());
  }

  @Override
  public Optional<Boolean> endUnit(int segment, String entity, UnitId unit, boolean commit) {
    return find(segment, entity).flatMap(target -> unitEditor(target, unit).end(commit));
  }

  private Optional<TargetChild> find(int segment, String child) {
    return segments.heldChild(segment, child).map(TargetChild::of);
  }

  private Optional<DeliveryEditor> deliveriesOf(int segment, String child) {
    return find(segment, child).map(target -> new DeliveryEditor(target, host, store, libraries));
  }

  private UnitEditor unitEditor(TargetChild target, UnitId unit) {
    return new UnitEditor(target, host, roles.get(), store, unit);
  }
}
