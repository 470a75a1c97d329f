package io.supervised.engine.core.replica;

import io.supervised.engine.core.member.GridView;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Lists, for each segment of a partitioned registry, the replicas that hold every acknowledged write.
 *
 * @param ballot of the {@link ReplicaRound} that made the table; the highest one is current
 * @param view the view of the data grid for which the statuses were established
 * @param rows by segment
 */
public record InSyncTable(long ballot, GridView view, List<Row> rows) {

  public static final InSyncTable NONE = new InSyncTable(0, GridView.NONE, List.of());

  /** Only available segments can be read and written. */
  public enum Status {
    /** All owners in the data grid are in sync. */
    AVAILABLE,
    /** An in-sync replica is present, and the owners have yet to be compared with it. */
    SYNCING,
    /** No in-sync replica is present, but a leaving node or the store may provide one. */
    ORPHANED,
    /** No in-sync replica is present or expected. */
    LOST
  }

  /** One segment. Its replicas change only when it is {@code AVAILABLE}. */
  public record Row(Status status, Set<ReplicaId> replicas) {
    public Row {
      replicas = Set.copyOf(replicas);
    }
  }

  public InSyncTable {
    rows = List.copyOf(rows);
  }

  public boolean is(int segment, Status status) {
    return segment < rows.size() && rows.get(segment).status() == status;
  }

  public Set<ReplicaId> replicas(int segment) {
    return segment < rows.size() ? rows.get(segment).replicas() : Set.of();
  }

  public Set<Integer> segments(Status status) {
    return IntStream.range(0, rows.size())
        .filter(segment -> is(segment, status))
        .boxed()
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
