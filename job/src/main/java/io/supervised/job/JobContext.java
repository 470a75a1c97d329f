package io.supervised.job;

import java.time.Duration;

/**
 * One attempt of a job, as its {@link JobHandler} sees it. Thread-safe.
 *
 * <p>Only Supervised implements this interface, and a release can add methods to it. Tests can use a {@link TestAttempt}.
 */
public interface JobContext {

  /** {@return the id of the job} That of a job in a batch is the id of the batch, {@code #} and its index. */
  String id();

  /** {@return a UUID as text, which is the same in each attempt, and differs between all jobs} Pass it to other services. */
  String idempotencyKey();

  /** {@return the number of this attempt, from 1} It stays the same after a stop or a failover. */
  int attempt();

  /** {@return whether the job fails for good if this attempt fails} */
  boolean isLastAttempt();

  /**
   * Leaves the handler with an unchecked exception, and runs the job again after a delay. This holds no thread and uses up no
   * attempt. The open transaction and each later one roll back, and a result is discarded, even if the handler catches that
   * exception. The job then goes behind those that have arrived meanwhile.
   *
   * <p>With {@link JobQueue#keepOrder}, it keeps its place instead. The start of this attempt counts towards the {@link
   * JobQueue#rate}.
   *
   * @param delay capped at 100 years; if it is zero or negative, this method returns and the handler continues
   */
  void postpone(Duration delay);

  /** {@return a number that is greater than that of every earlier attempt} A resource can reject a paused node by it. */
  long fence();

  /**
   * {@return false once the job is cancelled, the time limit has passed, the node stops, or the handler has postponed the job} The handler should then end. Its
   * result is discarded and its transactions roll back, as after an interrupt.
   */
  boolean isActive();

  /**
   * Sets the progress that {@link Job#info} shows. It is not stored, and costs no more than an assignment.
   *
   * @param percent 0 to 100
   * @throws IllegalArgumentException if it is out of range
   */
  void progress(int percent);
}
