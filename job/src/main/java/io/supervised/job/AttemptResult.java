package io.supervised.job;

/** How an attempt has ended, as the metrics count it. */
enum AttemptResult {
  SUCCEEDED,
  /** It has used up an attempt, and another follows. */
  RETRIED,
  FAILED,
  /** Its node has stopped, so the job waits in its old place. */
  STOPPED,
  /** The handler has postponed the job, or the node cannot read the input, so that the job waits for another release. */
  POSTPONED,
  /** The job was cancelled. */
  ABANDONED
}
