package io.supervised.job;

import io.supervised.AfterRestore;
import io.supervised.ChildContext;
import io.supervised.ClusterNode;
import io.supervised.Deadline;
import io.supervised.Indexed;
import io.supervised.Keep;
import io.supervised.Scheduled;
import io.supervised.SupervisedEntity;
import io.supervised.SupervisedException;
import io.supervised.Supervisor;
import io.supervised.job.Protocol.Candidate;
import io.supervised.job.Protocol.Permit;
import io.supervised.job.Protocol.Report;
import io.supervised.spi.ChildActivation;
import io.supervised.spi.Coordination;
import jakarta.annotation.PostConstruct;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * <b>Internal:</b> the dispatcher of one queue, which grants its next jobs to workers within the limits. It keeps the permits,
 * but never the backlog. The names of its kept fields and the signatures of its methods are stored and wire formats.
 */
@Coordination
@SupervisedEntity(
    name = "supervised-job-queue",
    passivateAfter = "365d") // its alarm ends with its activation
public class QueueEntity {

  /** The period of a check for jobs that no offer has announced, such as those of a restored backup. */
  private static final Duration RECHECK = Duration.ofMinutes(1);

  private static final Duration AFTER_FAILED_QUERY = Duration.ofSeconds(1);

  record Committed(boolean paused, Grants grants) {}

  @Inject
  ChildContext self;

  @Inject
  Supervisor supervisor;

  /** It is indexed so that a query lists the queues. */
  @Keep
  @Indexed
  private boolean paused;

  @Keep
  private Grants grants = new Grants();

  @SuppressWarnings("NullAway.Init")
  private Backlog backlog;

  @SuppressWarnings("NullAway.Init")
  private ChildActivation activation;

  private final Map<ClusterNode, Report> lastReports = new HashMap<>();

  /** The workers that it has woken, and that have not reported since. */
  private final Set<ClusterNode> woken = new HashSet<>();

  private Set<ClusterNode> members = Set.of();
  private Instant checked = Instant.EPOCH;

  /** Null unless the last query has failed. */
  private @Nullable Instant queryFailed;

  private int failedQueries;
  private @Nullable Scheduled alarm;

  /** For the container. */
  public QueueEntity() {}

  @PostConstruct
  void openBacklog() {
    activation = supervisor.currentActivation().orElseThrow();
    backlog = new Backlog(self.id(), new JobIndex(supervisor.entities(JobEntity.class), self.id()));
  }

  /** The alarm and the calls of the last activation are lost. */
  @AfterRestore
  void resume() {
    setAlarm(Duration.ZERO);
  }

  /** Takes the report of a worker, and returns its further permits. A query can wait for a failover meanwhile. */
  @Deadline("30s")
  List<Permit> exchange(Report report) {
    Report last = lastReports.get(report.node());
    boolean overtaken =
        last != null && last.token().equals(report.token()) && last.sequence() > report.sequence();
    if (overtaken || !grants.accept(report)) {
      return new ArrayList<>();
    }
    lastReports.put(report.node(), report);
    woken.remove(report.node());
    followMembers();
    if (report.incomplete()
        || Duration.between(checked, self.now()).abs().compareTo(RECHECK) >= 0) {
      checked = self.now();
      backlog.invalidate();
    }
    Grants.Usage usage = grants.usage();
    report.offers().forEach(job -> backlog.offer(job, usage));
    report.done().forEach(backlog::remove);

    List<Permit> granted = new ArrayList<>();
    while (usage.hasRoomAt(report.node())) {
      Candidate job = next(usage);
      if (job == null) {
        return granted;
      }
      granted.add(usage.grant(report.node(), job, Turn.micros(self.now())));
      backlog.served(job);
    }
    wakeWorkers();
    return granted;
  }

  /** A node takes the offers that it has not sent with it, and its permits end. */
  private void followMembers() {
    Set<ClusterNode> present = Set.copyOf(supervisor.nodes());
    if (!present.containsAll(members)) {
      backlog.invalidate();
    }
    members = present;
    grants.retain(present);
    lastReports.keySet().retainAll(present);
    woken.retainAll(present);
  }

  /** Null if no job can start now. If only time will change that, it sets the alarm. */
  private @Nullable Candidate next(Grants.Usage usage) {
    Candidate job = paused ? null : nextInBacklog(usage);
    long wait = job == null ? 0 : grants.untilStart(Turn.micros(self.now()));
    if (wait > 0) {
      setAlarm(Duration.of(wait, ChronoUnit.MICROS));
    }
    return wait > 0 ? null : job;
  }

  /** While the index is unavailable, the jobs in the window still start. A query could hold up a graceful shutdown. */
  private @Nullable Candidate nextInBacklog(Grants.Usage usage) {
    boolean backsOff = queryFailed != null
        && Duration.between(queryFailed, self.now()).abs().compareTo(AFTER_FAILED_QUERY) < 0;
    if (!backsOff && !activation.isNodeDraining()) {
      try {
        Candidate job = backlog.next(usage, true);
        queryFailed = null;
        failedQueries = 0;
        return job;
      } catch (SupervisedException unavailable) {
        Messages.logQueryFailed(self.id(), ++failedQueries, unavailable);
        queryFailed = self.now();
      }
    }
    setAlarm(AFTER_FAILED_QUERY);
    return backlog.next(usage, false);
  }

  private void setAlarm(Duration delay) {
    if (alarm != null) {
      alarm.cancel();
    }
    alarm = self.schedule(delay, this::wakeWorkers);
  }

  /**
   * A worker also reports periodically, so a lost call only delays it. The call is not one-way, because its loss would then be
   * logged whenever a node leaves.
   */
  private void wakeWorkers() {
    Grants.Usage usage = grants.usage();
    List<ClusterNode> idle = grants.nodes().stream()
        .filter(node ->
            usage.hasRoomAt(node) && !woken.contains(node) && supervisor.nodes().contains(node))
        .toList();
    if (!idle.isEmpty() && next(usage) != null) {
      String queue = self.id();
      for (ClusterNode node : idle) {
        woken.add(node);
        try {
          var _ = JobWorker.on(supervisor, node.name()).runAsync(worker -> worker.wake(queue));
        } catch (SupervisedException refused) {
          woken.remove(node);
        }
      }
    }
  }

  void setPaused(boolean next) {
    paused = next;
    setAlarm(Duration.ZERO);
  }
}
