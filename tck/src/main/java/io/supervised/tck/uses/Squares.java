package io.supervised.tck.uses;

import io.supervised.job.JobContext;
import io.supervised.job.JobFailure;
import io.supervised.job.JobHandler;
import io.supervised.job.JobQueue;

/**
 * A job queue that survives node failures, and runs four jobs at a time in the whole cluster. Each
 * job has one result, although another node repeats a job that a failover has interrupted.
 *
 * <pre>{@code
 * Job<Integer> job = jobs.of(Squares.class).submit("seven", 7);
 * }</pre>
 */
@JobQueue(concurrency = 4)
public class Squares implements JobHandler<Integer, Integer> {

  @Override
  public Integer run(Integer number, JobContext job) {
    try {
      return Math.multiplyExact(number, number);
    } catch (ArithmeticException overflow) {
      // any other exception would be retried
      throw new JobFailure("The square of " + number + " is too large");
    }
  }
}
