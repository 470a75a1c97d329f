package io.supervised.faults.combination.feature;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.ChildContext;
import io.supervised.DeliveryPolicy;
import io.supervised.Entities;
import io.supervised.IdempotencyKey;
import io.supervised.Keep;
import io.supervised.OutcomeUnknownException;
import io.supervised.ReadOnly;
import io.supervised.Receive;
import io.supervised.Run;
import io.supervised.SupervisedEntity;
import io.supervised.TimeLimit;
import io.supervised.faults.combination.run.Audit;
import io.supervised.faults.combination.run.Client;
import io.supervised.faults.combination.run.Feature;
import io.supervised.faults.combination.run.Timing;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/**
 * Reminders and messages compete for one slot on each node. Each has a single attempt, which neither the wait, an
 * outage nor a stop may use up. A work loop follows the started chores with its checkpoints.
 */
public final class Jobs implements Feature {
  private static final List<String> IDS = List.of("a", "b", "c", "d", "e", "f");

  /** A chore that is passed on to another job, or that ends here if {@code next} is empty. */
  public record Chore(String next) {}

  @ApplicationScoped
  public static class Provider {
    private final AtomicInteger running = new AtomicInteger();

    /** Returns the number of requests of this node that it was serving. */
    public int serve() {
      int concurrent = running.incrementAndGet();
      LockSupport.parkNanos(Duration.ofMillis(2).toNanos());
      running.decrementAndGet();
      return concurrent;
    }
  }

  @SupervisedEntity(passivateAfter = "1s")
  @DeliveryPolicy(maxConcurrent = 1, maxAttempts = 1, backoff = "20ms", maxBackoff = "500ms")
  public static class Job {
    @Inject
    ChildContext self;

    @Inject
    Entities<Job> jobs;

    @Inject
    Provider provider;

    @Keep
    int open;

    @Keep
    int mostConcurrent;

    public int start(@IdempotencyKey String key, String next) {
      open++;
      self.remind(key, Duration.ZERO, new Chore(next));
      return mostConcurrent;
    }

    @Receive
    @TimeLimit("1h")
    public void on(Chore chore) {
      mostConcurrent = Math.max(mostConcurrent, provider.serve());
      if (!self.isActive()) {
        throw new IllegalStateException("it leaves the chore to its successor");
      }
      if (chore.next().isEmpty()) {
        open--;
      } else {
        self.sendReliably(jobs.child(chore.next()), new Chore(""));
      }
    }

    @ReadOnly
    public int open() {
      return open;
    }
  }

  @SupervisedEntity(passivateAfter = "1s")
  public static class Follower {
    @Inject
    ChildContext self;

    @Keep
    volatile int announced;

    @Keep
    volatile int followed;

    @Run(graceful = true)
    void follow() {
      while (self.isActive()) {
        if (followed < announced) {
          followed = announced;
          checkpoint();
        }
        LockSupport.parkNanos(Duration.ofMillis(20).toNanos());
      }
    }

    private void checkpoint() {
      try {
        self.checkpoint();
      } catch (OutcomeUnknownException unsaved) {
        followed = 0; // it follows again
      }
    }

    public synchronized int announce() {
      announced = announced + 1;
      return followed;
    }

    @ReadOnly
    public boolean hasFollowed() {
      return followed == announced;
    }
  }

  @Override
  public List<Class<?>> beans() {
    return List.of(Job.class, Provider.class, Follower.class);
  }

  @Override
  public void operate(Client client) {
    String id = client.pick(IDS);
    String next = client.pick(IDS);
    int concurrent = client.ask(
        "starts job/" + id, bank -> bank.entities(Job.class).get(id).start(client.key(), next));
    assertThat(concurrent).as("the concurrent requests of job/" + id).isLessThanOrEqualTo(1);
    client.ask(
        "announces it", bank -> bank.entities(Follower.class).get(IDS.get(0)).announce());
  }

  @Override
  public void audit(Audit audit) {
    Entities<Job> jobs = audit.bank().entities(Job.class);
    Timing.patiently("the end of each chore")
        .until(() -> IDS.stream().mapToInt(id -> jobs.get(id).open()).sum() == 0);
    Timing.patiently("the follower")
        .until(() -> audit.bank().entities(Follower.class).get(IDS.get(0)).hasFollowed());
  }
}
