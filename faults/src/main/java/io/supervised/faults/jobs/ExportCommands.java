package io.supervised.faults.jobs;

import io.supervised.NotExecutedException;
import io.supervised.OutcomeUnknownException;
import io.supervised.Supervisor;
import io.supervised.faults.app.AppCommands;
import io.supervised.job.Batch;
import io.supervised.job.BatchProgress;
import io.supervised.job.JobStatus;
import io.supervised.job.Jobs;
import io.supervised.job.WorkQueue;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Executes the commands of {@link BacklogMeasurement} on a node. */
@Singleton
class ExportCommands implements AppCommands {

  /** Each waits for its commit, so three nodes can submit 10,000 jobs per second at 38 ms for each. */
  static final int CLIENTS = 128;

  private static final Duration PATIENCE = Duration.ofMinutes(5);
  private static final Duration AFTER_FAILURE = Duration.ofMillis(200);

  private final Executor clients = Executors.newFixedThreadPool(CLIENTS);
  private final LongAdder confirmed = new LongAdder();
  private final LongAdder failures = new LongAdder();
  private long requested;
  private volatile @Nullable RuntimeException fatal;

  @Inject
  Jobs jobs;

  @Inject
  Export handler;

  @Inject
  Supervisor supervisor;

  @Override
  public String execute(List<String> words) {
    return String.valueOf(
        switch (words.get(0)) {
          case "submit-up-to" -> submitUpTo(Long.parseLong(words.get(1)));
          case "starts" -> handler.starts();
          case "gap" -> handler.takeEndOfLongestGap();
          case "count" -> repeated(() -> queue().count(JobStatus.valueOf(words.get(1))));
          case "pause" -> perform(queue()::pause);
          case "resume" -> perform(queue()::resume);
          case "batch" -> runBatch(Integer.parseInt(words.get(1)));
          case "cancel" -> cancelBatch(Integer.parseInt(words.get(1)));
          case "owner" ->
            supervisor.whereIs("supervised-queue/" + Export.QUEUE).orElseThrow().name();
          case "failures" -> failures.sum();
          default -> throw new IllegalArgumentException("Unknown command " + words);
        });
  }

  private WorkQueue<Boolean, Boolean> queue() {
    return jobs.of(Export.class);
  }

  /** Raises the number of submissions since the start of the node without waiting, and returns how many are confirmed. */
  private long submitUpTo(long total) {
    if (fatal != null) {
      throw new IllegalStateException("A submission has failed: " + fatal, fatal);
    }
    for (; requested < total; requested++) {
      clients.execute(this::submit);
    }
    return confirmed.sum();
  }

  private void submit() {
    String id = UUID.randomUUID().toString();
    try {
      var _ = repeated(() -> queue().submit(id, true));
      confirmed.increment();
    } catch (RuntimeException failed) {
      fatal = failed;
    }
  }

  /** Returns the nanoseconds from the call of {@code submit} to the end, and how many jobs have succeeded. */
  private String runBatch(int size) {
    long begun = System.nanoTime();
    int succeeded = endOf(submitBatch(size)).succeeded();
    return (System.nanoTime() - begun) + " " + succeeded;
  }

  /** Returns the nanoseconds from the call of {@code cancel} to the end, and how many jobs it has cancelled. */
  private String cancelBatch(int size) {
    var _ = perform(queue()::pause); // or most jobs would end during the submission
    Batch<Boolean, Boolean> batch = submitBatch(size);
    var _ = perform(queue()::resume);
    long begun = System.nanoTime();
    var _ = perform(batch::cancel);
    int cancelled = endOf(batch).cancelled();
    return (System.nanoTime() - begun) + " " + cancelled;
  }

  private Batch<Boolean, Boolean> submitBatch(int size) {
    Batch<Boolean, Boolean> batch = queue().batch(UUID.randomUUID().toString());
    return repeated(() -> batch.submit(Collections.nCopies(size, false)));
  }

  private static BatchProgress endOf(Batch<?, ?> batch) {
    return batch.whenDone(PATIENCE).toCompletableFuture().join();
  }

  private String perform(Runnable command) {
    return repeated(() -> {
      command.run();
      return "done";
    });
  }

  private <V> V repeated(Supplier<V> request) {
    long begun = System.nanoTime();
    while (true) {
      try {
        return request.get();
      } catch (NotExecutedException | OutcomeUnknownException failed) {
        if (System.nanoTime() - begun > PATIENCE.toNanos()) {
          throw failed;
        }
        System.err.println(failed);
        failures.increment();
        LockSupport.parkNanos(AFTER_FAILURE.toNanos());
      }
    }
  }
}
