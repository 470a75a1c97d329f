package io.supervised.lock;

import io.supervised.OverloadedException;
import io.supervised.Supervisor;
import io.supervised.spi.Coordination;
import io.supervised.spi.RequiredBeans;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.Optional;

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

  @Inject
  Supervisor supervisor;

  private final Holds holds = new Holds(() -> supervisor, MAX_WAITERS);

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
    return holds.tryAcquire(
        supervisor.child(SemaphoreChild.class, SemaphoreChild.PREFIX + name),
        permits,
        SemaphoreChild.shortened(holds.caller()),
        patience);
  }

  static OverloadedException tooManyWaiters(String child) {
    return new OverloadedException("SUPV08951: The semaphore '" + child + "' already has "
        + MAX_WAITERS + " waiters. Try again later, or use a job queue for such a backlog");
  }

  @PreDestroy
  void stop() {
    holds.close();
  }
}
