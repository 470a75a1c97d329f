package io.supervised.job;

import io.supervised.Entities;
import io.supervised.EntityQuery;
import io.supervised.NoSuchChildException;
import io.supervised.QueryPage;
import io.supervised.Supervisor;
import io.supervised.job.core.Request;
import io.supervised.job.core.Subject;
import io.supervised.job.owner.QueueRequests;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;

/**
 * Moves the jobs and batches of one queue from the entities of the earlier format to its owner. Each entity deletes itself once the
 * owner has committed it, so any step can be repeated. Thread-safe.
 */
record Migration(Supervisor supervisor, String queue, QueueRequests owner) {

  /** The first format level without nodes that run the earlier format. */
  static final int LEVEL = 9;

  private static final int AT_ONCE = 32;

  /** The unfinished ones come first, and the waiting ones in their order. */
  private static final List<JobStatus> ORDER = List.of(
      JobStatus.RUNNING,
      JobStatus.WAITING,
      JobStatus.SCHEDULED,
      JobStatus.FAILED,
      JobStatus.CANCELLED,
      JobStatus.SUCCEEDED);

  private Entities<JobEntity> jobs() {
    return supervisor.entities(JobEntity.class);
  }

  private Entities<BatchEntity> batches() {
    return supervisor.entities(BatchEntity.class);
  }

  /** Returns the number of jobs that it has found. */
  long adoptAll() {
    JobIndex index = new JobIndex(jobs(), queue);
    long found = 0;
    for (JobStatus status : ORDER) {
      String cursor = null;
      do {
        QueryPage<JobIndex.Listed> page = index.page(status, cursor, EntityQuery.MAX_SIZE);
        adoptJobs(page.rows().stream().map(JobIndex.Listed::id).toList());
        found += page.rows().size();
        cursor = page.next().orElse(null);
        if (status == JobStatus.WAITING && cursor != null) {
          var _ = owner.ask(new Request.AdoptedUpTo(page.rows().getLast().time()));
        }
      } while (cursor != null);
      if (status == JobStatus.SCHEDULED) {
        var _ = owner.ask(new Request.AdoptedUpTo(Long.MAX_VALUE));
      }
    }
    batches()
        .ids()
        .filter(batch -> JobIds.queueOf(batch).equals(queue))
        .forEach(batch -> handOver(batches(), batch, BatchEntity::handOver));
    return found;
  }

  /**
   * Adopts what some requests concern, ahead of its turn. The counts of a batch need all its jobs. An entity that only
   * passes on messages is not called, because it answers once they are delivered, and the requests may be those messages.
   */
  void adopt(List<Subject> subjects) {
    subjects.stream()
        .filter(subject -> subject.isBatch() || subject.isInBatch())
        .map(Subject::id)
        .distinct()
        .forEach(this::adoptBatch);
    adoptJobs(subjects.stream()
        .filter(subject -> !subject.isBatch())
        .map(job -> JobIds.nameOf(queue, job))
        .distinct()
        .toList());
  }

  private void adoptBatch(String id) {
    String name = JobIds.nameOf(queue, Subject.batch(id));
    batches()
        .read(name, BatchEntity.Committed.class)
        .map(batch -> batch.tally().size)
        .ifPresent(size -> {
          adoptJobs(IntStream.range(0, size)
              .mapToObj(index -> JobIds.nameOf(queue, new Subject(id, index)))
              .toList());
          handOver(batches(), name, BatchEntity::handOver);
        });
  }

  private void adoptJobs(List<String> names) {
    Function<String, String> adoption = name -> {
      if (jobs()
          .read(name, JobEntity.Committed.class)
          .map(JobEntity.Committed::status)
          .isPresent()) {
        handOver(jobs(), name, JobEntity::handOver);
      }
      return name;
    };
    var _ = names.size() > 1
        ? names.stream().gather(Gatherers.mapConcurrent(AT_ONCE, adoption)).toList()
        : names.stream().map(adoption).toList();
  }

  private static <T> void handOver(Entities<T> entities, String id, Consumer<T> call) {
    try {
      entities.ifExists(id).ifPresent(call);
    } catch (NoSuchChildException adopted) {
      // Another thread was faster.
    }
  }
}
