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
import io.supervised.engine.node.NodeWiring;
import io.supervised.engine.segment.hosting.RestorePause;
import java.util.function.BooleanSupplier;

/** Connects backups and operators' requests to a running node. */
final class MaintenanceWiring {

  private MaintenanceWiring() {}

  /**
   * Registers the services of the admin area that every node has, with or without an admin endpoint. To be called
   * before the join.
   */
  static void install(NodeWiring parts, NodeMeters meters) {
    LocalOperator operator = localOperator(parts);
    BooleanSupplier leased = () -> WriteRule.mayWrite(parts.loop.stateNow(), HeldSegments.LOCAL);
    parts.serveAtRegistrars(registrar ->
        new OperatorEndpoint(registrar, operator, parts.threads.internalCallbacks(), leased));
    StuckRuns.install(operator);

    RestorePause pause = parts.segments.pause();
    // A restore overwrites no lock, and holders must be able to renew theirs.
    pause.exempt(child -> child.startsWith(LockTable.PREFIX));
    parts.lifecycle.onJoin(pause::onJoin);
    parts.lifecycle.everyBlocking(RestorePause.POLL_INTERVAL, pause::poll);
    parts.lifecycle.reportsOne(() -> pause.incomplete().map(ClusterRestore::problem));

    FormatRiseLog formats = new FormatRiseLog(parts.formats);
    parts.lifecycle.onJoin(formats::check);
    parts.lifecycle.every(FormatRiseLog.INTERVAL, formats::check);
    meters.attach(parts);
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

  static LocalOperator localOperator(NodeWiring parts) {
    int maxBytes = parts.configuration.calls().maxBytes();
    WriteRecorder recorder = new WriteRecorder(
        parts.registry.committer(), parts.segments, parts.loop::stateNow, maxBytes);
    return new LocalOperator(parts, parts.configuration.cluster().store(), recorder);
  }
}
