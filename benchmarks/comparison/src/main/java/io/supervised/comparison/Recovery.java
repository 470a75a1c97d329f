package io.supervised.comparison;

import java.util.BitSet;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAccumulator;

/** Changes each of some counters, whose node has died, until that has succeeded once. */
final class Recovery {

  private static final int MOST_UNDER_WAY = 512;
  private static final int PATIENCE_MILLIS = 1_000;
  private static final int PAUSE_MILLIS = 10;

  private final BlockingQueue<Integer> due = new LinkedBlockingQueue<>();
  private final Semaphore room = new Semaphore(MOST_UNDER_WAY);
  private final AtomicInteger silent;
  private final Contender contender;
  private final long begun = System.nanoTime();
  private final LongAccumulator firstAnswer = new LongAccumulator(Math::min, Long.MAX_VALUE);

  private Recovery(Contender contender, BitSet counters) {
    this.contender = contender;
    this.silent = new AtomicInteger(counters.cardinality());
    counters.stream().forEach(due::add);
  }

  /** The milliseconds until the first one has answered and until all have, with a space between them. */
  static String millis(Contender contender, BitSet counters) throws InterruptedException {
    Recovery recovery = new Recovery(contender, counters);
    ScheduledExecutorService pauses = Executors.newSingleThreadScheduledExecutor();
    try {
      recovery.run(pauses);
    } finally {
      pauses.shutdownNow();
    }
    return recovery.firstAnswer.doubleValue() / 1e6 + " "
        + (System.nanoTime() - recovery.begun) / 1e6;
  }

  private void run(ScheduledExecutorService pauses) throws InterruptedException {
    while (silent.get() > 0) {
      Integer counter = due.poll(1, TimeUnit.MILLISECONDS);
      if (counter != null) {
        room.acquire();
        ask(counter, pauses);
      }
    }
  }

  private void ask(int counter, ScheduledExecutorService pauses) {
    var _ = Answers.within(PATIENCE_MILLIS, () -> contender.add(counter, 1))
        .whenComplete((value, failed) -> {
          room.release();
          if (failed == null) {
            firstAnswer.accumulate(System.nanoTime() - begun);
            silent.decrementAndGet();
          } else if (!pauses.isShutdown()) {
            var _ = pauses.schedule(() -> due.add(counter), PAUSE_MILLIS, TimeUnit.MILLISECONDS);
          }
        });
  }
}
