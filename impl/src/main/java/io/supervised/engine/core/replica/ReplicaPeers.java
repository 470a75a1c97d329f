package io.supervised.engine.core.replica;

import io.supervised.engine.core.member.GridView;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/** The requests of a {@link ReplicaRound}. Nodes are named by their addresses in the data grid. Any request may fail or arrive late. */
public interface ReplicaPeers {

  /**
   * A node's reply to {@link #prepare}.
   *
   * @param promised whether the ballot was higher than any before
   * @param view {@link GridView#NONE} while the node's cache is starting
   * @param expectsHandoff whether a leaving node has announced that it will hand over its copies
   */
  record Report(boolean promised, ReplicaState state, GridView view, boolean expectsHandoff) {
    boolean isStarting() {
      return view.equals(GridView.NONE);
    }
  }

  /**
   * Checksums of a segment on one node.
   *
   * @param served of the entries in the data grid
   * @param held of those entries merged with the retained copy
   */
  record Digest(long served, long held) {}

  /** Returns the replies that have arrived. */
  Map<UUID, Report> prepare(Set<UUID> nodes, long ballot);

  /** Evaluates {@link WriteRule#mayRecordReplicas} now. */
  boolean hasQuorum(GridView view);

  /** Returns whether all nodes of the table's view have recorded it. */
  boolean record(InSyncTable table);

  /** Returns whether all nodes of the table's view have activated it. */
  boolean activate(InSyncTable table);

  /** Returns the replies that have arrived. */
  Map<UUID, Map<Integer, Digest>> digests(Map<UUID, Set<Integer>> segments);

  /** Has nodes write their copies to all owners, where the newer entry wins. Returns whether all have done so. */
  boolean push(Map<UUID, Set<Integer>> segments);

  /** Writes segments from a shared store to all owners. Returns false if there is no such store, or it cannot be read. */
  boolean reload(Set<Integer> segments);
}
