package io.supervised.job.core;

import static java.util.Objects.requireNonNull;

import io.supervised.job.core.Exchange.Notice;
import io.supervised.job.core.Exchange.Report;
import io.supervised.job.core.Reply.Grant;
import io.supervised.job.core.Reply.Work;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Grants the permits of a queue, and ends them by the reports of their workers or with their nodes. */
final class Dispatcher {

  /** The attempts in a row that may vanish with their nodes. */
  static final int MAX_LOSSES = 5;

  private final QueueState state;
  private final Workers workers;
  private final JobTable jobs;
  private final ValuePages pages;
  private final Selection selection;
  private final AttemptHistory history;

  /** The bytes of the inputs in one reply, which also bounds the rows of its permits. */
  private final int replySize;

  Dispatcher(QueueState state, Workers workers, JobTable jobs, ValuePages pages, int replySize) {
    this.state = state;
    this.workers = workers;
    this.jobs = jobs;
    this.pages = pages;
    this.selection = new Selection(state, workers, jobs);
    this.history = new AttemptHistory(state);
    this.replySize = replySize;
  }

  /** Ends the permits of the nodes that have left. No timeout ends one, so a slow handler never runs twice at once. */
  void follow(Set<String> members) {
    for (Worker worker : List.copyOf(workers.all())) {
      if (!members.contains(worker.node)) {
        worker.declared = null;
        workers.applyLimits(worker);
        while (!worker.permits.isEmpty() && !state.rows.isFull()) {
          lose(worker.permits.firstEntry().getValue());
        }
        if (worker.permits.isEmpty()) {
          workers.remove(worker);
        } else {
          state.dueBy(state.now);
        }
      }
    }
  }

  /** Of the suspects, only the one on trial is blamed, so a job that kills its nodes fails alone. */
  private void lose(Permit permit) {
    workers.countStart(permit);
    JobRow job = release(permit, permit.begun != 0);
    if (job == null || permit.begun == 0) {
      return;
    }
    history.add(job, permit.worker.name, Verdicts.vanished(permit.worker.name));
    job.losses += permit.onTrial || !Selection.isSuspect(job) ? 1 : 0;
    job.probation = Math.max(job.probation, Math.max(1, state.now - permit.begun));
    if (job.losses < MAX_LOSSES) {
      jobs.save(job);
    } else {
      note(job, Verdicts.keepsLosingNodes(job.losses, permit.worker.name));
      giveUp(job, permit.worker);
    }
  }

  /** A job that has failed for good keeps that failure. */
  private static void note(JobRow job, Failure failure) {
    if (job.announcement == 0) {
      job.note(failure);
    }
  }

  /** A job whose handler observes failures first waits for a further permit, in its old place. */
  private void giveUp(JobRow job, Worker worker) {
    if (worker.traits.observesFailures() && job.announcement == 0) {
      job.announcement = 1;
      job.losses = 0;
      job.probation = 0;
      jobs.save(job);
    } else {
      jobs.end(job, Status.FAILED);
    }
  }

  /** Ends a permit, and returns its job if the permit counts. A job that waits is back in its old place. */
  private @Nullable JobRow release(Permit permit, boolean started) {
    workers.remove(permit);
    JobRow job = jobs.find(permit.job);
    if (job != null && job.lifetime != 0 && started && permit.counts()) {
      job.lifetime = 0;
      jobs.save(job);
    }
    if (job != null && job.status == Status.WAITING) {
      jobs.enterLane(job);
    }
    return permit.counts() ? job : null;
  }

  /** A report whose notices are taken, as far as the turn has room. */
  record Taken(Worker worker, Report report, int notices) {}

  /** Null if a later report has overtaken this one. */
  @Nullable
  Taken take(String node, Report report) {
    Worker worker = workers.findOrCreate(node, report.name());
    if (report.sequence() <= worker.sequence) {
      return null;
    }
    worker.sequence = report.sequence();
    worker.declared = report.limits();
    worker.traits = report.traits();
    workers.applyLimits(worker);
    state.header.retention = workers.retention();
    for (Permit unheard :
        List.copyOf(worker.permits.tailMap(report.received(), false).values())) {
      var _ = release(unheard, false);
    }
    int taken = 0;
    for (; taken < report.notices().size() && !state.rows.isFull(); taken++) {
      Notice notice = report.notices().get(taken);
      Permit permit = worker.permits.get(notice.fence());
      if (permit != null) {
        apply(permit, notice);
      }
    }
    return new Taken(worker, report, taken);
  }

  private void apply(Permit permit, Notice notice) {
    switch (notice.event()) {
      case BEGUN -> {
        workers.countStart(permit);
        permit.begun = permit.begun == 0 ? state.now : permit.begun;
        workers.save(permit);
      }
      case SURVIVED -> {
        permit.onTrial = false;
        workers.save(permit);
      }
      case RETURNED -> {
        var _ = release(permit, false);
      }
      default -> {
        boolean postponed = notice.event() == Exchange.Event.POSTPONED;
        if (!postponed) {
          workers.countStart(permit);
        }
        JobRow job = release(permit, !postponed || notice.failure() == null);
        if (job != null && pages.isUsable(notice.result())) {
          judge(job, permit.worker, notice);
        }
      }
    }
  }

  private void judge(JobRow job, Worker worker, Notice verdict) {
    job.losses = 0;
    job.probation = 0;
    Failure failure = verdict.failure();
    if (failure != null) {
      note(job, failure);
    }
    switch (verdict.event()) {
      case SUCCEEDED -> {
        worker.succeeded();
        state.activity.ended(state.now, true);
        job.node = worker.name;
        job.result = verdict.result();
        pages.retain(job.result);
        jobs.removeInput(job);
        jobs.end(job, Status.SUCCEEDED);
      }
      case RETRIED -> {
        worker.failed(state.now);
        countFailure(job, worker, failure);
        job.node = worker.name;
        jobs.startAt(job, state.now + verdict.delay());
      }
      case POSTPONED -> {
        job.node = worker.name;
        jobs.startAt(job, state.now + verdict.delay());
      }
      case EXHAUSTED, REJECTED -> {
        if (verdict.event() == Exchange.Event.EXHAUSTED) {
          worker.failed(state.now);
        }
        countFailure(job, worker, failure);
        giveUp(job, worker);
      }
      case OBSERVED -> jobs.end(job, Status.FAILED);
      default -> jobs.save(job);
    }
  }

  private void countFailure(JobRow job, Worker worker, @Nullable Failure failure) {
    state.activity.ended(state.now, false);
    if (job.announcement == 0) {
      job.failedAttempts++;
    } else {
      job.announcement++;
    }
    if (failure != null) {
      history.add(job, worker.name, failure);
    }
  }

  /** Answers a report, with further permits if the turn may add rows. */
  Work answer(Taken taken, boolean mayGrant) {
    Worker worker = taken.worker();
    worker.slots = Math.min(taken.report().running(), worker.permits.size());
    int allowed = selection.slotsFor(worker);
    int wanted = allowed
        + (selection.allowsGrantsAhead(worker) && allowed > 0 ? taken.report().ahead() : 0);
    List<Grant> grants = new ArrayList<>();
    boolean more = taken.notices() < taken.report().notices().size() || !mayGrant;
    for (int size = 0; !more && worker.permits.size() < wanted; ) {
      JobRow job = selection.next(worker, worker.permits.size() >= allowed);
      if (job == null) {
        break;
      }
      grants.add(grant(worker, job));
      size += (job.announcement == 0 ? 500 : 1_500) + grants.getLast().input().bytes().length;
      more = size > replySize;
    }
    int slots = Math.min(allowed, worker.permits.size());
    worker.slots = Math.max(worker.slots, slots);
    worker.uninformed = false;
    workers.save(worker);
    List<Long> revoked = worker.permits.values().stream()
        .filter(permit -> permit.revoked)
        .map(permit -> permit.fence)
        .toList();
    return new Work(taken.notices(), slots, grants, revoked, more);
  }

  private Grant grant(Worker worker, JobRow job) {
    jobs.leaveLane(job);
    selection.served(job);
    Permit permit = new Permit(job.number, state.stamp(), worker, job.key, job.batch);
    permit.metered = selection.period();
    permit.onTrial = Selection.isSuspect(job);
    permit.begun = permit.onTrial ? 0 : permit.fence;
    workers.add(permit);
    state.header.lastGrant = state.now;
    state.activity.granted(state.now, state.now - job.since);
    return new Grant(
        Math.max(Math.max(job.number, job.replaced), job.announcement == 0 ? 0 : job.revived),
        permit.fence,
        job.subject,
        requireNonNull(jobs.inputOf(job)),
        job.idempotencyKey,
        job.announcement == 0 ? job.failedAttempts + 1 : job.announcement,
        permit.metered != 0,
        permit.onTrial ? job.probation : 0,
        job.announcement == 0 ? null : String.valueOf(job.failure));
  }

  /** Whether a report of this worker would bring it a permit or other news. */
  boolean hasNewsFor(Worker worker) {
    return worker.uninformed
        || (worker.permits.size() < selection.slotsFor(worker)
            && selection.next(worker, false) != null);
  }

  Selection selection() {
    return selection;
  }
}
