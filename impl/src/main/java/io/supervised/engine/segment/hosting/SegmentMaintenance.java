package io.supervised.engine.segment.hosting;

import io.supervised.engine.core.member.GridView;
import io.supervised.engine.core.member.Member;
import io.supervised.engine.core.state.HeldSegments;
import io.supervised.engine.registry.ArchiveReader;
import io.supervised.engine.registry.Archiver;
import io.supervised.engine.segment.EvictedNames;
import io.supervised.engine.segment.SegmentLog;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;

/** Keeps the held segments in step with the registry: reads them again after changes of membership, purges tombstones and evicts. Thread-safe. */
public final class SegmentMaintenance {

  /** Compaction loads all names of a segment, so no further one begins while this many are loaded. */
  private static final int MAX_LOADED = 10_000;

  /** Announces that a member reads the archive. The data grid must stay complete for any other member. */
  public static final String ARCHIVE_LABEL = "supervised.archive";

  private final SegmentHost host;
  private final Map<HostedSegment, Archiver> archivers = new HashMap<>(); // guarded by this
  private Set<UUID> gridMembers = Set.of();

  SegmentMaintenance(SegmentHost host) {
    this.host = host;
  }

  /** Starts to notify children of changes in their groups; the registry must be open. */
  public void watchGroups() {
    host.groups().begin();
  }

  /** To be called periodically. */
  public void reconcileGroups() {
    host.groups().reconcileAll();
  }

  /**
   * Called when nodes have joined or left.
   *
   * @param mayHaveNewEntries whether a node may have brought entries that only its disk had
   */
  public void membersChanged(boolean mayHaveNewEntries) {
    host.groups().membersChanged();
    if (mayHaveNewEntries) {
      host.threads().execute(this::readAgain);
    }
  }

  /** The view of the data grid has changed. New members may come from another partition, with other entries. */
  public void gridChanged(GridView grid) {
    host.threads().execute(() -> {
      host.held().removeIf(each -> each.supervisor().isClosed() && !each.isHeld());
      boolean grown = !gridMembers.containsAll(grid.members());
      gridMembers = grid.members();
      if (grown) {
        readAgain();
      }
    });
  }

  /** Rewrites what this node knows of segments that were lost: after an accepted loss, the data grid lacks the children that still run here. */
  public void recovered(Set<Integer> hashed) {
    host.threads()
        .execute(() -> host.held().forEach(each -> {
          if (each.number == HeldSegments.LOCAL
              || hashed.contains(each.number % host.plan().hashed())) {
            each.supervisor().rewriteEntries();
          }
        }));
  }

  private void readAgain() {
    if (host.registry().isOpen()) {
      host.restored().reloadOutdated();
      host.held().forEach(each -> each.storage().refresh());
    }
  }

  /** Purges tombstones where that is worth it; to be called periodically. */
  public void compact() {
    host.threads().execute(() -> {
      long loaded = host.held().stream().mapToLong(SegmentMaintenance::loaded).sum();
      for (HostedSegment each : host.held()) {
        int evicted = each.supervisor().evicted().estimate();
        if ((evicted == 0 || loaded < MAX_LOADED)
            && !each.storage().isReading()
            && each.supervisor().isCompactionDue()) {
          loaded += evicted;
          each.storage().readAll(each.supervisor()::compact, logFailure(each));
        }
      }
    });
  }

  private static long loaded(HostedSegment segment) {
    EvictedNames names = segment.supervisor().evicted();
    return names.cached() + (segment.storage().isReading() ? names.estimate() : 0L);
  }

  /** Drops the passivated children that were not used since the previous call. */
  public void evict() {
    host.threads()
        .execute(() -> host.held().forEach(each -> {
          each.states().dropLookedUpRows();
          each.supervisor().evicted().sweep();
        }));
  }

  /**
   * Drops archived children from the data grid; to be called periodically. Blocks.
   *
   * @param age how long an entry stays there, at least
   */
  public synchronized void evictFromGrid(Duration age) {
    archivers.keySet().retainAll(new HashSet<>(host.held()));
    for (HostedSegment each : host.held()) {
      if (mayEvictFromGrid(each)) {
        try {
          archivers
              .computeIfAbsent(each, held -> host.registry().archiverOf(held.number))
              .sweep(host.reader().horizon(each.number), age, () -> mayEvictFromGrid(each));
        } catch (RuntimeException unavailable) { // the entries stay until the next call
          SegmentLog.LOG.debugf(
              unavailable, "segment %d not evicted from the data grid", each.number);
        }
      }
    }
  }

  private boolean mayEvictFromGrid(HostedSegment segment) {
    if (host.reader().archiveOf(segment.number).filter(ArchiveReader::isIndexed).isEmpty()) {
      return false;
    }
    GridView grid = host.registry().view();
    List<Member> members = host.state().members();
    return segment.supervisor().isOpen()
        && !host.children().isStoreRefusing()
        && segment.storage().mayAcknowledge(grid, grid)
        && grid.members().size()
            <= members.size() // a node that is joining has announced nothing yet
        && members.stream().allMatch(member -> member.labels().contains(ARCHIVE_LABEL));
  }

  private static Consumer<Throwable> logFailure(HostedSegment segment) {
    return failed -> SegmentLog.LOG.debugf(failed, "segment %d not read again", segment.number);
  }
}
