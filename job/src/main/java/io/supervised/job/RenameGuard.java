package io.supervised.job;

import io.supervised.AcceptUnsafe;
import io.supervised.Removed;
import io.supervised.SerializationException;
import io.supervised.Supervisor;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.jspecify.annotations.Nullable;

/**
 * Refuses the first job of a queue while another queue has jobs for such a handler, and no worker. A handler that is renamed without
 * keeping the name of its queue leaves its accepted jobs behind in that way. Thread-safe.
 */
final class RenameGuard {

  private static final List<JobStatus> UNFINISHED =
      List.of(JobStatus.WAITING, JobStatus.SCHEDULED, JobStatus.RUNNING);

  private final Supervisor supervisor;
  private final QueueDefinition queue;
  private final JobValues values;
  private final Collection<String> deployed;
  private volatile boolean passed;

  /** {@code deployed} has the queues whose handlers this node has. */
  RenameGuard(
      Supervisor supervisor, QueueDefinition queue, JobValues values, Collection<String> deployed) {
    this.supervisor = supervisor;
    this.queue = queue;
    this.values = values;
    this.deployed = deployed;
  }

  /** Blocks until it has passed once. It reads on a thread of its own, which is outside the caller's unit of work and transaction. */
  @AcceptUnsafe({"SUPV08603", "SUPV08734"}) // that thread changes nothing
  void check() {
    if (passed) {
      return;
    }
    FutureTask<Optional<String>> search = new FutureTask<>(this::findPredecessor);
    Thread.ofVirtual().name("supervised-job-names").start(search);
    try {
      Optional<String> predecessor = search.get();
      if (predecessor.isPresent()) {
        throw Messages.renamedQueue(queue.name(), predecessor.get(), queue.handler());
      }
      passed = true;
    } catch (InterruptedException stop) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException unavailable) {
      passed = true; // an outage must not delay each submission
    }
  }

  private Optional<String> findPredecessor() {
    if (grantsOf(queue.name()).lastGrant().isAfter(Instant.EPOCH)) {
      return Optional.empty();
    }
    Removed removed = queue.handler().getAnnotation(Removed.class);
    return QueueCondition.queues(supervisor).stream()
        .filter(other -> !deployed.contains(other))
        .filter(other -> removed == null || !List.of(removed.beans()).contains(other))
        .filter(other -> !grantsOf(other).hasTakerAmong(supervisor.nodes()))
        .filter(this::hasFittingJob)
        .findFirst();
  }

  private Grants grantsOf(String name) {
    return supervisor
        .entities(QueueEntity.class)
        .read(name, QueueEntity.Committed.class)
        .map(QueueEntity.Committed::grants)
        .orElseGet(Grants::new);
  }

  private boolean hasFittingJob(String other) {
    JobIndex index = new JobIndex(supervisor.entities(JobEntity.class), other);
    return UNFINISHED.stream()
        .flatMap(status -> index.with(status).page(JobIndex.Listed.class, null, 1).rows().stream())
        .flatMap(job -> index.jobs().ifExists(job.id()).stream())
        .anyMatch(job -> fits(job.input()));
  }

  private boolean fits(byte @Nullable [] input) {
    try {
      var _ = values.decodeInput(input);
      return true;
    } catch (SerializationException ofOtherHandler) {
      return false;
    }
  }
}
