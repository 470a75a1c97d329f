package io.supervised.engine.registry;

import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * The history of a child, which its holder passes on to the next holder.
 *
 * @param recentRestarts the times of the restarts that count towards its {@link io.supervised.RestartLimit}
 * @param ticks by method, the time up to which the ticks of its cron schedule have run
 * @param groupStatus its status in its group
 * @param moveHistory its moves
 */
public record SupervisionHistory(
    List<Instant> recentRestarts,
    Map<String, Instant> ticks,
    GroupStatus groupStatus,
    MoveHistory moveHistory) {

  public static final SupervisionHistory NONE =
      new SupervisionHistory(List.of(), Map.of(), GroupStatus.NONE);

  /** Creates the history of a name that was never moved. */
  public SupervisionHistory(
      List<Instant> recentRestarts, Map<String, Instant> ticks, GroupStatus groupStatus) {
    this(recentRestarts, ticks, groupStatus, MoveHistory.NONE);
  }

  public SupervisionHistory {
    recentRestarts = List.copyOf(recentRestarts);
    ticks = Map.copyOf(ticks);
  }

  /** The part that survives the end of a child, because another child of the same name may follow. */
  public SupervisionHistory afterTermination() {
    return new SupervisionHistory(List.of(), Map.of(), groupStatus, moveHistory);
  }

  /** The part that survives passivation: the ticks show which runs the child has missed. */
  public SupervisionHistory passivated() {
    return new SupervisionHistory(List.of(), ticks, groupStatus, moveHistory);
  }

  /** Returns a copy with another move history. */
  public SupervisionHistory withMoveHistory(MoveHistory other) {
    return new SupervisionHistory(recentRestarts, ticks, groupStatus, other);
  }
}
