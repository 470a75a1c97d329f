package io.supervised.job;

import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * An attempt for the test of a handler, which needs no cluster. Thread-safe.
 *
 * <pre>{@code
 * TestAttempt job = new TestAttempt("invoice-7");
 * handler.run(invoice, job);
 * assertEquals(OptionalInt.of(100), job.percent());
 * }</pre>
 */
public final class TestAttempt implements JobContext {

  private final String id;
  private final int attempt;
  private final boolean last;
  private volatile boolean ended;
  private volatile @Nullable Integer percent;
  private volatile @Nullable Duration postponement;

  /**
   * Creates a first attempt, which is not the last.
   *
   * @param id that of the job. Attempts with one id have the same idempotency key.
   */
  public TestAttempt(String id) {
    this(id, 1, false);
  }

  /**
   * Creates any attempt.
   *
   * @param id that of the job
   * @param attempt its number, from 1, which is also its fence
   * @param last whether no attempt would follow
   */
  public TestAttempt(String id, int attempt, boolean last) {
    this.id = JobIds.checked(id);
    this.attempt = attempt;
    this.last = last;
  }

  /** Lets {@link #isActive} return false, as after a cancellation. It interrupts no thread. */
  public void end() {
    ended = true;
  }

  /** {@return the progress that the handler has set last} */
  public OptionalInt percent() {
    Integer reached = percent;
    return reached == null ? OptionalInt.empty() : OptionalInt.of(reached);
  }

  /** {@return the delay for which the handler has {@linkplain #postpone postponed} the job} */
  public Optional<Duration> postponement() {
    return Optional.ofNullable(postponement);
  }

  @Override
  public String id() {
    return id;
  }

  @Override
  public String idempotencyKey() {
    return Protocol.Placement.digestOf(id);
  }

  @Override
  public int attempt() {
    return attempt;
  }

  @Override
  public boolean isLastAttempt() {
    return last;
  }

  @Override
  public void postpone(Duration delay) {
    Postponement.begin(delay, checked -> postponement = checked);
  }

  @Override
  public long fence() {
    return attempt;
  }

  @Override
  public boolean isActive() {
    return !ended && postponement == null;
  }

  @Override
  public void progress(int reached) {
    percent = Attempt.checkedProgress(reached);
  }
}
