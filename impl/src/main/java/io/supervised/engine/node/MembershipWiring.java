package io.supervised.engine.node;

import io.supervised.engine.cluster.Cluster;
import io.supervised.engine.cluster.arbiter.NodeRegistration;
import io.supervised.engine.cluster.tls.TlsSocketFactory;
import io.supervised.engine.core.State;
import io.supervised.engine.core.member.EpochRecord;
import io.supervised.engine.core.member.Member;
import io.supervised.engine.core.member.NodeId;
import io.supervised.engine.core.message.Effect.MembersChanged;
import io.supervised.engine.node.health.NodeMonitor;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Creates the components that watch the health of a node, and that drive it from its join on. */
final class MembershipWiring {

  final NodeMonitor monitor;
  final EffectPerformer effects;
  final RegistryStartup registryStartup;

  /** Receive each state of the protocol, on the event loop. */
  final List<Consumer<State>> observers;

  private final ProtocolWiring node;
  private final ChildWiring children;
  private final SegmentWiring hosting;
  private final CallWiring routing;

  MembershipWiring(
      ProtocolWiring node,
      ChildWiring children,
      SegmentWiring hosting,
      CallWiring routing,
      StartProgress progress) {
    this.node = node;
    this.children = children;
    this.hosting = hosting;
    this.routing = routing;

    // health
    this.monitor = monitor();
    GridObserver grid = new GridObserver(
        node.loop::stateNow, hosting.registry, hosting.placement, hosting.segments.maintenance());
    node.lifecycle.reportsOne(grid::problem);
    StaleCopyReporter staleCopy = new StaleCopyReporter();
    node.lifecycle.reportsOne(staleCopy::problem);

    // what drives the node from its join on
    Cluster cluster = node.connections.cluster();
    CopyVerifier verifier = new CopyVerifier(
        node.loop::state, node.loop::post, cluster::hasCaughtUpWith, node.lifecycle.blocking);
    this.observers = List.of(
        grid::onState,
        verifier::onState,
        staleCopy::onState,
        this::recordEpoch,
        hosting.knownNodes::update,
        hosting.routeHistory::update);
    MembershipEffects members = new MembershipEffects(
        node.name,
        node.loop,
        node.connections,
        hosting.segments,
        monitor,
        children.nodeEvents,
        children.events,
        hosting.partitionSnapshot,
        change -> {
          change.removed().forEach(member -> routing.stranded.onDeparted(member.name()));
          membersChanged(change);
        });
    this.effects = new EffectPerformer(
        node.loop,
        node.connections,
        node.tieBreaker,
        hosting.segments,
        node.timer,
        node.gate,
        children.events,
        members);
    this.registryStartup = new RegistryStartup(
        node.name,
        node.configuration,
        node.connections,
        node.loop,
        node.lifecycle,
        hosting.registry,
        hosting.segments,
        progress,
        hosting.discarded,
        () -> cluster.startData(
            grid,
            () -> ProtocolSetup.withoutObservers(node.loop.state()),
            node.timer,
            children.threads.senders()),
        children.events::release);
  }

  private void recordEpoch(State state) {
    EpochRecord present = state.epoch();
    if (present != null) {
      node.configuration.cluster().store().ifPresent(store -> store.installed(present.epoch()));
    }
  }

  private void membersChanged(MembersChanged change) {
    Set<NodeId> incarnations =
        change.removed().stream().map(Member::id).collect(Collectors.toSet());
    children.callTimer.after(0, () -> routing.calls.onNodesRemoved(incarnations));
    change.removed().forEach(member -> children.clusterEvents.gone(member.asNode()));
    boolean haveDisks = node.configuration.cluster().store().isPresent();
    hosting.segments.maintenance().membersChanged(haveDisks && !change.added().isEmpty());
  }

  private NodeMonitor monitor() {
    routing.historySync.ifPresent(sync -> children.host.problems().onRunFailure(sync::runFailed));
    NodeMonitor health = new NodeMonitor(
        node.configuration,
        node.lifecycle,
        node.loop,
        routing.survey,
        children.host,
        routing.calls.router().counts(),
        () -> hosting.segments.pause().incomplete().isPresent(),
        () -> node.connections.registration().flatMap(NodeRegistration::problem));
    health.watchDatabases(node.connections.proof(), ProtocolSetup.databases(node.configuration));
    if (node.connections.network().sockets() instanceof TlsSocketFactory tls
        && tls.context().expiry().isPresent()) {
      health.watchCertificate("transport", tls.context());
    }
    return health;
  }
}
