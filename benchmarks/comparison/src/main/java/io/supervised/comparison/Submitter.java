package io.supervised.comparison;

import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Submits empty jobs, each by itself, on threads of its own. */
final class Submitter {

  private final Contender contender;
  private final Executor threads = Executors.newFixedThreadPool(Integer.getInteger("submitters"));
  private final AtomicLong confirmed = new AtomicLong();
  private long requested;
  private volatile @Nullable RuntimeException failure;

  Submitter(Contender contender) {
    this.contender = contender;
  }

  /** Raises the number of submissions since the start of the node without waiting, and returns how many are confirmed. */
  long submitUpTo(long total) {
    if (failure != null) {
      throw new IllegalStateException("a submission has failed", failure);
    }
    for (; requested < total; requested++) {
      threads.execute(this::submit);
    }
    return confirmed.get();
  }

  private void submit() {
    try {
      contender.submit(JobLog.EMPTY);
      confirmed.incrementAndGet();
    } catch (RuntimeException failed) {
      failure = failed;
    }
  }
}
