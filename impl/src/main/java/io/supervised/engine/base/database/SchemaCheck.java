package io.supervised.engine.base.database;

import io.supervised.StartupException;
import io.supervised.engine.base.database.SharedDatabase.UnusableTable;
import io.supervised.engine.base.thread.DaemonThreads;
import io.supervised.engine.base.thread.Waits;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** Prepares all tables of a starting node at once, so that a single error names every table that it cannot use. */
public final class SchemaCheck {

  private static final Duration LIMIT = Duration.ofSeconds(10);

  private SchemaCheck() {}

  /**
   * Creates the missing tables. A database that does not answer within the limit is left unchecked.
   *
   * @throws StartupException if a required table can neither be read nor created, or a database is refused
   */
  public static void run(List<SharedDatabase> databases, String threadName) {
    Map<DatabaseRole, CompletableFuture<List<UnusableTable>>> results = new LinkedHashMap<>();
    Set<String> untested = ConcurrentHashMap.newKeySet();
    for (SharedDatabase database : databases) {
      results.put(
          database.role(),
          CompletableFuture.supplyAsync(
              () -> prepare(database, untested),
              task -> DaemonThreads.create(task, threadName).start()));
    }
    List<UnusableTable> unusable =
        results.values().stream().flatMap(result -> await(result).stream()).toList();
    if (results.entrySet().stream()
        .allMatch(
            result -> !result.getKey().isRequired() || await(result.getValue()).isEmpty())) {
      return;
    }
    throw DatabaseLog.LOG.unusableTables(
        unusable.stream().map(UnusableTable::name).collect(Collectors.joining(", ")),
        unusable.get(0).dialect(),
        unusable.stream()
            .map(each -> "\n  " + each.name() + ": " + each.reason())
            .collect(Collectors.joining()));
  }

  private static List<UnusableTable> await(CompletableFuture<List<UnusableTable>> result) {
    try {
      return Waits.join(result);
    } catch (CompletionException failed) {
      throw failed.getCause() instanceof StartupException refused ? refused : failed;
    }
  }

  private static List<UnusableTable> prepare(SharedDatabase database, Set<String> untested) {
    try {
      return database.prepare(LIMIT, untested);
    } catch (StartupException refused) {
      throw refused;
    } catch (Exception unreachable) {
      // the store, discovery and the tie-breaker each report an outage when they start
      DatabaseLog.LOG.debugf(
          unreachable, "tables of %s not checked", database.role().key());
      return List.of();
    }
  }
}
