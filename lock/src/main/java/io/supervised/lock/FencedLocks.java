package io.supervised.lock;

import io.supervised.Supervisor;
import io.supervised.spi.Coordination;
import io.supervised.spi.RequiredBeans;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.Optional;

/**
 * Cluster-wide locks by name, each with at most one {@link Hold} at a time. Names need not be declared. Thread-safe.
 *
 * <pre>{@code
 * @Inject FencedLocks locks;
 *
 * try (Hold hold = locks.tryLock("stock", Duration.ofSeconds(10)).orElseThrow()) {
 *   warehouse.write(order, hold.fence());
 * }
 * }</pre>
 *
 * <p>A paused or partitioned node cannot know that the cluster has evicted it and given its locks to others. The guarded resource should
 * therefore reject a {@link Hold#fence() fence} below the greatest it has seen.
 */
@Coordination
@ApplicationScoped
@RequiredBeans({LockChild.class, SemaphoreChild.class, HeldLocks.class})
public class FencedLocks {

  @Inject
  Supervisor supervisor;

  private final Holds holds = new Holds(() -> supervisor, Integer.MAX_VALUE);

  /**
   * Acquires a lock, waiting while it is held. Locks are not reentrant. Waiters are served in the order in which their requests reach the lock.
   *
   * <p>If the code of a child calls this method, the hold ends with that instance at the latest, and the child is not passivated, expired
   * or moved for rebalancing meanwhile.
   *
   * @param name of the lock: 1 to 489 of the characters that the name of a child can have
   * @param patience how long to wait, without an upper bound; zero or less tries once. It does not limit how long the lock is held.
   * @return the hold, to be closed; empty if the lock was held all the time
   * @throws InterruptedException if the thread is interrupted on entry or while it waits; it holds nothing then
   * @throws io.supervised.NotExecutedException if the lock is unreachable, for example without quorum, or the calling instance has ended
   * @throws io.supervised.OutcomeUnknownException if the lock did not reply. The caller holds nothing, but others may find the lock held
   *     until this node reaches it again.
   * @throws IllegalArgumentException if the name is invalid or an argument is null
   */
  public Optional<Hold> tryLock(String name, Duration patience) throws InterruptedException {
    if (name == null || name.isEmpty() || patience == null) {
      throw new IllegalArgumentException(
          "SUPV01431: tryLock needs a name and a time to wait, but got '" + name + "' and "
              + patience);
    }
    return holds.tryAcquire(
        supervisor.child(LockChild.class, LockChild.PREFIX + name), 1, holds.caller(), patience);
  }

  @PreDestroy
  void stop() {
    holds.close();
  }
}
