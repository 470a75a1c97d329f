package io.supervised.comparison;

import java.util.BitSet;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/** Asks some counters ten times a second each, and notes for how long one gave no answer. */
final class Watch {

  private static final long PERIOD_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
  private static final long AGAIN_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
  private static final long LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(1);
  private static final int PATIENCE_MILLIS = 5_000;

  private final Contender contender;
  private final AtomicLong longest = new AtomicLong();
  private final AtomicLong failed = new AtomicLong();

  Watch(Contender contender, BitSet counters) {
    this.contender = contender;
    List<Watched> all = counters.stream().mapToObj(Watched::new).toList();
    Thread thread = new Thread(() -> ask(all), "watch");
    thread.setDaemon(true);
    thread.start();
  }

  private void ask(List<Watched> counters) {
    while (!Thread.currentThread().isInterrupted()) {
      long now = System.nanoTime();
      counters.stream().filter(counter -> counter.isDue(now)).forEach(counter -> counter.ask(now));
      LockSupport.parkNanos(LOOK_NANOS);
    }
  }

  /** The longest downtime since the previous query, in milliseconds, and the number of failed requests. */
  String seen() {
    return longest.getAndSet(0) / 1e6 + " " + failed.getAndSet(0);
  }

  /** One of them. Only the thread that asks begins a question, and only its answer ends it. */
  private final class Watched {

    private final int counter;
    private volatile boolean waiting;
    private volatile long due = System.nanoTime();

    /** When the first question was asked that has no answer yet; 0 if all have one. */
    private volatile long silentSince;

    Watched(int counter) {
      this.counter = counter;
    }

    boolean isDue(long now) {
      return !waiting && now - due >= 0;
    }

    void ask(long now) {
      waiting = true;
      long since = silentSince == 0 ? now : silentSince;
      var _ = Answers.within(PATIENCE_MILLIS, () -> contender.add(counter, 0))
          .whenComplete((value, failure) -> note(since, failure != null));
    }

    private void note(long since, boolean failure) {
      long now = System.nanoTime();
      longest.accumulateAndGet(now - since, Math::max);
      if (failure) {
        failed.incrementAndGet();
      }
      silentSince = failure ? since : 0;
      due = now + (failure ? AGAIN_NANOS : PERIOD_NANOS);
      waiting = false;
    }
  }
}
