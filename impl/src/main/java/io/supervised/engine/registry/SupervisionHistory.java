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
 * @param hasState whether a strict database store has acknowledged a state of the child, so that a missing row is a loss
 */
public record SupervisionHistory(
    List<Instant> recentRestarts,
    Map<String, Instant> ticks,
    GroupStatus groupStatus,
    MoveHistory moveHistory,
    boolean hasState) {

  /** The format level from which entries record {@link #hasState}. */
  public static final int STATE_LEVEL = 4;

  public static final SupervisionHistory NONE =
      new SupervisionHistory(List.of(), Map.of(), GroupStatus.NONE);

  /** Creates the history of a name that was never moved. */
  public SupervisionHistory(
      List<Instant> recentRestarts, Map<String, Instant> ticks, GroupStatus groupStatus) {
    this(recentRestarts, ticks, groupStatus, MoveHistory.NONE);
  }

  /** Creates the history of a child that is not known to have a state. */
  public SupervisionHistory(
      List<Instant> recentRestarts,
      Map<String, Instant> ticks,
      GroupStatus groupStatus,
      MoveHistory moveHistory) {
    this(recentRestarts, ticks, groupStatus, moveHistory, false);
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
    return new SupervisionHistory(List.of(), ticks, groupStatus, moveHistory, hasState);
  }

  /** Returns a copy with another move history. */
  public SupervisionHistory withMoveHistory(MoveHistory other) {
    return new SupervisionHistory(recentRestarts, ticks, groupStatus, other, hasState);
  }

  /** Returns a copy with another {@link #hasState}. */
  public SupervisionHistory withState(boolean stored) {
    return new SupervisionHistory(recentRestarts, ticks, groupStatus, moveHistory, stored);
  }
}
