package io.supervised.faults.combination.feature;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.faults.combination.run.Client;
import io.supervised.faults.combination.run.Feature;
import io.supervised.lock.Rate;
import io.supervised.lock.RateLimits;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/** A daily quota grows half as fast as the demand, so a rate limit that forgets a permit grants one too many. */
public final class Permits implements Feature {
  private final AtomicInteger requests = new AtomicInteger();
  private final AtomicInteger granted = new AtomicInteger();

  @Override
  public List<Class<?>> beans() {
    return List.of(RateLimits.class);
  }

  @Override
  public List<String> children() {
    return List.of("supervisedRateLimit-quota");
  }

  @Override
  public void operate(Client client) {
    requests.incrementAndGet();
    Rate rate = new Rate(quota(), Duration.ofDays(1));
    Duration delay = client.ask(
        "asks for a permit of " + rate,
        bank -> bank.bean(RateLimits.class).tryAcquire("quota", rate));
    if (delay.isZero()) {
      assertThat(granted.incrementAndGet()).as("the granted permits").isLessThanOrEqualTo(quota());
    }
  }

  private int quota() {
    return 1 + requests.get() / 2;
  }
}
