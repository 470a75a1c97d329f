package io.supervised.job.core;

import io.supervised.job.core.Answer.Done;
import io.supervised.job.core.Answer.Plain;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/** Remembers the requests that must not take effect twice, with their outcomes. */
record CommandIds(QueueState state) {

  private static final long RETENTION = Duration.ofDays(1).toMillis() * 1_000;

  /** The stored form of an outcome is its index. That of {@link Done} is a row without a value. */
  private static final List<Answer> OUTCOMES = List.of(Plain.CREATED, Plain.EXISTS, Plain.REPLACED);

  /** Runs a request unless one with its id has run, because a second cancellation could end a job that was retried meanwhile. */
  Answer once(String id, Supplier<Answer> request) {
    byte[] known = state.rows.get(Keys.COMMAND + id);
    if (known != null) {
      return known.length == 0 ? Done.ALONE : OUTCOMES.get((int) Keys.decode(known));
    }
    Answer answer = request.get();
    int outcome = OUTCOMES.indexOf(answer);
    if (answer instanceof Done || outcome >= 0) {
      state.rows.insert(Keys.COMMAND + id, outcome < 0 ? Keys.NO_VALUE : Keys.encode(outcome));
      state.rows.insert(Keys.of(Keys.COMMAND_TIME, state.now) + id, Keys.NO_VALUE);
      state.expiresBy(state.now + RETENTION);
    }
    return answer;
  }

  void forgetOld() {
    state.handleDue(
        Keys.COMMAND_TIME,
        Keys.endOf(Keys.COMMAND_TIME),
        key -> Keys.numberAt(key, 1) + RETENTION,
        row -> {
          state.rows.delete(row.key());
          state.rows.delete(Keys.COMMAND + row.key().substring(1 + Keys.DIGITS));
        },
        state::expiresBy);
  }
}
