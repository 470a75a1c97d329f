package io.supervised.lock;

import io.supervised.Supervisor;
import io.supervised.spi.ChildActivation;
import io.supervised.spi.Coordination;
import io.supervised.spi.RequiredBeans;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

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

  private static final long FIRST_PAUSE = TimeUnit.MILLISECONDS.toNanos(5);
  private static final long LONGEST_PAUSE = TimeUnit.MILLISECONDS.toNanos(100);

  @Inject
  Supervisor supervisor;

  private final PendingReleases pending = new PendingReleases();
  private final LossWatches watches = new LossWatches();

  /**
   * Acquires a lock, waiting while it is held. Locks are neither reentrant nor fair: waiters poll, at least ten times per second.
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
    LockRequest claim =
        new LockRequest(supervisor.child(LockChild.class, LockChild.PREFIX + name), pending);
    pending.retryNow(claim.child());
    Optional<ChildActivation> activation = supervisor.currentActivation();
    String owner = HoldRequest.ownerOf(activation);
    long limit = Math.max(0, TimeUnit.NANOSECONDS.convert(patience)); // saturates
    long begun = System.nanoTime();
    for (long pause = FIRST_PAUSE; ; pause = Math.min(2 * pause, LONGEST_PAUSE)) {
      long fence = Interruptible.call(() -> claim.acquire(owner));
      if (fence > 0) {
        Hold hold = new Hold(claim, fence, activation, new LossWatch(claim, supervisor, watches));
        hold.tieToActivation();
        return Optional.of(hold);
      }
      long left = limit - (System.nanoTime() - begun);
      if (left <= 0) {
        return Optional.empty();
      }
      TimeUnit.NANOSECONDS.sleep(Math.min(pause, left));
    }
  }

  @PreDestroy
  void stop() {
    pending.close();
    watches.close();
  }
}
