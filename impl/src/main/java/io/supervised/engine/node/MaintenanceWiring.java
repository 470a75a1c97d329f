package io.supervised.engine.node;

import io.supervised.engine.admin.backup.BackupContext;
import io.supervised.engine.admin.operator.ClusterOperator;
import io.supervised.engine.admin.operator.LocalOperator;
import io.supervised.engine.admin.operator.LockTable;
import io.supervised.engine.cluster.ClusterOptions;
import io.supervised.engine.registry.RegistryLookup;
import io.supervised.engine.registry.replica.ReplicaManager;
import java.util.Set;

/** Connects backups, the view of locks and operators' requests to a running node. */
public final class MaintenanceWiring {

  private MaintenanceWiring() {}

  public static BackupContext backups(Node node) {
    NodeWiring parts = node.parts;
    ClusterOptions cluster = parts.configuration.cluster();
    return new BackupContext(
        cluster.name(),
        cluster.segments(),
        parts.configuration.calls().maxBytes(),
        parts.loop::stateNow,
        parts.registry,
        parts.names,
        parts.registrars);
  }

  public static LockTable locks(Node node) {
    NodeWiring parts = node.parts;
    return new LockTable(
        parts.plan.beans().stream()
            .filter(bean -> bean.name().equals(LockTable.BEAN))
            .findFirst(),
        new RegistryLookup(parts.registry, parts.names::homeOf),
        parts.specifications.codec(),
        parts.calls.router(),
        parts.directory::nodes);
  }

  /** Makes the segments that have no current replica available, and returns them. */
  public static Set<Integer> acceptLoss(Node node) {
    return node.parts
        .connections
        .cluster()
        .replicas()
        .map(ReplicaManager::acceptLoss)
        .orElse(Set.of());
  }

  static LocalOperator localOperator(NodeWiring parts) {
    return new LocalOperator(
        parts.plan.beans(),
        parts.host,
        parts.segments,
        parts.plan.codec(parts.configuration.supervision().maxState(), parts.formats),
        parts.formats,
        parts.configuration.cluster().store(),
        () -> parts.calls.router().counts(),
        parts.threads.callbacks());
  }

  public static ClusterOperator operator(Node node) {
    NodeWiring parts = node.parts;
    return new ClusterOperator(
        localOperator(parts),
        parts.loop::state,
        parts.names,
        new RegistryLookup(parts.registry, parts.names::homeOf),
        parts.calls.router().completingOn(parts.threads.internalCallbacks()));
  }
}
