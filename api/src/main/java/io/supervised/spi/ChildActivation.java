package io.supervised.spi;

import java.time.Instant;
import java.util.Optional;

/**
 * One activation of a child, as seen by libraries such as {@code supervised-lock}. Applications use {@link io.supervised.ChildContext}.
 * Thread-safe.
 */
public interface ChildActivation {

  /**
   * Returns the name of the child.
   *
   * @return the name, prefixed with that of its supervisor if it has one
   */
  String child();

  /**
   * Ties a resource to this activation. While it has resources, the child is not passivated, expired or moved for rebalancing.
   *
   * @param release runs once when the activation ends for any reason, after {@code @PreDestroy}. It must not block; an exception is
   *     logged. Its {@code toString} names the resource in the log.
   * @return false if the activation has already ended; {@code release} never runs then
   */
  boolean addResource(Runnable release);

  /**
   * Removes a resource without releasing it. Does nothing if it is unknown.
   *
   * @param release as passed to {@link #addResource}
   */
  void removeResource(Runnable release);

  /**
   * Checks whether this child or a terminated one of the same name may have saved a state.
   *
   * @return false only if the cluster is certain that none has
   */
  boolean mayHaveHadState();

  /**
   * Returns when a backup was last restored into this cluster. Any state may have gone back at that time.
   *
   * @return the time, never before that of the backup; empty if no backup was restored
   */
  Optional<Instant> lastRestore();
}
