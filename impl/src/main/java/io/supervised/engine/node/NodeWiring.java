package io.supervised.engine.node;

import static java.util.Objects.requireNonNull;

import io.supervised.Child;
import io.supervised.ChildSpec;
import io.supervised.engine.bean.BeanNames;
import io.supervised.engine.bean.SupervisedBean;
import io.supervised.engine.call.CallExchange;
import io.supervised.engine.call.CallRouter;
import io.supervised.engine.call.FrameChannel;
import io.supervised.engine.child.ChildHost;
import io.supervised.engine.codec.References.Reference;
import io.supervised.engine.core.Input.SegmentOpened;
import io.supervised.engine.core.State;
import io.supervised.engine.directory.ChildNames;
import io.supervised.engine.directory.Directory;
import io.supervised.engine.directory.KnownNodes;
import io.supervised.engine.directory.Membership;
import io.supervised.engine.directory.PlacementExplainer;
import io.supervised.engine.directory.RebalancePlanner;
import io.supervised.engine.directory.RouteHistory;
import io.supervised.engine.directory.Specifications;
import io.supervised.engine.directory.SupervisorScope;
import io.supervised.engine.event.ClusterWatch;
import io.supervised.engine.event.EventDispatcher;
import io.supervised.engine.executor.ChildThreads;
import io.supervised.engine.format.FormatGate;
import io.supervised.engine.group.ChildGroups;
import io.supervised.engine.hosting.SegmentHost;
import io.supervised.engine.hosting.SegmentPlan;
import io.supervised.engine.hosting.SegmentThreads;
import io.supervised.engine.operation.BeanComparison;
import io.supervised.engine.operation.ChildOperations;
import io.supervised.engine.operation.MoveRules;
import io.supervised.engine.operation.OperationContext;
import io.supervised.engine.operation.RegistrarClient;
import io.supervised.engine.operation.StrayChildren;
import io.supervised.engine.options.Configuration;
import io.supervised.engine.options.SupervisionOptions;
import io.supervised.engine.passivation.OnDemandChildren;
import io.supervised.engine.placement.PlacementFeed;
import io.supervised.engine.placement.PlacementGroups;
import io.supervised.engine.placement.PlacementOptions;
import io.supervised.engine.recovery.DiscardedStates;
import io.supervised.engine.recovery.KnownStates;
import io.supervised.engine.recovery.PartitionSnapshot;
import io.supervised.engine.registry.ChildRegistry;
import io.supervised.engine.rollout.ClusterRollout;
import io.supervised.engine.segment.DeclaredChild;
import io.supervised.engine.segment.PlacedNames;
import io.supervised.engine.segment.Registrar;
import io.supervised.engine.segment.Registrar.Reply;
import io.supervised.engine.segment.RegistrarNames;
import io.supervised.engine.store.Store;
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
  final Connections open;
  final NodeClock clock;
  final EventLoop loop;
  final Timer timer;
  final EventDispatcher events;
  final ChildThreads threads;
  final LeaseGate gate;
  final FormatGate formats;
  final ChildHost host;
  final ChildRegistry registry;
  final DiscardedStates discarded;
  final PartitionSnapshot absence;
  final ChildNames names;
  final Specifications specifications;
  final CurrentChild current = new CurrentChild();
  final KnownNodes known = new KnownNodes();
  final Membership membership;
  final SegmentHost segments;
  final Directory directory;
  final RouteHistory history;
  final HandoffReasons handoverReasons;
  final HandoffLog handovers;
  final PlacementFeed placement;
  final PlacementExplainer explainer;
  final ClusterWatch watch;
  final Timer callTimer;
  final Timer watchTimer;
  final CallExchange calls;
  final RegistrarClient registrars;
  final OperationContext operations;
  final StrayChildren strays;
  final OnDemandChildren onDemand;
  final HeapWiring heap;
  final BeanComparison beans;
  final TieBreakerClient tieBreaker;
  final OpeningSegments opening;
  final NodeDrain drain;
  final RebalancePlanner planner;
  final Optional<EventHistorySync> past;

  NodeWiring(NodePlan plan, Connections open, EventLoop loop, NodeClock clock) {
    this.plan = plan;
    this.configuration = plan.configuration();
    this.open = open;
    this.clock = clock;
    this.name = open.self().name();
    this.loop = loop;
    this.formats = new EpochFormatGate(loop::state);
    String prefix = "supervised-" + name + "-";
    this.timer = new Timer(prefix + "timer");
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
    if (configuration.admin().isOpen()) {
      host.countCalls();
    }
    configuration.cluster().store().ifPresent(store -> host.refuseWhile(store::isRefusing));
    this.watch = new ClusterWatch(events);
    this.registry = new ChildRegistry(prefix + "registry");
    BiConsumer<Long, Runnable> waiting =
        (millis, task) -> timer.after(millis, () -> threads.callbacks().execute(task));
    this.discarded = new DiscardedStates(
        new KnownStates(registry),
        BeanNames.index(plan.beans()),
        plan.codec(supervision.maxState(), formats),
        events,
        waiting);
    this.absence = new PartitionSnapshot(
        registry::states, !configuration.cluster().distributed(), discarded::lookFor, waiting);
    PlacedNames placed = new PlacedNames();
    this.names = new ChildNames(plan.beans(), open.cluster()::segmentOf, placed);
    this.specifications = new Specifications(plan.beans(), plan.codec(formats));
    ChildGroups groups = new ChildGroups(plan.beans());
    Map<Integer, List<DeclaredChild>> declared = names.declaredOn(name);
    this.segments = new SegmentHost(
        segmentPlan(groups, declared),
        loop::stateNow,
        host,
        registry,
        reporter,
        new SegmentThreads(prefix, threads.endings(), threads.callbacks(), timer::after),
        placed,
        this::order);
    int number = configuration.cluster().segments();
    this.directory =
        new Directory(loop::state, names, number, host, registry, specifications, groups);
    this.membership = new Membership(loop::state, names, known);
    this.history = new RouteHistory(PlacementGroups.segments(number), Instant::now);
    this.handoverReasons = new HandoffReasons(loop::state, history);
    this.handovers = new HandoffLog(name, handoverReasons, timer::after);
    this.placement = new PlacementFeed(number, configuration.placement(), loop::post);
    this.explainer =
        new PlacementExplainer(loop::state, names, directory, history, configuration.placement());
    this.planner = new RebalancePlanner(loop::state, directory, staying());
    this.opening =
        new OpeningSegments((segment, token) -> loop.post(new SegmentOpened(segment, token)));
    this.drain = new NodeDrain(name, loop, timer, threads.callbacks(), host);
    this.callTimer = new Timer(prefix + "calls");
    this.watchTimer = new Timer(prefix + "watch");
    this.tieBreaker = new TieBreakerClient(
        configuration.ownership().tieBreaker(), loop::post, prefix + "tie-breaker");
    loop.begin(new State(ProtocolSetup.of(plan), open.self(), clock.get()));
    this.calls = open.cluster().openFrames(channel -> exchange(channel));
    CallRouter orders = calls.router().completingOn(threads.endings());
    this.registrars = new RegistrarClient(
        registrar -> orders,
        configuration.calls().deadline(),
        (millis, task) -> callTimer.after(millis, () -> threads.endings().execute(task)),
        System::nanoTime);
    this.operations = operations();
    ChildOperations own = new ChildOperations(operations, registrars, NodeWiring::noChild);
    host.follow(new ClusterRollout(
        loop::state, formats, configuration.placement(), own, threads.endings()));
    this.strays = new StrayChildren(own, loop::state, ChildNames.forAll(declared));
    this.onDemand = new OnDemandChildren(
        plan.beans(),
        new ChildOperations(operations, registrars, this::child),
        host,
        segments,
        registry,
        plan.codec(supervision.maxState(), formats),
        full -> scope(full).local(full),
        threads.endings());
    host.deliveries().lookUpIn(new ReceiverDirectory(this, full -> scope(full).local(full)));
    StrandedMessages stranded = new StrandedMessages(this);
    host.deliveries().includeStranded(stranded::problem);
    watchTimer.every(StrandedMessages.INTERVAL, stranded::check);
    this.heap = new HeapWiring(this);
    this.beans = new BeanComparison(configuration.cluster().name());
    this.past = configuration.admin().isOpen()
        ? Optional.of(new EventHistorySync(events, open.departures(), calls, loop::state, timer))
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

  private Set<String> staying() {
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
        child -> current.is(child) || calls.router().isAwaitedBy(child),
        child -> current.is(child) && current.get().orElseThrow().terminateWithCommit(),
        threads.callbacks(),
        configuration.cluster().segments(),
        configuration.calls().maxBytes(),
        configuration.childStopTimeout());
  }

  private SupervisorScope scope(String full) {
    return SupervisorScope.of(full, configuration.supervisors().keySet());
  }

  private SegmentPlan segmentPlan(ChildGroups groups, Map<Integer, List<DeclaredChild>> declared) {
    PlacementOptions placement = plan.placement();
    return new SegmentPlan(
        BeanNames.index(plan.beans().stream().map(current::known).toList()),
        declared,
        configuration.cluster().segments(),
        names::homeOf,
        groups,
        full -> scope(full).supervisor(),
        spec -> placement.suit(name, spec),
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
            known,
            this::lacks,
            () -> onDemand,
            this::givenUp,
            host.problems()::startFailure,
            open.network()::certificateOf),
        new NodeCallees(name, host, segments, MaintenanceWiring.localOperator(this)),
        plan.beans().stream().<Class<?>>map(SupervisedBean::type).toList(),
        host.chains(),
        specifications.codec(),
        channel,
        callTimer::after,
        threads.waiting(),
        threads.callbacks(),
        System::nanoTime);
  }

  /** Submits a registrar operation off the segment thread, on which the operation may be executed. */
  private CompletionStage<Reply> order(
      int segment, Function<Registrar, CompletionStage<Reply>> question) {
    RegistrarClient.Order<Reply> order = new RegistrarClient.Order<>(
        "An order for segment " + segment,
        RegistrarNames.of(segment),
        question,
        ChildOperations::isOpen);
    return CompletableFuture.completedFuture(order)
        .thenComposeAsync(registrars::give, threads.endings());
  }

  /** Checks the lease last, because this node's view of its segments is accurate only while the lease is valid. */
  private boolean lacks(String child) {
    return segments.lacks(child) && gate.isValid();
  }

  private Optional<String> givenUp(String child) {
    return segments.givenUp(child).filter(reason -> gate.isValid());
  }
}
