package io.supervised.faults.combination.feature;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.faults.combination.run.Client;
import io.supervised.faults.combination.run.Feature;
import io.supervised.lock.FencedLocks;
import io.supervised.lock.Hold;
import java.time.Duration;
import java.util.List;
import java.util.NavigableSet;
import java.util.concurrent.ConcurrentSkipListSet;

/** Each client gets the lock in the end, with a fence of its own that exceeds all earlier ones. */
public final class Locks implements Feature {
  private final NavigableSet<Long> fences = new ConcurrentSkipListSet<>(List.of(0L));

  @Override
  public List<Class<?>> beans() {
    return List.of(FencedLocks.class);
  }

  @Override
  public List<String> children() {
    return List.of("fencedLock-vault");
  }

  @Override
  public void operate(Client client) {
    long earlier = fences.last();
    long fence = client.ask("locks the vault", bank -> {
      try (Hold hold =
          bank.bean(FencedLocks.class).tryLock("vault", Duration.ofHours(1)).orElseThrow()) {
        return hold.fence();
      }
    });
    assertThat(fence).as("the fence of " + client.key()).isGreaterThan(earlier);
    assertThat(fences.add(fence)).as("the fence of " + client.key() + " is new").isTrue();
  }
}
