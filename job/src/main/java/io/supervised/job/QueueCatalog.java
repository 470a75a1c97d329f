package io.supervised.job;

import io.supervised.QueryPage;
import io.supervised.StateUnavailableException;
import io.supervised.job.core.Answer;
import io.supervised.job.core.Answer.Condition;
import io.supervised.job.core.Request;
import io.supervised.job.owner.LocalOwners;
import io.supervised.job.owner.Micros;
import io.supervised.spi.Operable;
import io.supervised.spi.WorkCatalog;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** <b>Internal:</b> shows the queues and their jobs to operators. Thread-safe. */
@ApplicationScoped
public class QueueCatalog implements WorkCatalog {

  /** For which a queue without a running job may start none. */
  private static final Duration IDLE_PATIENCE = Duration.ofMinutes(10);

  /** The same while jobs run, which may use all permits. */
  private static final Duration BUSY_PATIENCE = Duration.ofHours(1);

  /** Succeeded and cancelled jobs are many, and need no attention. */
  private static final List<JobStatus> MEASURED =
      List.of(JobStatus.SCHEDULED, JobStatus.WAITING, JobStatus.RUNNING, JobStatus.FAILED);

  /** The name of a job, as {@link JobIds#nameOf} composes it. */
  private static final Pattern JOB =
      Pattern.compile("[\\w.-]{1,60}(/.+|:.+#\\d{1,6})", Pattern.DOTALL);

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
          List.of(condition.paused() ? "resume" : "pause"));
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
    List<String> labels = Stream.of(JobStatus.values()).map(JobStatus::label).toList();
    if (!labels.contains(status.toLowerCase(Locale.ROOT))) {
      throw Messages.unknownChoice("status", status, labels);
    }
    JobStatus wanted = JobStatus.valueOf(status.toUpperCase(Locale.ROOT));
    Answer.JobViews page = (Answer.JobViews) known(group)
        .ask(new Request.ListJobs(
            wanted.toCore(), cursor == null ? "" : positionIn(cursor, wanted), limit));
    return new QueryPage<>(
        page.jobs().stream()
            .map(job -> new Item(
                job.job().label(),
                JobIds.CHILD_PREFIX + JobIds.nameOf(group, job.job()),
                wanted.label(),
                Micros.toInstant(job.since()),
                OperatedJob.actionsFor(job)))
            .toList(),
        Optional.of(page.next())
            .filter(next -> !next.isEmpty())
            .map(next -> wanted.label() + "."
                + Base64.getUrlEncoder()
                    .withoutPadding()
                    .encodeToString(next.getBytes(StandardCharsets.UTF_8))));
  }

  private static String positionIn(String cursor, JobStatus status) {
    String prefix = status.label() + ".";
    if (!cursor.startsWith(prefix)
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
        .map(name -> new OperatedJob(() -> queueOfJob(name), JobIds.jobNamed(name)));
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
