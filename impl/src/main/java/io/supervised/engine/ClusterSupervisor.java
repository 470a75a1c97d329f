package io.supervised.engine;

import io.supervised.Child;
import io.supervised.ChildContext;
import io.supervised.StartupException;
import io.supervised.Supervisor;
import io.supervised.engine.admin.AdminEndpoint;
import io.supervised.engine.admin.AdminRoutes;
import io.supervised.engine.admin.EventRecorder;
import io.supervised.engine.admin.RecentEvents;
import io.supervised.engine.admin.http.AdminRouteTable;
import io.supervised.engine.admin.operator.LocalOperator;
import io.supervised.engine.admin.operator.WorkCatalogs;
import io.supervised.engine.base.format.FormatGate;
import io.supervised.engine.base.problem.ProblemList;
import io.supervised.engine.base.thread.Lazy;
import io.supervised.engine.base.version.BuildVersion;
import io.supervised.engine.call.CallRouter;
import io.supervised.engine.call.CallRules;
import io.supervised.engine.call.ChildReferences;
import io.supervised.engine.call.broadcast.Broadcaster;
import io.supervised.engine.call.broadcast.Subscriptions;
import io.supervised.engine.call.monitor.BlockingGuard;
import io.supervised.engine.child.activation.ChildHost;
import io.supervised.engine.child.activation.LiveChild;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.ledger.LedgerLog;
import io.supervised.engine.cluster.ClusterOptions;
import io.supervised.engine.cluster.LateDataException;
import io.supervised.engine.cluster.tls.ReloadingContext;
import io.supervised.engine.codec.Codec;
import io.supervised.engine.codec.tree.CarriedFields;
import io.supervised.engine.feature.outbox.EventsAfterCommit;
import io.supervised.engine.feature.outbox.OutboxContainer;
import io.supervised.engine.feature.unit.ArgumentImages;
import io.supervised.engine.feature.unit.BeanEvent;
import io.supervised.engine.feature.unit.BeanUnit;
import io.supervised.engine.feature.unit.NodeUnits;
import io.supervised.engine.feature.unit.UnitRules;
import io.supervised.engine.feature.unit.UnitScope;
import io.supervised.engine.node.Node;
import io.supervised.engine.node.NodePlan;
import io.supervised.engine.node.event.FlightRecorder;
import io.supervised.engine.node.event.NodeHealth;
import io.supervised.engine.node.event.SupervisorListener;
import io.supervised.engine.node.log.EngineLog;
import io.supervised.engine.node.options.AdminOptions;
import io.supervised.engine.node.options.Configuration;
import io.supervised.engine.segment.directory.SupervisorScope;
import io.supervised.engine.segment.group.GroupRules;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The supervisor in plain Java: a node that joins the cluster by {@link #start} and leaves it by {@link #close}.
 *
 * <p>It may be handed out before it starts; it then answers as a node that knows no members. After it is closed, it can
 * be started again as a new incarnation. Thread-safe.
 */
public final class ClusterSupervisor extends ScopedSupervisor implements AutoCloseable {

  private static final Duration PROBE_WAIT = Duration.ofMillis(200);

  private final NodePlan plan;
  private final RecentEvents events = new RecentEvents(Clock.systemUTC());
  private final NodeMeters meters = new NodeMeters();
  private final WorkCatalogs catalogs = new WorkCatalogs();
  private volatile boolean joined;

  /** Null until a unit of an ordinary bean or an intercepted method needs it. */
  private final Lazy<Codec> comparingCodec;

  private Optional<AdminEndpoint> admin = Optional.empty();

  /**
   * Creates a supervisor that has not started.
   *
   * @param beans the beans whose children it runs; their names are unique
   * @param subscriptions the observers of cluster-wide events
   * @param loader the context class loader of all threads that run user code
   * @throws StartupException if the annotations of a bean are invalid
   */
  public ClusterSupervisor(
      Configuration configuration,
      List<SupervisedBean> beans,
      Subscriptions subscriptions,
      SupervisorListener listener,
      ClassLoader loader) {
    super(
        SupervisorScope.unnamed(configuration.supervisors().keySet()),
        new NodeSlot(beans, configuration),
        Optional.empty());
    List<Class<?>> types = beans.stream().<Class<?>>map(SupervisedBean::type).toList();
    CallRules.check(types, UnitRules::definitionErrors);
    List<String> violations = GroupRules.violations(beans);
    if (!violations.isEmpty()) {
      throw EngineLog.LOG.invalidGroups(String.join("; ", violations));
    }
    SupervisorListener listeners = SupervisorListener.all(
        configuration.admin().isEnabled() ? new EventRecorder(events) : SupervisorListener.NONE,
        new FlightRecorder(),
        listener);
    this.plan = new NodePlan(
        configuration,
        beans,
        listeners,
        loader,
        new ChildReferences(types, this::anyChild),
        subscriptions,
        new CarriedFields());
    this.comparingCodec = new Lazy<>(plan::comparingCodec);
  }

  /**
   * Returns another supervisor on the same node, with its own namespace.
   *
   * @param name one of those in the configuration
   * @throws IllegalArgumentException if it is none of them
   */
  public Supervisor named(String name) {
    SupervisorScope scope = SupervisorScope.unnamed(supervisors()).named(name);
    return new ScopedSupervisor(scope, slot, deadlineOf(name));
  }

  /** A child of any supervisor on this node, by its cluster-wide name. */
  public Child<?> anyChild(Class<?> type, String fullName) {
    SupervisorScope scope = SupervisorScope.of(fullName, supervisors());
    return slot.child(type, scope, fullName, deadlineOf(scope.supervisor()));
  }

  private Optional<Duration> deadlineOf(String supervisor) {
    return plan.configuration().supervisors().getOrDefault(supervisor, Optional.empty());
  }

  Set<String> supervisors() {
    return plan.configuration().supervisors().keySet();
  }

  /**
   * Joins the cluster, or bootstraps one, and returns once the node is a member; its children start meanwhile. Does
   * nothing if the node has already started. The admin endpoint answers probes from the beginning.
   *
   * @throws StartupException if the node can't join; nothing is left running
   */
  public synchronized void start() {
    slot.startupCalls.observersRun = false;
    startOnce();
  }

  private synchronized void startOnce() {
    if (slot.current().isPresent()) {
      return;
    }
    slot.startBegun();
    try {
      startNode();
    } catch (RuntimeException | Error failed) {
      slot.startFailed(failed);
      throw failed;
    } finally {
      slot.startEnded();
    }
  }

  private void startNode() {
    long startNanos = System.nanoTime();
    catalogs.find();
    Optional<ReloadingContext> adminTls = adminTls();
    AdminRouteTable routes = AdminRoutes.whileStarting(this::health);
    openAdmin(adminTls, routes);
    try {
      JoinedNode member = joinOrReconnect(adminTls, startNanos);
      if (admin.isPresent()) {
        AdminRouteTable started = AdminWiring.routes(
            plan, member.node(), member.operator(), slot, events, meters, catalogs, this::health);

        routes.complete(started);
      }
      joined = true;
    } catch (RuntimeException | Error failed) {
      closeAdmin();
      throw failed;
    }
  }

  private record JoinedNode(Node node, LocalOperator operator) {}

  private JoinedNode joinOrReconnect(Optional<ReloadingContext> adminTls, long startNanos) {
    try {
      return join(adminTls, startNanos);
    } catch (StartupException failed) {
      if (!(failed.getCause() instanceof LateDataException)) {
        throw failed;
      }
      ClusterOptions cluster = plan.configuration().cluster();
      EngineLog.LOG.reconnecting(cluster.name(), cluster.startTimeout());
      return join(adminTls, startNanos);
    }
  }

  private JoinedNode join(Optional<ReloadingContext> adminTls, long startNanos) {
    Node joining = Node.connect(plan);
    slot.setFeatures(new FeatureWiring(joining, slot.container, () -> slot.repeatsUnits));
    LocalOperator operator = MaintenanceWiring.install(
        joining, () -> slot.features().unitFeature.roles(), meters, catalogs);
    adminTls.ifPresent(tls -> joining.monitor().watchCertificate("admin", tls));
    slot.set(joining); // from here on, children and observers can use the supervisor
    try {
      joining.join();
      long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
      ClusterOptions cluster = plan.configuration().cluster();
      EngineLog.LOG.joined(
          localNode(),
          cluster.name(),
          joining.ports(),
          millis,
          nodes(),
          BuildVersion.RUNNING,
          cluster.describeTrust());
      return new JoinedNode(joining, operator);
    } catch (RuntimeException | Error failed) {
      slot.set(null);
      joining.abortJoin();
      throw failed;
    }
  }

  private Optional<ReloadingContext> adminTls() {
    AdminOptions options = plan.configuration().admin();
    // a default name depends on the node's port, which is not bound yet
    String node = plan.configuration().nodeName().orElse(options.address());
    return options
        .tls()
        .filter(files -> options.isEnabled())
        .map(files -> new ReloadingContext(files, node, "supervised.admin.tls"));
  }

  private void openAdmin(Optional<ReloadingContext> tls, AdminRouteTable routes) {
    AdminOptions options = plan.configuration().admin();
    if (options.isEnabled()) {
      admin = AdminEndpoint.open(
          options, tls.map(ReloadingContext::delegatingContext), routes, plan.loader());
    }
  }

  private void closeAdmin() {
    admin.ifPresent(AdminEndpoint::close);
    admin = Optional.empty();
  }

  /**
   * Announces that this thread will call {@link #start}. Until that start ends, the calls and operations of other
   * threads wait for it, up to their deadlines. This revokes an earlier {@link #startWhenNeeded()}.
   */
  public synchronized void expectStart() {
    if (slot.current().isEmpty()) {
      slot.expectStart();
    }
  }

  /** Reports that the expected start will not take place. Calls and operations then fail with this cause. */
  public synchronized void abandonStart(Throwable cause) {
    if (slot.current().isEmpty()) {
      slot.startFailed(cause);
      slot.startEnded();
    }
  }

  /** Why the last start failed; empty if it did not. */
  public Optional<Throwable> startFailure() {
    return slot.startFailure();
  }

  /**
   * Defers the start until {@link #start} is called, or until a call to this supervisor, its children or its named
   * supervisors needs the node. That caller waits for the start, and receives any exception from it. Until
   * {@link #start}, calls also wait for the end of a restore that the node finds incomplete, without a deadline.
   */
  public void startWhenNeeded() {
    startWhenNeeded(Runnable::run);
  }

  /**
   * As {@link #startWhenNeeded()}.
   *
   * @param starter prepares the start, and runs it on the caller's thread
   */
  public synchronized void startWhenNeeded(Executor starter) {
    if (slot.current().isEmpty()) {
      slot.startupCalls.observersRun = true;
      slot.startLazilyWith(() -> {
        if (!Thread.holdsLock(this)) { // a call from within the start must not start it again
          starter.execute(this::startOnce);
        }
      });
    }
  }

  /**
   * Hands this node's children off to other nodes, for {@code supervised.shutdown.drain-timeout} at most, stops the
   * remaining ones, and leaves the cluster; returns when that is done. Does nothing if the node has not started. On an
   * interrupted thread it does not wait for the handoff, but still stops the children gracefully and preserves the
   * interrupt flag.
   */
  @Override
  public synchronized void close() {
    slot.current().ifPresent(Node::leave);
    joined = false;
    slot.set(null);
    slot.startEnded();
    closeAdmin(); // last, so that it can report the handoff
  }

  /**
   * Calls a method of all children of a bean that are running or starting on this node, each in its turn among their
   * calls.
   */
  public void deliverEvent(Class<?> bean, Method method, Object event) {
    slot.current().ifPresent(running -> running.host().dispatchEvent(bean, method, event));
  }

  /**
   * Sends a copy of an event to the matching observers of all members. In a child or a JTA transaction, the event leaves
   * after the commit.
   *
   * @param sender the child that fires; if null, the one whose code runs on this thread, if any
   * @throws io.supervised.SerializationException if the event violates the rules for values
   * @throws io.supervised.NotExecutedException if this node has not started, or has ended
   */
  public void broadcast(Object event, Set<String> tags, @Nullable ChildContext sender) {
    slot.nodeFor("Firing a cluster-wide event", Optional.empty())
        .broadcast(
            event,
            tags,
            sender,
            send -> EventsAfterCommit.of(slot.container.transaction()).execute(send));
  }

  /**
   * Makes a durable event part of the next commit of a child, and throws as {@link io.supervised.event.Durable}
   * describes.
   *
   * @param sender null if no child has fired it
   */
  public void fireDurably(Object event, Set<String> tags, @Nullable ChildContext sender) {
    if (sender instanceof LiveChild child) {
      child.fireDurably(event, tags);
      return;
    }
    UnitScope unit = UnitScope.current();
    ChildHost host = slot.current().map(Node::host).orElse(null);
    if (unit == null || unit.runningEntity() != null || host == null) {
      throw LedgerLog.LOG.eventOutsideChild(event.getClass().getName());
    }
    unit.fire(new BeanEvent(event, tags, host.deliveries()));
  }

  /** Runs a {@link io.supervised.UnitOfWork} method of an ordinary bean as a new unit, and returns or throws what its body does. */
  public @Nullable Object runUnit(
      Class<?> bean,
      Method method,
      boolean repeat,
      ArgumentImages arguments,
      Callable<@Nullable Object> body)
      throws Exception {
    BlockingGuard.check(method.getName());
    slot.nodeFor("The unit of work " + method.getName() + "()", Optional.empty());
    return new BeanUnit(slot.features().units(), bean, method).run(repeat, arguments, body);
  }

  /** Whether this thread has a JTA transaction that has not ended. */
  public boolean isInTransaction() {
    return slot.features().units().transaction().isPresent();
  }

  /** Records the arguments of a method that may run again; {@code maxObjects} limits each of them. */
  public ArgumentImages imagesOf(Method method, @Nullable Object[] arguments, int maxObjects) {
    return ArgumentImages.of(method, arguments, comparingCodec.get(), maxObjects);
  }

  /** The codec for stored values, which also allows these types. It writes what every compatible release can read. */
  public Codec storageCodec(Set<Type> types) {
    return plan.codec(
        plan.configuration().supervision().maxState(), () -> FormatGate.BASELINE, types);
  }

  /** The cluster-wide events of this node; empty if it is not running. */
  public Optional<Broadcaster.Counts> eventCounts() {
    return slot.current().map(node -> node.broadcaster().counts());
  }

  /** The units of work that this node has coordinated; empty if it is not running. */
  public Optional<NodeUnits.Counts> unitCounts() {
    return slot.currentFeatures().map(features -> features.units().counts());
  }

  /** Gives the outbox the transactions of a container. To be called before the start. */
  public void useTransactionsOf(OutboxContainer container) {
    slot.container = container;
  }

  public WorkCatalogs catalogs() {
    return catalogs;
  }

  public NodeMeters meters() {
    return meters;
  }

  /** Whether all members have their shares, as this node sees it, so that nothing is about to move. */
  public boolean isBalanced() {
    return slot.current().filter(node -> node.planner().isBalanced()).isPresent();
  }

  /**
   * Whether this node is a member of its cluster. This never triggers a deferred start, unlike the methods of
   * {@link Supervisor}.
   */
  public boolean hasJoined() {
    return joined;
  }

  /** Returns the status of this node for health probes; waits 5 s at most if the node hangs. */
  public NodeHealth health() {
    return slot.current()
        .filter(running -> joined)
        .map(running -> running.monitor().health(plan.configuration().admin().readyWithQuorum()))
        .orElse(NodeHealth.ABSENT);
  }

  /**
   * Returns the problems of the cluster for probes and metrics; empty if this node is not a member. If another node is
   * slow, the result has the previous answers of the others, so that a probe does not time out.
   */
  public ProblemList problems() {
    return slot.current()
        .filter(running -> joined)
        .map(running -> running.monitor().problems(PROBE_WAIT))
        .orElse(ProblemList.EMPTY);
  }

  /** The URL of this node's admin page; empty if it has none. */
  public synchronized Optional<String> adminUrl() {
    return admin.map(AdminEndpoint::url);
  }

  /**
   * Returns the router through which a stub calls a method of a child, after waiting for a starting node.
   *
   * @throws io.supervised.NotExecutedException if this node has not started, or has ended
   */
  public CallRouter calls(String child, Class<?> type, Method method) {
    return slot.routerFor(child, type, method, null);
  }
}
