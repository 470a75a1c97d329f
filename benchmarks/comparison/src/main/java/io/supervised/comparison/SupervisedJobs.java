package io.supervised.comparison;

import io.supervised.Supervisor;
import io.supervised.comparison.row.QueuedJobs;
import io.supervised.job.JobContext;
import io.supervised.job.JobHandler;
import io.supervised.job.JobQueue;
import io.supervised.job.Jobs;
import io.supervised.job.WorkQueue;
import jakarta.enterprise.inject.se.SeContainer;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** One job queue with the default settings. */
final class SupervisedJobs extends PooledContender {

  private final SeContainer container =
      SupervisedContender.container(Logged.class, Jobs.class, SupervisedContender.Database.class);
  private final WorkQueue<Long, ?> queue = container.select(Jobs.class).get().of(Logged.class);

  @JobQueue(perNode = QueuedJobs.WORKERS)
  public static class Logged implements JobHandler<Long, @Nullable Void> {
    @Override
    public @Nullable Void run(Long input, JobContext job) {
      JobLog.run(input);
      return null;
    }
  }

  @Override
  public void join(int node, int size) throws Exception {
    Supervisor supervisor = container.select(Supervisor.class).get();
    Waiting.until(
        "a cluster of " + size, () -> supervisor.nodes().size() == size && supervisor.hasQuorum());
  }

  @Override
  public void submit(long input) {
    var _ = queue.submit(UUID.randomUUID().toString(), input);
  }
}
