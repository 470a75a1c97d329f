package io.supervised.job;

/** What {@link WorkQueue#trySubmit} has done. */
public enum SubmitOutcome {
  /** It has created the job. */
  CREATED,
  /** It has {@linkplain WorkQueue#replacing replaced} a job that had not ended. */
  REPLACED,
  /** It has changed nothing, because a job with that id exists. */
  EXISTS,
  /** It has changed nothing, because the queue has reached its {@link JobQueue#capacity}. */
  FULL
}
