package io.supervised.engine;

import io.supervised.engine.admin.FormatRiseLog;
import io.supervised.engine.admin.backup.BackupContext;
import io.supervised.engine.admin.backup.ClusterRestore;
import io.supervised.engine.admin.backup.LiveNames;
import io.supervised.engine.admin.operator.LocalOperator;
import io.supervised.engine.admin.operator.OperatorEndpoint;
import io.supervised.engine.admin.operator.StuckRuns;
import io.supervised.engine.admin.operator.WorkCatalogs;
import io.supervised.engine.admin.operator.WriteRecorder;
import io.supervised.engine.cluster.ClusterOptions;
import io.supervised.engine.core.replica.WriteRule;
import io.supervised.engine.core.state.HeldSegments;
import io.supervised.engine.feature.unit.UnitRoles;
import io.supervised.engine.node.Node;
import io.supervised.engine.node.NodeWiring;
import io.supervised.engine.segment.hosting.RestorePause;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Connects backups and operators' requests to a running node. */
final class MaintenanceWiring {

  private MaintenanceWiring() {}

  /**
   * Registers the services of the admin area that every node has, with or without an admin endpoint. To be called
   * before the join.
   */
  static LocalOperator install(
      Node node, Supplier<UnitRoles> roles, NodeMeters meters, WorkCatalogs catalogs) {
    NodeWiring parts = node.parts();
    StuckRuns stuckRuns = new StuckRuns(parts.children.host, parts.hosting.names.beans());
    LocalOperator operator = localOperator(parts, stuckRuns, roles);
    BooleanSupplier leased = () -> WriteRule.mayWrite(parts.loop.stateNow(), HeldSegments.LOCAL);
    parts.routing.serveAtRegistrars(registrar -> new OperatorEndpoint(
        registrar,
        operator,
        parts.children.threads.callbacks(),
        parts.children.threads.internalCallbacks(),
        leased));
    stuckRuns.install(parts.lifecycle, operator, parts.hosting.lookup);
    parts.lifecycle.reports(catalogs::problems);

    RestorePause pause = parts.hosting.segments.pause();
    // A restore overwrites no lock, and holders must be able to renew theirs.
    pause.exempt(LiveNames::isLock);
    parts.lifecycle.onJoin(pause::onJoin);
    parts.lifecycle.every(RestorePause.POLL_INTERVAL, pause::poll);
    parts.lifecycle.reportsOne(() -> pause.incomplete().map(ClusterRestore::problem));

    FormatRiseLog formats = new FormatRiseLog(parts.formats);
    parts.lifecycle.onJoin(formats::check);
    parts.lifecycle.every(FormatRiseLog.INTERVAL, formats::check);
    meters.attach(
        new NodeMeters.Sources(
            parts.children.host,
            parts.routing.calls,
            parts.hosting.registry,
            parts.configuration.cluster().store()),
        parts.hosting.segments,
        parts.lifecycle);
    return operator;
  }

  static BackupContext backups(NodeWiring parts) {
    ClusterOptions cluster = parts.configuration.cluster();
    return new BackupContext(
        cluster.name(),
        cluster.segments(),
        parts.configuration.calls().maxBytes(),
        parts.loop::stateNow,
        parts.hosting.registry,
        parts.hosting.names,
        parts.routing.registrars,
        parts.routing.survey,
        parts.hosting.segments.stateCodec());
  }

  private static LocalOperator localOperator(
      NodeWiring parts, StuckRuns stuckRuns, Supplier<UnitRoles> roles) {
    int maxBytes = parts.configuration.calls().maxBytes();
    WriteRecorder recorder = new WriteRecorder(
        parts.hosting.registry.committer(), parts.hosting.segments, parts.loop::stateNow, maxBytes);
    return new LocalOperator(
        parts.children.host,
        parts.children.threads.callbacks(),
        parts.hosting.segments,
        parts.routing.calls,
        parts.children.stateCodec,
        parts.hosting.names.beans(),
        parts.lifecycle::problems,
        stuckRuns,
        roles,
        parts.configuration.cluster().store(),
        recorder);
  }
}
