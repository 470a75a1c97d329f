package io.supervised.job.owner;

import io.supervised.job.core.Exchange.Report;
import io.supervised.job.core.Reply;
import org.jspecify.annotations.Nullable;

/** The worker of a node, as a {@link QueueLink} sees it. Only {@link #start} may start a thread, and no method blocks. */
public interface Reporter {

  /** Whether an exchange is due for its sake. */
  boolean hasNews();

  /** Whether it could start a job that is submitted now. */
  boolean hasRoom();

  /** Begins a report whose notices take about so many bytes. */
  Report report(long sequence, int size);

  /** Ends that report. The work is null if the queue may not have taken it. */
  void answered(Reply.@Nullable Work work);

  /** Ends that report, because the queue does not exist yet. Its creation leads to a nudge. */
  void queueIsAbsent();

  boolean isActive();

  /** Runs the exchanges as its background work. False if it stops. */
  boolean start(Runnable exchanges);
}
