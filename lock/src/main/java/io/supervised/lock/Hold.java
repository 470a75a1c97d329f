package io.supervised.lock;

import io.supervised.NotExecutedException;
import io.supervised.spi.ChildActivation;
import io.supervised.spi.Coordination;
import java.util.Optional;

/**
 * An acquired lock. The hold ends when it is closed, when the child instance that took it ends, when its node leaves the cluster, or when
 * an operator releases it. Thread-safe: any thread may close it.
 */
@Coordination
public final class Hold implements AutoCloseable {

  private final HoldRequest claim;
  private final long fence;
  private final Optional<ChildActivation> activation;
  private final Runnable releaseAtEnd = new ReleaseAtEnd();

  /** Tells the call that has taken the lock that it no longer has this effect. */
  private final Optional<Runnable> reversal;

  Hold(HoldRequest claim, long fence, Optional<ChildActivation> activation) {
    this.claim = claim;
    this.fence = fence;
    this.activation = activation;
    this.reversal = activation.map(ChildActivation::recordEffect);
  }

  /** Makes this hold end with the child instance that took it, if any did. */
  void tieToActivation() {
    if (activation.isPresent() && !activation.get().addResource(releaseAtEnd)) {
      releaseAtEnd.run();
      throw new NotExecutedException("SUPV01430: This instance of child '"
          + activation.get().child() + "' has ended and cannot hold '"
          + claim.lock().name() + "'. Stop its work when ChildContext.isActive() is false");
    }
  }

  /**
   * Returns a number that is greater than that of every earlier hold of this lock. The guarded resource should reject a fence below the
   * greatest it has seen. Fences can jump, so store all 64 bits. They start again from 1 only if all nodes stop and have no store.
   *
   * @return at least 1
   */
  public long fence() {
    return fence;
  }

  /**
   * Releases the lock. Does nothing if the hold has already ended. Works in an interrupted thread and preserves its interrupt status.
   *
   * @throws io.supervised.SupervisedException if the lock is unreachable, for example without quorum. The node then retries the release
   *     in the background until it succeeds.
   */
  @Override
  public void close() {
    activation.ifPresent(owner -> owner.removeResource(releaseAtEnd));
    claim.release();
    reversal.ifPresent(Runnable::run);
  }

  @Override
  public String toString() {
    return "fence " + fence + " of " + claim.lock();
  }

  private final class ReleaseAtEnd implements Runnable {

    @Override
    public void run() {
      claim.pending().add(claim);
    }

    @Override
    public String toString() {
      return "'" + claim.lock().name() + "' with fence " + fence;
    }
  }
}
