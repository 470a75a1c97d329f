package io.supervised.job.core;

import io.supervised.job.rows.Rows;
import java.util.Comparator;
import java.util.List;

/** Indexes and counts the failed jobs by the causes of their failures. */
record Causes(Rows rows) {

  /** A cause and its number of jobs. */
  record Count(long cause, long jobs) {}

  void add(JobRow failed) {
    rows.insert(Keys.ofCause(failed), Keys.NO_VALUE);
    count(failed.cause, 1);
  }

  /** A job without a cause is in no index. */
  void remove(JobRow failed) {
    if (failed.cause != 0) {
      rows.delete(Keys.ofCause(failed));
      count(failed.cause, -1);
    }
  }

  void count(long cause, long change) {
    String key = Keys.of(Keys.CAUSE, cause);
    byte[] before = rows.get(key);
    long jobs = change + (before == null ? 0 : Keys.decode(before));
    if (jobs > 0) {
      rows.put(key, Keys.encode(jobs));
    } else {
      rows.delete(key);
    }
  }

  /** The most frequent come first. */
  List<Count> mostFrequent(int limit) {
    return rows.ascending(Keys.CAUSE, Keys.endOf(Keys.CAUSE), QueueState.SLICE).stream()
        .map(row -> new Count(Keys.lastNumberIn(row.key()), Keys.decode(row.value())))
        .sorted(Comparator.comparingLong(Count::jobs).reversed())
        .limit(limit)
        .toList();
  }

  /** The number of the job that has failed last for a cause that has jobs. */
  long latestOf(long cause) {
    String all = Keys.of(Keys.BY_CAUSE, cause);
    return Keys.lastNumberIn(rows.descending(all, Keys.endOf(all), 1).getFirst().key());
  }
}
