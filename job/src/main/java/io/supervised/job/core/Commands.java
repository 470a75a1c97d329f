package io.supervised.job.core;

import static java.util.Objects.requireNonNull;

import io.supervised.job.core.Answer.Done;
import io.supervised.job.core.Answer.Plain;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** Carries out the requests that change existing jobs and batches, or the queue as a whole. */
final class Commands {

  private final QueueState state;
  private final JobTable jobs;
  private final BatchTable batches;
  private final Workers workers;
  private final CallbackLists callbacks;
  private final ValuePages pages;
  private final CommandIds ids;

  Commands(
      QueueState state,
      JobTable jobs,
      BatchTable batches,
      Workers workers,
      CallbackLists callbacks,
      ValuePages pages) {
    this.state = state;
    this.jobs = jobs;
    this.batches = batches;
    this.workers = workers;
    this.callbacks = callbacks;
    this.pages = pages;
    this.ids = new CommandIds(state);
  }

  Answer perform(Request.Command command) {
    Subject subject = command.subject();
    return ids.once(
        command.id(),
        () -> subject.isBatch()
            ? cancelBatch(subject)
            : switch (command.action()) {
              case CANCEL -> onJob(subject, this::cancel);
              case RETRY -> onJob(subject, this::retry);
              case WITHDRAW -> withdraw(subject);
              case DELETE -> onJob(subject, this::delete);
            });
  }

  private Answer onJob(Subject subject, Function<JobRow, Answer> action) {
    JobRow job = jobs.findOrWithdraw(subject);
    return job == null ? Plain.UNKNOWN : action.apply(job);
  }

  private Answer cancel(JobRow job) {
    if (!job.status.isFinal()) {
      jobs.end(job, Status.CANCELLED);
    }
    return recalling(Stream.ofNullable(workers.permitOf(job.number)));
  }

  private static Done recalling(Stream<Permit> permits) {
    return new Done(permits.map(permit -> permit.worker.name).distinct().toList());
  }

  private Answer retry(JobRow job) {
    if (!job.status.isFinal() && BatchSweep.cancels(state, job)) {
      jobs.end(job, Status.CANCELLED);
    }
    if (job.isRetryable()) {
      job.failedAttempts = 0;
      job.failure = null;
      job.losses = 0;
      job.probation = 0;
      job.revived = state.stamp();
      jobs.startAt(job, job.start);
    }
    return Done.ALONE;
  }

  /** The counts of a batch rest on its jobs, so those are deleted only with it. */
  private Answer delete(JobRow job) {
    if (job.status.isFinal() && job.batch == 0) {
      jobs.remove(job);
    }
    return Done.ALONE;
  }

  Answer move(Request.Move move) {
    return ids.once(move.id(), () -> onJob(move.subject(), job -> move(job, move.start())));
  }

  /** A job that already waits for room keeps its place, unless it is moved into the future. */
  private Answer move(JobRow job, long start) {
    Permit permit = workers.permitOf(job.number);
    if (!job.status.isFinal()
        && (permit == null || !permit.counts())
        && (start > state.now || job.status == Status.SCHEDULED)) {
      job.start = start > state.now ? start : 0;
      jobs.startAt(job, start);
    }
    return Done.ALONE;
  }

  private Answer withdraw(Subject subject) {
    JobRow job = jobs.prepare(subject);
    if (job == null) {
      return onJob(subject, this::cancel);
    }
    var _ = jobs.withdraw(job);
    return Done.ALONE;
  }

  /** No job of the batch is granted from now on, although the sweep takes many turns. */
  private Answer cancelBatch(Subject subject) {
    BatchRow batch = batches.find(subject.id());
    if (batch == null || batch.size == BatchRow.UNOPENED) {
      return Plain.UNKNOWN;
    } else if (batch.view().isDone()) {
      return Done.ALONE;
    }
    batches.cancel(batch);
    List<Permit> permits = workers.permits().stream()
        .filter(permit -> permit.batch == batch.number)
        .toList();
    permits.forEach(workers::revoke);
    return recalling(permits.stream());
  }

  /** Continues a cancellation for one job, and returns whether the batch has such a job. */
  boolean cancelMember(BatchSweep sweep) {
    BatchRow batch = batches.find(sweep.id());
    if (batch == null || batch.number != sweep.batch() || sweep.next() >= batch.size) {
      return false;
    }
    Subject member = new Subject(sweep.id(), sweep.next());
    JobRow job = requireNonNull(jobs.findOrWithdraw(member));
    if (sweep.cancels(job)) {
      var _ = cancel(job);
    }
    return true;
  }

  Answer listen(Request.Listen request) {
    return ids.once(request.id(), () -> {
      if (!pages.isUsable(request.value())) {
        return Plain.STALE_PAGE;
      }
      return request.subject().isBatch()
          ? listenToBatch(request)
          : onJob(request.subject(), job -> listenTo(job, request));
    });
  }

  private Answer listenTo(JobRow job, Request.Listen request) {
    long list = callbacks.add(job.callbacks, request);
    job.callbacks = job.status.isFinal() ? callbacks.fire(list) : list;
    jobs.save(job);
    return Done.ALONE;
  }

  private Answer listenToBatch(Request.Listen request) {
    BatchRow batch = batches.find(request.subject().id());
    if (batch == null) {
      return Plain.UNKNOWN;
    }
    batch.callbacks = callbacks.add(batch.callbacks, request);
    batches.save(batch);
    return Done.ALONE;
  }

  Answer pause(boolean paused) {
    state.header.paused = paused;
    return paused ? recalling(workers.permits().stream()) : Done.ALONE;
  }

  /** The workers give back the jobs that they were granted ahead under the earlier limits. */
  Answer changeLimits(Request.ChangeLimits request) {
    return ids.once(request.id(), () -> {
      state.header.changed = state.header.changed.with(request.change());
      workers.all().forEach(workers::applyLimits);
      return recalling(workers.permits().stream());
    });
  }

  Answer inherit(Request.Inherit old) {
    if (!state.header.inherited) {
      state.header.inherited = true;
      state.header.paused |= old.paused();
      state.header.rate.inherit(old.recent());
      state.header.adoptedUpTo = 0;
    }
    return Done.ALONE;
  }

  Answer adoptedUpTo(long time) {
    state.header.adoptedUpTo = Math.max(state.header.adoptedUpTo, time);

    return Done.ALONE;
  }
}
