package io.supervised.job.core;

import static java.util.Objects.requireNonNull;

import io.supervised.job.core.Answer.JobView;
import io.supervised.job.core.Answer.JobViews;
import io.supervised.job.core.Answer.Plain;
import io.supervised.job.rows.Rows;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Answers the requests that only ask. */
final class Queries {

  private static final int MOST_CAUSES = 50;

  private final QueueState state;
  private final JobTable jobs;
  private final BatchTable batches;
  private final Workers workers;
  private final int answerSize;

  Queries(QueueState state, JobTable jobs, BatchTable batches, Workers workers, int answerSize) {
    this.state = state;
    this.jobs = jobs;
    this.batches = batches;
    this.workers = workers;
    this.answerSize = answerSize;
  }

  Answer look(Request.Look request, String node) {
    Subject subject = request.subject();
    BatchRow batch = subject.isBatch() ? batches.find(subject.id()) : null;
    JobRow job = subject.isBatch() ? null : jobs.findOrWithdraw(subject);
    if (job == null && (batch == null || batch.size == BatchRow.UNOPENED)) {
      return Plain.UNKNOWN;
    }
    boolean ended = job == null ? requireNonNull(batch).view().isDone() : job.status.isFinal();
    if (request.watch() && !ended) {
      state.watches.add(subject, node);
    }
    return job == null ? requireNonNull(batch).view() : viewOf(job, true);
  }

  private JobView viewOf(JobRow job, boolean withResult) {
    Permit permit = workers.permitOf(job.number);
    Permit running =
        permit != null && permit.worker.running().anyMatch(permit::equals) ? permit : null;
    boolean cancelled = !job.status.isFinal() && BatchSweep.cancels(state, job);
    long since = running == null ? job.since : running.fence;
    return new JobView(
        job.subject,
        cancelled ? Status.CANCELLED : running == null ? job.status : Status.RUNNING,
        job.status == Status.SCHEDULED && !cancelled ? since : Math.min(since, state.now),
        job.priority,
        job.failedAttempts,
        job.failure,
        cancelled || job.isRetryable(),
        running == null ? null : running.worker.name,
        running == null ? 0 : running.fence,
        withResult ? job.result : null,
        job.announcement > 0);
  }

  Answer lookFrom(Subject first) {
    List<JobView> views = new ArrayList<>();
    for (int size = 0; size < answerSize; size += Answer.sizeOf(views.getLast())) {
      JobRow job = views.isEmpty()
          ? jobs.findOrWithdraw(first)
          : jobs.find(new Subject(first.id(), first.index() + views.size()));
      if (job == null) {
        break;
      }
      views.add(viewOf(job, true));
    }
    return new JobViews(views, "");
  }

  /** A job that has succeeded or was withdrawn has none. */
  Answer input(Subject subject) {
    JobRow job = jobs.findOrWithdraw(subject);
    return job == null
        ? Plain.UNKNOWN
        : new Answer.Inputs(Optional.ofNullable(jobs.inputOf(job)).stream().toList());
  }

  /** Leaves out the oldest if the answer is large. */
  Answer attempts(Subject subject) {
    JobRow job = jobs.findOrWithdraw(subject);
    if (job == null) {
      return Plain.UNKNOWN;
    }
    List<Answer.Attempt> all = new AttemptHistory(state).of(job);
    while (all.size() > 1 && Answer.sizeOf(new Answer.Attempts(all)) > answerSize) {
      all.removeFirst();
    }
    return new Answer.Attempts(all);
  }

  Answer details() {
    Causes causes = new Causes(state.rows);
    List<Answer.Cause> frequent = new ArrayList<>();
    for (Causes.Count each : causes.mostFrequent(Math.clamp(answerSize / 2_000, 1, MOST_CAUSES))) {
      JobRow latest = jobs.get(causes.latestOf(each.cause()));
      frequent.add(new Answer.Cause(
          each.cause(), each.jobs(), String.valueOf(latest.failure), latest.since));
    }
    Limits lowest = workers
        .limits()
        .min(Comparator.comparingDouble(
            each -> each.starts() == 0 ? Double.MAX_VALUE : (double) each.starts() / each.period()))
        .map(slowest -> new Limits(
            workers.lowest(Limits::concurrency),
            workers.lowest(Limits::perNode),
            workers.lowest(Limits::perKey),
            slowest.starts(),
            slowest.period()))
        .orElse(null);
    return new Answer.Details(
        lowest, state.header.changed, frequent, state.activity.upTo(state.now));
  }

  /** The oldest come first, but of ended jobs the latest. A cursor is the key of the last job, without its prefix. */
  Answer list(Request.ListJobs request) {
    String all = request.cause() == 0
        ? Keys.ofStatus(request.status())
        : Keys.of(Keys.BY_CAUSE, request.cause());
    String last = all + request.cursor();
    int limit = request.limit() + 1;
    List<String> keys = switch (request.status()) {
      case RUNNING ->
        workers
            .running()
            .map(permit -> Keys.of(all, permit.fence, permit.job))
            .filter(key -> key.compareTo(last) > 0)
            .sorted()
            .limit(limit)
            .toList();
      case SCHEDULED -> keysOf(state.rows.ascending(Rows.after(last), Keys.endOf(all), limit));
      case WAITING -> waiting(Rows.after(last), limit);
      case SUCCEEDED, FAILED, CANCELLED ->
        keysOf(
            request.until() == 0
                ? state.rows.descending(all, last.equals(all) ? Keys.endOf(all) : last, limit)
                : state.rows.ascending(Rows.after(last), Keys.of(all, request.until() + 1), limit));
    };
    List<JobView> views = new ArrayList<>();
    for (int size = 0;
        views.size() < Math.min(keys.size(), request.limit()) && size < answerSize;
        size += Answer.sizeOf(views.getLast())) {
      views.add(viewOf(jobs.get(Keys.lastNumberIn(keys.get(views.size()))), false));
    }
    return new JobViews(
        views,
        views.size() < keys.size() ? keys.get(views.size() - 1).substring(all.length()) : "");
  }

  private static List<String> keysOf(List<Rows.Row> rows) {
    return rows.stream().map(Rows.Row::key).toList();
  }

  /** The keys of the jobs that wait and do not run. */
  private List<String> waiting(String from, int limit) {
    Set<Long> running = workers.running().map(permit -> permit.job).collect(Collectors.toSet());
    String end = Keys.endOf(Keys.ofStatus(Status.WAITING));
    return state.rows.ascending(from, end, limit + running.size()).stream()
        .map(Rows.Row::key)
        .filter(key -> !running.contains(Keys.lastNumberIn(key)))
        .limit(limit)
        .toList();
  }

  Answer sample() {
    return new Answer.Inputs(Stream.of(Status.WAITING, Status.SCHEDULED)
        .map(Keys::ofStatus)
        .flatMap(all -> state.rows.ascending(all, Keys.endOf(all), 1).stream())
        .map(row -> requireNonNull(jobs.inputOf(jobs.get(Keys.lastNumberIn(row.key())))))
        .toList());
  }

  /** Its cost grows only with the running jobs. */
  Answer.Condition condition(long nextStart) {
    Map<Status, Long> counts = new HashMap<>();
    Status.ALL.forEach(status -> counts.put(status, state.header.counts[status.code]));
    long running = workers.running().count();
    long waiting = state.header.counts[Status.WAITING.code] - running;
    counts.put(Status.RUNNING, running);
    counts.put(Status.WAITING, waiting);
    List<String> oldest = waiting == 0 ? List.of() : waiting(Keys.ofStatus(Status.WAITING), 1);
    boolean allBehind = waiting > 0
        && workers.permits().isEmpty()
        && state.rows.first(Keys.LANE, Keys.endOf(Keys.LANE)) == null;
    return new Answer.Condition(
        state.now,
        state.header.paused,
        counts,
        oldest.isEmpty() ? 0 : Math.min(state.now, Keys.timeOfStatus(oldest.getFirst())),
        state.header.lastGrant,
        allBehind ? Header.NEVER : nextStart,
        workers.permits().size(),
        workers.takers().findAny().isPresent(),
        !state.header.changed.equals(Limits.UNCHANGED));
  }
}
