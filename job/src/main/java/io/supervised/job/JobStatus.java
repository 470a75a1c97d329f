package io.supervised.job;

import io.supervised.job.core.Status;
import java.util.Locale;

/** The status of a job. The names are a stored format. */
public enum JobStatus {
  /** It waits for its start time, or for the backoff after an attempt. */
  SCHEDULED,
  /** It is due, and waits for a limit or a node. */
  WAITING,
  /** An attempt has begun. */
  RUNNING,
  /** An attempt has returned. */
  SUCCEEDED,
  /** It has failed for good, unless it is {@linkplain Job#retry retried}. */
  FAILED,
  /** It was cancelled. An attempt may still be ending. */
  CANCELLED;

  /** {@return whether the job has ended} */
  public boolean isFinal() {
    return compareTo(SUCCEEDED) >= 0;
  }

  static JobStatus of(Status status) {
    return valueOf(status.name());
  }

  Status toCore() {
    return Status.valueOf(name());
  }

  String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
