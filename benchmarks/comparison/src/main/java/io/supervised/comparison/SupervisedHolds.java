package io.supervised.comparison;

import io.supervised.lock.FencedLocks;
import io.supervised.lock.FencedSemaphores;
import jakarta.enterprise.inject.se.SeContainer;
import java.time.Duration;
import java.util.concurrent.CompletionException;

/** One lock and one semaphore. */
final class SupervisedHolds extends PooledContender {

  private static final Duration PATIENCE = Duration.ofMinutes(1);

  private final SeContainer container = SupervisedContender.container(
      FencedLocks.class, FencedSemaphores.class, SupervisedContender.Database.class);
  private final FencedLocks locks = container.select(FencedLocks.class).get();
  private final FencedSemaphores semaphores =
      container.select(FencedSemaphores.class).get();

  @Override
  public void hold(int permits) {
    try {
      (permits == 1
              ? locks.tryLock("one", PATIENCE)
              : semaphores.tryAcquire("one", permits, PATIENCE))
          .orElseThrow()
          .close();
    } catch (InterruptedException stopped) {
      throw new CompletionException(stopped);
    }
  }
}
