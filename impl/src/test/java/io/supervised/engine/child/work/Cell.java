package io.supervised.engine.child.work;

import io.supervised.ChildContext;
import io.supervised.StopReason;
import io.supervised.Token;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** One child of {@link WorkEndTableTest}: the work that it does, and what its instances have observed. Thread-safe. */
final class Cell {

  /** The kinds of background work. */
  enum Kind {
    LOOP(Worker.Looping.class),
    GRACEFUL_LOOP(Worker.GracefullyLooping.class),
    EVERY(Worker.Periodic.class),
    CRON(Worker.Ticking.class),
    TASK(Worker.Plain.class),
    REMINDER(Worker.Plain.class),
    MESSAGE(Worker.Plain.class);

    final Class<? extends Worker> bean;

    Kind(Class<? extends Worker> bean) {
      this.bean = bean;
    }

    boolean isLoop() {
      return this == LOOP || this == GRACEFUL_LOOP;
    }

    boolean isDelivery() {
      return this == REMINDER || this == MESSAGE;
    }
  }

  /** How the first run of the work ends. Later runs return at once. */
  enum Conduct {
    THROWS,
    OBEYS_INTERRUPT,
    /** It reports the interrupt as an unchecked exception, as many libraries do. */
    WRAPS_INTERRUPT,
    /** It restores the interrupt status, and returns. */
    SWALLOWS_INTERRUPT,
    IGNORES_INTERRUPT,
    FINISHES_WHEN_INACTIVE,
    THROWS_WHEN_INACTIVE
  }

  final Kind kind;
  final Conduct conduct;

  /** Lets a loop begin its work. */
  final CountDownLatch go = new CountDownLatch(1);

  /** Ends the runs that are still blocked. */
  final CountDownLatch release = new CountDownLatch(1);

  final AtomicInteger runs = new AtomicInteger();
  final AtomicInteger undeliverable = new AtomicInteger();
  final AtomicInteger crashes = new AtomicInteger();
  final AtomicInteger waitingTicks = new AtomicInteger();
  final AtomicInteger slowRuns = new AtomicInteger();

  /** The reason of each {@code @PreDestroy} of the instance that had the first run. */
  final List<StopReason> destroyed = new CopyOnWriteArrayList<>();

  volatile Token first;
  volatile boolean running;
  volatile boolean interrupted;

  /** Whether a later instance was created during the first run. */
  volatile boolean overlapped;

  Cell(Kind kind, Conduct conduct) {
    this.kind = kind;
    this.conduct = conduct;
  }

  String name() {
    return (kind + "-" + conduct).toLowerCase(Locale.ROOT);
  }

  void work(ChildContext self) throws InterruptedException {
    if (runs.incrementAndGet() > 1) {
      return;
    }
    first = self.token();
    running = true;
    try {
      firstRun(self);
    } catch (InterruptedException stop) {
      interrupted = true;
      if (conduct == Conduct.OBEYS_INTERRUPT) {
        throw stop;
      }
      Thread.currentThread().interrupt();
      if (conduct != Conduct.SWALLOWS_INTERRUPT) {
        throw new IllegalStateException(stop);
      }
    } finally {
      running = false;
    }
  }

  private void firstRun(ChildContext self) throws InterruptedException {
    switch (conduct) {
      case THROWS -> {
        release.await();
        throw new IllegalStateException("its own failure");
      }
      case OBEYS_INTERRUPT, WRAPS_INTERRUPT, SWALLOWS_INTERRUPT -> release.await();
      case IGNORES_INTERRUPT -> ignoreInterrupts();
      case FINISHES_WHEN_INACTIVE -> awaitInactive(self);
      case THROWS_WHEN_INACTIVE -> {
        awaitInactive(self);
        throw new IllegalStateException("it is not finished");
      }
    }
  }

  private void ignoreInterrupts() {
    while (release.getCount() > 0) {
      try {
        release.await();
      } catch (InterruptedException ignored) {
        interrupted = true;
      }
    }
  }

  private void awaitInactive(ChildContext self) throws InterruptedException {
    while (self.isActive() && !release.await(5, TimeUnit.MILLISECONDS)) {
      // It checks again.
    }
  }
}
