package io.supervised.tck.application.tolerance;

import io.supervised.Entities;
import io.supervised.Keep;
import io.supervised.ReadOnly;
import io.supervised.SupervisedEntity;
import io.supervised.UnitOfWork;
import jakarta.inject.Inject;
import org.eclipse.microprofile.faulttolerance.CircuitBreaker;
import org.eclipse.microprofile.faulttolerance.Fallback;
import org.eclipse.microprofile.faulttolerance.Retry;

/** An entity whose methods fail every other time, after their changes. */
@SupervisedEntity
@SuppressWarnings("NullAway.Init") // injected
public class Fund {

  @Inject
  Entities<Fund> funds;

  @Keep
  private int balance;

  private transient int runs;

  public void add(int cents) {
    balance += cents;
  }

  @ReadOnly
  public int balance() {
    return balance;
  }

  @Retry
  public void withdraw() {
    add(-10);
    failEveryOtherTime();
  }

  @UnitOfWork
  @Retry
  public void retried(String to) {
    transfer(to);
    failEveryOtherTime();
  }

  @UnitOfWork
  @Fallback(fallbackMethod = "chargeFee")
  public void replaced(String to) {
    transfer(to);
    failEveryOtherTime();
  }

  @UnitOfWork
  @CircuitBreaker(requestVolumeThreshold = 1, delay = 600_000)
  public void guarded(String to) {
    transfer(to);
  }

  public void chargeFee(String to) {
    add(-1);
  }

  private void transfer(String to) {
    add(-10);
    funds.get(to).add(10);
  }

  private void failEveryOtherTime() {
    if (++runs % 2 == 1) {
      throw new ArithmeticException("no exchange rate");
    }
  }
}
