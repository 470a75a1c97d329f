package io.supervised.engine;

import io.supervised.engine.base.thread.DaemonThreads;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.feature.outbox.NodeOutbox;
import io.supervised.engine.feature.outbox.OutboxContainer;
import io.supervised.engine.feature.query.QueryFeature;
import io.supervised.engine.feature.query.QueryRunner;
import io.supervised.engine.feature.unique.ClaimCluster;
import io.supervised.engine.feature.unique.ClusterClaims;
import io.supervised.engine.feature.unit.NodeUnits;
import io.supervised.engine.feature.unit.UnitFeature;
import io.supervised.engine.feature.watch.WatchFeature;
import io.supervised.engine.node.Node;
import io.supervised.engine.node.NodeWiring;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Creates the features of one incarnation of a node, and registers their filters and tasks before it joins. */
final class FeatureWiring {
  final QueryRunner queries;
  final UnitFeature unitFeature;
  final WatchFeature watchFeature;
  final Optional<NodeOutbox> outbox;

  FeatureWiring(Node node, OutboxContainer container, BooleanSupplier repeatsUnits) {
    NodeWiring parts = node.parts();
    List<SupervisedBean> beans = parts.plan.beans();
    queries = QueryFeature.install(
        parts.configuration,
        beans,
        parts.loop::state,
        parts.children.stateCodec,
        parts.hosting.segments,
        parts.routing.registrars,
        parts.hosting.lookup,
        parts.lifecycle,
        parts.formats);

    ClaimCluster claims = ClusterClaims.install(
        queries,
        beans,
        parts.loop::state,
        parts.children.threads,
        parts.hosting.segments,
        parts.hosting.registry,
        parts.lifecycle,
        claim -> units().hasEnded(claim));
    unitFeature = UnitFeature.install(
        parts.children.host,
        parts.children.threads,
        parts.routing.calls.router(),
        parts.routing.operations,
        parts.routing.registrars,
        claims,
        parts.formats,
        repeatsUnits,
        container::transaction,
        parts.configuration.ownership().available());
    parts.lifecycle.reportsOne(
        () -> unitFeature.roles().inDoubt().problem(parts.hosting.segments::exists));

    watchFeature = WatchFeature.install(
        parts.name,
        parts.children.host,
        parts.hosting.segments,
        parts.hosting.names,
        parts.routing.routes,
        parts.routing.calls,
        parts.children.callTimer,
        parts.lifecycle,
        parts.hosting.specifications.codec(),
        parts.children.threads.callbacks());
    parts.hosting.writeObservers.add(watchFeature.watches());

    outbox = NodeOutbox.install(
        container,
        parts.configuration.cluster().store(),
        parts.configuration.calls().propagation(),
        parts.loop::state,
        parts.formats,
        parts.lifecycle,
        DaemonThreads.factory("supervised-" + parts.name + "-outbox", parts.plan.loader()),
        parts.children.threads.callbacks());
  }

  NodeUnits units() {
    return unitFeature.units();
  }
}
