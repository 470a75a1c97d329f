package hello.exports;

import io.supervised.job.Job;
import io.supervised.job.JobInfo;
import io.supervised.job.JobNotActiveException;
import io.supervised.job.JobPriority;
import io.supervised.job.Jobs;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionStage;

@ApplicationScoped
public class Exports {

  @Inject
  Jobs jobs;

  /** Can be repeated with the same id after any failure. */
  public void submit(long customer, UUID id, int year, JobPriority priority) {
    jobs.of(ExportJob.class)
        .forKey(Long.toString(customer))
        .withPriority(priority)
        .submit(jobId(customer, id), new ExportJob.Request(customer, year));
  }

  /** Returns the status, the progress and the last failure, or nothing for an unknown id. */
  public Optional<JobInfo> info(long customer, UUID id) {
    return job(customer, id).info();
  }

  /** Fails with a JobFailure if the job has failed or was cancelled. */
  public CompletionStage<String> folder(long customer, UUID id, Duration patience) {
    return job(customer, id).result(patience);
  }

  /** Returns false for an unknown id. */
  public boolean cancel(long customer, UUID id) {
    try {
      job(customer, id).cancel();
      return true;
    } catch (JobNotActiveException unknown) {
      return false;
    }
  }

  private Job<String> job(long customer, UUID id) {
    return jobs.of(ExportJob.class).job(jobId(customer, id));
  }

  private static String jobId(long customer, UUID id) {
    return customer + "-" + id;
  }
}
