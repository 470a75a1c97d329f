package io.supervised.engine;

import io.supervised.engine.admin.FormatRiseLog;
import io.supervised.engine.admin.backup.BackupContext;
import io.supervised.engine.admin.backup.ClusterRestore;
import io.supervised.engine.admin.operator.LocalOperator;
import io.supervised.engine.admin.operator.LockTable;
import io.supervised.engine.admin.operator.OperatorEndpoint;
import io.supervised.engine.admin.operator.StuckRuns;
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
  static LocalOperator install(Node node, Supplier<UnitRoles> roles, NodeMeters meters) {
    NodeWiring parts = node.parts();
    StuckRuns stuckRuns = new StuckRuns(parts.host, parts.names.beans());
    LocalOperator operator = localOperator(parts, stuckRuns, roles);
    BooleanSupplier leased = () -> WriteRule.mayWrite(parts.loop.stateNow(), HeldSegments.LOCAL);
    parts.serveAtRegistrars(registrar -> new OperatorEndpoint(
        registrar, operator, parts.threads.callbacks(), parts.threads.internalCallbacks(), leased));
    stuckRuns.install(parts.lifecycle, operator, parts.lookup);

    RestorePause pause = parts.segments.pause();
    // A restore overwrites no lock, and holders must be able to renew theirs.
    pause.exempt(child -> child.startsWith(LockTable.PREFIX));
    parts.lifecycle.onJoin(pause::onJoin);
    parts.lifecycle.every(RestorePause.POLL_INTERVAL, pause::poll);
    parts.lifecycle.reportsOne(() -> pause.incomplete().map(ClusterRestore::problem));

    FormatRiseLog formats = new FormatRiseLog(parts.formats);
    parts.lifecycle.onJoin(formats::check);
    parts.lifecycle.every(FormatRiseLog.INTERVAL, formats::check);
    meters.attach(
        new NodeMeters.Sources(
            parts.host,
            parts.calls,
            parts.registry,
            parts.configuration.cluster().store()),
        parts.segments,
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
        parts.registry,
        parts.names,
        parts.registrars,
        parts.survey);
  }

  private static LocalOperator localOperator(
      NodeWiring parts, StuckRuns stuckRuns, Supplier<UnitRoles> roles) {
    int maxBytes = parts.configuration.calls().maxBytes();
    WriteRecorder recorder = new WriteRecorder(
        parts.registry.committer(), parts.segments, parts.loop::stateNow, maxBytes);
    return new LocalOperator(
        parts.host,
        parts.threads.callbacks(),
        parts.segments,
        parts.calls,
        parts.stateCodec,
        parts.names.beans(),
        parts.lifecycle::problems,
        stuckRuns,
        roles,
        parts.configuration.cluster().store(),
        recorder);
  }
}
