package io.supervised.engine.node;

import io.supervised.engine.child.activation.ChildHost;
import io.supervised.engine.child.activation.LiveChild;
import io.supervised.engine.child.executor.ChildThreads;
import io.supervised.engine.child.mailbox.StuckCallLimits;
import io.supervised.engine.codec.Codec;
import io.supervised.engine.node.event.ClusterChildEvents;
import io.supervised.engine.node.event.EventDispatcher;
import io.supervised.engine.node.handoff.OpeningSegments;
import io.supervised.engine.node.log.EngineLog;
import io.supervised.engine.node.options.SupervisionOptions;
import io.supervised.engine.node.schedule.NodeLifecycle.Stage;
import io.supervised.engine.node.schedule.TaskTimer;
import io.supervised.engine.segment.hosting.SegmentHost;
import java.lang.management.ManagementFactory;
import java.time.Clock;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Creates the threads of a node, the host of its children, and the dispatcher of its events. */
public final class ChildWiring {

  public final Codec stateCodec;
  public final ChildThreads threads;
  public final ChildHost host;
  public final TaskTimer callTimer;

  final EventDispatcher events;
  final ClusterChildEvents clusterEvents;
  final NodeEventFeed nodeEvents;
  final OpeningSegments opening;
  final Consumer<String> startFailed;

  private final ProtocolWiring node;

  /** The segments and the calls are created later, so they are reached through the last two parameters. */
  ChildWiring(
      ProtocolWiring node, Supplier<SegmentHost> segments, Consumer<String> onStartOutcome) {
    this.node = node;
    SupervisionOptions supervision = node.configuration.supervision();
    this.stateCodec = node.plan.stateCodec(node.formats);
    this.threads = new ChildThreads(
        node.prefix,
        supervision.threads().makers(node.plan.loader()),
        supervision.serverExecutor(),
        node.plan.loader(),
        node.timer.executor());
    EngineLog.LOG.threadsChosen(node.name, supervision.threads().describe(node.plan.loader()));
    threads.afterEachCallback(node.configuration.calls().propagation()::afterCallback);
    node.lifecycle.onStop(Stage.THREADS, threads::close);
    // Infinispan's blocking pool would otherwise create this server during the first failover.
    node.lifecycle.onJoin(
        () -> node.lifecycle.blocking.after(2_000, ManagementFactory::getPlatformMBeanServer));
    this.events = new EventDispatcher(
        node.plan.listener(), node.prefix + "events", node.plan.loader(), System::nanoTime);
    this.opening = new OpeningSegments(node.loop, node.clock);
    // The retries and sweeps of calls need an order and may block on the network, so neither other
    // scheduler fits.
    this.callTimer = new TaskTimer(node.prefix + "calls");
    this.startFailed = child -> callTimer.after(0, () -> onStartOutcome.accept(child));
    this.nodeEvents = new NodeEventFeed(node.plan.listener(), segments);
    this.host = childHost(new ChildReporter(
        node.plan.listener(),
        nodeEvents,
        segments,
        this::forget,
        onStartOutcome,
        events,
        opening,
        startFailed));

    // events
    events.hold(); // a rejoin after late data would otherwise report the members twice
    this.clusterEvents = new ClusterChildEvents(events);
    node.lifecycle.every(EventDispatcher.CHECK_INTERVAL, events::checkBlocked);
    node.lifecycle.onStop(Stage.THREADS, events::close);
  }

  private void forget(LiveChild child) {
    host.forget(child);
  }

  private ChildHost childHost(ChildReporter reporter) {
    ChildHost children = new ChildHost(
        node.configuration.calls().outstanding(),
        threads,
        node.gate,
        reporter,
        Clock.systemUTC(),
        stateCodec);
    if (node.configuration.admin().isEnabled()) {
      children.countCalls();
    }
    node.configuration
        .cluster()
        .store()
        .ifPresent(store -> children.refuseWhile(store::isRefusing));
    StuckCallLimits limits = node.configuration.supervision().stuckCallLimits();
    limits
        .interval()
        .ifPresent(
            pause -> node.lifecycle.everyBlocking(pause, () -> children.checkStuckCalls(limits)));
    return children;
  }
}
