package io.supervised.engine.segment;

import io.supervised.engine.child.state.StateRevisions;
import io.supervised.engine.codec.snapshot.Snapshot;
import io.supervised.engine.core.member.GridView;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.DeletionMark;
import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.registry.StoredSpec;
import io.supervised.engine.registry.TombstoneHorizon;
import io.supervised.engine.registry.Version;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionStage;

/** The registry as a {@link SegmentSupervisor} sees it: the entries and states of one segment. No method blocks. */
public interface SegmentStorage {

  /** Answered by {@link SegmentSupervisor#loaded} or {@link SegmentSupervisor#notLoaded}. */
  void load();

  /** Answered by {@link SegmentSupervisor#written} or {@link SegmentSupervisor#superseded}. */
  void put(String child, ChildEntry entry);

  /**
   * Whether nothing but an empty state has to remain of a running entity, and all members recognize a
   * {@link DeletionMark}.
   */
  boolean mayDeleteAtOnce(String child, UUID startId);

  /**
   * As {@link #put}, and replaces the child's state with the mark in the same write. Requires {@link #mayDeleteAtOnce}.
   */
  void putWithMark(String child, ChildEntry tombstone, ChildEntry mark);

  /**
   * Prepares to delete the state of a child that has been terminated or has left the segment, while its activation is
   * still known.
   *
   * @return the action that deletes it, unless a later version has been written by then
   */
  Runnable prepareDeletion(String child, StoredSpec spec, Version version);

  /** Removes tombstones from the registry. */
  void purge(List<String> children, TombstoneHorizon horizon);

  /** Removes the pages of children that another holder has terminated, because it may have stopped before it could. */
  void purgePages(List<String> children, TombstoneHorizon horizon);

  /** The name under which a compaction writes its {@link TombstoneHorizon}. */
  String horizonName();

  /** Reads the replicated state that a child has left in another segment; completed on the thread of the segments. */
  CompletionStage<Optional<DesiredState.SavedState>> readStateFrom(int segment, String child);

  /** Hands off a child to another segment. Answered by {@link SegmentSupervisor#onHandoffResult}. */
  void handOff(String child, ChildEntry next, SegmentHint to);

  /** Answered by {@link SegmentSupervisor#retryWrite}, after a short delay. */
  void retryLater(String child);

  /** Whether this node holds the segment under a valid lease. */
  boolean mayWrite();

  /** Whether a write between these views of the data grid has reached all members. */
  boolean mayAcknowledge(GridView before, GridView after);

  /**
   * Reads the current entry of a name. Completes on the thread of the segments, and exceptionally if the replica may be
   * stale.
   */
  CompletionStage<Optional<ChildEntry>> lookUp(String name);

  /**
   * Reads the record that the child of an entry has committed last, without activating it. Completes once all members
   * have that record; empty if the holder must be asked again, and exceptionally if the record is lost or unreadable.
   */
  CompletionStage<Optional<Snapshot>> readCommitted(String child, ChildEntry entry);

  /** The revision of the record that {@link #readCommitted} gives in the same task; empty without an activation. */
  Optional<StateRevisions.Revision> revisionOf(String child);

  /** The part that a feature keeps for the segment. Throws if that feature is not installed. */
  <P> P part(Class<P> type);

  /**
   * Reads the record of a child without an instance, and reports its open units of work to operators. Completes on the
   * thread of the segments with whether it has any, and exceptionally if it must be read again.
   */
  CompletionStage<Boolean> findUnits(String child, StoredSpec spec, UUID startId);

  /** Whether passivated children are evicted at all. */
  boolean evicts();

  /**
   * Whether a database has every acknowledged write of the segment, and may have the only copy of its passivated
   * children. The entries then record whether their children have a state.
   */
  boolean isArchived();

  /** Whether the archive may have the only copy of a passivated child at present. */
  boolean mayArchive(String child);

  /**
   * Writes the entry or the state of a passivated child to the archive alone, which requires {@link #mayArchive}.
   * Completes on the thread of the segments with whether it is stored.
   */
  CompletionStage<Boolean> archive(String child, ChildEntry entry);

  /** Whether the registry has the latest entry of a name, and no read that may return an older one is in flight. */
  boolean isSettled(String name);

  /** The segment has passivated a child, or has read the entry of a passivated one. */
  void passivated(String name, ChildEntry entry);
}
