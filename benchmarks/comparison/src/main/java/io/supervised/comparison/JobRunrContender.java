package io.supervised.comparison;

import io.supervised.comparison.row.QueuedJobs;
import java.time.Duration;
import org.jobrunr.configuration.JobRunr;
import org.jobrunr.jobs.lambdas.JobRequest;
import org.jobrunr.jobs.lambdas.JobRequestHandler;
import org.jobrunr.scheduling.JobRequestScheduler;
import org.jobrunr.server.BackgroundJobServerConfiguration;
import org.jobrunr.storage.sql.postgres.PostgresStorageProvider;

/** The work of {@link SupervisedJobs} as job requests of the free edition of JobRunr. */
final class JobRunrContender extends PooledContender {

  private static final Duration SHORTEST_POLLING_INTERVAL = Duration.ofSeconds(5);

  private final Duration pollingInterval;
  private final JobRequestScheduler scheduler;

  public record Request(long input) implements JobRequest {
    @Override
    public Class<Logged> getJobRequestHandler() {
      return Logged.class;
    }
  }

  public static final class Logged implements JobRequestHandler<Request> {
    @Override
    public void run(Request request) {
      JobLog.run(request.input());
    }
  }

  JobRunrContender(boolean tuned) {
    pollingInterval =
        tuned ? SHORTEST_POLLING_INTERVAL : BackgroundJobServerConfiguration.DEFAULT_POLL_INTERVAL;
    scheduler = JobRunr.configure()
        .useStorageProvider(
            new PostgresStorageProvider(Workload.ofThisNode().pool(QueuedJobs.PEER_CONNECTIONS)))
        .useBackgroundJobServer(
            BackgroundJobServerConfiguration.usingStandardBackgroundJobServerConfiguration()
                .andWorkerCount(QueuedJobs.WORKERS)
                .andPollInterval(pollingInterval))
        .initialize()
        .getJobRequestScheduler();
  }

  @Override
  public void submit(long input) {
    var _ = scheduler.enqueue(new Request(input));
  }

  @Override
  public Duration pollingInterval() {
    return pollingInterval;
  }
}
