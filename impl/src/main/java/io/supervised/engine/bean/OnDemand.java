package io.supervised.engine.bean;

import java.time.Duration;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Children that start when they are called.
 *
 * @param names which names they may have, as a whole, and as users of their supervisor call them
 * @param unused how long one may be unused before it ends; empty if it stays
 * @param sleeps whether the next call finds the state that it had then
 * @param mostAwake how many there may be on a node before those that were used least recently sleep
 */
public record OnDemand(Pattern names, Optional<Duration> unused, boolean sleeps, int mostAwake) {

  /** As many as are called. */
  public OnDemand(Pattern names, Optional<Duration> unused, boolean sleeps) {
    this(names, unused, sleeps, Integer.MAX_VALUE);
  }

  /** Whether there may be too many. */
  public boolean isLimited() {
    return mostAwake < Integer.MAX_VALUE;
  }
}
