package io.supervised.job.core;

import static java.util.Objects.requireNonNull;

import io.supervised.job.core.Answer.Done;
import io.supervised.job.core.Answer.Plain;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Carries out the requests that change jobs and batches. */
final class Commands {

  private static final long ID_RETENTION = Duration.ofDays(1).toMillis() * 1_000;

  private final QueueState state;
  private final JobTable jobs;
  private final BatchTable batches;
  private final Workers workers;
  private final CallbackLists callbacks;
  private final ValuePages pages;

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
  }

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
    if (!pages.isUsable(request.value())) {
      return Plain.STALE_PAGE;
    }
    if (request.subject().isInBatch()) {
      var _ = jobs.findOrWithdraw(request.subject());
    }
    JobRow job = jobs.prepare(request.subject());
    if (job == null) {
      supply(requireNonNull(jobs.find(request.subject())), request.value(), request.place());
      return Plain.EXISTS;
    } else if (!request.subject().isInBatch() && !hasRoom(1, request.capacity())) {
      return Plain.FULL;
    }
    place(job, request.place());
    jobs.addInput(job, request.value());
    if (job.start > state.now) {
      jobs.add(job, Status.SCHEDULED, job.start);
    } else {
      jobs.add(job, Status.WAITING, job.number);
    }
    return Plain.CREATED;
  }

  private void place(JobRow job, Request.Place place) {
    job.priority = place.priority();
    job.key = place.key();
    long start = place.start() == 0 ? state.now + place.delay() : place.start();
    job.start = start > state.now ? start : 0;
  }

  /** A job that was withdrawn stays cancelled, but can now be retried. */
  private void supply(JobRow job, Value input, Request.Place place) {
    if (job.withdrawn) {
      job.withdrawn = false;
      place(job, place);
      jobs.addInput(job, input);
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

  /** Runs a request unless one with its id has run, because a second cancellation could end a job that was retried meanwhile. */
  private Answer once(String id, Supplier<Answer> request) {
    if (state.rows.get(Keys.COMMAND + id) != null) {
      return Done.ALONE;
    }
    Answer answer = request.get();
    if (answer instanceof Done) {
      state.rows.insert(Keys.COMMAND + id, Keys.NO_VALUE);
      state.rows.insert(Keys.of(Keys.COMMAND_TIME, state.now) + id, Keys.NO_VALUE);
      state.expiresBy(state.now + ID_RETENTION);
    }
    return answer;
  }

  void forgetOldIds() {
    state.handleDue(
        Keys.COMMAND_TIME,
        Keys.endOf(Keys.COMMAND_TIME),
        key -> Keys.numberAt(key, 1) + ID_RETENTION,
        row -> {
          state.rows.delete(row.key());
          state.rows.delete(Keys.COMMAND + row.key().substring(1 + Keys.DIGITS));
        },
        state::expiresBy);
  }

  Answer perform(Request.Command command) {
    Subject subject = command.subject();
    return once(
        command.id(),
        () -> subject.isBatch()
            ? cancelBatch(subject)
            : switch (command.action()) {
              case CANCEL -> onJob(subject, this::cancel);
              case RETRY -> onJob(subject, this::retry);
              case WITHDRAW -> withdraw(subject);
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
      job.losses = 0;
      job.probation = 0;
      job.revived = state.stamp();
      jobs.startAt(job, job.start);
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
    if (!pages.isUsable(request.value()) && state.rows.get(Keys.COMMAND + request.id()) == null) {
      return Plain.STALE_PAGE;
    }
    return once(
        request.id(),
        () -> request.subject().isBatch()
            ? listenToBatch(request)
            : onJob(request.subject(), job -> listenTo(job, request)));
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
