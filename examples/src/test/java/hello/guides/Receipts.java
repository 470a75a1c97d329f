package hello.guides;

import io.supervised.job.JobContext;
import io.supervised.job.JobHandler;
import io.supervised.job.JobQueue;
import jakarta.inject.Inject;

@JobQueue(name = "receipts", concurrency = 10, timeout = "1m")
public class Receipts implements JobHandler<Long, Void> {
  public interface Mailer {
    void sendReceipt(String idempotencyKey, long order);
  }

  @Inject
  Mailer mailer;

  @Override
  public Void run(Long order, JobContext job) {
    mailer.sendReceipt(job.idempotencyKey(), order);
    return null;
  }
}
