package io.supervised.spi;

import io.supervised.QueryPage;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A catalog of job queues, whose jobs operators can also change in bulk. Its methods may block, and throw
 * {@link IllegalArgumentException} for an unknown queue, and otherwise as a call does. Thread-safe.
 *
 * <p>Only Supervised implements this interface, and a release can add methods to it.
 */
public interface JobCatalog extends WorkCatalog {

  /**
   * A limit of a queue.
   *
   * @param name as in the configuration, such as "per-node"
   * @param value the one in effect, as {@link #changeLimits} accepts it; empty if that is unknown, because no node takes jobs
   * @param changed whether an operator has set it
   */
  record Limit(String name, String value, boolean changed) {}

  /**
   * The failed jobs that have failed in the same way.
   *
   * @param cause identifies them
   * @param jobs their number
   * @param latest when the last one has failed
   * @param failure that of the last one
   */
  record Cause(String cause, long jobs, Instant latest, String failure) {}

  /**
   * What a queue has done in half a minute.
   *
   * @param at the beginning of that time
   * @param succeeded the number of such attempts
   * @param failed the number of such attempts
   * @param waitMillis the longest time for which a job that was started had waited
   */
  record Interval(Instant at, long succeeded, long failed, long waitMillis) {}

  /**
   * What an operator sees of one queue, apart from its counts.
   *
   * @param limits all that an operator can change
   * @param causes the most frequent, at most 50
   * @param activity the last hour, or the time since the queue has moved to its node, without gaps and with the oldest first
   */
  record Details(List<Limit> limits, List<Cause> causes, List<Interval> activity) {}

  /**
   * {@return the details of a queue}
   *
   * @param queue its name
   */
  Details details(String queue);

  /**
   * Some jobs of a queue.
   *
   * @param queue its name
   * @param status as {@link Group#counts} has it
   * @param cause as in {@link Cause#cause}; empty for all jobs with that status
   */
  record Selection(String queue, String status, Optional<String> cause) {}

  /**
   * What an action has done to one page of jobs.
   *
   * @param changed the number of those that have offered it
   * @param skipped the number of the others
   * @param next the cursor of the next page; empty after the last
   */
  record Change(int changed, int skipped, Optional<String> next) {}

  /**
   * Lists jobs.
   *
   * @param jobs which ones
   * @param cursor from the previous page; null for the first
   * @param limit 1 to 1,000
   * @return one page
   */
  QueryPage<Item> items(Selection jobs, @Nullable String cursor, int limit);

  /**
   * Performs an action on up to 1,000 jobs, beginning with the oldest.
   *
   * @param jobs which ones
   * @param action one that jobs with their status can offer
   * @param cursor from the previous call; null for the first
   * @return what it has done
   */
  Change performOnJobs(Selection jobs, String action, @Nullable String cursor);

  /**
   * Overrides limits of a queue, until a further call resets them. That lasts through failovers, restarts and deployments.
   *
   * @param queue its name
   * @param limits by their {@linkplain Limit#name names}, as the configuration has them, or "reset"
   * @throws IllegalArgumentException if a value is invalid; nothing has changed then
   */
  void changeLimits(String queue, Map<String, String> limits);
}
