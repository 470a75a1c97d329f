package io.supervised.engine.node.health;

import io.supervised.engine.base.database.DatabaseLog;
import io.supervised.engine.base.database.SharedDatabase;
import io.supervised.engine.base.problem.Problems;
import io.supervised.engine.problem.Problem;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reports the tables that have lost their primary keys, on which every compare-and-set of the nodes depends. Thread-safe. */
final class MissingKeys {

  static final Duration INTERVAL = Duration.ofSeconds(10);

  private final List<SharedDatabase> databases;
  private volatile Optional<Problem> problem = Optional.empty();

  MissingKeys(List<SharedDatabase> databases) {
    this.databases = databases;
  }

  /** Blocks. A database that does not answer leaves the result unchanged. */
  void check() {
    List<String> tables = new ArrayList<>();
    try {
      for (SharedDatabase database : databases) {
        tables.addAll(database.tablesWithoutKey(INTERVAL));
      }
      problem = tables.isEmpty() ? Optional.empty() : Optional.of(report(tables));
    } catch (InterruptedException stop) {
      Thread.currentThread().interrupt();
    } catch (Exception unreachable) {
      // the store, discovery and the tie-breaker each report an outage
      DatabaseLog.LOG.debug("primary keys not checked", unreachable);
    }
  }

  private Problem report(List<String> tables) {
    String message = DatabaseLog.LOG.keysMissing(String.join(", ", tables));
    Problem before = problem.orElse(null);
    return Problems.following(
        before, "database-key-missing", message, tables.size(), DatabaseLog.LOG::error);
  }

  Optional<Problem> problem() {
    return problem;
  }
}
