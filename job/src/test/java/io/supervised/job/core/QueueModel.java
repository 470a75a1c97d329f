package io.supervised.job.core;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.job.core.Answer.Plain;
import io.supervised.job.core.Exchange.Notice;
import io.supervised.job.core.Reply.Grant;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** What a queue must do, in plain collections. It learns of each committed turn, and checks its reply. */
final class QueueModel {

  static final class Job {
    Status status = Status.WAITING;
    Request.Place place = new Request.Place(0, Request.Place.NO_KEY, 0, 0);
    boolean hasInput;
    long notBefore;
    long start;
    int failedAttempts;

    /** Its position among the jobs that were submitted without a delay; 0 once it has left that place. */
    long arrival;

    /** That of its attempt whose verdict counts; 0 if there is none. */
    long fence;

    long lastFence;
    final Set<String> callbacks = new HashSet<>();
  }

  final Map<Subject, Job> jobs = new HashMap<>();
  final Map<String, Integer> batches = new HashMap<>();

  /** The callbacks that are due or were sent. */
  final List<String> fired = new ArrayList<>();

  private final Limits limits;
  private final Set<String> commands = new HashSet<>();
  private boolean paused;
  private long arrivals;

  QueueModel(Limits limits) {
    this.limits = limits;
  }

  long count(Predicate<Status> status) {
    return jobs.values().stream().map(job -> job.status).filter(status).count();
  }

  /** The queue has taken back the permits that the worker has not received. */
  void committed(Exchange exchange, Reply reply, long now) {
    Reply.Work work = reply.work();
    if (work != null) {
      requireNonNull(exchange.report())
          .notices()
          .subList(0, work.notices())
          .forEach(notice -> noticed(notice, now));
    }
    for (int at = 0; at < reply.answers().size(); at++) {
      answered(exchange.requests().get(at), reply.answers().get(at), now);
    }
    if (work != null) {
      work.grants().forEach(grant -> granted(grant, now));
    }
  }

  private void noticed(Notice notice, long now) {
    for (Job job : jobs.values()) {
      if (job.fence == notice.fence()) {
        switch (notice.event()) {
          case BEGUN, SURVIVED, RETURNED, STOPPED -> {}
          case SUCCEEDED -> end(job, Status.SUCCEEDED);
          case EXHAUSTED, REJECTED -> end(job, Status.FAILED);
          case RETRIED, POSTPONED -> {
            job.failedAttempts += notice.event() == Exchange.Event.RETRIED ? 1 : 0;
            job.notBefore = now + notice.delay();
            job.arrival = 0;
            job.fence = 0;
          }
        }
      }
    }
  }

  private void end(Job job, Status status) {
    if (!job.status.isFinal()) {
      job.status = status;
      job.fence = 0;
      job.arrival = 0;
      fired.addAll(job.callbacks);
      job.callbacks.clear();
    }
  }

  private void granted(Grant grant, long now) {
    Job job = requireNonNull(jobs.get(grant.subject()));
    assertThat(paused).as("paused").isFalse();
    assertThat(job.status).isEqualTo(Status.WAITING);
    assertThat(now).isGreaterThanOrEqualTo(job.notBefore);
    assertThat(grant.fence()).isGreaterThan(job.lastFence);
    assertThat(grant.attempt()).isEqualTo(job.failedAttempts + 1);
    assertThat(new String(grant.input().bytes(), StandardCharsets.UTF_8))
        .isEqualTo(grant.subject().label());
    if (job.arrival > 0
        && (limits.concurrency() == 1
            || (limits.perKey() == 1 && !job.place.key().equals(Request.Place.NO_KEY)))) {
      assertThat(jobs.values())
          .as("the earlier jobs of the lane of %s", grant.subject())
          .noneMatch(other -> other.arrival > 0
              && other.arrival < job.arrival
              && other.fence == 0
              && other.place.equals(job.place));
    }
    job.fence = grant.fence();
    job.lastFence = grant.fence();
  }

  private void answered(Request request, Answer answer, long now) {
    switch (request) {
      case Request.Submit submit -> submitted(submit, answer, now);
      case Request.Open open -> {
        if (answer != Plain.FULL) {
          assertThat(answer)
              .isEqualTo(
                  batches.putIfAbsent(open.subject().id(), open.size()) == null
                      ? Plain.CREATED
                      : Plain.EXISTS);
        }
      }
      case Request.Pause pause -> paused = pause.paused();
      case Request.Command command -> commanded(command, answer);
      case Request.Listen listen -> {
        Job job = jobs.get(listen.subject());
        if (job != null && commands.add(listen.id())) {
          var _ = job.status.isFinal() ? fired.add(listen.id()) : job.callbacks.add(listen.id());
        }
      }
      case Request.Look look -> check(look.subject(), answer, false);
      default -> throw new AssertionError(request);
    }
  }

  private void submitted(Request.Submit submit, Answer answer, long now) {
    Job job = jobs.get(submit.subject());
    long backlog = count(status -> !status.isFinal());
    if (answer == Plain.FULL) {
      assertThat(job).isNull();
      assertThat(backlog + batches.values().stream().mapToInt(size -> size).sum())
          .isGreaterThanOrEqualTo(submit.capacity());
      return;
    }
    assertThat(answer).isEqualTo(job == null ? Plain.CREATED : Plain.EXISTS);
    if (job == null) {
      if (!submit.subject().isInBatch()) {
        assertThat(backlog - Math.min(limits.concurrency(), 3L * limits.perNode()))
            .isLessThan(submit.capacity());
      }
      job = new Job();
      job.arrival = submit.place().delay() == 0 ? ++arrivals : 0;
      jobs.put(submit.subject(), job);
    }
    if (!job.hasInput) {
      job.hasInput = true;
      job.place = submit.place();
      job.start = submit.place().delay() == 0 ? 0 : now + submit.place().delay();
      job.notBefore = job.start;
    }
  }

  private void commanded(Request.Command command, Answer answer) {
    Subject subject = command.subject();
    Job job = jobs.get(subject);
    boolean known = subject.isBatch() ? batches.containsKey(subject.id()) : job != null;
    assertThat(answer == Plain.UNKNOWN).isEqualTo(!known);
    if (!known || !commands.add(command.id())) {
      return;
    }
    if (job == null) {
      for (int index = 0; index < requireNonNull(batches.get(subject.id())); index++) {
        end(
            jobs.computeIfAbsent(new Subject(subject.id(), index), _ -> new Job()),
            Status.CANCELLED);
      }
    } else if (command.action() == Request.Action.CANCEL) {
      end(job, Status.CANCELLED);
    } else if (job.status.isFinal() && job.status != Status.SUCCEEDED && job.hasInput) {
      job.status = Status.WAITING;
      job.failedAttempts = 0;
      job.notBefore = job.start;
    }
  }

  void check(Subject subject, Answer answer, boolean settled) {
    Job job = jobs.get(subject);
    if (answer instanceof Answer.BatchView batch) {
      Map<Status, Long> counts = jobs.entrySet().stream()
          .filter(each -> each.getKey().isInBatch() && each.getKey().id().equals(subject.id()))
          .collect(Collectors.groupingBy(each -> each.getValue().status, Collectors.counting()));
      assertThat(batch.succeeded())
          .isEqualTo(counts.getOrDefault(Status.SUCCEEDED, 0L).intValue());
      assertThat(batch.failed())
          .isEqualTo(counts.getOrDefault(Status.FAILED, 0L).intValue());
      assertThat(batch.cancelled())
          .isEqualTo(counts.getOrDefault(Status.CANCELLED, 0L).intValue());
      assertThat(!settled || batch.isDone()).isTrue();
    } else if (answer instanceof Answer.JobView view) {
      assertThat(view.status().isFinal() ? view.status() : Status.WAITING)
          .as("%s", subject)
          .isEqualTo(requireNonNull(job).status);
    } else {
      assertThat(subject.isBatch() ? batches.containsKey(subject.id()) : job != null)
          .as("%s exists", subject)
          .isFalse();
    }
  }
}
