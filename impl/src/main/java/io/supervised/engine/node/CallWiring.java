package io.supervised.engine.node;

import static java.util.Objects.requireNonNull;

import io.supervised.Child;
import io.supervised.ChildSpec;
import io.supervised.engine.base.thread.Timeouts;
import io.supervised.engine.base.wire.FrameChannel;
import io.supervised.engine.call.CallExchange;
import io.supervised.engine.call.CallRouter;
import io.supervised.engine.call.broadcast.Broadcaster;
import io.supervised.engine.call.location.ChildLocations;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.mailbox.Callee;
import io.supervised.engine.codec.References.Reference;
import io.supervised.engine.core.State;
import io.supervised.engine.node.event.EventHistory;
import io.supervised.engine.node.event.EventHistorySync;
import io.supervised.engine.node.health.NodeSurvey;
import io.supervised.engine.node.health.StrandedMessages;
import io.supervised.engine.node.schedule.NodeLifecycle.Stage;
import io.supervised.engine.segment.DeclaredChild;
import io.supervised.engine.segment.command.ChildOperations;
import io.supervised.engine.segment.command.CommandRouters;
import io.supervised.engine.segment.command.MoveRules;
import io.supervised.engine.segment.command.OperationContext;
import io.supervised.engine.segment.command.RegistrarClient;
import io.supervised.engine.segment.command.UnreachableLimits;
import io.supervised.engine.segment.directory.ChildNames;
import io.supervised.engine.segment.directory.ChildSpecConverter;
import io.supervised.engine.segment.passivation.DueWakeup;
import io.supervised.engine.segment.passivation.OnDemandChildren;
import io.supervised.engine.segment.placement.AddedChildren;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Creates the components through which a node calls children, sends commands, and delivers events and messages. */
public final class CallWiring {

  public final ChildLocations routes;
  public final CallExchange calls;
  public final NodeSurvey survey;
  public final RegistrarClient registrars;
  public final OperationContext operations;

  final Optional<EventHistorySync> historySync;
  final Broadcaster broadcaster;
  final OnDemandChildren onDemand;
  final DueWakeup wakeup;
  final StrandedMessages stranded;

  private final ProtocolWiring node;
  private final ChildWiring children;
  private final SegmentWiring hosting;
  private volatile UnaryOperator<Callee> endpoints = UnaryOperator.identity();

  CallWiring(ProtocolWiring node, ChildWiring children, SegmentWiring hosting) {
    this.node = node;
    this.children = children;
    this.hosting = hosting;

    // calls, which read the protocol's state as soon as their channel is open
    node.loop.initialize(
        new State(ProtocolSetup.of(node.plan), node.connections.self(), node.clock.get()));
    List<DeclaredChild> clusterWide = ChildNames.withoutPerNodeChildren(hosting.declared);
    AddedChildren added = new AddedChildren(clusterWide);
    this.routes = new RoutingTable(
        node.loop,
        hosting.names,
        hosting.segments,
        hosting.registry,
        children.host,
        node.connections.network(),
        this::onDemand,
        added,
        node.gate,
        hosting.knownNodes,
        node.formats);
    this.calls = node.connections.cluster().openFrames("", this::exchange);
    Optional<EventHistory> history = node.plan.listener().history();
    this.historySync = history.map(kept -> new EventHistorySync(
        kept, children.events, node.connections.departures(), calls, node.loop::state, node.timer));
    node.lifecycle.onStop(Stage.CALLS, calls::close);
    node.lifecycle.onStop(Stage.CALLS, children.callTimer::close);
    this.broadcaster = node.connections
        .cluster()
        .openFrames(
            "/events",
            channel -> new Broadcaster(
                node.plan.subscriptions(),
                node.plan.eventCodec(node.formats),
                channel,
                node.loop::state,
                node.prefix + "broadcast",
                node.plan.loader()));
    node.lifecycle.reports(broadcaster::problems);
    node.lifecycle.onStop(Stage.CALLS, broadcaster::close);

    // commands
    CallRouter commandRouter = calls.router().completingOn(children.threads.internalCallbacks());
    this.survey = new NodeSurvey(node.loop::state, commandRouter);
    this.registrars = new RegistrarClient(
        new CommandRouters(calls.router(), children.threads.internalCallbacks()),
        node.configuration.calls().deadline(),
        Timeouts.SCHEDULER.on(children.threads.internalCallbacks()),
        System::nanoTime);
    this.operations = operations();
    ChildOperations own = new ChildOperations(operations, registrars, this::child);
    new RolloutWiring(
            node.configuration,
            node.loop,
            node.formats,
            node.lifecycle,
            children.host,
            hosting.segments,
            hosting.lookup,
            children.stateCodec)
        .install(own, clusterWide, added, children.threads.internalCallbacks());

    // passivation and deliveries
    UnaryOperator<String> localName = fullName -> hosting.scope(fullName).local(fullName);
    this.onDemand = new OnDemandChildren(
        node.plan.beans(),
        own,
        children.host,
        hosting.segments,
        hosting.registry,
        children.stateCodec,
        localName,
        children.threads.internalCallbacks(),
        calls::onStartOutcome);
    this.wakeup = new PassivationWiring(
            node.name,
            node.configuration,
            node.lifecycle,
            children.host,
            hosting.segments,
            hosting.registry)
        .install(onDemand);
    children
        .host
        .deliveries()
        .lookUpIn(new ReceiverDirectory(
            hosting.names.beans(), hosting.directory, hosting.lookup, own, localName));
    children.host.deliveries().deliverEventsTo(node.plan.subscriptions().durable());
    children.host.deliveries().observerTurns().askOtherNodes(survey::mayBeObserving);
    this.stranded = new StrandedMessages(node.loop::state, hosting.names, hosting.registry);
    children.host.deliveries().includeStranded(stranded::problem);
    node.lifecycle.everyBlocking(StrandedMessages.INTERVAL, stranded::check);
  }

  /** Lets a higher area answer further calls under the names of the registrars. To be called before the join. */
  public void serveAtRegistrars(UnaryOperator<Callee> wrapper) {
    endpoints = wrapper;
  }

  private OnDemandChildren onDemand() {
    return onDemand;
  }

  private Child<?> child(ChildSpec<?> spec) {
    Reference reference = new Reference(spec.name(), spec.type().getName(), false, null);
    return (Child<?>)
        requireNonNull(node.plan.references().resolve(reference), "a type of this node");
  }

  private OperationContext operations() {
    UnreachableLimits limits =
        new UnreachableLimits(node.configuration.supervision().backoff(), node.plan.beans());
    node.plan.beans().forEach(bean -> limits.check(ChildSpecConverter.declared(bean)));
    return new OperationContext(
        hosting.names,
        hosting.specifications,
        hosting.directory,
        hosting.membership,
        hosting.placement,
        hosting.declaredPlacement,
        new MoveRules(
            node.loop::state, hosting.names, hosting.directory, node.configuration.placement()),
        limits,
        child -> hosting.currentChild.is(child) || calls.router().isAwaitedBy(child),
        child -> hosting.currentChild.is(child)
            && hosting.currentChild.get().orElseThrow().terminateWithCommit(),
        calls.router().sender()::checkEffect,
        children.threads.callbacks(),
        node.configuration.cluster().segments(),
        node.configuration.calls().maxBytes(),
        node.configuration.childStopTimeout());
  }

  private CallExchange exchange(FrameChannel channel) {
    return new CallExchange(
        node.configuration.calls(),
        routes,
        new LocalCallees(
            node.name, children.host, hosting.segments, registrar -> endpoints.apply(registrar)),
        node.plan.beans().stream().<Class<?>>map(SupervisedBean::type).toList(),
        children.host.chains(),
        hosting.specifications.codec(),
        channel,
        children.callTimer,
        children.threads.senders(),
        children.threads.callbacks(),
        System::nanoTime);
  }
}
