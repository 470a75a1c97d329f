package io.supervised.engine.node;

import static java.util.Objects.requireNonNull;

import io.supervised.Child;
import io.supervised.ChildSpec;
import io.supervised.engine.base.format.FormatGate;
import io.supervised.engine.base.wire.FrameChannel;
import io.supervised.engine.call.CallExchange;
import io.supervised.engine.call.CallRouter;
import io.supervised.engine.child.ChildHost;
import io.supervised.engine.child.bean.BeanNames;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.executor.ChildThreads;
import io.supervised.engine.codec.References.Reference;
import io.supervised.engine.core.Input.SegmentOpened;
import io.supervised.engine.core.State;
import io.supervised.engine.node.event.ClusterWatch;
import io.supervised.engine.node.event.EventDispatcher;
import io.supervised.engine.node.options.Configuration;
import io.supervised.engine.node.options.SupervisionOptions;
import io.supervised.engine.node.recovery.DiscardedStateDetector;
import io.supervised.engine.node.recovery.PartitionSnapshot;
import io.supervised.engine.node.recovery.RegistryStateReader;
import io.supervised.engine.registry.ChildRegistry;
import io.supervised.engine.registry.store.Store;
import io.supervised.engine.segment.DeclaredChild;
import io.supervised.engine.segment.PlacedNames;
import io.supervised.engine.segment.Registrar;
import io.supervised.engine.segment.Registrar.Reply;
import io.supervised.engine.segment.RegistrarNames;
import io.supervised.engine.segment.command.BeanComparison;
import io.supervised.engine.segment.command.ChildOperations;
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
import io.supervised.engine.segment.hosting.SegmentPlan;
import io.supervised.engine.segment.hosting.SegmentThreads;
import io.supervised.engine.segment.passivation.OnDemandChildren;
import io.supervised.engine.segment.placement.ClusterRollout;
import io.supervised.engine.segment.placement.PlacementFeed;
import io.supervised.engine.segment.placement.PlacementGroups;
import io.supervised.engine.segment.placement.PlacementOptions;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Creates and connects the components of a node. They are not started yet, and none may be used before all exist. */
final class NodeWiring {

  final NodePlan plan;
  final Configuration configuration;
  final String name;
  final Connections connections;
  final NodeClock clock;
  final EventLoop loop;
  final TaskTimer timer;
  final EventDispatcher events;
  final ChildThreads threads;
  final LeaseGate gate;
  final FormatGate formats;
  final ChildHost host;
  final ChildRegistry registry;
  final DiscardedStateDetector discarded;
  final PartitionSnapshot partitionSnapshot;
  final ChildNames names;
  final ChildSpecConverter specifications;
  final CurrentChild currentChild = new CurrentChild();
  final KnownNodes knownNodes = new KnownNodes();
  final NodeNameValidator membership;
  final SegmentHost segments;
  final Directory directory;
  final RouteHistory routeHistory;
  final HandoffReasons handoffReasons;
  final HandoffLog handoffs;
  final PlacementFeed placement;
  final PlacementExplainer explainer;
  final ClusterWatch watch;
  final TaskTimer callTimer;
  final TaskTimer watchTimer;
  final CallExchange calls;
  final RegistrarClient registrars;
  final OperationContext operations;
  final StrayChildMover strays;
  final OnDemandChildren onDemand;
  final HeapWiring heap;
  final BeanComparison beans;
  final TieBreakerClient tieBreaker;
  final OpeningSegments opening;
  final NodeDrain drain;
  final RebalancePlanner planner;
  final Optional<EventHistorySync> historySync;

  NodeWiring(NodePlan plan, Connections connections, EventLoop loop, NodeClock clock) {
    this.plan = plan;
    this.configuration = plan.configuration();
    this.connections = connections;
    this.clock = clock;
    this.name = connections.self().name();
    this.loop = loop;
    this.formats = new EpochFormatGate(loop::state);
    String prefix = "supervised-" + name + "-";
    this.timer = new TaskTimer(prefix + "timer");
    this.events =
        new EventDispatcher(plan.listener(), prefix + "events", plan.loader(), System::nanoTime);
    events.hold(); // a rejoin after late data would otherwise report the members twice
    SupervisionOptions supervision = configuration.supervision();
    this.threads = new ChildThreads(
        prefix,
        supervision.threads(),
        supervision.serverExecutor(),
        plan.loader(),
        timer.executor());
    this.gate = new LeaseGate(clock);
    ChildReporter reporter = new ChildReporter(this);
    this.host = new ChildHost(
        configuration.calls().outstanding(),
        threads,
        gate,
        reporter,
        Clock.systemUTC(),
        plan.codec(supervision.maxState(), formats));
    if (configuration.admin().isEnabled()) {
      host.countCalls();
    }
    configuration.cluster().store().ifPresent(store -> host.refuseWhile(store::isRefusing));
    this.watch = new ClusterWatch(events);
    this.registry = new ChildRegistry(prefix + "registry");
    BiConsumer<Long, Runnable> scheduler =
        (millis, task) -> timer.after(millis, () -> threads.callbacks().execute(task));
    this.discarded = new DiscardedStateDetector(
        new RegistryStateReader(registry),
        BeanNames.index(plan.beans()),
        plan.codec(supervision.maxState(), formats),
        events,
        scheduler);
    this.partitionSnapshot = new PartitionSnapshot(
        registry::states, !configuration.cluster().distributed(), discarded::watch, scheduler);
    PlacedNames placed = new PlacedNames();
    this.names = new ChildNames(plan.beans(), connections.cluster()::segmentOf, placed);
    this.specifications = new ChildSpecConverter(plan.beans(), plan.codec(formats));
    ChildGroups groups = new ChildGroups(plan.beans());
    Map<Integer, List<DeclaredChild>> declared = names.declaredOn(name);
    this.segments = new SegmentHost(
        segmentPlan(groups, declared),
        loop::stateNow,
        host,
        registry,
        reporter,
        new SegmentThreads(prefix, threads.internalCallbacks(), threads.callbacks(), timer::after),
        placed,
        this::submitCommand);
    int segmentCount = configuration.cluster().segments();
    this.directory =
        new Directory(loop::state, names, segmentCount, host, registry, specifications, groups);
    this.membership = new NodeNameValidator(loop::state, names, knownNodes);
    this.routeHistory = new RouteHistory(PlacementGroups.segments(segmentCount), Instant::now);
    this.handoffReasons = new HandoffReasons(loop::state, routeHistory);
    this.handoffs = new HandoffLog(name, handoffReasons, timer::after);
    this.placement = new PlacementFeed(segmentCount, configuration.placement(), loop::post);
    this.explainer = new PlacementExplainer(
        loop::state, names, directory, routeHistory, configuration.placement());
    this.planner = new RebalancePlanner(loop::state, directory, pinnedBeans());
    this.opening =
        new OpeningSegments((segment, token) -> loop.post(new SegmentOpened(segment, token)));
    this.drain = new NodeDrain(name, loop, timer, threads.callbacks(), host);
    this.callTimer = new TaskTimer(prefix + "calls");
    this.watchTimer = new TaskTimer(prefix + "watch");
    this.tieBreaker = new TieBreakerClient(
        configuration.ownership().tieBreaker(), loop::post, prefix + "tie-breaker");
    loop.initialize(new State(ProtocolSetup.of(plan), connections.self(), clock.get()));
    this.calls = connections.cluster().openFrames(channel -> exchange(channel));
    CallRouter commandRouter = calls.router().completingOn(threads.internalCallbacks());
    this.registrars = new RegistrarClient(
        registrar -> commandRouter,
        configuration.calls().deadline(),
        (millis, task) ->
            callTimer.after(millis, () -> threads.internalCallbacks().execute(task)),
        System::nanoTime);
    this.operations = operations();
    ChildOperations own = new ChildOperations(operations, registrars, NodeWiring::noChild);
    host.setRollout(new ClusterRollout(
        loop::state, formats, configuration.placement(), own, threads.internalCallbacks()));
    this.strays =
        new StrayChildMover(own, loop::state, ChildNames.withoutPerNodeChildren(declared));
    this.onDemand = new OnDemandChildren(
        plan.beans(),
        new ChildOperations(operations, registrars, this::child),
        host,
        segments,
        registry,
        plan.codec(supervision.maxState(), formats),
        fullName -> scope(fullName).local(fullName),
        threads.internalCallbacks());
    host.deliveries()
        .lookUpIn(new ReceiverDirectory(this, fullName -> scope(fullName).local(fullName)));
    StrandedMessages stranded = new StrandedMessages(this);
    host.deliveries().includeStranded(stranded::problem);
    watchTimer.every(StrandedMessages.INTERVAL, stranded::check);
    this.heap = new HeapWiring(this);
    this.beans = new BeanComparison(configuration.cluster().name());
    this.historySync = configuration.admin().isEnabled()
        ? Optional.of(
            new EventHistorySync(events, connections.departures(), calls, loop::state, timer))
        : Optional.empty(); // no event history is kept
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

  private CallExchange exchange(FrameChannel channel) {
    return new CallExchange(
        configuration.calls(),
        new RoutingTable(
            loop::state,
            names,
            knownNodes,
            this::lacks,
            () -> onDemand,
            this::givenUp,
            host.problems()::startFailure,
            connections.network()::certificateOf),
        new NodeCallees(name, host, segments, MaintenanceWiring.localOperator(this)),
        plan.beans().stream().<Class<?>>map(SupervisedBean::type).toList(),
        host.chains(),
        specifications.codec(),
        channel,
        callTimer::after,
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

  /** Checks the lease last, because this node's view of its segments is accurate only while the lease is valid. */
  private boolean lacks(String child) {
    return segments.lacks(child) && gate.isValid();
  }

  private Optional<String> givenUp(String child) {
    return segments.givenUpReason(child).filter(reason -> gate.isValid());
  }
}
