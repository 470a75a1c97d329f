package io.supervised.faults.jobs;

import io.supervised.NotExecutedException;
import io.supervised.OutcomeUnknownException;
import io.supervised.faults.app.AppCommands;
import io.supervised.job.Job;
import io.supervised.job.JobPriority;
import io.supervised.job.JobStatus;
import io.supervised.job.Jobs;
import io.supervised.job.WorkQueue;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.StringJoiner;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;

/** Executes the commands of {@link BacklogMeasurement} on a node. */
@Singleton
class ExportCommands implements AppCommands {

  static final int CLIENTS = 8;

  private static final Duration PATIENCE = Duration.ofMinutes(2);

  private final ExecutorService clients = Executors.newFixedThreadPool(CLIENTS);
  private final LongAdder failures = new LongAdder();

  @Inject
  Jobs jobs;

  @Override
  public String execute(List<String> words) {
    return switch (words.get(0)) {
      case "submit" -> submitAll(Integer.parseInt(words.get(1)), Duration.parse(words.get(2)));
      case "time" -> timeSubmissions(Integer.parseInt(words.get(1)), Duration.parse(words.get(2)));
      case "urgent" -> Long.toString(timeUrgentJob().toNanos());
      case "count" -> Long.toString(queue().count(JobStatus.valueOf(words.get(1))));
      case "failures" -> failures.toString();
      default -> throw new IllegalArgumentException("Unknown command " + words);
    };
  }

  private WorkQueue<Duration, Instant> queue() {
    return jobs.of(Export.class);
  }

  private String submitAll(int count, Duration work) {
    IntStream.range(0, count)
        .mapToObj(number -> CompletableFuture.supplyAsync(() -> submit(queue(), work), clients))
        .toList()
        .forEach(CompletableFuture::join);
    return "done";
  }

  /** Returns the nanoseconds of each. A job without work ends before the next submission, so that an empty queue stays empty. */
  private String timeSubmissions(int count, Duration work) {
    StringJoiner times = new StringJoiner(" ");
    for (int sample = 0; sample < count; sample++) {
      long begun = System.nanoTime();
      Job<Instant> job = submit(queue(), work);
      times.add(Long.toString(System.nanoTime() - begun));
      if (work.isZero()) {
        var _ = startOf(job);
      }
    }
    return times.toString();
  }

  private Duration timeUrgentJob() {
    Instant begun = Instant.now();
    return Duration.between(
        begun, startOf(submit(queue().withPriority(JobPriority.URGENT), Duration.ZERO)));
  }

  private static Instant startOf(Job<Instant> job) {
    return job.result(PATIENCE).toCompletableFuture().join();
  }

  /** Repeats a submission that has failed. */
  private Job<Instant> submit(WorkQueue<Duration, Instant> queue, Duration work) {
    String id = UUID.randomUUID().toString();
    if (!trySubmit(queue, id, work)) {
      Awaitility.await("the submission of " + id)
          .pollInSameThread()
          .dontCatchUncaughtExceptions()
          .atMost(PATIENCE)
          .until(() -> trySubmit(queue, id, work));
    }
    return queue.job(id);
  }

  private boolean trySubmit(WorkQueue<Duration, Instant> queue, String id, Duration work) {
    try {
      queue.submit(id, work);
      return true;
    } catch (NotExecutedException | OutcomeUnknownException failed) {
      System.err.println(failed);
      failures.increment();
      return false;
    }
  }
}
