package io.supervised.tck.application.tolerance;

import io.supervised.Deadline;
import io.supervised.Entities;
import io.supervised.IdempotencyKey;
import io.supervised.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.eclipse.microprofile.faulttolerance.Asynchronous;
import org.eclipse.microprofile.faulttolerance.CircuitBreaker;
import org.eclipse.microprofile.faulttolerance.Fallback;
import org.eclipse.microprofile.faulttolerance.Retry;

/** An ordinary bean with the same units as {@link Fund}, and with asynchronous ones. */
@ApplicationScoped
@SuppressWarnings("NullAway.Init") // injected
public class Broker {

  @Inject
  Entities<Fund> funds;

  @Inject
  Discounts discounts;

  private final Set<String> failed = ConcurrentHashMap.newKeySet();
  private final Map<String, CompletableFuture<String>> attempts = new ConcurrentHashMap<>();

  @UnitOfWork
  @Retry
  public void retried(String from, String to) {
    transfer(from, to);
    failOnce(from);
  }

  @UnitOfWork
  @Retry
  public void discounted(String from, String to, List<Integer> prices) {
    discounts.applyTo(prices);
    funds.get(from).add(-prices.get(0));
    funds.get(to).add(prices.get(0));
    failOnce(from);
  }

  @UnitOfWork
  @Fallback(fallbackMethod = "chargeFee")
  public void replaced(String from, String to) {
    transfer(from, to);
    failOnce(from);
  }

  @UnitOfWork
  @Asynchronous
  @Retry
  public CompletionStage<String> later(String from, String to) {
    transfer(from, to);
    failOnce(from);
    return CompletableFuture.completedFuture(from);
  }

  /** The future is no argument of the unit, which would otherwise run once and wait. */
  public void afterAttemptOf(String from, CompletableFuture<String> attempted) {
    attempts.put(from, attempted);
  }

  @UnitOfWork
  @CircuitBreaker(requestVolumeThreshold = 1, delay = 600_000)
  public void guarded(String from, String to) {
    try {
      transfer(from, to);
    } finally {
      Optional.ofNullable(attempts.remove(from)).ifPresent(attempted -> attempted.complete(from));
    }
  }

  @UnitOfWork(repeat = false)
  @Deadline("1s")
  public void once(String from, String to) {
    transfer(from, to);
  }

  /** Keeps a fund locked, so that younger units have conflicts. */
  @UnitOfWork
  @Asynchronous
  @Deadline("1m")
  public CompletionStage<String> hold(
      String id, CompletableFuture<String> locked, CompletableFuture<String> released) {
    funds.get(id).add(0);
    locked.complete(id);
    return CompletableFuture.completedFuture(released.join());
  }

  public void chargeFee(String from, String to) {
    funds.get(from).add(-1);
  }

  private void transfer(String from, String to) {
    funds.get(from).add(-10);
    funds.get(to).add(10);
  }

  private void failOnce(String from) {
    if (failed.add(from)) {
      throw new ArithmeticException("no exchange rate");
    }
  }

  @UnitOfWork
  public void keyed(@IdempotencyKey String key, String from, String to) {
    funds.get(from).add(-10);
    funds.get(to).add(10);
  }
}
