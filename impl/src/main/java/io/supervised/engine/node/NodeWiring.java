package io.supervised.engine.node;

import static java.util.Objects.requireNonNull;

import io.supervised.Child;
import io.supervised.ChildSpec;
import io.supervised.engine.base.format.FormatGate;
import io.supervised.engine.base.problem.Hazards;
import io.supervised.engine.base.thread.Scheduler;
import io.supervised.engine.base.thread.Timeouts;
import io.supervised.engine.base.wire.FrameChannel;
import io.supervised.engine.call.CallExchange;
import io.supervised.engine.call.CallRouter;
import io.supervised.engine.call.broadcast.Broadcaster;
import io.supervised.engine.call.location.ChildLocations;
import io.supervised.engine.child.activation.ChildHost;
import io.supervised.engine.child.activation.LiveChild;
import io.supervised.engine.child.bean.BeanNames;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.executor.ChildThreads;
import io.supervised.engine.child.mailbox.Callee;
import io.supervised.engine.child.mailbox.StuckCallLimits;
import io.supervised.engine.cluster.Cluster;
import io.supervised.engine.cluster.arbiter.NodeRegistration;
import io.supervised.engine.cluster.tls.TlsSocketFactory;
import io.supervised.engine.codec.Codec;
import io.supervised.engine.codec.References.Reference;
import io.supervised.engine.core.State;
import io.supervised.engine.core.member.Member;
import io.supervised.engine.core.member.NodeId;
import io.supervised.engine.core.message.Effect.MembersChanged;
import io.supervised.engine.node.event.ClusterChildEvents;
import io.supervised.engine.node.event.EventDispatcher;
import io.supervised.engine.node.event.EventHistory;
import io.supervised.engine.node.event.EventHistorySync;
import io.supervised.engine.node.handoff.HandoffLog;
import io.supervised.engine.node.handoff.HandoffReasons;
import io.supervised.engine.node.handoff.NodeDrain;
import io.supervised.engine.node.handoff.OpeningSegments;
import io.supervised.engine.node.health.NodeMonitor;
import io.supervised.engine.node.health.NodeSurvey;
import io.supervised.engine.node.health.StrandedMessages;
import io.supervised.engine.node.log.EngineLog;
import io.supervised.engine.node.loop.EpochFormatGate;
import io.supervised.engine.node.loop.EventLoop;
import io.supervised.engine.node.loop.LeaseGate;
import io.supervised.engine.node.loop.NodeClock;
import io.supervised.engine.node.loop.TieBreakerClient;
import io.supervised.engine.node.options.Configuration;
import io.supervised.engine.node.options.SupervisionOptions;
import io.supervised.engine.node.probe.NodeFaults;
import io.supervised.engine.node.probe.NodeProbe;
import io.supervised.engine.node.recovery.DiscardedStateDetector;
import io.supervised.engine.node.recovery.PartitionSnapshot;
import io.supervised.engine.node.recovery.RateLimitSweep;
import io.supervised.engine.node.schedule.NodeLifecycle;
import io.supervised.engine.node.schedule.NodeLifecycle.Stage;
import io.supervised.engine.node.schedule.TaskTimer;
import io.supervised.engine.registry.ChildRegistry;
import io.supervised.engine.registry.RegistryLookup;
import io.supervised.engine.registry.replica.ReplicaManager;
import io.supervised.engine.registry.store.Store;
import io.supervised.engine.segment.DeclaredChild;
import io.supervised.engine.segment.PlacedNames;
import io.supervised.engine.segment.Registrar;
import io.supervised.engine.segment.Registrar.Reply;
import io.supervised.engine.segment.RegistrarNames;
import io.supervised.engine.segment.command.ChildOperations;
import io.supervised.engine.segment.command.CommandRouters;
import io.supervised.engine.segment.command.MoveRules;
import io.supervised.engine.segment.command.OperationContext;
import io.supervised.engine.segment.command.RegistrarClient;
import io.supervised.engine.segment.command.UnreachableLimits;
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
import io.supervised.engine.segment.hosting.SegmentServices;
import io.supervised.engine.segment.hosting.SegmentThreads;
import io.supervised.engine.segment.passivation.DueWakeup;
import io.supervised.engine.segment.passivation.OnDemandChildren;
import io.supervised.engine.segment.placement.AddedChildren;
import io.supervised.engine.segment.placement.DeclaredPlacement;
import io.supervised.engine.segment.placement.PlacementFeed;
import io.supervised.engine.segment.placement.PlacementGroups;
import io.supervised.engine.segment.placement.PlacementOptions;
import java.lang.management.ManagementFactory;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Creates the components of a node, connects them, and registers their tasks, problems and shutdown with the
 * {@link NodeLifecycle}. None may be used before all exist. Each component receives those that it uses. The fields are
 * what {@link Node} drives, and the public ones are those with which the root package connects the features and the
 * admin area.
 */
public final class NodeWiring {

  public final Configuration configuration;
  public final NodeLifecycle lifecycle;
  public final EventLoop loop;
  public final FormatGate formats;
  public final Codec stateCodec;
  public final ChildThreads threads;
  public final ChildHost host;
  public final ChildRegistry registry;
  public final RegistryLookup lookup;
  public final ChildNames names;
  public final ChildSpecConverter specifications;
  private final DeclaredPlacement declaredPlacement;
  public final SegmentHost segments;
  public final Directory directory;
  public final CallExchange calls;
  public final RegistrarClient registrars;
  public final NodeSurvey survey;
  public final NodePlan plan;
  public final String name;
  public final ChildLocations routes;
  public final TaskTimer callTimer;
  public final List<WriteObserver> writeObservers = new CopyOnWriteArrayList<>();
  public final Hazards hazards;
  final Broadcaster broadcaster;
  final PlacementExplainer explainer;
  final RebalancePlanner planner;
  final NodeDrain drain;
  final Connections connections;
  final TieBreakerClient tieBreaker;
  final ClusterChildEvents clusterEvents;
  final CurrentChild currentChild = new CurrentChild();
  final NodeNameValidator membership;
  final PlacementFeed placement;
  public final OperationContext operations;
  final Optional<EventHistorySync> historySync;
  final NodeMonitor monitor;
  final EffectPerformer effects;
  final RegistryStartup registryStartup;
  final NodeProbe probe;
  final NodeFaults faults;

  /** Receive each state of the protocol, on the event loop. */
  final List<Consumer<State>> observers;

  private final OnDemandChildren onDemand;

  private volatile UnaryOperator<Callee> endpoints = UnaryOperator.identity();

  NodeWiring(
      NodePlan plan,
      Connections connections,
      EventLoop loop,
      NodeClock clock,
      StartProgress progress) {
    this.plan = plan;
    this.configuration = plan.configuration();
    this.hazards = plan.hazards();
    this.connections = connections;
    this.name = connections.self().name();
    this.loop = loop;
    String prefix = "supervised-" + name + "-";
    SupervisionOptions supervision = configuration.supervision();
    int segmentCount = configuration.cluster().segments();
    this.lifecycle = new NodeLifecycle(prefix);
    TaskTimer timer = lifecycle.timer;

    // the protocol
    this.formats = new EpochFormatGate(loop::state);
    LeaseGate gate = new LeaseGate(clock);
    this.tieBreaker = new TieBreakerClient(
        configuration.ownership().tieBreaker(),
        loop::post,
        lifecycle.blocking,
        prefix + "tie-breaker");
    lifecycle.reportsOne(tieBreaker::problem);
    // a child that did not stop in time must not start its next call
    lifecycle.onStop(Stage.CALLS, gate::close);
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
    EngineLog.LOG.threadsChosen(name, supervision.threads().describe(plan.loader()));
    threads.afterEachCallback(configuration.calls().propagation()::afterCallback);
    lifecycle.onStop(Stage.THREADS, threads::close);
    // Infinispan's blocking pool would otherwise create this server during the first failover.
    lifecycle.onJoin(
        () -> lifecycle.blocking.after(2_000, ManagementFactory::getPlatformMBeanServer));
    EventDispatcher events =
        new EventDispatcher(plan.listener(), prefix + "events", plan.loader(), System::nanoTime);
    OpeningSegments opening = new OpeningSegments(loop, clock);
    // The retries and sweeps of calls need an order and may block on the network, so neither other
    // scheduler fits.
    this.callTimer = new TaskTimer(prefix + "calls");
    Consumer<String> startFailed = child -> callTimer.after(0, () -> onStartOutcome(child));
    NodeEventFeed nodeEvents = new NodeEventFeed(plan.listener(), this::segments);
    this.host = childHost(
        gate,
        new ChildReporter(
            plan.listener(),
            nodeEvents,
            this::segments,
            this::forget,
            this::onStartOutcome,
            events,
            opening,
            startFailed));

    // events
    events.hold(); // a rejoin after late data would otherwise report the members twice
    this.clusterEvents = new ClusterChildEvents(events);
    lifecycle.every(EventDispatcher.CHECK_INTERVAL, events::checkBlocked);
    lifecycle.onStop(Stage.THREADS, events::close);

    // the registry
    PlacedNames placed = new PlacedNames();
    this.names = new ChildNames(plan.beans(), connections.cluster()::segmentOf, placed);
    this.registry = new ChildRegistry(prefix + "registry");
    this.lookup = new RegistryLookup(registry, names::homeOf);
    Scheduler callbacks = timer.on(threads.callbacks());
    DiscardedStateDetector discarded = new DiscardedStateDetector(
        DiscardedStateDetector.Grid.of(lookup, loop::state),
        BeanNames.index(plan.beans()),
        stateCodec,
        events,
        callbacks);
    PartitionSnapshot partitionSnapshot = new PartitionSnapshot(
        registry.listings()::states,
        configuration.cluster().distributed()
            ? configuration.cluster().replicas().copies()
            : Integer.MAX_VALUE,
        discarded::watch,
        callbacks);
    registerRegistry();

    // segments
    this.specifications = new ChildSpecConverter(plan.beans(), plan.codec(formats));
    this.declaredPlacement = new DeclaredPlacement(plan.beans(), plan.placement(), formats);
    ChildGroups groups = new ChildGroups(plan.beans());
    Map<Integer, List<DeclaredChild>> declared = names.declaredOn(name);
    RouteHistory routeHistory =
        new RouteHistory(PlacementGroups.segments(segmentCount), Instant::now);
    HandoffReasons handoffReasons = new HandoffReasons(loop::state, routeHistory);
    HandoffLog handoffs = new HandoffLog(name, handoffReasons, timer);
    SegmentReporter reporter = new SegmentReporter(
        loop,
        names,
        writeObservers,
        events,
        opening,
        handoffs,
        handoffReasons,
        discarded,
        startFailed);
    this.segments = new SegmentHost(new SegmentServices(
        segmentPlan(groups, declared),
        loop::stateNow,
        host,
        registry,
        reporter,
        new SegmentThreads(prefix, threads.internalCallbacks(), threads.callbacks(), timer),
        placed,
        this::submitCommand));
    this.directory = new Directory(
        loop::state,
        names,
        segmentCount,
        host,
        registry,
        specifications,
        groups,
        connections.departures().known()::of);
    KnownNodes knownNodes = new KnownNodes();
    this.membership = new NodeNameValidator(loop::state, names, knownNodes);
    registerSegments();

    // placement
    this.placement = new PlacementFeed(segmentCount, configuration.placement(), loop::post);
    this.explainer = new PlacementExplainer(directory, routeHistory, configuration.placement());
    this.planner = new RebalancePlanner(directory);
    this.drain = new NodeDrain(name, loop, timer, threads.callbacks(), host);
    lifecycle.onStop(Stage.CALLS, drain::close);
    lifecycle.onStop(Stage.SEGMENTS, handoffs::close);

    // calls, which read the protocol's state as soon as their channel is open
    loop.initialize(new State(ProtocolSetup.of(plan), connections.self(), clock.get()));
    List<DeclaredChild> clusterWide = ChildNames.withoutPerNodeChildren(declared);
    AddedChildren added = new AddedChildren(clusterWide);
    this.routes = new RoutingTable(
        loop,
        names,
        segments,
        registry,
        host,
        connections.network(),
        this::onDemand,
        added,
        gate,
        knownNodes);
    this.calls = connections.cluster().openFrames("", this::exchange);
    Optional<EventHistory> history = plan.listener().history();
    this.historySync = history.map(kept ->
        new EventHistorySync(kept, events, connections.departures(), calls, loop::state, timer));
    lifecycle.onStop(Stage.CALLS, calls::close);
    lifecycle.onStop(Stage.CALLS, callTimer::close);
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
        Timeouts.SCHEDULER.on(threads.internalCallbacks()),
        System::nanoTime);
    this.operations = operations();
    ChildOperations own = new ChildOperations(operations, registrars, this::child);
    new RolloutWiring(configuration, loop, lifecycle, host, segments, lookup, stateCodec, hazards)
        .install(own, clusterWide, added, threads.internalCallbacks());

    // passivation and deliveries
    UnaryOperator<String> localName = fullName -> scope(fullName).local(fullName);
    this.onDemand = new OnDemandChildren(
        plan.beans(),
        own,
        host,
        segments,
        registry,
        stateCodec,
        localName,
        threads.internalCallbacks(),
        calls::onStartOutcome);
    DueWakeup wakeup = new PassivationWiring(
            name, configuration, lifecycle, host, segments, registry)
        .install(onDemand);
    host.deliveries().lookUpIn(new ReceiverDirectory(names.beans(), directory, lookup, localName));
    host.deliveries().deliverEventsTo(plan.subscriptions().durable());
    host.deliveries().observerTurns().askOtherNodes(survey::mayBeObserving);
    sweepRateLimits();
    StrandedMessages stranded = new StrandedMessages(loop::state, names, registry);
    host.deliveries().includeStranded(stranded::problem);
    lifecycle.everyBlocking(StrandedMessages.INTERVAL, stranded::check);

    // health
    this.monitor = monitor();
    GridObserver grid =
        new GridObserver(loop::stateNow, registry, placement, segments.maintenance());
    lifecycle.reportsOne(grid::problem);
    StaleCopyReporter staleCopy = new StaleCopyReporter();
    lifecycle.reportsOne(staleCopy::problem);
    lifecycle.reports(hazards::problems);

    // what drives the node from its join on
    Cluster cluster = connections.cluster();
    CopyVerifier verifier =
        new CopyVerifier(loop::state, loop::post, cluster::hasCaughtUpWith, lifecycle.blocking);
    this.observers = List.of(
        grid::onState,
        verifier::onState,
        staleCopy::onState,
        knownNodes::update,
        routeHistory::update);
    MembershipEffects members = new MembershipEffects(
        name,
        loop,
        connections,
        segments,
        monitor,
        nodeEvents,
        events,
        partitionSnapshot,
        change -> {
          change.removed().forEach(member -> stranded.onDeparted(member.name()));
          membersChanged(change);
        });
    this.effects =
        new EffectPerformer(loop, connections, tieBreaker, segments, timer, gate, events, members);
    this.registryStartup = new RegistryStartup(
        name,
        configuration,
        connections,
        loop,
        lifecycle,
        registry,
        segments,
        progress,
        discarded,
        () -> cluster.startData(
            grid, () -> ProtocolSetup.withoutObservers(loop.state()), timer, threads.senders()),
        events::release);

    // tests
    this.probe = new NodeProbe(host, registry, onDemand, wakeup, calls);
    this.faults = new NodeFaults(connections.network(), cluster, clock, gate, events, host);
  }

  /** Lets a higher area answer further calls under the names of the registrars. To be called before the join. */
  public void serveAtRegistrars(UnaryOperator<Callee> wrapper) {
    endpoints = wrapper;
  }

  // Through the next four methods, components reach others that are created after them.

  private SegmentHost segments() {
    return segments;
  }

  private OnDemandChildren onDemand() {
    return onDemand;
  }

  private void forget(LiveChild child) {
    host.forget(child);
  }

  private void onStartOutcome(String child) {
    calls.onStartOutcome(child);
  }

  private void membersChanged(MembersChanged change) {
    Set<NodeId> incarnations =
        change.removed().stream().map(Member::id).collect(Collectors.toSet());
    callTimer.after(0, () -> calls.onNodesRemoved(incarnations));
    change.removed().forEach(member -> clusterEvents.gone(member.asNode()));
    boolean haveDisks = configuration.cluster().store().isPresent();
    segments.maintenance().membersChanged(haveDisks && !change.added().isEmpty());
  }

  private NodeMonitor monitor() {
    historySync.ifPresent(sync -> host.problems().onRunFailure(sync::runFailed));
    NodeMonitor health = new NodeMonitor(
        configuration,
        lifecycle,
        loop,
        survey,
        host,
        calls.router().counts(),
        () -> segments.pause().incomplete().isPresent(),
        () -> connections.registration().flatMap(NodeRegistration::problem));
    health.watchDatabases(connections.proof(), ProtocolSetup.databases(configuration));
    if (connections.network().sockets() instanceof TlsSocketFactory tls
        && tls.context().expiry().isPresent()) {
      health.watchCertificate("transport", tls.context());
    }
    return health;
  }

  private void sweepRateLimits() {
    if (plan.beans().stream().anyMatch(bean -> bean.name().equals(BeanNames.RATE_LIMITS))) {
      RateLimitSweep sweep =
          new RateLimitSweep(segments, registry, host.deliveries().clock());
      lifecycle.everyBlocking(RateLimitSweep.INTERVAL, sweep::proceed);
    }
  }

  private ChildHost childHost(LeaseGate gate, ChildReporter reporter) {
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
    lifecycle.every(SegmentMaintenance.GROUP_INTERVAL, maintenance::reconcileGroups);
    if (!configuration.ownership().available()) { // partitions know different names
      lifecycle.every(SegmentMaintenance.COMPACTION_INTERVAL, maintenance::compact);
    }
    lifecycle.reports(segments::problems);
    lifecycle.onStop(Stage.SEGMENTS, segments::close);
  }

  private Child<?> child(ChildSpec<?> spec) {
    Reference reference = new Reference(spec.name(), spec.type().getName(), false, null);
    return (Child<?>) requireNonNull(plan.references().resolve(reference), "a type of this node");
  }

  private OperationContext operations() {
    UnreachableLimits limits =
        new UnreachableLimits(configuration.supervision().backoff(), plan.beans());
    plan.beans().forEach(bean -> limits.check(ChildSpecConverter.declared(bean)));
    return new OperationContext(
        names,
        specifications,
        directory,
        membership,
        placement,
        declaredPlacement,
        new MoveRules(loop::state, names, directory, configuration.placement()),
        limits,
        child -> currentChild.is(child) || calls.router().isAwaitedBy(child),
        child -> currentChild.is(child) && currentChild.get().orElseThrow().terminateWithCommit(),
        calls.router().sender()::checkEffect,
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
        spec -> declaredPlacement.admits(spec) && placement.allows(name, spec),
        (child, spec) -> specifications.arguments(child, spec, host.rollout()),
        specifications::difference,
        configuration.supervision().backoff(),
        configuration.supervision().rememberEnded(),
        configuration.childStopTimeout(),
        configuration.calls().outstanding(),
        configuration.cluster().store().filter(store -> !store.isShared()).isPresent(),
        configuration.cluster().store().flatMap(Store::transactionalRows),
        (child, wanted) -> onDemand.legacy().identify(child, wanted));
  }

  private CallExchange exchange(FrameChannel channel) {
    return new CallExchange(
        configuration.calls(),
        routes,
        new LocalCallees(name, host, segments, registrar -> endpoints.apply(registrar)),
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
    String description = "An order for segment " + segment;
    return CompletableFuture.completedFuture(RegistrarNames.of(segment))
        .thenComposeAsync(
            to -> registrars.send(description, to, request), threads.internalCallbacks());
  }
}
