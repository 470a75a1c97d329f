package hello.exports;

import io.supervised.job.JobContext;
import io.supervised.job.JobFailure;
import io.supervised.job.JobHandler;
import io.supervised.job.JobQueue;
import jakarta.inject.Inject;

@JobQueue(name = "exports", concurrency = 4, perKey = 2, capacity = 10_000, timeout = "30m")
public class ExportJob implements JobHandler<ExportJob.Request, String> {

  public record Request(long customer, int year) {}

  @Inject
  Archive archive;

  /** Returns the folder that has the pages. */
  @Override
  public String run(Request request, JobContext job) throws InterruptedException {
    int pages = archive.countPages(request);
    if (pages == 0) {
      throw new JobFailure("There are no orders in " + request.year()); // is not retried
    }
    String folder = job.idempotencyKey() + "-" + job.fence(); // differs for each attempt
    for (int page = 1; page <= pages; page++) {
      if (!job.isActive()) {
        throw new InterruptedException("The attempt has ended");
      }
      archive.writePage(request, page, folder);
      job.progress(100 * page / pages);
    }
    return folder;
  }
}
