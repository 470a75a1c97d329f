package io.supervised.lock;

import io.supervised.Child;
import io.supervised.ClusterNode;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The calls of one hold to its semaphore. Its release also withdraws it from the waiters. */
final class PermitRequest extends HoldRequest<SemaphoreChild> {

  private final int permits;
  private final String owner;

  PermitRequest(
      Child<SemaphoreChild> semaphore, int permits, String owner, PendingReleases pending) {
    super(semaphore, pending);
    this.permits = permits;
    this.owner = owner;
  }

  /** Returns the fence, or 0 if it is not the turn of this request. It then takes or keeps a place only if it waits. */
  long acquire(boolean waits) {
    return acquireBy(
        () -> child().call(semaphore -> semaphore.acquire(id(), permits, owner, waits)));
  }

  /** Blocks until this request has a permit, or the time has passed. */
  void awaitTurn(long nanos) throws InterruptedException {
    CountDownLatch admitted = new CountDownLatch(1);
    // The method has no argument, so that the waiters of a node share one read.
    CompletableFuture<?> turn = child()
        .await(SemaphoreChild::holders, holders -> holders.contains(id()), Duration.ofNanos(nanos))
        .toCompletableFuture();
    try {
      var _ = turn.thenRun(admitted::countDown);
      var _ = admitted.await(nanos, TimeUnit.NANOSECONDS);
    } finally {
      turn.cancel(false);
    }
  }

  @Override
  Child.Call<SemaphoreChild, Boolean, RuntimeException> releasing() {
    return semaphore -> semaphore.release(id());
  }

  @Override
  Child.Call<SemaphoreChild, @Nullable ClusterNode, RuntimeException> locating() {
    return semaphore -> semaphore.nodeOf(id());
  }
}
