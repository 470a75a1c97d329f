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
 * Cluster-wide semaphores by name, each with a limited number of {@linkplain Hold holds} at a time. Names need not be declared, and are
 * unrelated to those of locks. Thread-safe.
 *
 * <pre>{@code
 * @Inject FencedSemaphores semaphores;
 *
 * try (Hold permit = semaphores.tryAcquire("licences", 5, Duration.ofSeconds(10)).orElseThrow()) {
 *   renderer.render(scene);
 * }
 * }</pre>
 *
 * <p>A paused or partitioned node can still be at work when the cluster has given its permits to others. A holder learns of that by
 * {@link Hold#whenLost()}.
 */
@Coordination
@ApplicationScoped
@RequiredBeans({LockChild.class, SemaphoreChild.class, HeldLocks.class})
public class FencedSemaphores {

  /** The greatest number of permits of a semaphore. */
  public static final int MAX_PERMITS = 1_000;

  /** The greatest number of threads in the cluster that can wait for one semaphore. */
  public static final int MAX_WAITERS = 1_000;

  /** A waiter repeats its request, because only a request frees the permits of a departed node. */
  private static final long REPEAT_NANOS = TimeUnit.SECONDS.toNanos(1);

  @Inject
  Supervisor supervisor;

  private final PendingReleases pending = new PendingReleases();
  private final LossWatches watches = new LossWatches();

  /**
   * Acquires one permit, waiting while none is free. Waiters are served in the order in which their requests reach the semaphore, and no
   * caller passes them. Each call takes a further permit, also in a thread that has one.
   *
   * <p>If the code of a child calls this method, the hold ends with that instance at the latest, and the child is not passivated, expired
   * or moved for rebalancing meanwhile.
   *
   * @param name of the semaphore: 1 to 484 of the characters that the name of a child can have
   * @param permits how many holds the semaphore may have at a time, 1 to {@value #MAX_PERMITS}. If callers differ, a waiter gets its permit
   *     once that exceeds neither its own number nor that of any holder.
   * @param patience how long to wait, without an upper bound; zero or less tries once. It does not limit how long the permit is held.
   * @return the hold, to be closed; empty if it was not the caller's turn in time
   * @throws InterruptedException if the thread is interrupted on entry or while it waits; it holds nothing then, and gives up its place
   * @throws io.supervised.OverloadedException if the semaphore has {@value #MAX_WAITERS} waiters
   * @throws io.supervised.NotExecutedException if the semaphore is unreachable, for example without quorum, or the calling instance has
   *     ended
   * @throws io.supervised.OutcomeUnknownException if the semaphore did not reply. The caller holds nothing, but may occupy a permit until
   *     this node reaches the semaphore again.
   * @throws IllegalArgumentException if the name or the number is invalid, or an argument is null
   */
  public Optional<Hold> tryAcquire(String name, int permits, Duration patience)
      throws InterruptedException {
    if (name == null
        || name.isEmpty()
        || permits < 1
        || permits > MAX_PERMITS
        || patience == null) {
      throw new IllegalArgumentException("SUPV08950: tryAcquire needs a name, 1 to " + MAX_PERMITS
          + " permits and a time to wait, but got '" + name + "', " + permits + " and " + patience);
    }
    Optional<ChildActivation> activation = supervisor.currentActivation();
    PermitRequest claim = new PermitRequest(
        supervisor.child(SemaphoreChild.class, SemaphoreChild.BEAN + "-" + name),
        permits,
        HoldRequest.ownerOf(activation),
        pending);
    pending.retryNow(claim.child());
    long fence = acquire(claim, Math.max(0, TimeUnit.NANOSECONDS.convert(patience))); // saturates
    if (fence == 0) {
      return Optional.empty();
    }
    Hold hold = new Hold(claim, fence, activation, new LossWatch(claim, supervisor, watches));
    hold.tieToActivation();
    return Optional.of(hold);
  }

  private static long acquire(PermitRequest claim, long limit) throws InterruptedException {
    long begun = System.nanoTime();
    long fence = Interruptible.call(() -> claim.acquire(limit > 0));
    if (fence > 0 || limit == 0) {
      return fence;
    }
    try {
      while (true) {
        long left = limit - (System.nanoTime() - begun);
        if (left > 0) {
          claim.awaitTurn(Math.min(REPEAT_NANOS, left));
        }
        boolean waits = System.nanoTime() - begun < limit;
        fence = Interruptible.call(() -> claim.acquire(waits));
        if (fence > 0 || !waits) {
          return fence;
        }
      }
    } catch (InterruptedException | RuntimeException | Error abandoned) {
      claim.releaseInBackground();
      throw abandoned;
    }
  }

  @PreDestroy
  void stop() {
    pending.close();
    watches.close();
  }
}
