package io.supervised.engine.child.work;

import io.supervised.Child;
import io.supervised.ChildContext;
import io.supervised.Concurrent;
import io.supervised.DeliveryPolicy;
import io.supervised.Keep;
import io.supervised.ReadOnly;
import io.supervised.Receive;
import io.supervised.Run;
import io.supervised.Undeliverable;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/** The beans of {@link WorkEndTableTest}. Each does the work of its {@link Cell}, beside two further timers. */
@DeliveryPolicy(maxAttempts = 1, backoff = "10ms", maxBackoff = "100ms")
public abstract class Worker {

  /** The message of a reminder or a sender. */
  public record Job() {}

  private ChildContext self;
  private Cell cell;

  @Keep
  private int prepared;

  /** The runs whose changes were kept. */
  @Keep
  private int kept;

  Worker init(ChildContext self, Cell cell) {
    this.self = self;
    this.cell = cell;
    cell.overlapped |= cell.running && self.name().equals(cell.name());
    return this;
  }

  void destroy() {
    if (self.token().equals(cell.first) && self.name().equals(cell.name())) {
      cell.destroyed.add(self.stopReason().orElse(null));
    }
  }

  void work() throws InterruptedException {
    kept++;
    cell.work(self);
  }

  void loop() throws InterruptedException {
    cell.go.await();
    work();
    while (self.isActive()) {
      LockSupport.parkNanos(20_000_000); // it has no further work
    }
  }

  public int prepare() {
    return ++prepared;
  }

  @ReadOnly
  public int prepared() {
    return prepared;
  }

  @ReadOnly
  public int kept() {
    return kept;
  }

  public void scheduleTask() {
    self.schedule(Duration.ZERO, () -> {
      try {
        work();
      } catch (InterruptedException stop) {
        Thread.currentThread().interrupt();
      }
    });
  }

  public void remind() {
    self.remind("job", Duration.ZERO, new Job());
  }

  public void sendTo(Child<?> receiver) {
    self.sendReliably(receiver, new Job());
  }

  @Receive
  public void on(Job job) throws InterruptedException {
    work();
  }

  @Undeliverable
  public void givenUp(Job job, Throwable cause) {
    cell.undeliverable.incrementAndGet();
  }

  @Concurrent
  @ReadOnly
  public void crash() {
    throw new IllegalStateException("a sibling's failure");
  }

  /** Its tick falls due during the work, and is dropped if it counts as missed. */
  void waitingTick() {
    if (self.name().equals(cell.name())) {
      cell.waitingTicks.incrementAndGet();
    }
  }

  /** Its period spans the end of the work. */
  void slow() {
    if (self.name().equals(cell.name())) {
      cell.slowRuns.incrementAndGet();
    }
  }

  /** Has no work of its own. */
  public static class Plain extends Worker {}

  /** Its work has a fixed delay. */
  public static class Periodic extends Worker {}

  /** Its work has a cron schedule. */
  public static class Ticking extends Worker {}

  /** Its work is a loop. */
  public static class Looping extends Worker {
    @Run
    void run() throws InterruptedException {
      loop();
    }
  }

  /** Its work is a loop with a grace period. */
  public static class GracefullyLooping extends Worker {
    @Run(graceful = true)
    void run() throws InterruptedException {
      loop();
    }
  }
}
