package io.supervised.engine.node;

import io.supervised.engine.base.format.FormatGate;
import io.supervised.engine.node.loop.EventLoop;
import io.supervised.engine.node.loop.NodeClock;
import io.supervised.engine.node.loop.TieBreakerClient;
import io.supervised.engine.node.options.Configuration;
import io.supervised.engine.node.probe.NodeFaults;
import io.supervised.engine.node.probe.NodeProbe;
import io.supervised.engine.node.schedule.NodeLifecycle;
import io.supervised.engine.segment.hosting.SegmentHost;

/**
 * Creates the components of a node, area by area. The wiring of each area connects its components, and registers their tasks, problems and
 * shutdown with the {@link NodeLifecycle}. None may be used before all exist. The fields are what {@link Node} drives, and the public ones
 * are those with which the root package connects the features and the admin area.
 */
public final class NodeWiring {

  public final NodePlan plan;
  public final Configuration configuration;
  public final String name;
  public final NodeLifecycle lifecycle;
  public final EventLoop loop;
  public final FormatGate formats;
  public final ChildWiring children;
  public final SegmentWiring hosting;
  public final CallWiring routing;

  final Connections connections;
  final TieBreakerClient tieBreaker;
  final MembershipWiring members;
  final NodeProbe probe;
  final NodeFaults faults;

  NodeWiring(
      NodePlan plan,
      Connections connections,
      EventLoop loop,
      NodeClock clock,
      StartProgress progress) {
    ProtocolWiring node = new ProtocolWiring(plan, connections, loop, clock);
    this.plan = plan;
    this.configuration = node.configuration;
    this.name = node.name;
    this.lifecycle = node.lifecycle;
    this.loop = loop;
    this.formats = node.formats;
    this.connections = connections;
    this.tieBreaker = node.tieBreaker;

    this.children =
        new ChildWiring(node, this::segments, child -> routing().calls.onStartOutcome(child));
    this.hosting = new SegmentWiring(node, children, this::routing);
    this.routing = new CallWiring(node, children, hosting);
    this.members = new MembershipWiring(node, children, hosting, routing, progress);

    // the test kit
    this.probe = new NodeProbe(
        children.host, hosting.registry, routing.onDemand, routing.wakeup, routing.calls);
    this.faults = new NodeFaults(
        connections.network(),
        connections.cluster(),
        clock,
        node.gate,
        children.events,
        children.host);
  }

  // Through these methods, components reach others that are created after them.

  private SegmentHost segments() {
    return hosting.segments;
  }

  private CallWiring routing() {
    return routing;
  }
}
