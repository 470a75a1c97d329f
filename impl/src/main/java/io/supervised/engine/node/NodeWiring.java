package io.supervised.engine.node;

import static java.util.Objects.requireNonNull;

import io.supervised.Child;
import io.supervised.ChildSpec;
import io.supervised.engine.base.format.FormatGate;
import io.supervised.engine.base.thread.Scheduler;
import io.supervised.engine.base.wire.FrameChannel;
import io.supervised.engine.call.CallExchange;
import io.supervised.engine.call.CallRouter;
import io.supervised.engine.call.Watches;
import io.supervised.engine.call.broadcast.Broadcaster;
import io.supervised.engine.child.activation.ChildHost;
import io.supervised.engine.child.bean.BeanNames;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.executor.ChildThreads;
import io.supervised.engine.child.mailbox.Callee;
import io.supervised.engine.child.mailbox.StuckCallLimits;
import io.supervised.engine.codec.Codec;
import io.supervised.engine.codec.References.Reference;
import io.supervised.engine.core.State;
import io.supervised.engine.core.message.Input.SegmentOpened;
import io.supervised.engine.node.Lifecycle.Stage;
import io.supervised.engine.node.event.ClusterWatch;
import io.supervised.engine.node.event.EventDispatcher;
import io.supervised.engine.node.options.Configuration;
import io.supervised.engine.node.options.SupervisionOptions;
import io.supervised.engine.node.recovery.DiscardedStateDetector;
import io.supervised.engine.node.recovery.PartitionSnapshot;
import io.supervised.engine.registry.Archiver;
import io.supervised.engine.registry.ChildRegistry;
import io.supervised.engine.registry.RegistryLookup;
import io.supervised.engine.registry.SharedSignal;
import io.supervised.engine.registry.replica.ReplicaManager;
import io.supervised.engine.registry.store.Store;
import io.supervised.engine.segment.DeclaredChild;
import io.supervised.engine.segment.PlacedNames;
import io.supervised.engine.segment.Registrar;
import io.supervised.engine.segment.Registrar.Reply;
import io.supervised.engine.segment.RegistrarNames;
import io.supervised.engine.segment.command.BeanComparison;
import io.supervised.engine.segment.command.ChildOperations;
import io.supervised.engine.segment.command.ClusterRollout;
import io.supervised.engine.segment.command.CommandRouters;
import io.supervised.engine.segment.command.MoveRules;
import io.supervised.engine.segment.command.OperationContext;
import io.supervised.engine.segment.command.RegistrarClient;
import io.supervised.engine.segment.command.StrayChildMover;
import io.supervised.engine.segment.directory.ChildNames;
import io.supervised.engine.segment.directory.ChildSpecConverter;
import io.supervised.engine.segment.directory.Directory;
import io.supervised.engine.segment.directory.KnownNodes;
import io.supervised.engine.segment.directory.NodeNameValidator;
import io.supervised.engine.segment.directory.PlacementExplainer;
import io.supervised.engine.segment.directory.RebalancePlanner;
import io.supervised.engine.segment.directory.RouteHistory;
import io.supervised.engine.segment.directory.SupervisorScope;
import io.supervised.engine.segment.group.ChildGroups;
import io.supervised.engine.segment.hosting.SegmentHost;
import io.supervised.engine.segment.hosting.SegmentMaintenance;
import io.supervised.engine.segment.hosting.SegmentPlan;
import io.supervised.engine.segment.hosting.SegmentThreads;
import io.supervised.engine.segment.memory.MemoryGuard;
import io.supervised.engine.segment.passivation.DueWakeup;
import io.supervised.engine.segment.passivation.OnDemandChildren;
import io.supervised.engine.segment.placement.PlacementFeed;
import io.supervised.engine.segment.placement.PlacementGroups;
import io.supervised.engine.segment.placement.PlacementOptions;
import io.supervised.engine.segment.placement.UnclaimedStates;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Creates the components of a node, connects them, and registers their tasks, problems and shutdown with the {@link Lifecycle}. None may be
 * used before all exist. The public ones are those that the root package gives to the admin area.
 */
public final class NodeWiring {

  private static final Duration BEAN_CHECK_INTERVAL = Duration.ofMillis(200);
  private static final Duration CHILD_GROUP_INTERVAL = Duration.ofSeconds(1);
  private static final Duration COMPACTION_INTERVAL = Duration.ofSeconds(1);
  private static final Duration EVICTION_INTERVAL = Duration.ofMillis(500);

  private static final Duration IDLE_CHECK_INTERVAL = Duration.ofMillis(500);
  private static final Duration OBSERVER_CHECK_INTERVAL = Duration.ofSeconds(1);
  private static final Set<String> PREVENT_EVICTION = Set.of("store-failing", "spill-failing");

  public final NodePlan plan;
  public final Configuration configuration;
  public final Lifecycle lifecycle;
  public final Broadcaster broadcaster;
  public final EventLoop loop;
  public final FormatGate formats;
  public final Codec stateCodec;
  public final ChildThreads threads;
  public final ChildHost host;
  public final ChildRegistry registry;
  public final RegistryLookup lookup;
  public final ChildNames names;
  public final ChildSpecConverter specifications;
  public final SegmentHost segments;
  public final Directory directory;
  public final CallExchange calls;
  public final RegistrarClient registrars;
  public final NodeSurvey survey;

  final String name;
  final Connections connections;
  final NodeClock clock;
  final LeaseGate gate;
  final TieBreakerClient tieBreaker;
  final EventDispatcher events;
  final ClusterWatch watch;
  final DiscardedStateDetector discarded;
  final PartitionSnapshot partitionSnapshot;
  final CurrentChild currentChild = new CurrentChild();
  final KnownNodes knownNodes = new KnownNodes();
  final NodeNameValidator membership;
  final OpeningSegments opening;
  final RouteHistory routeHistory;
  final HandoffReasons handoffReasons;
  final HandoffLog handoffs;
  final PlacementFeed placement;
  final PlacementExplainer explainer;
  final RebalancePlanner planner;
  final NodeDrain drain;
  final OperationContext operations;
  final OnDemandChildren onDemand;
  final DueWakeup wakeup;
  final Optional<EventHistorySync> historySync;

  /** Runs the retries and sweeps of calls, which need an order and may block on the network, so neither other scheduler fits. */
  final TaskTimer callTimer;

  private volatile UnaryOperator<Callee> services = UnaryOperator.identity();

  NodeWiring(NodePlan plan, Connections connections, EventLoop loop, NodeClock clock) {
    this.plan = plan;
    this.configuration = plan.configuration();
    this.connections = connections;
    this.clock = clock;
    this.name = connections.self().name();
    this.loop = loop;
    String prefix = "supervised-" + name + "-";
    SupervisionOptions supervision = configuration.supervision();
    int segmentCount = configuration.cluster().segments();
    this.lifecycle = new Lifecycle(prefix);
    TaskTimer timer = lifecycle.timer;

    // the protocol
    this.formats = new EpochFormatGate(loop::state);
    this.gate = new LeaseGate(clock);
    this.tieBreaker = new TieBreakerClient(
        configuration.ownership().tieBreaker(),
        loop::post,
        lifecycle.blocking,
        prefix + "tie-breaker");
    lifecycle.reportsOne(tieBreaker::problem);
    lifecycle.onStop(
        Stage.CALLS, gate::close); // a child that did not stop in time must not start its next call
    lifecycle.onStop(Stage.PROTOCOL, loop::close);
    lifecycle.onStop(Stage.PROTOCOL, tieBreaker::close);
    lifecycle.onStop(Stage.CONNECTIONS, connections::close);

    // children
    this.stateCodec = plan.stateCodec(formats);
    this.threads = new ChildThreads(
        prefix,
        supervision.threads(),
        supervision.serverExecutor(),
        plan.loader(),
        timer.executor());
    lifecycle.onStop(Stage.THREADS, threads::close);
    ChildReporter reporter = new ChildReporter(this);
    this.host = childHost(reporter);

    // events
    this.events =
        new EventDispatcher(plan.listener(), prefix + "events", plan.loader(), System::nanoTime);
    events.hold(); // a rejoin after late data would otherwise report the members twice
    this.watch = new ClusterWatch(events);
    lifecycle.every(OBSERVER_CHECK_INTERVAL, events::checkBlocked);
    lifecycle.onStop(Stage.THREADS, events::close);

    // the registry
    PlacedNames placed = new PlacedNames();
    this.names = new ChildNames(plan.beans(), connections.cluster()::segmentOf, placed);
    this.registry = new ChildRegistry(prefix + "registry");
    this.lookup = new RegistryLookup(registry, names::homeOf);
    Scheduler callbacks = timer.on(threads.callbacks());
    this.discarded = new DiscardedStateDetector(
        DiscardedStateDetector.Grid.of(registry),
        BeanNames.index(plan.beans()),
        stateCodec,
        events,
        callbacks);
    this.partitionSnapshot = new PartitionSnapshot(
        registry.listings()::states,
        !configuration.cluster().distributed(),
        discarded::watch,
        callbacks);
    registerRegistry();

    // segments
    this.specifications = new ChildSpecConverter(plan.beans(), plan.codec(formats));
    ChildGroups groups = new ChildGroups(plan.beans());
    Map<Integer, List<DeclaredChild>> declared = names.declaredOn(name);
    this.segments = new SegmentHost(
        segmentPlan(groups, declared),
        loop::stateNow,
        host,
        registry,
        reporter,
        new SegmentThreads(prefix, threads.internalCallbacks(), threads.callbacks(), timer),
        placed,
        this::submitCommand);
    this.directory =
        new Directory(loop::state, names, segmentCount, host, registry, specifications, groups);
    this.membership = new NodeNameValidator(loop::state, names, knownNodes);
    this.opening =
        new OpeningSegments((segment, token) -> loop.post(new SegmentOpened(segment, token)));
    registerSegments();

    // placement
    this.routeHistory = new RouteHistory(PlacementGroups.segments(segmentCount), Instant::now);
    this.handoffReasons = new HandoffReasons(loop::state, routeHistory);
    this.handoffs = new HandoffLog(name, handoffReasons, timer);
    this.placement = new PlacementFeed(segmentCount, configuration.placement(), loop::post);
    this.explainer = new PlacementExplainer(
        loop::state, names, directory, routeHistory, configuration.placement());
    this.planner = new RebalancePlanner(loop::state, directory, pinnedBeans());
    this.drain = new NodeDrain(name, loop, timer, threads.callbacks(), host);
    lifecycle.onStop(Stage.CALLS, drain::close);
    lifecycle.onStop(Stage.SEGMENTS, handoffs::close);

    // calls, which read the protocol's state as soon as their channel is open
    loop.initialize(new State(ProtocolSetup.of(plan), connections.self(), clock.get()));
    this.callTimer = new TaskTimer(prefix + "calls");
    TaskTimer watchThread = new TaskTimer(prefix + "watch");
    VersionReader versions = new VersionReader(this, watchThread);
    this.calls = connections.cluster().openFrames("", channel -> exchange(channel, versions));
    callTimer.every(Watches.INTERVAL, calls.watches()::check);
    this.historySync = configuration.admin().isEnabled()
        ? Optional.of(
            new EventHistorySync(events, connections.departures(), calls, loop::state, timer))
        : Optional.empty(); // no event history is kept
    lifecycle.onStop(Stage.CALLS, calls::close);
    lifecycle.onStop(Stage.CALLS, callTimer::close);
    lifecycle.onStop(Stage.CALLS, watchThread::close);
    this.broadcaster = connections
        .cluster()
        .openFrames(
            "/events",
            channel -> new Broadcaster(
                plan.subscriptions(),
                plan.eventCodec(formats),
                channel,
                loop::state,
                prefix + "broadcast",
                plan.loader()));
    lifecycle.reports(broadcaster::problems);
    lifecycle.onStop(Stage.CALLS, broadcaster::close);

    // commands
    CallRouter commandRouter = calls.router().completingOn(threads.internalCallbacks());
    this.survey = new NodeSurvey(loop::state, commandRouter);
    this.registrars = new RegistrarClient(
        new CommandRouters(calls.router(), threads.internalCallbacks()),
        configuration.calls().deadline(),
        callTimer.on(threads.internalCallbacks()),
        System::nanoTime);
    this.operations = operations();
    registerRollout(declared);

    // passivation and deliveries
    UnaryOperator<String> localName = fullName -> scope(fullName).local(fullName);
    this.onDemand = new OnDemandChildren(
        plan.beans(),
        new ChildOperations(operations, registrars, this::child),
        host,
        segments,
        registry,
        stateCodec,
        localName,
        threads.internalCallbacks(),
        calls::onStartOutcome);
    this.wakeup = passivation(memoryGuard());
    host.deliveries().lookUpIn(new ReceiverDirectory(this, localName));
    host.deliveries().deliverEventsTo(plan.subscriptions().durable());
    StrandedMessages stranded = new StrandedMessages(this);
    host.deliveries().includeStranded(stranded::problem);
    lifecycle.everyBlocking(StrandedMessages.INTERVAL, stranded::check);
  }

  /** Lets a higher area answer further calls under the names of the registrars. To be called before the join. */
  public void serveAtRegistrars(UnaryOperator<Callee> wrapper) {
    services = wrapper;
  }

  private ChildHost childHost(ChildReporter reporter) {
    ChildHost children = new ChildHost(
        configuration.calls().outstanding(),
        threads,
        gate,
        reporter,
        Clock.systemUTC(),
        stateCodec);
    if (configuration.admin().isEnabled()) {
      children.countCalls();
    }
    configuration.cluster().store().ifPresent(store -> children.refuseWhile(store::isRefusing));
    StuckCallLimits limits = configuration.supervision().stuckCallLimits();
    limits
        .interval()
        .ifPresent(pause -> lifecycle.everyBlocking(pause, () -> children.checkStuckCalls(limits)));
    return children;
  }

  private void registerRegistry() {
    configuration.cluster().store().ifPresent(store -> {
      lifecycle.reports(store::problems);
      lifecycle.onStop(Stage.CONNECTIONS, store::close);
    });
    lifecycle.reports(
        () -> connections.cluster().replicas().map(ReplicaManager::problems).orElse(List.of()));
    lifecycle.onStop(Stage.REGISTRY, registry::close);
  }

  private void registerSegments() {
    SegmentMaintenance maintenance = segments.maintenance();
    lifecycle.onJoin(maintenance::watchGroups);
    lifecycle.every(CHILD_GROUP_INTERVAL, maintenance::reconcileGroups);
    if (!configuration.ownership().available()) { // partitions know different names
      lifecycle.every(COMPACTION_INTERVAL, maintenance::compact);
    }
    lifecycle.reports(segments::problems);
    lifecycle.onStop(Stage.SEGMENTS, segments::close);
  }

  /** Handles members whose beans differ. */
  private void registerRollout(Map<Integer, List<DeclaredChild>> declared) {
    Executor internal = threads.internalCallbacks();
    ChildOperations own = new ChildOperations(operations, registrars, NodeWiring::noChild);
    host.setRollout(
        new ClusterRollout(loop::state, formats, configuration.placement(), own, internal));

    BeanComparison beans = new BeanComparison(configuration.cluster().name());
    StrayChildMover strays =
        new StrayChildMover(own, loop::state, ChildNames.withoutPerNodeChildren(declared));
    lifecycle.everyWhile(strays::beansDiffer, BEAN_CHECK_INTERVAL, () -> {
      beans.check(loop.state());
      strays.check(
          move -> segments.forEachWithoutBean(child -> internal.execute(() -> move.accept(child))));
    });

    UnclaimedStates unclaimed = new UnclaimedStates(loop::state, registry, names::homeOf);
    lifecycle.everyBlocking(UnclaimedStates.INTERVAL, () -> unclaimed.check(internal));
    lifecycle.reports(unclaimed::problems);
  }

  private MemoryGuard memoryGuard() {
    int limit = configuration.supervision().memoryLimit();
    MemoryGuard memory = new MemoryGuard(
        name, limit, this::canEvict, registry.listings()::localBytes, System::nanoTime);
    segments.setMemoryGuard(memory);
    if (limit != SupervisionOptions.NO_MEMORY_LIMIT) {
      lifecycle.onJoin(() -> {
        SharedSignal signal = registry.signal("memory");
        HeapActivity heap = HeapActivity.ofThisJvm();
        lifecycle.blocking.every(
            MemoryGuard.INTERVAL,
            Lifecycle.RESTING_PERIOD,
            () -> heap.isRecent() || memory.refusal().isPresent(),
            () -> memory.check(signal));
      });
    }
    return memory;
  }

  private boolean canEvict() {
    return registry.evicts()
        && configuration.cluster().store().stream()
            .flatMap(store -> store.problems().stream())
            .noneMatch(problem -> PREVENT_EVICTION.contains(problem.kind()));
  }

  /** Schedules the passivation of idle children, their eviction, and the activation of those that are due. */
  private DueWakeup passivation(MemoryGuard memory) {
    DueWakeup due = new DueWakeup(
        onDemand,
        segments.held(),
        segments.threads(),
        host,
        host.deliveries().clock()::instant,
        () -> memory.problem().isPresent());
    segments.setPassivation(due::index);
    host.deliveries().includeParked(due::parked);
    host.deliveries().onAdvance(due::check);
    lifecycle.onJoin(due::start);
    lifecycle.every(DueWakeup.INTERVAL, due::check);

    if (onDemand.mayEnd()) {
      lifecycle.everyBlocking(IDLE_CHECK_INTERVAL, onDemand::endUnused);
    }
    lifecycle.onJoin(() -> {
      if (registry.evicts()) {
        lifecycle.timer.every(EVICTION_INTERVAL, segments.maintenance()::evict);
      }
      if (registry.archive().isPresent()) {
        lifecycle.blocking.every(
            Archiver.CHECK_INTERVAL,
            () -> segments.maintenance().evictFromGrid(Archiver.RETENTION));
      }
    });
    return due;
  }

  /** The node's internal operations return no child to a user. */
  private static Child<?> noChild(ChildSpec<?> spec) {
    throw new IllegalStateException("nobody has asked for child '" + spec.name() + "'");
  }

  private Child<?> child(ChildSpec<?> spec) {
    Reference reference = new Reference(spec.name(), spec.type().getName(), false, null);
    return (Child<?>) requireNonNull(plan.references().resolve(reference), "a type of this node");
  }

  private Set<String> pinnedBeans() {
    return plan.beans().stream()
        .filter(bean -> !bean.policy().rebalance().allowed())
        .map(SupervisedBean::name)
        .collect(Collectors.toSet());
  }

  private OperationContext operations() {
    return new OperationContext(
        names,
        specifications,
        directory,
        membership,
        placement,
        new MoveRules(loop::state, names, directory, configuration.placement()),
        child -> currentChild.is(child) || calls.router().isAwaitedBy(child),
        child -> currentChild.is(child) && currentChild.get().orElseThrow().terminateWithCommit(),
        threads.callbacks(),
        configuration.cluster().segments(),
        configuration.calls().maxBytes(),
        configuration.childStopTimeout());
  }

  private SupervisorScope scope(String fullName) {
    return SupervisorScope.of(fullName, configuration.supervisors().keySet());
  }

  private SegmentPlan segmentPlan(ChildGroups groups, Map<Integer, List<DeclaredChild>> declared) {
    PlacementOptions placement = plan.placement();
    return new SegmentPlan(
        BeanNames.index(plan.beans().stream().map(currentChild::track).toList()),
        declared,
        configuration.cluster().segments(),
        names::homeOf,
        groups,
        fullName -> scope(fullName).supervisor(),
        spec -> placement.allows(name, spec),
        specifications::arguments,
        specifications::difference,
        configuration.supervision().backoff(),
        configuration.supervision().rememberEnded(),
        configuration.childStopTimeout(),
        configuration.calls().outstanding(),
        configuration.cluster().store().filter(store -> !store.isShared()).isPresent(),
        configuration.cluster().store().flatMap(Store::transactionalRows),
        (child, wanted) -> onDemand.legacy().identify(child, wanted));
  }

  private CallExchange exchange(FrameChannel channel, VersionReader versions) {
    RoutingTable routes = new RoutingTable(this, registrar -> services.apply(registrar), versions);
    return new CallExchange(
        configuration.calls(),
        routes,
        routes,
        plan.beans().stream().<Class<?>>map(SupervisedBean::type).toList(),
        host.chains(),
        specifications.codec(),
        channel,
        callTimer,
        threads.senders(),
        threads.callbacks(),
        System::nanoTime);
  }

  /** Submits a registrar operation off the segment thread, on which the operation may be executed. */
  private CompletionStage<Reply> submitCommand(
      int segment, Function<Registrar, CompletionStage<Reply>> request) {
    RegistrarClient.RegistrarCommand<Reply> command = new RegistrarClient.RegistrarCommand<>(
        "An order for segment " + segment,
        RegistrarNames.of(segment),
        request,
        ChildOperations::isUnsettled);
    return CompletableFuture.completedFuture(command)
        .thenComposeAsync(registrars::send, threads.internalCallbacks());
  }
}
