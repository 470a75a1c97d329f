package io.supervised.job;

import static java.util.Objects.requireNonNull;

import io.supervised.ClusterNode;
import io.supervised.Token;
import io.supervised.job.Protocol.Candidate;
import io.supervised.job.Protocol.Limits;
import io.supervised.job.Protocol.Permit;
import io.supervised.job.Protocol.Report;
import io.supervised.job.Protocol.StartRate;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The workers of one queue with their permits, and the limits on further ones. Its fields are a stored format, so that the
 * limits hold through a failover. Not thread-safe.
 */
final class Grants {

  /** The starts of one slice of a rate's period share an entry, so the state is small at any rate. */
  private static final int SLICES = 50;

  /** The limits are null if the worker takes no jobs. */
  private record Worker(
      ClusterNode node, Token token, @Nullable Limits limits, List<Permit> permits) {}

  /** A number of starts, of which the last was at that time in microseconds. */
  private record Starts(long time, int count) {}

  private final Map<UUID, Worker> workers = new TreeMap<>();
  private final List<Starts> recent = new ArrayList<>();

  /** The greatest so far. It is at least the time of its grant in microseconds, so it also increases after a restore. */
  private long fence;

  /** The permits at one moment, to which {@link #grant} adds. */
  final class Usage implements Backlog.Permits {
    private final Set<String> jobs = new HashSet<>();
    private final Map<String, Integer> byKey = new HashMap<>();
    private final int concurrency = lowest(Limits::concurrency);
    private final int perKey = lowest(Limits::perKey);
    private final long takers = limits().count();

    private Usage() {
      workers
          .values()
          .forEach(worker -> worker.permits().forEach(permit -> add(permit.candidate())));
    }

    private void add(Candidate job) {
      jobs.add(job.job());
      byKey.merge(Turn.keyOf(job.turn()), 1, Integer::sum);
    }

    @Override
    public int size() {
      return jobs.size();
    }

    @Override
    public boolean covers(String job) {
      return jobs.contains(job);
    }

    @Override
    public int countOf(String key) {
      return byKey.getOrDefault(key, 0);
    }

    @Override
    public boolean hasRoomFor(String key) {
      return key.equals(Turn.NO_KEY) || countOf(key) < perKey;
    }

    /** A worker gets no more than its share, or it would keep all permits by returning each one itself. */
    boolean hasRoomAt(ClusterNode node) {
      Worker worker = workers.get(node.incarnation());
      Limits limits = worker == null ? null : worker.limits();
      return worker != null
          && limits != null
          && size() < concurrency
          && worker.permits().size()
              < Math.min(limits.perNode(), (concurrency + takers - 1) / takers);
    }

    Permit grant(ClusterNode node, Candidate job, long now) {
      fence = Math.max(fence + 1, now);
      Permit permit = new Permit(fence, job);
      requireNonNull(workers.get(node.incarnation())).permits().add(permit);
      add(job);
      recordStart(now);
      return permit;
    }
  }

  Usage usage() {
    return new Usage();
  }

  /** False if a later activation of that worker has reported. */
  boolean accept(Report report) {
    Worker known = workers.get(report.node().incarnation());
    if (known != null && known.token().compareTo(report.token()) > 0) {
      return false;
    }
    workers.put(
        report.node().incarnation(),
        new Worker(report.node(), report.token(), report.limits(), new ArrayList<>(report.held())));
    return true;
  }

  /** Takes back the permits of the nodes that have left. */
  void retain(Collection<ClusterNode> members) {
    workers.values().removeIf(worker -> !members.contains(worker.node()));
  }

  List<ClusterNode> nodes() {
    return workers.values().stream().map(Worker::node).toList();
  }

  /** Whether one of these nodes takes jobs. */
  boolean hasTakerAmong(Collection<ClusterNode> members) {
    return workers.values().stream()
        .anyMatch(worker -> worker.limits() != null && members.contains(worker.node()));
  }

  private Stream<Limits> limits() {
    return workers.values().stream().map(Worker::limits).filter(Objects::nonNull);
  }

  private int lowest(Function<Limits, Integer> limit) {
    return limits().map(limit).min(Integer::compare).orElse(JobQueue.UNLIMITED);
  }

  private Stream<StartRate> rates() {
    return limits().map(Limits::rate).filter(Objects::nonNull);
  }

  /** The microseconds until the rate allows a start; 0 if it does now. */
  long untilStart(long now) {
    return rates().mapToLong(rate -> untilStart(rate, now)).max().orElse(0);
  }

  private long untilStart(StartRate rate, long now) {
    long taken = 0;
    for (int at = recent.size() - 1; at >= 0 && recent.get(at).time() + rate.period() > now; at--) {
      taken += recent.get(at).count();
      if (taken >= rate.starts()) {
        return recent.get(at).time() + rate.period() - now;
      }
    }
    return 0;
  }

  private void recordStart(long now) {
    long period = rates().mapToLong(StartRate::period).max().orElse(0);
    recent.removeIf(starts -> starts.time() + period <= now);
    if (period == 0) {
      return;
    }
    long slice = period / SLICES;
    Starts last = recent.isEmpty() ? null : recent.get(recent.size() - 1);
    if (last != null && last.time() / slice >= now / slice) {
      recent.set(recent.size() - 1, new Starts(Math.max(now, last.time()), last.count() + 1));
    } else {
      recent.add(new Starts(now, 1));
    }
  }

  /** The time of the last grant; 1970 if there was none. */
  Instant lastGrant() {
    return Instant.EPOCH.plus(fence, ChronoUnit.MICROS);
  }
}
