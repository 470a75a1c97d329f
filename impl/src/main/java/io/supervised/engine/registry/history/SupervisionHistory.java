package io.supervised.engine.registry.history;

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
 * @param terminations those of the earlier children of its name
 * @param usedUntil a time after which a running entity that expires has not been used, in epoch milliseconds; otherwise {@link #UNTRACKED}
 */
public record SupervisionHistory(
    List<Instant> recentRestarts,
    Map<String, Instant> ticks,
    GroupStatus groupStatus,
    MoveHistory moveHistory,
    boolean hasState,
    RecentTerminations terminations,
    long usedUntil) {

  /** The format level of {@link #terminations} and {@link #usedUntil}. */
  public static final int LEVEL = 4;

  /** The value of {@link #usedUntil} if the child may have been used at any time. */
  public static final long UNTRACKED = Long.MAX_VALUE;

  /** The format level from which entries record {@link #hasState}. */
  public static final int STATE_LEVEL = 4;

  public static final SupervisionHistory NONE =
      new SupervisionHistory(List.of(), Map.of(), GroupStatus.NONE);

  /** Creates the history of a name that was never moved. */
  public SupervisionHistory(
      List<Instant> recentRestarts, Map<String, Instant> ticks, GroupStatus groupStatus) {
    this(recentRestarts, ticks, groupStatus, MoveHistory.NONE);
  }

  /** Creates a history that every format level can hold. */
  public SupervisionHistory(
      List<Instant> recentRestarts,
      Map<String, Instant> ticks,
      GroupStatus groupStatus,
      MoveHistory moveHistory) {
    this(
        recentRestarts, ticks, groupStatus, moveHistory, false, RecentTerminations.NONE, UNTRACKED);
  }

  public SupervisionHistory {
    recentRestarts = List.copyOf(recentRestarts);
    ticks = Map.copyOf(ticks);
  }

  /** The part that survives the end of a child, because another child of the same name may follow. */
  public SupervisionHistory afterTermination() {
    return new SupervisionHistory(
        List.of(), Map.of(), groupStatus, moveHistory, false, terminations, UNTRACKED);
  }

  /** The part that survives passivation: the ticks show which runs the child has missed. */
  public SupervisionHistory passivated() {
    return new SupervisionHistory(
        List.of(), ticks, groupStatus, moveHistory, hasState, terminations, UNTRACKED);
  }

  /** Returns a copy with another move history. */
  public SupervisionHistory withMoveHistory(MoveHistory other) {
    return new SupervisionHistory(
        recentRestarts, ticks, groupStatus, other, hasState, terminations, usedUntil);
  }

  /** Returns a copy with the fields of format {@link #LEVEL}. */
  public SupervisionHistory extended(RecentTerminations earlier, long lastUse) {
    return new SupervisionHistory(
        recentRestarts, ticks, groupStatus, moveHistory, hasState, earlier, lastUse);
  }

  /** Whether it needs format {@link #LEVEL}. */
  public boolean isExtended() {
    return usedUntil != UNTRACKED || !terminations.all().isEmpty();
  }

  /** Whether a later child of the name needs nothing of it, once the retention of tombstones has passed. */
  public boolean isDispensable() {
    return extended(RecentTerminations.NONE, UNTRACKED).equals(NONE);
  }

  /** Returns a copy with another {@link #hasState}. */
  public SupervisionHistory withState(boolean stored) {
    return new SupervisionHistory(
        recentRestarts, ticks, groupStatus, moveHistory, stored, terminations, usedUntil);
  }
}
