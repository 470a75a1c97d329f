package io.supervised;

import java.time.Duration;

/**
 * The maximum number of restarts within a time window. A child that exceeds it is given up.
 * Restarts are counted per child, across all nodes.
 *
 * @param maxRestarts 0 to 1000, or {@link Supervised#UNLIMITED}
 * @param window 1 ms to 1 day
 */
public record RestartLimit(int maxRestarts, Duration window) {

  /**
   * Creates a limit.
   *
   * @param maxRestarts 0 to 1000, or {@link Supervised#UNLIMITED}
   * @param window 1 ms to 1 day
   * @throws IllegalArgumentException if the number or the window is out of range
   */
  public RestartLimit {
    SpecRules.restartLimit(maxRestarts, window);
  }

  /** {@return whether any number of restarts is allowed} */
  public boolean isUnlimited() {
    return maxRestarts == Supervised.UNLIMITED;
  }

  @Override
  public String toString() {
    return isUnlimited()
        ? "any number of restarts"
        : maxRestarts + " restarts in " + SpecRules.text(window);
  }
}
