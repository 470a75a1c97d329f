package io.supervised.engine;

import io.supervised.engine.child.bean.SupervisedBean;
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

/** Creates the features of one incarnation of a node, and registers their filters and tasks before it joins. */
final class FeatureWiring {
  final QueryRunner queries;
  final UnitFeature unitFeature;
  final WatchFeature watchFeature;

  FeatureWiring(Node node) {
    NodeWiring parts = node.parts();
    List<SupervisedBean> beans = parts.plan.beans();
    queries = QueryFeature.install(
        parts.configuration,
        beans,
        parts.loop::state,
        parts.stateCodec,
        parts.segments,
        parts.registrars,
        parts.lookup);

    ClaimCluster claims = ClusterClaims.install(
        queries,
        beans,
        parts.loop::state,
        parts.threads,
        parts.segments,
        parts.registry,
        parts.lifecycle,
        claim -> units().hasEnded(claim));
    unitFeature = UnitFeature.install(
        parts.host,
        parts.threads,
        parts.calls.router(),
        parts.operations,
        parts.registrars,
        claims,
        parts.hazards,
        parts.configuration.ownership().available());
    parts.lifecycle.reportsOne(() -> unitFeature.roles().inDoubt().problem(parts.segments::exists));

    watchFeature = WatchFeature.install(
        parts.name,
        parts.host,
        parts.segments,
        parts.names,
        parts.routes,
        parts.calls,
        parts.callTimer,
        parts.lifecycle,
        parts.specifications.codec(),
        parts.threads.callbacks());
    parts.writeObservers.add(watchFeature.watches());
  }

  NodeUnits units() {
    return unitFeature.units();
  }
}
