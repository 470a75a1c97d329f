package io.supervised.spi;

import io.supervised.ClusterNode;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The CDI bean by which {@code supervised-lock} shows its locks to operators, and releases them by force. The admin
 * endpoint shows its results even if it has no token, so they must contain no secret. Its methods may block. Thread-safe.
 *
 * <p>Only Supervised implements this interface, and a release can add methods to it.
 */
public interface LockCatalog {

  /**
   * A lock or a permit that a member of the cluster holds.
   *
   * @param name as the application knows it
   * @param fence that of the hold
   * @param node that of the holder
   * @param owner the child or thread that took it, if that is recorded
   * @param since when it was taken, if that is recorded
   */
  record HeldLock(
      String name, long fence, ClusterNode node, Optional<String> owner, Optional<Instant> since) {}

  /**
   * Lists the held locks.
   *
   * @param states those of the cluster
   * @return the locks, by name
   */
  List<HeldLock> held(SavedStates states);

  /**
   * Lists the held permits of semaphores.
   *
   * @param states those of the cluster
   * @return one for each permit, by the name of its semaphore
   */
  List<HeldLock> permits(SavedStates states);

  /**
   * Lists the held permits of one semaphore.
   *
   * @param states those of the cluster
   * @param name as the application knows it
   * @return one for each permit
   */
  List<HeldLock> permits(SavedStates states, String name);

  /**
   * Looks a lock up.
   *
   * @param states those of the cluster
   * @param name of the lock
   * @return empty unless it is held
   */
  Optional<HeldLock> find(SavedStates states, String name);

  /**
   * Tells which lock a child keeps.
   *
   * @param child the name of any child
   * @return the name of the lock; empty for other children
   */
  Optional<String> lockOf(String child);

  /**
   * Ends the present hold of a lock, for an operator who has the admin token.
   *
   * @param states those of the cluster
   * @param name of the lock
   * @param fence if present, only the hold with this fence is ended
   * @return the lock as it was held
   * @throws io.supervised.NotExecutedException if the lock is free or has another fence
   */
  HeldLock release(SavedStates states, String name, OptionalLong fence);
}
