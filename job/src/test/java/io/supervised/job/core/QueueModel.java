package io.supervised.job.core;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.job.core.Answer.Plain;
import io.supervised.job.core.Exchange.Notice;
import io.supervised.job.core.Reply.Grant;
import io.supervised.job.core.Request.Existing;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** What a queue must do, in plain collections. It learns of each committed turn, and checks its reply. */
final class QueueModel {

  static final class Job {
    Status status = Status.WAITING;
    Request.Place place = new Request.Place(0, Request.Place.NO_KEY, 0, 0);
    Request.Terms terms = Request.Terms.PLAIN;

    /** Null while it has none. */
    @Nullable
    String input;

    /** Its position in the chain of its key, if it has joined that at its submission; otherwise 0. */
    long link;

    /** Whether it has had a permit since it last began to wait, and whether its handler has ever begun. */
    boolean granted;

    boolean begun;

    /** It does not expire before its lifetime has passed from this time. */
    long due;

    /** The number of the next call that tells the handler of its failure; 0 if none is owed. */
    int announcement;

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

  /** The job and the key of each permit, by its fence. */
  final Map<Long, Job> permitted = new HashMap<>();

  final Map<Long, String> keys = new HashMap<>();

  private final Limits limits;
  private final Traits traits;
  private final Map<String, Answer> outcomes = new HashMap<>();
  private final Set<String> commands = new HashSet<>();
  private boolean paused;
  private long arrivals;

  QueueModel(Limits limits, Traits traits) {
    this.traits = traits;
    this.limits = limits;
  }

  long count(Predicate<Status> status) {
    return jobs.values().stream().map(job -> job.status).filter(status).count();
  }

  /**
   * The queue has taken back the permits that the worker has not received.
   *
   * @param expiries reports the jobs that have expired in this turn, whose successors it may have granted
   */
  void committed(Exchange exchange, Reply reply, long now, Runnable expiries) {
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
    expiries.run();
    if (work != null) {
      work.grants().forEach(grant -> granted(grant, now));
    }
  }

  private void noticed(Notice notice, long now) {
    for (Job job : jobs.values()) {
      if (job.fence == notice.fence()) {
        job.begun |= notice.event().compareTo(Exchange.Event.RETURNED) > 0;
        switch (notice.event()) {
          case BEGUN, SURVIVED, RETURNED, STOPPED -> {}
          case SUCCEEDED -> end(job, Status.SUCCEEDED);
          case EXHAUSTED, REJECTED -> {
            if (traits.observesFailures() && job.announcement == 0) {
              job.announcement = 1;
              job.fence = 0;
            } else {
              end(job, Status.FAILED);
            }
          }
          case OBSERVED -> end(job, Status.FAILED);
          case RETRIED, POSTPONED -> {
            int failed = notice.event() == Exchange.Event.RETRIED ? 1 : 0;
            job.failedAttempts += job.announcement == 0 ? failed : 0;
            job.announcement += job.announcement == 0 ? 0 : failed;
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
      job.link = 0;
      job.granted = false;
      job.announcement = 0;
      job.fence = 0;
      job.arrival = 0;
      fired.addAll(job.callbacks);
      job.callbacks.clear();
    }
  }

  /** Learns that the queue has let a job expire. */
  void expired(Job job, long now) {
    assertThat(job.begun).as("begun").isFalse();
    assertThat(now).isGreaterThanOrEqualTo(job.due + job.terms.lifetime());
    end(job, Status.CANCELLED);
  }

  private void granted(Grant grant, long now) {
    Job job = requireNonNull(jobs.get(grant.subject()));
    assertThat(paused).as("paused").isFalse();
    assertThat(job.status).isEqualTo(Status.WAITING);
    assertThat(now).isGreaterThanOrEqualTo(job.notBefore);
    assertThat(grant.fence()).isGreaterThan(job.lastFence);
    assertThat(grant.attempt())
        .isEqualTo(job.announcement == 0 ? job.failedAttempts + 1 : job.announcement);
    assertThat(grant.failure() != null).isEqualTo(job.announcement > 0);
    assertThat(new String(grant.input().bytes(), StandardCharsets.UTF_8)).isEqualTo(job.input);
    if (job.terms.lifetime() > 0 && job.arrival > 0 && job.lastFence == 0) {
      assertThat(now).as("an expired job").isLessThan(job.due + job.terms.lifetime() + 1_000);
    }
    if (job.terms.chained()) {
      assertThat(jobs.values())
          .as("the earlier jobs of the key of %s", grant.subject())
          .noneMatch(other -> !other.equals(job)
              && other.place.key().equals(job.place.key())
              && (other.granted || (other.link > 0 && other.link < job.link)));
    } else if (job.arrival > 0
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
    job.granted = true;
    permitted.put(grant.fence(), job);
    keys.put(grant.fence(), job.place.key());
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
      case Request.ChangeLimits _ -> assertThat(answer).isInstanceOf(Answer.Done.class);
      case Request.Move move -> moved(move, answer, now);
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

  /** The model does not know whether a permit is still out, with which the move has no effect. */
  private void moved(Request.Move move, Answer answer, long now) {
    Job job = jobs.get(move.subject());
    if (answer != Plain.UNKNOWN
        && commands.add(move.id())
        && !requireNonNull(job).status.isFinal()) {
      job.notBefore = job.fence == 0 ? move.start() : Math.min(job.notBefore, move.start());
      job.start = Math.min(job.start, move.start());
      job.due = Math.min(job.due, now);
      job.arrival = 0;
    }
  }

  private void submitted(Request.Submit submit, Answer answer, long now) {
    String id = submit.terms().id();
    if (outcomes.containsKey(id)) {
      assertThat(answer).as("the answer to a repetition").isEqualTo(outcomes.get(id));
      return;
    } else if (!id.isEmpty() && answer != Plain.FULL) {
      outcomes.put(id, answer);
    }
    Job job = jobs.get(submit.subject());
    Existing existing = submit.terms().existing();
    boolean creates = job == null || (job.status.isFinal() && existing != Existing.KEEP);
    long backlog = count(status -> !status.isFinal());
    if (answer == Plain.FULL) {
      assertThat(creates).isTrue();
      assertThat(backlog + batches.values().stream().mapToInt(size -> size).sum())
          .isGreaterThanOrEqualTo(submit.capacity());
      return;
    }
    assertThat(answer)
        .isEqualTo(
            creates ? Plain.CREATED : existing == Existing.REPLACE ? Plain.REPLACED : Plain.EXISTS);
    if (job != null && answer != Plain.EXISTS) {
      job.status = Status.WAITING;
      job.input = null;
      job.fence = 0;
      job.arrival = 0;
      job.failedAttempts = 0;
      job.announcement = 0;
      job.granted = false;
      job.begun = false;
    } else if (job == null) {
      if (!submit.subject().isInBatch()) {
        assertThat(backlog - Math.min(limits.concurrency(), 3L * limits.perNode()))
            .isLessThan(submit.capacity());
      }
      job = new Job();
      job.arrival = submit.place().delay() == 0 ? ++arrivals : 0;
      jobs.put(submit.subject(), job);
    }
    if (job.input == null) {
      job.input = new String(submit.value().bytes(), StandardCharsets.UTF_8);
      job.terms = submit.terms();
      job.due = now + submit.place().delay();
      job.link = submit.place().delay() == 0 && !job.status.isFinal() ? ++arrivals : 0;
      job.place = submit.place();
      job.start = submit.place().delay() == 0 ? 0 : now + submit.place().delay();
      job.notBefore = job.start;
    }
  }

  private void commanded(Request.Command command, Answer answer) {
    Subject subject = command.subject();
    Job job = jobs.get(subject);
    boolean known = subject.isBatch() ? batches.containsKey(subject.id()) : job != null;
    assertThat(answer == Plain.UNKNOWN).isEqualTo(!known && !commands.contains(command.id()));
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
    } else if (command.action() == Request.Action.DELETE) {
      if (job.status.isFinal() && !subject.isInBatch()) {
        jobs.remove(subject);
      }
    } else if (job.status.isFinal() && job.status != Status.SUCCEEDED && job.input != null) {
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
