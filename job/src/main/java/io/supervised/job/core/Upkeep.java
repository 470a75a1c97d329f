package io.supervised.job.core;

import static java.util.Objects.requireNonNullElse;

import io.supervised.job.rows.Rows;
import java.util.Iterator;
import java.util.List;

/** Does what time makes due, a slice in each turn: starts and deadlines of jobs, sweeps of batches, callbacks and expiry. */
record Upkeep(
    QueueState state,
    JobTable jobs,
    BatchTable batches,
    Commands commands,
    CallbackLists callbacks) {

  void runIfDue(Surroundings outside) {
    if (state.due <= state.now) {
      state.due = Header.NEVER;
      releaseScheduledJobs();
      cancelLateJobs();
      continueSweeps();
      callbacks.send(outside::send);
      batches.expireDue();
      Status.FINAL.forEach(this::expire);
      new CommandIds(state).forgetOld();
    }
  }

  /** A job keeps its start time as its place, so the order holds even after an outage. */
  private void releaseScheduledJobs() {
    String scheduled = Keys.ofStatus(Status.SCHEDULED);
    state.overdueFrom = Header.NEVER;
    state.handleDue(
        scheduled,
        Keys.endOf(scheduled),
        Keys::timeOfStatus,
        row -> {
          JobRow job = jobs.get(Keys.lastNumberIn(row.key()));
          jobs.move(job, Status.WAITING, job.since);
        },
        time -> {
          state.overdueFrom = time <= state.now ? time + 1 : Header.NEVER;
          state.dueBy(time);
        });
  }

  private void cancelLateJobs() {
    state.handleDue(
        Keys.DEADLINE,
        Keys.endOf(Keys.DEADLINE),
        key -> Keys.numberAt(key, 1),
        row -> {
          JobRow job = jobs.get(Keys.lastNumberIn(row.key()));
          job.note(Verdicts.late(job.lifetime));
          jobs.end(job, Status.CANCELLED);
        },
        state::dueBy);
  }

  private void continueSweeps() {
    String end = Keys.endOf(Keys.SWEEP);
    for (Rows.Row row : state.rows.ascending(Keys.SWEEP, end, QueueState.SLICE)) {
      if (!state.rows.isBusy()) {
        BatchSweep sweep = BatchSweep.decode(row);
        if (sweep.cancelledAt() == 0) {
          delete(sweep);
        } else {
          cancel(sweep);
        }
      }
    }
    if (state.rows.first(Keys.SWEEP, end) != null) {
      state.dueBy(state.now);
    }
  }

  private void cancel(BatchSweep sweep) {
    BatchSweep rest = sweep;
    for (;
        !state.rows.isBusy() && rest.next() < sweep.next() + 5 * QueueState.SLICE;
        rest = rest.continuingAt(rest.next() + 1)) {
      if (!commands.cancelMember(rest)) {
        sweep.end(state);
        return;
      }
    }
    rest.save(state);
  }

  /** A job that its batch has not counted may still run, and then expires by itself. */
  private void delete(BatchSweep sweep) {
    List<Rows.Row> members = state.rows.ascending(
        Keys.of(Keys.MEMBER, sweep.batch(), sweep.next()),
        Keys.of(Keys.MEMBER, sweep.batch() + 1),
        QueueState.SLICE);
    int next = sweep.next();
    for (Iterator<Rows.Row> rest = members.iterator(); rest.hasNext() && !state.rows.isBusy(); ) {
      JobRow job = jobs.get(Keys.decode(rest.next().value()));
      if (job.status.isFinal()) {
        jobs.remove(job);
      }
      next = job.subject.index() + 1;
    }
    if (members.isEmpty()) {
      sweep.end(state);
    } else {
      sweep.continuingAt(next).save(state);
    }
  }

  private void expire(Status status) {
    String all = Keys.ofStatus(status);
    state.handleDue(
        requireNonNullElse(state.header.expiredUpTo[status.code], all),
        Keys.endOf(all),
        key -> jobs.expiryOf(status, Keys.timeOfStatus(key)),
        row -> {
          JobRow job = jobs.get(Keys.lastNumberIn(row.key()));
          if (batches.of(job) == null) {
            jobs.remove(job);
          }
          state.header.expiredUpTo[status.code] = Rows.after(row.key());
        },
        state::expiresBy);
  }
}
