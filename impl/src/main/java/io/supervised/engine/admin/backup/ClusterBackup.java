package io.supervised.engine.admin.backup;

import io.supervised.StateUnavailableException;
import io.supervised.engine.core.member.NodeId;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.Consistency;
import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.registry.RegistryKey;
import io.supervised.engine.registry.SavedChild;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;

/** Takes one backup of a running cluster, segment by segment, without pausing it. Not thread-safe. */
public final class ClusterBackup {

  private final BackupContext node;
  private final NodeId incarnation;
  private final BackupHeader header;
  private final List<String> warnings = new ArrayList<>();

  private ClusterBackup(BackupContext node) {
    this.node = node;
    this.incarnation = node.requireQuorum().self().id();
    this.header =
        new BackupHeader(UUID.randomUUID(), node.cluster(), Instant.now(), node.segments());
  }

  /**
   * Asks all running children to replicate their states, and waits for that.
   *
   * @throws io.supervised.NotExecutedException if this node has no quorum, or cannot read the store or the registry
   */
  public static ClusterBackup prepare(BackupContext node) {
    ClusterBackup backup = new ClusterBackup(node);
    backup.requireReadable();
    node.askMembers(node::saveStates)
        .forEach((member, unsaved) -> backup.warnings.addAll(unsaved
            .map(names -> names.stream().map(BackupLog.LOG::childNotSaved).toList())
            .orElseGet(() -> List.of(BackupLog.LOG.nodeNotSaved(member)))));
    ClusterRestore.problems(node.registry())
        .forEach(problem -> backup.warnings.add(problem.message()));
    return backup;
  }

  /** Finds the usual failures while the response can still have an error status. */
  private void requireReadable() {
    try {
      var unused =
          node.namesIn(node.registry().guard().lost().stream().findAny().orElse(0));
    } catch (StateUnavailableException unavailable) {
      throw BackupLog.LOG.unreadable(String.valueOf(unavailable.getMessage()));
    }
  }

  /**
   * Streams the backup, and records it as the cluster's last one. After any exception the output lacks its trailer, so that it fails
   * verification. It then ends with the reason, unless the output itself has failed.
   */
  public void writeTo(OutputStream out) throws IOException {
    BackupWriter writer = new BackupWriter(out, header);
    try {
      writer.finish(writeChildren(writer));
    } catch (RuntimeException failed) {
      writer.abort(Objects.requireNonNullElseGet(failed.getMessage(), failed::toString));
      throw failed;
    }
    BackupMarker.record(node.registry(), header.taken());
  }

  private BackupTrailer writeChildren(BackupWriter writer) throws IOException {
    ChildExporter exporter = new ChildExporter(node.lookup(), warnings::add);
    long round = header.taken().toEpochMilli(); // a cluster's rounds count from its start time
    for (int segment = 0; segment < node.segments(); segment++) {
      for (String name : node.namesIn(segment)) {
        Optional<SavedChild> child = exporter.export(name);
        if (child.isPresent()) {
          writer.write(child.get());
          round = Math.max(round, lastRound(child.get().readEntry()));
        }
      }
    }
    if (!node.requireQuorum().self().id().equals(incarnation)) {
      throw BackupLog.LOG.noQuorum();
    }
    return new BackupTrailer(round, constraints(), warnings);
  }

  private static long lastRound(ChildEntry entry) {
    return Math.max(
        entry.written().grant().round(),
        entry.history().moveHistory().minToken().round());
  }

  private List<String> constraints() {
    return node.registry()
                .read(RegistryKey.GROUPS, Consistency.AVAILABLE)
                .map(ChildEntry::desired)
                .orElse(null)
            instanceof DesiredState.Groups groups
        ? groups.constraints()
        : List.of();
  }
}
