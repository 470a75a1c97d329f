package io.supervised.engine.feature.unit;

import io.supervised.engine.call.CallSender;
import io.supervised.engine.feature.unique.ClusterClaims;
import io.supervised.engine.node.NodeWiring;

/** Connects units of work and unique values to a node. */
public final class UnitFeature {

  private UnitFeature() {}

  public static void install(NodeWiring node) {
    CallSender sender = node.calls.router().sender();
    NodeUnits units = new NodeUnits(
        node.threads,
        new UnitTransport(sender),
        new ClusterRecords(node.formats, node.operations, node.registrars, node.calls.router()),
        ClusterClaims.install(node, claim -> node.service(NodeUnits.class).hasEnded(claim)),
        node.hazards,
        node.configuration.ownership().available());
    UnitRoles roles = new UnitRoles(units);
    roles.attachTo(node.host);
    sender.filters().add(new JoiningFilter(sender, node.host.chains()));
    node.lifecycle.reportsOne(() -> roles.inDoubt().problem(node.segments::exists));
    node.provide(NodeUnits.class, units);
    node.provide(UnitRoles.class, roles);
  }
}
