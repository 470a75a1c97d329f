package io.supervised.engine.node;

import io.supervised.engine.base.format.FormatGate;
import io.supervised.engine.node.loop.EpochFormatGate;
import io.supervised.engine.node.loop.EventLoop;
import io.supervised.engine.node.loop.LeaseGate;
import io.supervised.engine.node.loop.NodeClock;
import io.supervised.engine.node.loop.TieBreakerClient;
import io.supervised.engine.node.options.Configuration;
import io.supervised.engine.node.schedule.NodeLifecycle;
import io.supervised.engine.node.schedule.NodeLifecycle.Stage;
import io.supervised.engine.node.schedule.TaskTimer;

/** Creates the life cycle of a node and the parts of its protocol, on which the wirings of all other areas build. */
final class ProtocolWiring {

  final NodePlan plan;
  final Configuration configuration;
  final Connections connections;
  final EventLoop loop;
  final NodeClock clock;
  final String name;

  /** The start of the names of the node's threads. */
  final String prefix;

  final NodeLifecycle lifecycle;
  final TaskTimer timer;
  final FormatGate formats;
  final LeaseGate gate;
  final TieBreakerClient tieBreaker;

  ProtocolWiring(NodePlan plan, Connections connections, EventLoop loop, NodeClock clock) {
    this.plan = plan;
    this.configuration = plan.configuration();
    this.connections = connections;
    this.loop = loop;
    this.clock = clock;
    this.name = connections.self().name();
    this.prefix = "supervised-" + name + "-";
    this.lifecycle = new NodeLifecycle(prefix);
    this.timer = lifecycle.timer;
    this.formats = new EpochFormatGate(loop::state);
    this.gate = new LeaseGate(clock);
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
  }
}
