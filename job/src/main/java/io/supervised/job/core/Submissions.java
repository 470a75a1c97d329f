package io.supervised.job.core;

import static java.util.Objects.requireNonNull;

import io.supervised.job.core.Answer.Plain;
import io.supervised.job.core.Request.Existing;

/** Carries out the requests that create or replace jobs and batches. */
record Submissions(
    QueueState state, JobTable jobs, BatchTable batches, Workers workers, ValuePages pages) {

  private boolean hasRoom(int further, int capacity) {
    long[] counts = state.header.counts;
    long backlog = counts[Status.SCHEDULED.code]
        + counts[Status.WAITING.code]
        + state.header.promised
        + further;
    return capacity == Limits.NONE
        || backlog <= capacity
        || backlog - workers.running().count() <= capacity;
  }

  Answer admit(Subject subject, int size, int capacity) {
    BatchRow batch = subject.isBatch() ? batches.find(subject.id()) : null;
    if (batch != null && batch.size != BatchRow.UNOPENED) {
      return batch.size == size ? Plain.EXISTS : new Answer.OtherSize(batch.size);
    } else if (batch != null && batch.extent > size) {
      return new Answer.OtherSize(batch.extent);
    } else if (!subject.isBatch() && jobs.find(subject) != null) {
      return Plain.EXISTS;
    }
    return hasRoom(size, capacity) ? Plain.CREATED : Plain.FULL;
  }

  Answer open(Request.Open request) {
    Answer answer = admit(request.subject(), request.size(), request.capacity());
    if (answer == Plain.CREATED) {
      batches.open(batches.findOrCreate(request.subject().id()), request.size());
    }
    return answer;
  }

  Answer submit(Request.Submit request) {
    String id = request.terms().id();
    return id.isEmpty()
        ? carryOut(request)
        : new CommandIds(state).once(id, () -> carryOut(request));
  }

  private Answer carryOut(Request.Submit request) {
    if (!pages.isUsable(request.value())) {
      return Plain.STALE_PAGE;
    }
    if (request.subject().isInBatch()) {
      var _ = jobs.findOrWithdraw(request.subject());
    }
    JobRow job = jobs.prepare(request.subject());
    if (job == null) {
      return resubmit(requireNonNull(jobs.find(request.subject())), request);
    } else if (!request.subject().isInBatch() && !hasRoom(1, request.capacity())) {
      return Plain.FULL;
    }
    accept(job, request);
    if (job.start > state.now) {
      jobs.add(job, Status.SCHEDULED, job.start);
    } else {
      jobs.add(job, Status.WAITING, job.number);
    }
    return Plain.CREATED;
  }

  private Answer resubmit(JobRow old, Request.Submit request) {
    Existing existing = request.terms().existing();
    boolean ended = old.status.isFinal();
    if (existing == Existing.KEEP || (existing == Existing.REUSE_ENDED && !ended)) {
      supply(old, request);
      return Plain.EXISTS;
    } else if (ended && !hasRoom(1, request.capacity())) {
      return Plain.FULL;
    }
    jobs.replace(old, job -> accept(job, request));
    return ended ? Plain.CREATED : Plain.REPLACED;
  }

  private void accept(JobRow job, Request.Submit request) {
    place(job, request.place());
    job.lifetime = request.terms().lifetime();
    job.chained = request.terms().chained();
    jobs.addInput(job, request.value());
  }

  private void place(JobRow job, Request.Place place) {
    job.priority = place.priority();
    job.key = place.key();
    long start = place.start() == 0 ? state.now + place.delay() : place.start();
    job.start = start > state.now ? start : 0;
  }

  /** A job that was withdrawn stays cancelled, but can now be retried. */
  private void supply(JobRow job, Request.Submit request) {
    if (job.withdrawn) {
      job.withdrawn = false;
      accept(job, request);
      jobs.save(job);
    }
  }

  Answer adopt(Request.Adopt old) {
    Value value = old.value();
    if (!pages.isUsable(value)) {
      return Plain.STALE_PAGE;
    }
    state.header.stamp = Math.max(state.header.stamp, old.fence());
    JobRow job = jobs.prepare(old.subject());
    if (job == null) {
      return Plain.EXISTS;
    }
    place(job, old.place());
    job.idempotencyKey = old.idempotencyKey().isEmpty() ? null : old.idempotencyKey();
    job.failedAttempts = old.failedAttempts();
    job.failure = old.failure();
    if (old.status() == Status.SUCCEEDED) {
      job.result = value;
      pages.retain(value);
    } else if (value == null) {
      job.withdrawn = true;
    } else {
      jobs.addInput(job, value);
    }
    jobs.add(job, old.status() == Status.RUNNING ? Status.WAITING : old.status(), old.since());
    return Plain.CREATED;
  }
}
