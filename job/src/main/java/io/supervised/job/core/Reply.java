package io.supervised.job.core;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The committed outcome of an {@link Exchange}. A busy queue takes only the first requests and notices. Wire format.
 *
 * @param epoch differs once the queue has forgotten what the node watches
 * @param ended the watched subjects that have ended or are gone
 * @param work null if the queue has not taken a report
 */
public record Reply(
    long epoch,
    List<Answer> answers,
    List<Subject> ended,
    @Nullable Work work) {

  /**
   * The answer to a report.
   *
   * @param notices how many the queue has taken
   * @param slots how many attempts the worker may run at once, until its next report
   * @param revoked the fences of its permits whose jobs were cancelled
   * @param more whether it should report again although it has no news
   */
  public record Work(
      int notices, int slots, List<Grant> grants, List<Long> revoked, boolean more) {}

  /**
   * A permit with all that its attempt needs.
   *
   * @param job the stamp of its submission; with a failure, that of any later retry
   * @param idempotencyKey null unless the job has one of the earlier format
   * @param announced whether the worker must report when the handler begins
   * @param probation 0, or for how long the job must be the only one on its node that is suspected of killing nodes
   * @param failure null, or the one for which the job has failed for good. The permit is then for telling the handler so, and the
   *     attempt counts these calls.
   */
  public record Grant(
      long job,
      long fence,
      Subject subject,
      Value input,
      @Nullable String idempotencyKey,
      int attempt,
      boolean announced,
      long probation,
      @Nullable String failure) {}
}
