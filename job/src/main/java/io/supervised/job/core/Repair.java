package io.supervised.job.core;

import static java.util.Objects.requireNonNull;

import io.supervised.job.rows.KeyRange;
import io.supervised.job.rows.Rows;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Makes the rows of a queue agree again after some were lost or have gone back to an older version. It derives the indexes and
 * counts from the jobs. A job whose record or input is in doubt fails, so it neither vanishes silently nor runs a second time.
 */
public final class Repair {

  private final QueueState state;
  private final Rows rows;
  private final Predicate<String> doubtful;

  /** By their numbers. */
  private final Map<Long, BatchRow> batches = new HashMap<>();

  private final Set<Long> permitted = new HashSet<>();

  /** The numbers of failed jobs by their causes. */
  private final Map<Long, Long> causes = new HashMap<>();

  private long failed;

  private Repair(Rows rows, Predicate<String> doubtful, long now) {
    this.state = new QueueState(rows);
    this.rows = rows;
    this.doubtful = doubtful;
    state.now = now;
  }

  /**
   * Reads all rows, and returns how many jobs it has failed.
   *
   * @param doubtful whether the row with a key may be lost or outdated
   */
  public static long run(Rows rows, Predicate<String> doubtful, long now) {
    return new Repair(rows, doubtful, now).run();
  }

  private long run() {
    Header header = state.header;
    Arrays.fill(header.counts, 0);
    Arrays.fill(header.expiredUpTo, null);
    header.promised = 0;
    state.forEach(Keys.BATCH, this::resetBatch);
    checkPermits();
    Stream.of(Keys.ID, Keys.MEMBER).forEach(prefix -> state.forEach(prefix, this::checkId));
    state.forEach(
        Keys.JOB, row -> checkJob(JobRow.decode(Keys.lastNumberIn(row.key()), row.value())));
    state.forEach(
        Keys.CHAIN, row -> checkIndex(row.key(), job -> job.link == 0 ? "" : Keys.inChain(job)));
    state.forEach(Keys.CHAIN, row -> checkLink(requireNonNull(find(Keys.lastNumberIn(row.key())))));
    state.forEach(
        Keys.DEADLINE,
        row -> checkIndex(row.key(), job -> canExpire(job) ? Keys.ofDeadline(job) : ""));
    state.forEach(
        Keys.BY_CAUSE, row -> checkIndex(row.key(), job -> hasCause(job) ? Keys.ofCause(job) : ""));
    state.forEach(Keys.CAUSE, row -> rows.delete(row.key()));
    causes.forEach(new Causes(rows)::count);
    state.forEach(Keys.ATTEMPT, this::checkAttempt);
    state.forEach(Keys.STATUS, row -> checkIndex(row.key(), Keys::ofStatus));
    state.forEach(
        Keys.LANE, row -> checkIndex(row.key(), job -> isInLane(job) ? Keys.inLane(job) : ""));
    state.forEach(
        Keys.INPUT, row -> checkIndex(row.key(), job -> needsInput(job) ? row.key() : ""));
    BatchTable table = new BatchTable(state, new CallbackLists(state, new ValuePages(state)));
    for (BatchRow batch : batches.values()) {
      header.promised += batch.missing();
      table.save(batch);
    }
    rows.put(Keys.HEADER, header.encode());
    return failed;
  }

  private void resetBatch(Rows.Row row) {
    BatchRow batch = BatchRow.decode(row.key().substring(1), row.value());
    batch.arrived = 0;
    batch.succeeded = 0;
    batch.failed = 0;
    batch.cancelled = 0;
    batch.unswept = 0;
    batches.put(batch.number, batch);
  }

  private @Nullable JobRow find(long number) {
    byte[] row = rows.get(Keys.of(Keys.JOB, number));
    return row == null ? null : JobRow.decode(number, row);
  }

  private boolean isDoubtful(String key, long job) {
    return doubtful.test(key) || doubtful.test(Keys.of(Keys.JOB, job));
  }

  /** Drops a permit whose worker is lost. One whose job has no use for it any more is revoked. */
  private void checkPermits() {
    Map<Long, Worker> workers = new HashMap<>();
    state.forEach(Keys.WORKER, row -> {
      Worker worker = Worker.decode(row.key().substring(1), row.value());
      workers.put(worker.number, worker);
    });
    Worker lost = new Worker("", 0, "");
    state.forEach(Keys.PERMIT, row -> {
      long number = Keys.lastNumberIn(row.key());
      Permit permit = Permit.decode(number, row.value(), each -> workers.getOrDefault(each, lost));
      if (permit.worker.equals(lost) || doubtful.test(row.key())) {
        rows.delete(row.key());
        return;
      }
      permitted.add(number);
      JobRow job = find(number);
      if (job == null || job.status != Status.WAITING || isLost(job)) {
        permit.revoked = true;
        rows.put(row.key(), permit.encode());
      }
    });
  }

  /** Gives a job whose record is lost a new one. */
  private void checkId(Rows.Row row) {
    long number = Keys.decode(row.value());
    if (!isDoubtful(row.key(), number) || find(number) != null) {
      return;
    }
    boolean single = row.key().startsWith(Keys.ID);
    BatchRow batch = single ? null : batches.get(Keys.numberAt(row.key(), 1));
    if (!doubtful.test(Keys.of(Keys.JOB, number)) || !(single || batch != null)) {
      rows.delete(row.key()); // it has expired
      return;
    }
    JobRow job = batch == null
        ? new JobRow(number, Subject.job(row.key().substring(1)), 0)
        : new JobRow(
            number, new Subject(batch.id, (int) Keys.lastNumberIn(row.key())), batch.number);
    job.priority = Request.Place.PRIORITIES - 1;
    rows.put(Keys.of(Keys.JOB, number), job.encode()); // no index has it, so it counts as lost
  }

  private static boolean needsInput(JobRow job) {
    return job.status != Status.SUCCEEDED && !job.withdrawn;
  }

  private boolean lacks(String key, JobRow job) {
    return isDoubtful(key, job.number) && rows.get(key) == null;
  }

  private boolean lacksInput(JobRow job) {
    return needsInput(job) && lacks(Keys.of(Keys.INPUT, job.number), job);
  }

  /** An unfinished record that its index contradicts may be an older version of one that has ended. */
  private boolean isLost(JobRow job) {
    return !job.status.isFinal()
        && (lacksInput(job)
            || (doubtful.test(Keys.of(Keys.JOB, job.number))
                && rows.get(Keys.ofStatus(job)) == null));
  }

  private boolean waitsWithoutPermit(JobRow job) {
    return job.status == Status.WAITING && !permitted.contains(job.number);
  }

  private boolean isInLane(JobRow job) {
    return waitsWithoutPermit(job) && !job.behind;
  }

  private boolean canExpire(JobRow job) {
    return waitsWithoutPermit(job) && job.lifetime != 0;
  }

  private static boolean hasCause(JobRow job) {
    return job.status == Status.FAILED && job.cause != 0;
  }

  /** The job before it may have failed. */
  private void checkLink(JobRow job) {
    if (job.behind == (new Chains(state).firstOf(job.key) == job.number)) {
      job.behind = !job.behind;
      rows.put(Keys.of(Keys.JOB, job.number), job.encode());
      if (isInLane(job)) {
        rows.put(Keys.inLane(job), Keys.NO_VALUE);
      } else {
        rows.delete(Keys.inLane(job));
      }
    }
  }

  private void checkAttempt(Rows.Row row) {
    JobRow job = find(Keys.numberAt(row.key(), 1));
    if (job == null || !job.hasHistory) {
      rows.delete(row.key());
    }
  }

  private void checkJob(JobRow job) {
    String id = Keys.ofId(job);
    byte[] known = isDoubtful(id, job.number) ? rows.get(id) : Keys.encode(job.number);
    if (known != null && Keys.decode(known) > job.number) {
      rows.delete(Keys.of(Keys.JOB, job.number)); // it had expired, and its id was used again
      return;
    } else if (known == null || Keys.decode(known) < job.number) {
      rows.put(id, Keys.encode(job.number));
    }
    boolean lost = isLost(job);
    if (lost || lacksInput(job)) {
      fail(job, lost);
    }
    if (lost || lacks(Keys.ofStatus(job), job)) {
      rows.put(Keys.ofStatus(job), Keys.NO_VALUE);
    }
    if (isInLane(job)) {
      restore(Keys.inLane(job), job);
    }
    if (canExpire(job)) {
      restore(Keys.ofDeadline(job), job);
    }
    if (job.link != 0) {
      restore(Keys.inChain(job), job);
    }
    if (hasCause(job)) {
      if (lost || lacks(Keys.ofCause(job), job)) {
        rows.put(Keys.ofCause(job), Keys.NO_VALUE);
      }
      causes.merge(job.cause, 1L, Long::sum);
    }
    count(job);
  }

  /** Adds a row of an index if it may be missing. */
  private void restore(String key, JobRow job) {
    if (doubtful.test(Keys.of(Keys.PERMIT, job.number)) || lacks(key, job)) {
      rows.put(key, Keys.NO_VALUE);
    }
  }

  private void fail(JobRow job, boolean unfinished) {
    job.withdrawn = rows.get(Keys.of(Keys.INPUT, job.number)) == null;
    if (unfinished) {
      rows.delete(Keys.ofStatus(job));
      rows.delete(Keys.inLane(job));
      rows.delete(Keys.ofDeadline(job));
      rows.delete(Keys.inChain(job));
      job.link = 0;
      job.behind = false;
      job.announcement = 0;
      job.status = Status.FAILED;
      job.since = state.now;
      job.note(Verdicts.lost());
      job.callbacks = new CallbackLists(state, new ValuePages(state)).fire(job.callbacks);
      failed++;
    }
    rows.put(Keys.of(Keys.JOB, job.number), job.encode());
  }

  private void count(JobRow job) {
    state.header.counts[job.status.code]++;
    state.header.stamp = Math.max(state.header.stamp, job.number);
    BatchRow batch = batches.get(job.batch);
    if (batch != null && batch.counts(job.subject.index())) {
      batch.arrived++;
      batch.count(job.status, 1);
    }
  }

  /** Deletes a row of an index unless its job has that key. */
  private void checkIndex(String key, Function<JobRow, String> expected) {
    long number = Keys.lastNumberIn(key);
    if (isDoubtful(key, number) || doubtful.test(Keys.of(Keys.PERMIT, number))) {
      JobRow job = find(number);
      if (job == null || !expected.apply(job).equals(key)) {
        rows.delete(key);
      }
    }
  }

  /** Tells an operator which jobs depend on the rows with some keys. */
  public static String describe(KeyRange keys) {
    List<String> parts = new ArrayList<>();
    if (overlaps(keys, Keys.INPUT) || overlaps(keys, Keys.JOB)) {
      String prefix = overlaps(keys, Keys.JOB) ? Keys.JOB : Keys.INPUT;
      boolean alone = !(overlaps(keys, Keys.INPUT) && overlaps(keys, Keys.JOB));
      parts.add("the jobs"
          + (alone && keys.from().startsWith(prefix)
              ? " submitted from " + timeIn(keys.from())
              : "")
          + (alone && keys.to().startsWith(prefix)
              ? " submitted before " + timeIn(keys.to())
              : ""));
    }
    if (overlaps(keys, Keys.BATCH) || overlaps(keys, Keys.CALLBACK)) {
      parts.add("batches and callbacks");
    }
    return parts.isEmpty()
        ? "an index, from which no job is lost"
        : "data of " + String.join(", and of ", parts);
  }

  private static boolean overlaps(KeyRange keys, String prefix) {
    return keys.from().compareTo(Keys.endOf(prefix)) < 0 && prefix.compareTo(keys.to()) < 0;
  }

  private static Instant timeIn(String key) {
    return Instant.EPOCH.plus(Keys.numberAt(key, 1), ChronoUnit.MICROS);
  }
}
