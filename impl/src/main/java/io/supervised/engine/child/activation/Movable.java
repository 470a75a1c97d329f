package io.supervised.engine.child.activation;

import java.time.Duration;

/** A child as the rebalancer sees it. Thread-safe. */
public interface Movable {

  /**
   * Whether the child must stay on its node, for example because its bean says so or it has been busy for too long.
   *
   * @param busyFor the minimum duration of work that keeps it; zero for any work
   * @param pendingFor the time since its move was first requested
   */
  boolean mustStay(Duration busyFor, Duration pendingFor);

  /** Holds new calls and scheduled work. */
  void hold();

  /** Releases the held calls and scheduled work. */
  void resume();
}
