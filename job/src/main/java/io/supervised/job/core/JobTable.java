package io.supervised.job.core;

import static java.util.Objects.requireNonNull;

import io.supervised.job.rows.Rows;
import java.time.Duration;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The rows of jobs, and their changes of status. It keeps the indexes, the counts and the batches in step: a job is in its lane
 * exactly while it waits without a permit, and behind no other job of its chain.
 */
final class JobTable {

  /** In addition to the retention. */
  static final long FAILURE_RETENTION = Duration.ofDays(30).toMillis() * 1_000;

  private final QueueState state;
  private final Rows rows;
  private final BatchTable batches;
  private final Workers workers;
  private final CallbackLists callbacks;
  private final ValuePages pages;
  private final Chains chains;
  private final Causes causes;
  private final AttemptHistory history;

  JobTable(
      QueueState state,
      BatchTable batches,
      Workers workers,
      CallbackLists callbacks,
      ValuePages pages) {
    this.state = state;
    this.rows = state.rows;
    this.batches = batches;
    this.workers = workers;
    this.callbacks = callbacks;
    this.pages = pages;
    this.chains = new Chains(state);
    this.causes = new Causes(rows);
    this.history = new AttemptHistory(state);
  }

  /** Null if it is removed. */
  @Nullable
  JobRow find(long number) {
    byte[] row = rows.get(Keys.of(Keys.JOB, number));
    return row == null ? null : JobRow.decode(number, row);
  }

  /** The job that an index names. */
  JobRow get(long number) {
    return requireNonNull(find(number));
  }

  /** Null if it does not exist or has expired. */
  @Nullable
  JobRow find(Subject subject) {
    JobRow job = stored(subject);
    return job == null || (job.batch == 0 && hasExpired(job)) ? null : job;
  }

  /** As {@link #find}, but it creates a job that the cancellation of its batch has not reached yet. */
  @Nullable
  JobRow findOrWithdraw(Subject subject) {
    JobRow job = find(subject);
    BatchRow batch = job == null && subject.isInBatch() ? batches.find(subject.id()) : null;
    return batch != null
            && subject.index() < batch.size
            && BatchSweep.of(state, batch.number) != null
        ? withdraw(requireNonNull(prepare(subject)))
        : job;
  }

  /** Adds a prepared job as cancelled. */
  JobRow withdraw(JobRow job) {
    job.withdrawn = true;
    add(job, Status.CANCELLED, state.now);
    return job;
  }

  private @Nullable JobRow stored(Subject subject) {
    BatchRow batch = subject.isInBatch() ? batches.find(subject.id()) : null;
    byte[] number = subject.isInBatch() && batch == null
        ? null
        : rows.get(Keys.ofId(subject, batch == null ? 0 : batch.number));
    return number == null ? null : get(Keys.decode(number));
  }

  long expiryOf(Status status, long since) {
    return since + state.retention + (status == Status.FAILED ? FAILURE_RETENTION : 0);
  }

  private boolean hasExpired(JobRow job) {
    return job.status.isFinal() && expiryOf(job.status, job.since) <= state.now;
  }

  /** Null if the job exists. Otherwise a new one, which exists once it is {@linkplain #add added}. */
  @Nullable
  JobRow prepare(Subject subject) {
    JobRow old = stored(subject);
    if (old != null && (old.batch != 0 || !hasExpired(old))) {
      return null;
    } else if (old != null) {
      remove(old);
    }
    long batch = subject.isInBatch() ? batches.findOrCreate(subject.id()).number : 0;
    return new JobRow(state.stamp(), subject, batch);
  }

  void add(JobRow job, Status status, long since) {
    job.status = status;
    job.since = since;
    rows.insert(Keys.ofId(job), Keys.encode(job.number));
    index(job, null);
    rows.insert(Keys.of(Keys.JOB, job.number), job.encode());
  }

  /** Saves a job whose status, time, priority and key are unchanged. */
  void save(JobRow job) {
    rows.put(Keys.of(Keys.JOB, job.number), job.encode());
  }

  /** Saves a job with another status. The attempt of a job that ends is revoked. */
  void move(JobRow job, Status status, long since) {
    Status before = job.status;
    unindex(job);
    job.status = status;
    job.since = since;
    index(job, before);
    save(job);
    Permit permit = workers.permitOf(job.number);
    if (permit != null && !permit.revoked && status.isFinal()) {
      workers.revoke(permit);
    }
  }

  /**
   * Puts a new job in the place of another, whose callbacks it takes over. It has the same number, so it does not start before a
   * running attempt of the other has ended.
   *
   * @param filling gives it its place and input
   */
  void replace(JobRow old, Consumer<JobRow> filling) {
    clear(old);
    Permit permit = workers.permitOf(old.number);
    if (permit != null) {
      permit.superseded = true;
      workers.save(permit);
    }
    JobRow job = new JobRow(old.number, old.subject, old.batch);
    job.replaced = state.stamp();
    job.callbacks = old.callbacks;
    filling.accept(job);
    job.status = job.start > state.now ? Status.SCHEDULED : Status.WAITING;
    job.since = job.start > state.now ? job.start : job.replaced;
    index(job, null);
    save(job);
  }

  /** Lets a job wait at the end of its lane, from a time on. */
  void startAt(JobRow job, long time) {
    if (time > state.now) {
      move(job, Status.SCHEDULED, time);
    } else {
      move(job, Status.WAITING, state.stamp());
    }
  }

  void end(JobRow job, Status status) {
    move(job, status, state.now);
  }

  private void index(JobRow job, @Nullable Status before) {
    String key = Keys.ofStatus(job);
    rows.insert(key, Keys.NO_VALUE);
    state.header.counts[job.status.code]++;
    if (job.status == Status.SCHEDULED) {
      state.dueBy(job.since);
    } else if (job.status.isFinal()) {
      job.announcement = 0;
      leaveChain(job);
      if (job.status == Status.FAILED) {
        job.cause = job.cause == 0 ? Failure.of(String.valueOf(job.failure)).cause() : job.cause;
        causes.add(job);
      }
      job.callbacks = callbacks.fire(job.callbacks);
      state.watches.ended(job.subject);
      state.expiresBy(expiryOf(job.status, job.since));
      String passed = state.header.expiredUpTo[job.status.code];
      if (passed != null && key.compareTo(passed) < 0) {
        state.header.expiredUpTo[job.status.code] = key;
      }
    } else {
      chains.join(job);
      if (workers.permitOf(job.number) == null) {
        enterLane(job);
      }
    }
    batches.count(job, before);
  }

  private void unindex(JobRow job) {
    rows.delete(Keys.ofStatus(job));
    state.header.counts[job.status.code]--;
    if (job.status == Status.WAITING && workers.permitOf(job.number) == null) {
      leaveLane(job);
    } else if (job.status == Status.FAILED) {
      causes.remove(job);
    }
  }

  private void leaveChain(JobRow job) {
    long first = chains.leave(job);
    if (first != 0) {
      JobRow next = get(first);
      next.behind = false;
      save(next);
      if (next.status == Status.WAITING && workers.permitOf(first) == null) {
        rows.insert(Keys.inLane(next), Keys.NO_VALUE);
      }
    }
  }

  /** For a job that begins to wait without a permit. */
  void enterLane(JobRow job) {
    if (!job.behind) {
      rows.insert(Keys.inLane(job), Keys.NO_VALUE);
    }
    if (job.lifetime != 0) {
      rows.insert(Keys.ofDeadline(job), Keys.NO_VALUE);
      state.dueBy(job.since + job.lifetime);
    }
  }

  void leaveLane(JobRow job) {
    if (!job.behind) {
      rows.delete(Keys.inLane(job));
    }
    if (job.lifetime != 0) {
      rows.delete(Keys.ofDeadline(job));
    }
  }

  /** Null if the job has none. */
  @Nullable
  Value inputOf(JobRow job) {
    byte[] row = rows.get(Keys.of(Keys.INPUT, job.number));
    return row == null ? null : Value.decode(row);
  }

  /** The job must have none. */
  void addInput(JobRow job, Value usable) {
    pages.retain(usable);
    rows.insert(Keys.of(Keys.INPUT, job.number), usable.encode());
  }

  void removeInput(JobRow job) {
    Value input = inputOf(job);
    if (input != null) {
      pages.release(input);
      rows.delete(Keys.of(Keys.INPUT, job.number));
    }
  }

  /** Deletes a job that has ended. */
  void remove(JobRow job) {
    clear(job);
    rows.delete(Keys.ofId(job));
    rows.delete(Keys.of(Keys.JOB, job.number));
  }

  /** Deletes all of a job but its own row and that of its id. */
  private void clear(JobRow job) {
    unindex(job);
    leaveChain(job);
    removeInput(job);
    pages.release(job.result);
    history.remove(job);
  }
}
