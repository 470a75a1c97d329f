package io.supervised.job;

/**
 * The numbers of jobs in a batch.
 *
 * @param total all jobs
 * @param succeeded those that have a result
 * @param failed those that have failed for good
 * @param cancelled those that were cancelled
 */
public record BatchProgress(int total, int succeeded, int failed, int cancelled) {

  /** {@return whether all jobs have ended} */
  public boolean isDone() {
    return succeeded + failed + cancelled == total;
  }
}
