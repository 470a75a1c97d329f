package io.supervised.engine.node;

import io.supervised.engine.admin.backup.ClusterRestore;
import io.supervised.engine.problem.Problem;
import io.supervised.engine.registry.RegistryKey;
import io.supervised.engine.registry.RestoreMarker;
import java.time.Duration;
import java.util.List;

/** Polls for an incomplete restore, because the problem list must not wait for a distributed registry. Thread-safe. */
final class RestoreMonitor {

  private static final Duration INTERVAL = Duration.ofSeconds(1);

  private volatile List<Problem> problems = List.of();

  void start(NodeWiring parts) {
    parts.watchTimer.every(
        INTERVAL,
        () -> parts.segments.poll(
            RegistryKey.stateOf(RestoreMarker.NAME),
            marker -> problems = ClusterRestore.problems(parts.registry)));
  }

  List<Problem> problems() {
    return problems;
  }
}
