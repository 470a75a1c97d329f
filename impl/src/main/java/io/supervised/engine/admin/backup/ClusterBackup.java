package io.supervised.engine.admin.backup;

import io.supervised.engine.core.NodeId;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.registry.RegistryKey;
import io.supervised.engine.registry.SavedChild;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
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
   * @throws io.supervised.NotExecutedException if this node has no quorum
   */
  public static ClusterBackup prepare(BackupContext node) {
    ClusterBackup backup = new ClusterBackup(node);
    node.askMembers(node::saveStates)
        .forEach((member, unsaved) -> backup.warnings.addAll(unsaved
            .map(names -> names.stream().map(BackupLog.LOG::childNotSaved).toList())
            .orElseGet(() -> List.of(BackupLog.LOG.nodeNotSaved(member)))));
    ClusterRestore.problems(node.registry())
        .forEach(problem -> backup.warnings.add(problem.message()));
    return backup;
  }

  /** Streams the backup. After any exception the output lacks its trailer, so that it fails verification. */
  public void writeTo(OutputStream out) throws IOException {
    BackupWriter writer = new BackupWriter(out, header);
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
    writer.finish(new BackupTrailer(round, constraints(), warnings));
  }

  private static long lastRound(ChildEntry entry) {
    return Math.max(
        entry.written().grant().round(),
        entry.history().moveHistory().minToken().round());
  }

  private List<String> constraints() {
    return node.registry().entry(RegistryKey.GROUPS).map(ChildEntry::desired).orElse(null)
            instanceof DesiredState.Groups groups
        ? groups.constraints()
        : List.of();
  }
}
