package io.supervised.engine.registry;

import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * The history of a child, which its holder passes on to the next holder.
 *
 * @param lately the times of the restarts that count towards its {@link io.supervised.RestartLimit}
 * @param ticks by method, the time up to which the ticks of its cron schedule have run
 * @param standing its status in its group
 * @param course its moves
 */
public record History(
    List<Instant> lately, Map<String, Instant> ticks, GroupStatus standing, MoveHistory course) {

  public static final History NONE = new History(List.of(), Map.of(), GroupStatus.NONE);

  /** Creates the history of a name that was never moved. */
  public History(List<Instant> lately, Map<String, Instant> ticks, GroupStatus standing) {
    this(lately, ticks, standing, MoveHistory.NONE);
  }

  public History {
    lately = List.copyOf(lately);
    ticks = Map.copyOf(ticks);
  }

  /** The part that survives the end of a child, because another child of the same name may follow. */
  public History beyondTheEnd() {
    return new History(List.of(), Map.of(), standing, course);
  }

  /** The part that survives passivation: the ticks show which runs the child has missed. */
  public History passivated() {
    return new History(List.of(), ticks, standing, course);
  }

  /** Returns a copy with another move history. */
  public History on(MoveHistory other) {
    return new History(lately, ticks, standing, other);
  }
}
