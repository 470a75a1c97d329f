package io.supervised.job;

import io.supervised.ClusterNode;
import io.supervised.Token;
import io.supervised.job.Protocol.Limits;
import io.supervised.job.Protocol.Permit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The permits and the recent starts of a queue in the earlier format. Its fields are a stored format. */
@SuppressWarnings(
    "UnusedVariable") // a state must lose no field while an earlier release can still read it
final class Grants {

  private record Worker(
      ClusterNode node, Token token, @Nullable Limits limits, List<Permit> permits) {}

  private record Starts(long time, int count) {}

  private final Map<UUID, Worker> workers = new TreeMap<>();
  private final List<Starts> recent = new ArrayList<>();

  /** At least the time of the last grant, in microseconds. */
  private long fence;

  long lastGrant() {
    return fence;
  }

  int permits() {
    return workers.values().stream().mapToInt(worker -> worker.permits().size()).sum();
  }

  boolean hasTaker() {
    return workers.values().stream().anyMatch(worker -> worker.limits() != null);
  }

  List<io.supervised.job.core.Starts> recentStarts() {
    return recent.stream()
        .map(starts -> new io.supervised.job.core.Starts(starts.time(), starts.count()))
        .toList();
  }
}
