package io.supervised.engine.admin.backup;

import io.supervised.engine.problem.Problem;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.DeletionMark;
import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.registry.RegistryKey;
import io.supervised.engine.registry.RestoreMarker;
import io.supervised.engine.registry.SavedChild;
import io.supervised.engine.registry.TombstoneHorizon;
import io.supervised.engine.segment.RegistrarNames;
import io.supervised.engine.segment.RestoreOrder;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/** Restores backups through this node, one at a time. It changes nothing before the file and the cluster have been checked. Thread-safe. */
public final class ClusterRestore {

  private final BackupContext node;
  private final Semaphore idle = new Semaphore(1);
  private volatile @Nullable RestoreRun running;

  public ClusterRestore(BackupContext node) {
    this.node = node;
  }

  /** Reports a restore that is running or was interrupted, through whichever node. */
  public static Problem problem(RestoreMarker incomplete) {
    return new Problem(
        "restore-incomplete", BackupLog.LOG.incompleteRestore(), 1, incomplete.time());
  }

  /** The progress of the restore through this node, in percent; empty if none is writing. */
  public OptionalInt progress() {
    RestoreRun run = running;
    return run == null ? OptionalInt.empty() : OptionalInt.of(run.percent());
  }

  /**
   * Restores a backup, or resumes its interrupted restore. Returns when all members have the children.
   *
   * @param replace whether the cluster may have children; those that the backup contains are overwritten
   * @throws IllegalArgumentException if the upload is no intact backup
   * @throws io.supervised.NotExecutedException if the restore was refused
   * @throws io.supervised.OutcomeUnknownException if it was interrupted
   */
  public RestoreResult restore(InputStream upload, boolean replace) {
    if (!idle.tryAcquire()) {
      throw BackupLog.LOG.busy();
    }
    try (SpooledBackup backup = new SpooledBackup()) {
      SavedBeans beans = new SavedBeans(node);
      BackupSummary summary = backup.fill(upload, node.maxCallBytes(), child -> {
        checkSize(child);
        beans.add(child);
      });
      beans.refuseRenames();
      RestoreRun run = plan(summary, replace);
      running = run;
      return run.apply(backup);
    } catch (IOException failed) {
      throw BackupLog.LOG.notSpooled(System.getProperty("java.io.tmpdir"), failed.toString());
    } finally {
      running = null;
      idle.release();
    }
  }

  private void checkSize(SavedChild child) {
    long bytes = RestoreBatches.size(RestoreBatches.fitted(child, node));
    if (bytes > node.maxCallBytes()) {
      throw BackupLog.LOG.tooLarge(child.name(), bytes, node.maxCallBytes());
    }
  }

  private RestoreRun plan(BackupSummary backup, boolean replace) {
    node.requireQuorum();
    BackupHeader header = backup.header();
    var replies = node.askMembers(member -> node.submit(
        RegistrarNames.at(member), registrar -> registrar.loadRestored(List.of()), reply -> false));
    replies.forEach((member, reply) -> {
      if (reply.isEmpty()) {
        throw BackupLog.LOG.nodeCannotRestore(member);
      }
    });
    if (replace) {
      return new RestoreRun(node, backup, RestoreRun.Mode.REPLACE);
    }
    RestoreMarker last = RestoreMarker.in(node.registry()).orElse(null);
    if (last == null) {
      anyOccupied().ifPresent(child -> {
        throw BackupLog.LOG.notEmpty(child);
      });
      return new RestoreRun(node, backup, RestoreRun.Mode.FRESH);
    } else if (last.complete()) {
      throw BackupLog.LOG.alreadyRestored(last.time());
    } else if (!last.id().equals(header.id())) {
      throw BackupLog.LOG.otherRestoreIncomplete(last.time());
    }
    return new RestoreRun(node, backup, RestoreRun.Mode.RESUME);
  }

  /** Whether the cluster is empty and was never backed up or restored, as after the loss of its store. */
  public boolean isUnused() {
    node.requireQuorum();
    return !BackupMarker.isIn(node.registry())
        && RestoreMarker.in(node.registry()).isEmpty()
        && anyOccupied().isEmpty();
  }

  /** Whether an {@linkplain #isUnused unused} cluster cannot have this child. */
  public static boolean showsUse(SavedChild child) {
    return !LiveNames.fitsAnyState(child.name()) && RestoreOrder.isOccupied(child.readEntry());
  }

  private Optional<String> anyOccupied() {
    Map<Integer, TombstoneHorizon> horizons = new HashMap<>();
    for (int home = 0; home < node.segments(); home++) {
      for (String name : node.namesIn(home)) {
        int segment = node.lookup().segmentOf(name);
        TombstoneHorizon horizon = horizons.computeIfAbsent(segment, node.lookup()::horizon);
        if (!LiveNames.fitsAnyState(name)
            && !node.isCoordinatingEntity(name)
            && isOccupied(node.lookup().key(segment, name), horizon)) {
          return Optional.of(name);
        }
      }
    }
    return Optional.empty();
  }

  /** An entry that cannot be read, or whose child has just moved on, counts as occupied. */
  private boolean isOccupied(String key, TombstoneHorizon horizon) {
    String stateKey = RegistryKey.stateOf(key);
    Map<String, ChildEntry> current =
        node.registry().forHolder().current(List.of(key, stateKey), horizon);
    ChildEntry entry = current.get(key);
    ChildEntry state = current.get(stateKey);
    return entry != null
        && (entry.isUnreadable()
            || entry.desired() instanceof DesiredState.Placed
            || (RestoreOrder.isOccupied(entry)
                && !horizon.hides(entry)
                && (state == null
                    || !DeletionMark.ends(entry.desired().startId(), state.desired()))));
  }
}
