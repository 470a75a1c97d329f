package io.supervised.engine.admin.backup;

import io.supervised.StateUnavailableException;
import io.supervised.engine.core.State;
import io.supervised.engine.core.member.NodeId;
import io.supervised.engine.operator.NodeOperator;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.RestoreMarker;
import io.supervised.engine.registry.SavedChild;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.IntConsumer;
import java.util.function.Supplier;

/** Takes one backup of a running cluster, as a {@link ClusterCut}. Not thread-safe. */
public final class ClusterBackup {

  private static final int ATTEMPTS = 5;

  /** The share of the progress that precedes the output of a cut. */
  private static final int CUT_PERCENT = 70;

  private final BackupContext node;
  private final IntConsumer progress;
  private final NodeId incarnation;
  private final BackupHeader header;
  private final Optional<RestoreMarker> lastRestore;
  private final Set<String> warnings = new LinkedHashSet<>();
  private final RegistryImage image;

  private ClusterBackup(BackupContext node, IntConsumer progress) {
    this.node = node;
    this.progress = progress;
    this.incarnation = node.requireQuorum().self().id();
    this.lastRestore = RestoreMarker.in(node.registry());
    this.header =
        new BackupHeader(UUID.randomUUID(), node.cluster(), Instant.now(), node.segments());
    this.image = new RegistryImage(node.lookup(), RegistryImage.BUFFER_BYTES);
  }

  /**
   * Asks all running children to replicate their states, and takes the cut. Starts over a few times if the members change meanwhile.
   *
   * @param handOver first hands over the committed requests of JTA transactions, and returns why some remain
   * @param progress receives a percentage, also during {@link #writeTo}
   * @throws io.supervised.NotExecutedException if this node has no quorum, cannot read the store or the registry, or finds no cut
   */
  public static ClusterBackup prepare(
      BackupContext node, Supplier<Optional<String>> handOver, IntConsumer progress) {
    node.requireQuorum();
    Optional<String> remaining = handOver.get().map(BackupLog.LOG::requestsNotSaved);
    try {
      for (int attempt = 1; ; attempt++) {
        ClusterBackup backup = new ClusterBackup(node, progress);
        remaining.ifPresent(backup.warnings::add);
        backup.saveStates();
        if (backup.cut(attempt < ATTEMPTS)) {
          return backup;
        }
        node.rest();
      }
    } catch (StateUnavailableException unavailable) {
      throw BackupLog.LOG.unreadable(String.valueOf(unavailable.getMessage()));
    }
  }

  /** What the operator should know of every backup of this application. Unlike a warning, a note is no defect. */
  public static List<String> notes(BackupContext node) {
    return node.transactionalBeans().map(BackupLog.LOG::rowsNotSaved).stream().toList();
  }

  private void saveStates() {
    progress.accept(0);
    // finds the usual failures before the members are asked
    var _ = node.namesIn(node.registry().guard().lost().stream().findAny().orElse(0));
    node.askOperators(NodeOperator::saveStates)
        .forEach((member, unsaved) -> warnings.addAll(unsaved
            .map(names -> names.stream().map(BackupLog.LOG::childNotSaved).toList())
            .orElseGet(() -> List.of(BackupLog.LOG.nodeNotSaved(member)))));
  }

  private void warnOfRestore() {
    Optional<RestoreMarker> now = RestoreMarker.in(node.registry());
    if (now.filter(marker -> !marker.complete()).isPresent()) {
      warnings.add(BackupLog.LOG.incompleteRestore());
    } else if (!now.equals(lastRestore)) {
      warnings.add(BackupLog.LOG.restoredMeanwhile());
    }
  }

  /** Returns false if the backup must start over. */
  private boolean cut(boolean mayStartOver) {
    State state = node.requireQuorum();
    ClusterCut cut =
        new ClusterCut(node, state, image, percent -> progress.accept(percent * CUT_PERCENT / 100));
    try {
      cut.take();
      warnOfRestore();
      return true;
    } catch (RuntimeException failed) {
      image.close();
      if (!mayStartOver || !cut.isDisturbed()) {
        throw failed;
      }
      BackupLog.LOG.debug("the backup starts over", failed);
      return false;
    }
  }

  /**
   * Streams the backup, once, and records it as the cluster's last one. After any exception the output lacks its trailer, so that it fails
   * verification. It then ends with the reason, unless the output itself has failed.
   */
  public void writeTo(OutputStream out) throws IOException {
    try (image) {
      BackupWriter writer = new BackupWriter(out, header);
      try {
        writer.finish(writeChildren(writer));
      } catch (RuntimeException failed) {
        writer.abort(Objects.requireNonNullElseGet(failed.getMessage(), failed::toString));
        throw failed;
      }
    }
    BackupMarker.record(node.registry(), header.taken());
  }

  private BackupTrailer writeChildren(BackupWriter writer) throws IOException {
    ChildExporter exporter = new ChildExporter(node.lookup(), image, warnings::add);
    long round = header.taken().toEpochMilli(); // a cluster's rounds count from its start time
    for (int part = 0; part < RegistryImage.PARTS; part++) {
      progress.accept(CUT_PERCENT + (100 - CUT_PERCENT) * part / RegistryImage.PARTS);
      for (String name : image.load(part)) {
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
    return new BackupTrailer(round, node.lookup().placementGroups(), List.copyOf(warnings), true);
  }

  private static long lastRound(ChildEntry entry) {
    return Math.max(
        entry.written().grant().round(),
        entry.history().moveHistory().minToken().round());
  }
}
