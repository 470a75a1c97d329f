package io.supervised.engine.child;

import java.util.Map;
import java.util.OptionalLong;

/**
 * What an activation leaves to the next one on the same node, so that a restart postpones no work. Times are those of
 * {@code TimerClock.nanoTime}.
 *
 * @param due when each {@code @Every} method is due, by name
 * @param crashedLoopStart when the activation began, if its work loop has crashed it
 */
public record KeptSchedule(Map<String, Long> due, OptionalLong crashedLoopStart) {

  public static final KeptSchedule NONE = new KeptSchedule(Map.of(), OptionalLong.empty());
}
