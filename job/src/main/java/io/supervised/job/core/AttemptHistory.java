package io.supervised.job.core;

import static java.util.Objects.requireNonNull;

import io.supervised.job.rows.Rows;
import java.util.ArrayList;
import java.util.List;

/** The last failed attempts of each job. Of attempts in a row with the same trace, only the latest stores it. */
record AttemptHistory(QueueState state) {

  static final int LENGTH = 10;

  private record Entry(Answer.Attempt attempt, boolean hasTraceOfNext) {

    byte[] encode() {
      return new Fields.Writer()
          .number(attempt.ended())
          .text(attempt.node())
          .text(attempt.failure())
          .text(hasTraceOfNext ? null : attempt.trace())
          .flag(hasTraceOfNext)
          .toBytes();
    }

    static Entry decode(byte[] row) {
      Fields.Reader in = new Fields.Reader(row);
      return new Entry(
          new Answer.Attempt(in.number(), requireNonNull(in.text()), in.text(), in.text()),
          in.flag());
    }
  }

  private List<Rows.Row> rowsOf(JobRow job) {
    return job.hasHistory
        ? state.rows.ascending(
            Keys.of(Keys.ATTEMPT, job.number), Keys.of(Keys.ATTEMPT, job.number + 1), LENGTH)
        : List.of();
  }

  /** Of the calls that announce a failure, only the last remains, so that they displace no attempt. The caller saves the job. */
  void add(JobRow job, String node, Failure failure) {
    List<Rows.Row> earlier = rowsOf(job);
    if (job.announcement > 2 && !earlier.isEmpty()) {
      state.rows.delete(earlier.getLast().key());
    } else if (earlier.size() == LENGTH) {
      state.rows.delete(earlier.getFirst().key());
    }
    if (job.announcement == 0 && !earlier.isEmpty() && failure.trace() != null) {
      Answer.Attempt last = Entry.decode(earlier.getLast().value()).attempt();
      if (failure.trace().equals(last.trace())) {
        state.rows.put(earlier.getLast().key(), new Entry(last, true).encode());
      }
    }
    job.hasHistory = true;
    state.rows.insert(
        Keys.of(Keys.ATTEMPT, job.number, state.stamp()),
        new Entry(new Answer.Attempt(state.now, node, failure.text(), failure.trace()), false)
            .encode());
  }

  /** The oldest comes first, and the one that has succeeded last. */
  List<Answer.Attempt> of(JobRow job) {
    List<Answer.Attempt> attempts = new ArrayList<>();
    String trace = null;
    for (Rows.Row row : rowsOf(job).reversed()) {
      Entry entry = Entry.decode(row.value());
      Answer.Attempt stored = entry.attempt();
      trace = entry.hasTraceOfNext() ? trace : stored.trace();
      attempts.addFirst(new Answer.Attempt(stored.ended(), stored.node(), stored.failure(), trace));
    }
    if (job.status == Status.SUCCEEDED && job.node != null) {
      attempts.add(new Answer.Attempt(job.since, job.node, null, null));
    }
    return attempts;
  }

  void remove(JobRow job) {
    rowsOf(job).forEach(row -> state.rows.delete(row.key()));
  }
}
