package io.supervised.lock;

import io.supervised.NotExecutedException;
import io.supervised.spi.ChildActivation;
import io.supervised.spi.Coordination;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * An acquired lock, or a permit of a semaphore. The hold ends when it is closed, when the child instance that took it ends, when its node
 * leaves the cluster, or when an operator releases it. Thread-safe: any thread may close it.
 */
@Coordination
public final class Hold implements AutoCloseable {

  private final HoldRequest claim;
  private final long fence;
  private final Optional<ChildActivation> activation;
  private final LossWatch loss;
  private final Runnable releaseAtEnd = new ReleaseAtEnd();

  /** Tells the call that has taken the lock that it no longer has this effect. */
  private final Optional<Runnable> reversal;

  Hold(HoldRequest claim, long fence, Optional<ChildActivation> activation, LossWatch loss) {
    this.claim = claim;
    this.fence = fence;
    this.activation = activation;
    this.loss = loss;
    this.reversal = activation.map(ChildActivation::recordEffect);
  }

  /** Makes this hold end with the child instance that took it, if any did. */
  void tieToActivation() {
    if (activation.isPresent() && !activation.get().addResource(releaseAtEnd)) {
      releaseAtEnd.run();
      throw new NotExecutedException("SUPV01430: This instance of child '"
          + activation.get().child() + "' has ended and cannot hold '"
          + claim.child().name() + "'. Stop its work when ChildContext.isActive() is false");
    }
  }

  /**
   * Returns a number that is greater than that of every earlier hold of this lock or semaphore. The resource that a lock guards should
   * reject a fence below the greatest it has seen. Fences begin at the time in microseconds since 1970, so store all 64 bits. If the
   * counter is lost, as in a restart of all nodes without a store, they rise provided that the clock has advanced.
   *
   * @return at least 1
   */
  public long fence() {
    return fence;
  }

  /**
   * Asks the lock or semaphore whether this hold still has it, which costs one call. The answer can be outdated when it arrives, so it
   * does not replace the {@linkplain #fence() fence}. Once it is false, it stays false.
   *
   * @return false if the hold is closed, or {@linkplain #whenLost() lost}
   * @throws io.supervised.SupervisedException if the call fails although this node has quorum, as in an interrupted thread
   */
  public boolean isHeld() {
    return loss.isHeld();
  }

  /**
   * Watches this hold until it is closed. It is lost when the child instance that took it ends, when its node loses quorum or stops, or
   * when an operator releases it or terminates the child of its lock or semaphore. A paused node learns of that only when it continues.
   *
   * <p>Close a lost hold too. A node that regains quorum without an eviction still occupies the lock or permit until then.
   *
   * @return a stage that completes shortly after the loss, on a thread of its own, so dependent actions may block. It never fails, and
   *     never completes if the hold is closed first.
   */
  public CompletionStage<Void> whenLost() {
    return loss.whenLost();
  }

  /**
   * Releases the lock or permit. Does nothing if the hold has already ended. Works in an interrupted thread and preserves its interrupt
   * status.
   *
   * @throws io.supervised.SupervisedException if the lock is unreachable, for example without quorum. The node then retries the release
   *     in the background until it succeeds.
   */
  @Override
  public void close() {
    loss.close();
    activation.ifPresent(owner -> owner.removeResource(releaseAtEnd));
    claim.release();
    reversal.ifPresent(Runnable::run);
  }

  @Override
  public String toString() {
    return "fence " + fence + " of " + claim.child();
  }

  private final class ReleaseAtEnd implements Runnable {

    @Override
    public void run() {
      loss.lose();
      claim.releaseInBackground();
    }

    @Override
    public String toString() {
      return "'" + claim.child().name() + "' with fence " + fence;
    }
  }
}
