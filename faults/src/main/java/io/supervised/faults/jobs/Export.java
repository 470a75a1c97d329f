package io.supervised.faults.jobs;

import io.supervised.job.JobContext;
import io.supervised.job.JobHandler;
import io.supervised.job.JobQueue;

/** Does no work, and records the starts of single jobs on this node. Its input tells whether a job is one of those. */
@JobQueue(name = Export.QUEUE)
public class Export implements JobHandler<Boolean, Boolean> {

  static final String QUEUE = "export";

  private long starts;
  private long lastStart;
  private long longestGap;
  private long endOfLongestGap;

  @Override
  public Boolean run(Boolean single, JobContext job) {
    if (single) {
      started(System.currentTimeMillis());
    }
    return single;
  }

  private synchronized void started(long now) {
    starts++;
    if (now - lastStart > longestGap) {
      longestGap = now - lastStart;
      endOfLongestGap = now;
    }
    lastStart = now;
  }

  synchronized long starts() {
    return starts;
  }

  /** The start that has ended the longest time without one since the last question, in milliseconds of the epoch. */
  synchronized long takeEndOfLongestGap() {
    longestGap = 0;
    return endOfLongestGap;
  }
}
