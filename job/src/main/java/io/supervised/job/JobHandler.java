package io.supervised.job;

import io.supervised.spi.Handler;
import org.jspecify.annotations.Nullable;

/**
 * Runs the jobs of the queue that its {@link JobQueue} declares.
 *
 * @param <I> the input of a job, which must be a supported value
 * @param <R> its result, likewise, and thus no stage or future; {@link Void} if there is none
 */
@Handler
public interface JobHandler<I extends @Nullable Object, R extends @Nullable Object> {

  /**
   * Makes one attempt, with the user and trace of the submission, in a request of its own. A job runs at least once, and in
   * one attempt at a time if this method ends when it is interrupted. The interceptors of the bean apply.
   *
   * <p>A failed attempt is repeated on another node if one has room. An attempt also fails if this method returns with an
   * open transaction, which is rolled back, or if its own transaction is marked for rollback. If the result cannot be
   * stored, the job fails without a further attempt, and what the handler has committed remains.
   *
   * <p>The children that this method calls run on their own threads, also on this node, and share neither its request nor
   * its transaction. An interrupt therefore ends only the wait for such a call. The MDC entries of this method end with the
   * attempt, but its other thread-local variables remain on a thread that later jobs use.
   *
   * @param input a new copy
   * @param job describes the attempt
   * @return the result; may be null
   * @throws JobFailure to fail the job without a further attempt
   * @throws Exception to use up this attempt, unless the node stops. It rolls back the transaction of this method, even if it
   *     is checked, unless {@code dontRollbackOn} names it.
   */
  R run(I input, JobContext job) throws Exception;

  /**
   * Learns of a job that has failed for good, at least once and on any node, also if the job has kept losing its nodes. It runs as
   * a further attempt does, within the limits of the queue, and the job is {@code FAILED} once it has returned. A cancellation or a
   * replacement of the job until then ends its calls. By default, it is not called.
   *
   * <p>The job is {@code SCHEDULED} between two calls, and keeps its own failure. Its history has only the last call. It
   * fails without a further call once five in a row have lost their nodes. The method is not called for a job that has
   * expired, or whose input is lost. The idempotency key is new after a {@link Job#retry}.
   *
   * @param input a new copy
   * @param failure as in {@link JobInfo#failure}
   * @param job numbers the calls of this method, and has an idempotency key of its own
   * @throws JobFailure to end the job without a further call
   * @throws Exception to be called again after the backoff of the queue, however often that takes. It rolls back as in {@link #run}.
   */
  default void onFailure(I input, String failure, JobContext job) throws Exception {}
}
