package io.supervised.engine.node;

import io.supervised.Child;
import io.supervised.ChildContext;
import io.supervised.ChildSpec;
import io.supervised.ClusterNode;
import io.supervised.PlannedMove;
import io.supervised.StartupException;
import io.supervised.engine.base.thread.Waits;
import io.supervised.engine.call.CallRouter;
import io.supervised.engine.call.broadcast.Broadcaster;
import io.supervised.engine.child.activation.ChildHost;
import io.supervised.engine.child.activation.LiveChild;
import io.supervised.engine.cluster.peer.NodePorts;
import io.supervised.engine.codec.Codec;
import io.supervised.engine.core.Protocol;
import io.supervised.engine.core.State;
import io.supervised.engine.core.message.Input.Rebalance;
import io.supervised.engine.core.message.Input.Tick;
import io.supervised.engine.core.state.SegmentRoutes;
import io.supervised.engine.node.handoff.NodeDrain;
import io.supervised.engine.node.health.NodeMonitor;
import io.supervised.engine.node.log.EngineLog;
import io.supervised.engine.node.loop.EventLoop;
import io.supervised.engine.node.loop.NodeClock;
import io.supervised.engine.node.probe.NodeFaults;
import io.supervised.engine.node.probe.NodeProbe;
import io.supervised.engine.node.recovery.LostSegments;
import io.supervised.engine.node.recovery.StoreRecovery.Restored;
import io.supervised.engine.node.schedule.NodeLifecycle.Stage;
import io.supervised.engine.node.schedule.TaskTimer;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.Consistency;
import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.registry.RegistryKey;
import io.supervised.engine.registry.replica.ReplicaManager;
import io.supervised.engine.segment.command.ChildOperations;
import io.supervised.engine.segment.command.RegistrarClient;
import io.supervised.engine.segment.directory.Directory;
import io.supervised.engine.segment.directory.PlacementExplainer;
import io.supervised.engine.segment.directory.RebalancePlanner;
import io.supervised.engine.segment.hosting.SegmentHost;
import io.supervised.spi.ChildActivation;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Owns all resources of a node from its join until it leaves.
 *
 * <p>Start order: its ports with the life socket, the data grid, the proof of shared databases, admission by the
 * members, and then the data, so that a refused node never touches it. Stop order: the children, the membership, the
 * data, and the life socket last.
 */
public final class Node {

  private static final Duration PLACEMENT_GROUP_INTERVAL = Duration.ofMillis(100);
  private static final int TICKS_PER_LEASE = 48;

  final NodeWiring parts;

  private final StartProgress progress;
  private final ShutdownConsole console = new ShutdownConsole();

  /** Runs only the tick that renews the lease, so that no scan and no child's timer can delay it. */
  private final TaskTimer leaseTimer;

  /** The last that the event loop has seen; confined to it. */
  private @Nullable SegmentRoutes routes;

  private boolean leading;
  private volatile boolean started;

  private Node(NodeWiring parts, StartProgress progress) {
    this.progress = progress;
    this.parts = parts;
    this.leaseTimer = new TaskTimer("supervised-" + parts.name + "-lease");
    parts.lifecycle.onStop(Stage.TIMERS, leaseTimer::close);
    parts.lifecycle.onStop(Stage.TIMERS, progress::close);
    parts.lifecycle.everyWhile(
        () -> parts.loop.state().leads() && parts.hosting.placement.hasGroups(),
        PLACEMENT_GROUP_INTERVAL,
        this::pollPlacementGroups);
  }

  /**
   * Binds the node's ports and connects to the other nodes, without becoming a member. If it throws, nothing is left
   * open.
   */
  public static Node connect(NodePlan plan) {
    NodeClock clock = new NodeClock();
    EventLoop loop = new EventLoop(clock);
    StartProgress progress = new StartProgress(plan.configuration().cluster().name());
    Connections connections = null;
    try {
      connections = Connections.open(plan, loop, clock);
      return new Node(new NodeWiring(plan, connections, loop, clock, progress), progress);
    } catch (RuntimeException | Error failed) {
      progress.close();
      if (connections != null) {
        connections.close();
      }
      throw failed;
    }
  }

  /** Returns the components, only for the wiring classes of the root package and for tests. */
  public NodeWiring parts() {
    return parts;
  }

  public NodePorts ports() {
    return parts.connections.ports();
  }

  public Directory directory() {
    return parts.hosting.directory;
  }

  /**
   * Fires a cluster-wide event as the given child, or else as the one whose code runs on this thread.
   *
   * @param outsideChild sends the event if there is no such child
   */
  public void broadcast(
      Object event, Set<String> tags, @Nullable ChildContext sender, Executor outsideChild) {
    LiveChild running = parts.hosting.currentChild.get().orElse(null);
    LiveChild child = sender == null ? running : (LiveChild) sender;
    if (child == null || child.bean().entity().isEmpty()) {
      parts
          .routing
          .calls
          .router()
          .sender()
          .checkEffect(() -> "a cluster-wide event that no entity fires");
    }
    if (child == null) {
      parts.routing.broadcaster.fire(event, tags, outsideChild);
    } else {
      parts.routing.broadcaster.fire(event, tags, child.heldEvents(), child == running);
    }
  }

  public ChildHost host() {
    return parts.children.host;
  }

  public SegmentHost segments() {
    return parts.hosting.segments;
  }

  public Codec stateCodec() {
    return parts.children.stateCodec;
  }

  public Broadcaster broadcaster() {
    return parts.routing.broadcaster;
  }

  public PlacementExplainer explainer() {
    return parts.hosting.explainer;
  }

  public RebalancePlanner planner() {
    return parts.hosting.planner;
  }

  public NodeDrain drain() {
    return parts.hosting.drain;
  }

  public NodeMonitor monitor() {
    return parts.members.monitor;
  }

  /** Returns a reader of one entity type, with the given deadline or else the configured one. */
  public EntityReader entities(String type, Optional<Duration> deadline) {
    return new EntityReader(
        parts.loop,
        parts.hosting.registry,
        type,
        deadline.orElse(parts.configuration.calls().deadline()));
  }

  /** Returns the activation whose code runs on this thread. */
  public Optional<ChildActivation> currentActivation() {
    return parts
        .hosting
        .currentChild
        .get()
        .map(child -> new CurrentActivation(child, parts.configuration, parts.loop::state));
  }

  /** The threads on which the stages of the application complete. */
  public Executor callbacks() {
    return parts.children.threads.callbacks();
  }

  /** The highest format level that all members support. */
  public int formatLevel() {
    return parts.formats.level();
  }

  /** Whether this thread runs the code of the child with this full name. */
  public boolean isCurrentChild(String child) {
    return parts.hosting.currentChild.is(child);
  }

  public NodeProbe probe() {
    return parts.probe;
  }

  public NodeFaults faults() {
    return parts.faults;
  }

  /** Starts rebalancing immediately, also to nodes that have just joined, and returns the planned moves. */
  public List<PlannedMove> rebalance() {
    List<PlannedMove> plan = parts.hosting.planner.plan();
    parts.loop.post(new Rebalance());
    return plan;
  }

  /** The segments of which the members have no current copy. */
  public LostSegments lostSegments() {
    return new LostSegments(
        parts.loop, parts.hosting.registry.guard(), parts.connections.cluster().replicas());
  }

  /** Returns the operations on children, with the given deadline or else the configured one. */
  public ChildOperations operations(
      Function<ChildSpec<?>, Child<?>> children, Optional<Duration> deadline) {
    RegistrarClient registrars = parts.routing.registrars;
    return new ChildOperations(
        parts.routing.operations, deadline.map(registrars::within).orElse(registrars), children);
  }

  /**
   * Returns the router for calls to a child.
   *
   * @throws io.supervised.NoSuchChildException if the child belongs to an unknown node
   */
  public CallRouter calls(String child) {
    parts.hosting.membership.check(child);
    return parts.routing.calls.router();
  }

  /** Joins the cluster. If this throws, the caller must call {@link #abortJoin}. */
  public void join() {
    try {
      startServing(becomeMember());
    } catch (InterruptedException stop) {
      Thread.currentThread().interrupt();
      throw EngineLog.LOG.interrupted();
    }
  }

  private Optional<Restored> becomeMember() throws InterruptedException {
    JoinSequence joining =
        new JoinSequence(parts.name, parts.configuration, parts.loop, parts.connections.cluster());
    progress.begin("checking that the nodes share their databases");
    joining.proveDatabases(parts.connections.proof());
    Optional<Restored> restored = parts.members.registryStartup.restore();
    parts.loop.start(parts.members.effects, this::onState, "supervised-" + parts.name + "-loop");
    leaseTimer.withFixedDelay(
        parts.configuration.ownership().lease().dividedBy(TICKS_PER_LEASE), this::tick);
    parts.connections.network().open();
    parts.tieBreaker.startChecks();
    progress.begin("waiting to become a member");
    joining.await(parts.members.effects.membership().joined);
    parts
        .connections
        .applications()
        .afterJoin(parts.loop.state().self(), parts.loop.state().members());
    progress.begin("checking that the members share its databases and its data grid");
    joining.proveDatabasesToMembers(parts.connections.proof());
    joining.awaitMembersInGrid();
    return restored;
  }

  private void startServing(Optional<Restored> restored) throws InterruptedException {
    try {
      parts.members.registryStartup.open(restored);
      progress.begin("waiting for the routing table");
      awaitPlacement();
      progress.close();
      started = true;
      parts.lifecycle.start();
      parts.children.clusterEvents.begin(
          parts.plan.listener(), parts.hosting.registry, parts.hosting.directory.localNode());
    } catch (StartupException explained) {
      throw explained;
    } catch (RuntimeException failed) {
      throw EngineLog.LOG.registryNotStarted(
          parts.name, String.valueOf(failed.getMessage()), failed);
    }
  }

  private void onState(State state) {
    parts.members.observers.forEach(observer -> observer.accept(state));
    // The children of a dead member fail over before the next epoch removes it.
    if (!state.peers().dead().isEmpty()) {
      state.members().stream()
          .filter(member -> state.peers().isDead(member.id()))
          .forEach(parts.connections.cluster()::evictDead);
    }
    boolean promoted = state.leads() && !leading;
    leading = state.leads();
    if (promoted) {
      parts.connections.cluster().replicas().ifPresent(ReplicaManager::onLeadership);
    }
    if ((promoted || !state.routes().equals(routes)) && started) {
      pollPlacementGroups();
    }
    routes = state.routes();
    // without a history too, departures must be tracked to distinguish a shutdown from a failure
    parts.routing.historySync.ifPresentOrElse(
        historySync -> historySync.onState(state),
        () -> parts.connections.departures().pollNewlyLeaving(state));
  }

  /** Waits for the placement and the routing table, so that they are known before the first query. */
  private void awaitPlacement() {
    parts
        .hosting
        .registry
        .read(RegistryKey.GROUPS, Consistency.AVAILABLE)
        .ifPresent(this::updatePlacementGroups);
    Waits.untilInterrupted(() -> parts.loop.await(
        state -> parts.hosting.placement.isNewest(state.placement())
            && state.routes().isPublished()
            && !state.awaitsVerification(),
        parts.configuration.ownership().lease()));
  }

  /**
   * Polls the placement groups, because change notifications are unreliable when partitions of the data grid merge. Once
   * the application uses groups, the leader does so often, because the first start in a new one waits for its grants. These
   * change the routes, upon which the other members poll.
   */
  private void pollPlacementGroups() {
    parts.hosting.segments.poll(RegistryKey.GROUPS, this::updatePlacementGroups);
  }

  private void updatePlacementGroups(ChildEntry entry) {
    if (entry.desired() instanceof DesiredState.Groups groups) {
      parts.hosting.placement.groups(groups.constraints());
    }
  }

  private void tick() {
    parts
        .members
        .monitor
        .pauses
        .tick()
        .ifPresent(
            pause -> parts.routing.historySync.ifPresent(historySync -> historySync.paused(pause)));
    parts.connections.network().setSearching(!parts.loop.state().hasQuorum());
    if (Protocol.isTickDue(parts.loop.stateNow())) {
      parts.loop.post(new Tick());
    }
  }

  /** Stops the children, releases their segments, leaves the membership, and then closes the remaining resources. */
  public void leave() {
    ClusterNode self = parts.hosting.directory.localNode();
    LeaveSequence leaving = leaveSequence();
    console.restore();
    parts.children.host.beginShutdown();
    long began = System.nanoTime();
    leaving.handOff();
    leaving.awaitObservers();
    leaving.stopInOrder(parts.plan.beans(), Duration.ofNanos(System.nanoTime() - began));
    leaving.stopChildren();
    parts.routing.broadcaster
        .flush(); // the members acknowledge the end of the calls after these events
    leaving.endCalls();
    leaving.depart();
    parts.lifecycle.stop();
    console.restore(); // the hook may have run in the meantime
    EngineLog.LOG.left(self, parts.configuration.cluster().name());
  }

  /** Cleans up after a failed join. */
  public void abortJoin() {
    if (parts.loop.hasStarted()) {
      parts.children.host.beginShutdown();
      LeaveSequence leaving = leaveSequence();
      leaving.stopChildren();
      leaving.depart();
    }
    parts.lifecycle.stop();
  }

  /** Ends the node like a killed process, for a test, and then stops its children. */
  public void crash() {
    parts.faults.appearDead();
    parts.hosting.segments.onLeaseExpiring();
    leaveSequence().stopChildren();
    parts.lifecycle.stop();
  }

  private LeaveSequence leaveSequence() {
    return new LeaveSequence(
        parts.name,
        parts.configuration,
        parts.loop,
        parts.hosting.drain,
        parts.hosting.segments,
        parts.children.host,
        parts.routing.calls);
  }
}
