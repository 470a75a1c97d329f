package io.supervised.job;

import io.supervised.SupervisedException;
import io.supervised.Supervisor;
import io.supervised.job.core.Answer;
import io.supervised.job.owner.Micros;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/** Asks the workers of one queue for the progress of their attempts, and a node that does not answer only once. Not thread-safe. */
final class ProgressReader {

  private static final Duration DEADLINE = Duration.ofSeconds(1);

  private final Supervisor supervisor;
  private final String queue;
  private final Set<String> silent = new HashSet<>();

  ProgressReader(Supervisor supervisor, String queue) {
    this.supervisor = supervisor;
    this.queue = queue;
  }

  JobInfo infoOf(Answer.JobView job) {
    return new JobInfo(
        JobStatus.of(job.status()),
        Micros.toInstant(job.since()),
        job.failedAttempts(),
        Optional.ofNullable(job.node()),
        percentOf(job),
        Optional.ofNullable(job.failure()));
  }

  @SuppressWarnings("NullAway") // it does not see that the result of a call may be null
  OptionalInt percentOf(Answer.JobView job) {
    String node = job.node();
    if (node == null || silent.contains(node) || supervisor.isInUnitOfWork()) {
      return OptionalInt.empty(); // a unit may call only entities
    }
    try {
      Integer percent = JobWorker.on(supervisor, node)
          .within(DEADLINE)
          .call(worker -> worker.progress(queue, job.fence()));
      return percent == null ? OptionalInt.empty() : OptionalInt.of(percent);
    } catch (SupervisedException unanswered) {
      silent.add(node);
      return OptionalInt.empty();
    }
  }
}
