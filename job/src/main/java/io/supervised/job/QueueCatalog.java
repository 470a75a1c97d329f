package io.supervised.job;

import io.supervised.QueryPage;
import io.supervised.StateUnavailableException;
import io.supervised.SupervisedException;
import io.supervised.Supervisor;
import io.supervised.job.core.Answer;
import io.supervised.job.core.Answer.Condition;
import io.supervised.job.core.Limits;
import io.supervised.job.core.Request;
import io.supervised.job.core.Status;
import io.supervised.job.owner.LocalOwners;
import io.supervised.job.owner.Micros;
import io.supervised.spi.JobCatalog;
import io.supervised.spi.Operable;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** <b>Internal:</b> shows the queues and their jobs to operators. Thread-safe. */
@ApplicationScoped
public class QueueCatalog implements JobCatalog {

  /** For which a queue without a running job may start none. */
  private static final Duration IDLE_PATIENCE = Duration.ofMinutes(10);

  /** The same while jobs run, which may use all permits. */
  private static final Duration BUSY_PATIENCE = Duration.ofHours(1);

  /** Succeeded and cancelled jobs are many, and need no attention. */
  private static final List<JobStatus> MEASURED =
      List.of(JobStatus.SCHEDULED, JobStatus.WAITING, JobStatus.RUNNING, JobStatus.FAILED);

  private static final int CHANGED_AT_ONCE = 1_000;

  /** The name of a job, as {@link JobIds#nameOf} composes it. */
  private static final Pattern JOB =
      Pattern.compile("[\\w.-]{1,60}(/.+|:.+#\\d{1,6})", Pattern.DOTALL);

  @Inject
  Supervisor supervisor;

  @Inject
  LocalQueues local;

  @Inject
  LocalOwners owners;

  @Inject
  Gateways gateways;

  /** For the container. */
  public QueueCatalog() {}

  @Override
  public String kind() {
    return "queues";
  }

  private Set<String> queues() {
    Set<String> all = gateways.names();
    all.addAll(local.definitions().keySet());
    return all;
  }

  private QueueGateway known(String queue) {
    if (!local.definitions().containsKey(queue) && !queues().contains(queue)) {
      throw Messages.unknownChoice("queue", queue, queues());
    }
    return gateways.of(queue);
  }

  @Override
  public List<Group> groups() {
    return queues().stream().map(this::groupOf).toList();
  }

  private Group groupOf(String queue) {
    try {
      Condition condition = (Condition) gateways.of(queue).ask(new Request.Survey());
      return new Group(
          queue,
          condition.paused()
              ? "paused"
              : isStalled(condition, Micros.toInstant(condition.time())) ? "stalled" : "active",
          countsIn(condition, List.of(JobStatus.values())),
          oldestIn(condition),
          List.of(condition.paused() ? "resume" : "pause"),
          Optional.of("limits changed").filter(_ -> condition.hasChangedLimits()));
    } catch (StateUnavailableException lost) {
      return new Group(
          queue, "stalled", Map.of(), Optional.empty(), List.of()); // the problem list says why
    }
  }

  private static Map<String, Long> countsIn(Condition condition, List<JobStatus> statuses) {
    Map<String, Long> counts = new LinkedHashMap<>();
    statuses.forEach(status -> counts.put(status.label(), condition.count(status.toCore())));
    return counts;
  }

  private static Optional<Instant> oldestIn(Condition condition) {
    return Optional.of(condition.oldestWaiting()).filter(time -> time > 0).map(Micros::toInstant);
  }

  /** Whether its jobs wait although nothing explains that. */
  private static boolean isStalled(Condition queue, Instant now) {
    long limit = Micros.of(now.minus(queue.permits() == 0 ? IDLE_PATIENCE : BUSY_PATIENCE));
    return !queue.paused()
        && queue.oldestWaiting() > 0
        && Math.max(queue.oldestWaiting(), queue.lastGrant()) < limit
        && queue.nextStart() <= Micros.of(now);
  }

  @Override
  public QueryPage<Item> items(String group, String status, @Nullable String cursor, int limit) {
    return items(new Selection(group, status, Optional.empty()), cursor, limit);
  }

  @Override
  public QueryPage<Item> items(Selection jobs, @Nullable String cursor, int limit) {
    JobStatus status = statusOf(jobs);
    String prefix = status.label() + ".";
    Answer.JobViews page = (Answer.JobViews) known(jobs.queue())
        .ask(new Request.ListJobs(
            status.toCore(), positionIn(cursor, prefix), limit, causeOf(jobs), 0));
    ProgressReader progress = new ProgressReader(supervisor, jobs.queue());
    return new QueryPage<>(
        page.jobs().stream()
            .map(job -> new Item(
                job.job().label(),
                JobIds.CHILD_PREFIX + JobIds.nameOf(jobs.queue(), job.job()),
                status.label(),
                Micros.toInstant(job.since()),
                JobAction.offeredBy(job),
                detailOf(job, progress)))
            .toList(),
        cursorAfter(page, prefix));
  }

  /**
   * Takes the oldest jobs first, so that those of a key keep their order. The cursor has the time of the first page, so a job that
   * fails again is not retried twice.
   */
  @Override
  public Change performOnJobs(Selection jobs, String action, @Nullable String cursor) {
    JobAction named = JobAction.named(action);
    JobStatus status = statusOf(jobs);
    named.check(status);
    QueueGateway queue = known(jobs.queue());
    if (cursor != null && !cursor.matches("(?s)\\d{1,17}\\..*")) {
      throw Messages.invalidCursor(cursor);
    }
    long until = cursor == null
        ? ((Condition) queue.ask(new Request.Survey())).time()
        : Long.parseLong(cursor.substring(0, cursor.indexOf('.')));
    String prefix = until + "." + status.label() + ".";
    Answer.JobViews page = (Answer.JobViews) queue.ask(new Request.ListJobs(
        status.toCore(), positionIn(cursor, prefix), CHANGED_AT_ONCE, causeOf(jobs), until));
    List<Request> requests = page.jobs().stream()
        .filter(job -> JobAction.offeredBy(job).contains(action))
        .map(job -> named.on(job.job()))
        .toList();
    int changed =
        (int) queue.ask(requests).stream().filter(Answer.Done.class::isInstance).count();
    return new Change(changed, page.jobs().size() - changed, cursorAfter(page, prefix));
  }

  private static JobStatus statusOf(Selection jobs) {
    List<String> labels = Stream.of(JobStatus.values()).map(JobStatus::label).toList();
    if (!labels.contains(jobs.status().toLowerCase(Locale.ROOT))) {
      throw Messages.unknownChoice("status", jobs.status(), labels);
    }
    return JobStatus.valueOf(jobs.status().toUpperCase(Locale.ROOT));
  }

  /** 0 without one. */
  private long causeOf(Selection jobs) {
    if (jobs.cause().isEmpty()) {
      return 0;
    } else if (statusOf(jobs) != JobStatus.FAILED) {
      throw Messages.causeOfOtherStatus(jobs.status());
    }
    String cause = jobs.cause().orElseThrow();
    if (!cause.matches("\\p{XDigit}{13}[13579bdfBDF]")) {
      throw Messages.unknownChoice("cause", cause, causesOf(jobs.queue()));
    }
    return Long.parseLong(cause, 16);
  }

  private List<String> causesOf(String queue) {
    return details(queue).causes().stream().map(Cause::cause).toList();
  }

  private static Optional<String> cursorAfter(Answer.JobViews page, String prefix) {
    return Optional.of(page.next())
        .filter(next -> !next.isEmpty())
        .map(next -> prefix
            + Base64.getUrlEncoder()
                .withoutPadding()
                .encodeToString(next.getBytes(StandardCharsets.UTF_8)));
  }

  private static Optional<String> detailOf(Answer.JobView job, ProgressReader progress) {
    return progress.percentOf(job).stream()
        .mapToObj(percent -> percent + " %")
        .findAny()
        .or(() -> Optional.ofNullable(job.failure())
            .filter(_ -> job.status() != Status.SUCCEEDED)
            .map(failure -> (job.announcing() ? "Waits for onFailure: " : "") + failure));
  }

  private static String positionIn(@Nullable String cursor, String prefix) {
    if (cursor == null) {
      return "";
    } else if (!cursor.startsWith(prefix)
        || !cursor.substring(prefix.length()).matches("([\\w-]{4})*([\\w-]{2,3})?")) {
      throw Messages.invalidCursor(cursor);
    }
    return new String(
        Base64.getUrlDecoder().decode(cursor.substring(prefix.length())), StandardCharsets.UTF_8);
  }

  @Override
  public Optional<Operable> item(String child) {
    return Optional.of(child)
        .filter(name -> name.startsWith(JobIds.CHILD_PREFIX))
        .map(name -> name.substring(JobIds.CHILD_PREFIX.length()))
        .filter(name -> JOB.matcher(name).matches())
        .map(name -> new OperatedJob(supervisor, () -> queueOfJob(name), JobIds.jobNamed(name)));
  }

  /** The text may also begin with the name of the queue. A queue that does not answer is left out. */
  @Override
  public List<String> itemsWithId(String id) {
    return local.definitions().keySet().stream()
        .flatMap(queue -> Stream.of(queue + "/" + id, queue + ":" + id, id)
            .filter(name -> JOB.matcher(name).matches() && JobIds.queueOf(name).equals(queue)))
        .filter(this::exists)
        .map(name -> JobIds.CHILD_PREFIX + name)
        .toList();
  }

  private boolean exists(String job) {
    try {
      return gateways.of(JobIds.queueOf(job)).ask(new Request.Look(JobIds.jobNamed(job), false))
          != Answer.Plain.UNKNOWN;
    } catch (SupervisedException unavailable) {
      return false;
    }
  }

  private QueueGateway queueOfJob(String job) {
    String queue = JobIds.queueOf(job);
    if (gateways.ifUsed(queue).isEmpty() && !queues().contains(queue)) {
      throw Messages.absent(JobIds.describe(queue, JobIds.jobNamed(job)));
    }
    return gateways.of(queue);
  }

  @Override
  public void perform(String group, String action) {
    List<String> actions = List.of("pause", "resume");
    if (!actions.contains(action)) {
      throw Messages.unknownChoice("action", action, actions);
    }
    var _ = known(group).ask(new Request.Pause(action.equals("pause")));
  }

  @Override
  public Details details(String queue) {
    Answer.Details details = (Answer.Details) known(queue).ask(new Request.Examine());
    return new Details(
        LimitChanges.describe(details.limits(), details.changed()),
        details.causes().stream()
            .map(each -> new Cause(
                "%014x".formatted(each.cause()),
                each.jobs(),
                Micros.toInstant(each.time()).truncatedTo(ChronoUnit.SECONDS),
                each.failure()))
            .toList(),
        details.activity().stream()
            .map(each -> new Interval(
                Micros.toInstant(each.from()),
                each.succeeded(),
                each.failed(),
                each.longestWait() / 1_000))
            .toList());
  }

  @Override
  public void changeLimits(String queue, Map<String, String> limits) {
    QueueGateway gateway = known(queue);
    Limits change = LimitChanges.parse(limits);
    gateway.requireOwner();
    var _ = gateway.ask(new Request.ChangeLimits(change, UUID.randomUUID().toString()));
  }

  @Override
  public List<QueueReading> readings() {
    Map<String, LocalOwners.Reading> owned = owners.readings();
    return Stream.concat(local.definitions().keySet().stream(), owned.keySet().stream())
        .distinct()
        .sorted()
        .map(queue -> readingOf(queue, owned.get(queue)))
        .toList();
  }

  private QueueReading readingOf(String queue, LocalOwners.@Nullable Reading owned) {
    Map<String, Long> counts = Map.of();
    Duration wait = Duration.ZERO;
    Optional<String> stall = Optional.empty();
    if (owned != null) {
      Instant now = owned.clock().get();
      Condition condition = owned.condition();
      Instant oldest = oldestIn(condition).filter(now::isAfter).orElse(now);
      counts = countsIn(condition, MEASURED);
      wait = Duration.between(oldest, now);
      stall = owned
          .problem()
          .or(() -> Optional.of(condition)
              .filter(each -> isStalled(each, now))
              .map(_ -> Messages.stalled(queue, oldest)));
    }
    Optional<String> problem = Stream.of(
            local.overdue().problemOf(queue), stall, local.unreadableIn(queue))
        .flatMap(Optional::stream)
        .findFirst();
    return new QueueReading(
        queue, local.attemptsOf(queue), counts, wait, problem, local.overdue().countIn(queue));
  }
}
