package io.supervised.engine.node;

import io.supervised.engine.base.thread.Scheduler;
import io.supervised.engine.child.bean.BeanNames;
import io.supervised.engine.node.handoff.HandoffLog;
import io.supervised.engine.node.handoff.HandoffReasons;
import io.supervised.engine.node.handoff.NodeDrain;
import io.supervised.engine.node.recovery.DiscardedStateDetector;
import io.supervised.engine.node.recovery.PartitionSnapshot;
import io.supervised.engine.node.schedule.NodeLifecycle.Stage;
import io.supervised.engine.registry.ChildRegistry;
import io.supervised.engine.registry.RegistryLookup;
import io.supervised.engine.registry.replica.ReplicaManager;
import io.supervised.engine.registry.store.Store;
import io.supervised.engine.segment.DeclaredChild;
import io.supervised.engine.segment.PlacedNames;
import io.supervised.engine.segment.Registrar;
import io.supervised.engine.segment.Registrar.Reply;
import io.supervised.engine.segment.RegistrarNames;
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
import io.supervised.engine.segment.placement.DeclaredPlacement;
import io.supervised.engine.segment.placement.PlacementFeed;
import io.supervised.engine.segment.placement.PlacementGroups;
import io.supervised.engine.segment.placement.PlacementOptions;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.Supplier;

/** Creates the registry of a node, the host of its segments, and the components that place children. */
public final class SegmentWiring {

  public final ChildRegistry registry;
  public final RegistryLookup lookup;
  public final ChildNames names;
  public final ChildSpecConverter specifications;
  public final SegmentHost segments;
  public final Directory directory;
  public final List<WriteObserver> writeObservers = new CopyOnWriteArrayList<>();

  final CurrentChild currentChild = new CurrentChild();
  final DiscardedStateDetector discarded;
  final PartitionSnapshot partitionSnapshot;
  final DeclaredPlacement declaredPlacement;
  final Map<Integer, List<DeclaredChild>> declared;
  final RouteHistory routeHistory;
  final KnownNodes knownNodes;
  final NodeNameValidator membership;
  final PlacementFeed placement;
  final PlacementExplainer explainer;
  final RebalancePlanner planner;
  final NodeDrain drain;

  private final ProtocolWiring node;
  private final ChildWiring children;
  private final Supplier<CallWiring> calls;

  /** The calls are created later, so they are reached through a supplier. */
  SegmentWiring(ProtocolWiring node, ChildWiring children, Supplier<CallWiring> calls) {
    this.node = node;
    this.children = children;
    this.calls = calls;

    // the registry
    PlacedNames placed = new PlacedNames();
    this.names = new ChildNames(node.plan.beans(), node.connections.cluster()::segmentOf, placed);
    this.registry = new ChildRegistry(node.prefix + "registry");
    this.lookup = new RegistryLookup(registry, names::homeOf);
    Scheduler callbacks = node.timer.on(children.threads.callbacks());
    this.discarded = new DiscardedStateDetector(
        DiscardedStateDetector.Grid.of(lookup, node.loop::state),
        BeanNames.index(node.plan.beans()),
        children.stateCodec,
        children.events,
        callbacks);
    this.partitionSnapshot = new PartitionSnapshot(
        registry.listings()::states,
        node.configuration.cluster().distributed()
            ? node.configuration.cluster().replicas().copies()
            : Integer.MAX_VALUE,
        discarded::watch,
        callbacks);
    registerRegistry();

    // segments
    this.specifications = new ChildSpecConverter(node.plan.beans(), node.plan.codec(node.formats));
    this.declaredPlacement = new DeclaredPlacement(node.plan.beans(), node.plan.placement());
    ChildGroups groups = new ChildGroups(node.plan.beans());
    this.declared = names.declaredOn(node.name);
    this.routeHistory = new RouteHistory(
        PlacementGroups.segments(node.configuration.cluster().segments()), Instant::now);
    HandoffReasons handoffReasons = new HandoffReasons(node.loop::state, routeHistory);
    HandoffLog handoffs = new HandoffLog(node.name, handoffReasons, node.timer);
    SegmentReporter reporter = new SegmentReporter(
        node.loop,
        names,
        writeObservers,
        children.events,
        children.opening,
        handoffs,
        handoffReasons,
        discarded,
        children.startFailed);
    this.segments = new SegmentHost(new SegmentServices(
        segmentPlan(groups),
        node.loop::stateNow,
        children.host,
        registry,
        reporter,
        new SegmentThreads(
            node.prefix,
            children.threads.internalCallbacks(),
            children.threads.callbacks(),
            node.timer),
        placed,
        this::submitCommand));
    this.directory = new Directory(
        node.loop::state,
        names,
        node.configuration.cluster().segments(),
        children.host,
        registry,
        specifications,
        groups,
        node.connections.departures().known()::of);
    this.knownNodes = new KnownNodes();
    this.membership = new NodeNameValidator(node.loop::state, names, knownNodes);
    registerSegments();

    // placement
    this.placement = new PlacementFeed(
        node.configuration.cluster().segments(), node.configuration.placement(), node.loop::post);
    this.explainer =
        new PlacementExplainer(directory, routeHistory, node.configuration.placement());
    this.planner = new RebalancePlanner(directory);
    this.drain = new NodeDrain(
        node.name, node.loop, node.timer, children.threads.callbacks(), children.host);
    node.lifecycle.onStop(Stage.CALLS, drain::close);
    node.lifecycle.onStop(Stage.SEGMENTS, handoffs::close);
  }

  private void registerRegistry() {
    node.configuration.cluster().store().ifPresent(store -> {
      node.lifecycle.reports(store::problems);
      node.lifecycle.onStop(Stage.CONNECTIONS, store::close);
      node.connections
          .presence()
          .ifPresent(presence -> node.lifecycle.onStop(Stage.CONNECTIONS, presence::close));
    });
    node.lifecycle.reports(() ->
        node.connections.cluster().replicas().map(ReplicaManager::problems).orElse(List.of()));
    node.lifecycle.onStop(Stage.REGISTRY, registry::close);
  }

  private void registerSegments() {
    SegmentMaintenance maintenance = segments.maintenance();
    node.lifecycle.onJoin(maintenance::watchGroups);
    node.lifecycle.every(SegmentMaintenance.GROUP_INTERVAL, maintenance::reconcileGroups);
    if (!node.configuration.ownership().available()) { // partitions know different names
      node.lifecycle.every(SegmentMaintenance.COMPACTION_INTERVAL, maintenance::compact);
    }
    node.lifecycle.reports(segments::problems);
    node.lifecycle.onStop(Stage.SEGMENTS, segments::close);
  }

  SupervisorScope scope(String fullName) {
    return SupervisorScope.of(fullName, node.configuration.supervisors().keySet());
  }

  private SegmentPlan segmentPlan(ChildGroups groups) {
    PlacementOptions placement = node.plan.placement();
    return new SegmentPlan(
        BeanNames.index(node.plan.beans().stream().map(currentChild::track).toList()),
        declared,
        node.configuration.cluster().segments(),
        names::homeOf,
        groups,
        fullName -> scope(fullName).supervisor(),
        spec -> declaredPlacement.admits(spec) && placement.allows(node.name, spec),
        (child, spec) -> specifications.arguments(child, spec, children.host.rollout()),
        specifications::difference,
        node.configuration.supervision().backoff(),
        node.configuration.supervision().rememberEnded(),
        node.configuration.childStopTimeout(),
        node.configuration.calls().outstanding(),
        node.configuration.cluster().store().filter(store -> !store.isShared()).isPresent(),
        node.configuration.cluster().store().flatMap(Store::transactionalRows),
        (child, wanted) -> calls.get().onDemand.legacy().identify(child, wanted));
  }

  /** Submits a registrar operation off the segment thread, on which the operation may be executed. */
  private CompletionStage<Reply> submitCommand(
      int segment, Function<Registrar, CompletionStage<Reply>> request) {
    String description = "An order for segment " + segment;
    return CompletableFuture.completedFuture(RegistrarNames.of(segment))
        .thenComposeAsync(
            to -> calls.get().registrars.send(description, to, request),
            children.threads.internalCallbacks());
  }
}
