package io.supervised.cdi.config;

import io.supervised.engine.jdbc.table.DatabaseStore;
import io.supervised.engine.registry.store.Store;
import io.supervised.engine.registry.store.backend.FailurePolicy;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;

/** Reads {@code supervised.store.*}. */
final class StoreReader {

  static final String PATH = "supervised.store.path";
  static final String DATA_SOURCE = "supervised.store.data-source";
  static final String ON_FAILURE = "supervised.store.on-failure";

  private final Keys keys;
  private final DataSourceLookup dataSources;

  StoreReader(Keys keys, DataSourceLookup dataSources) {
    this.keys = keys;
    this.dataSources = dataSources;
  }

  /** The store that preserves children across a restart of the cluster, if one is configured. */
  Optional<Store> store(String cluster, int segments) {
    Optional<Path> path = keys.text(
            PATH, StorePath.FORM, text -> StorePath.parse(text).isPresent())
        .flatMap(StorePath::parse);
    Optional<String> name = keys.dataSource(DATA_SOURCE);
    boolean force = keys.flag("supervised.store.sync", false);
    if (path.isPresent() && name.isPresent()) {
      keys.problem(DATA_SOURCE, name.get(), "no value, since " + PATH + " is set");
    }
    FailurePolicy policy = policy();
    Clock clock = Clock.systemUTC();
    return path.map(directory -> Store.in(directory, cluster, segments, force, clock))
        .or(() -> name.map(
            source -> DatabaseStore.in(() -> dataSources.find(source), cluster, segments, clock)))
        .map(store -> store.with(policy));
  }

  private FailurePolicy policy() {
    boolean refuses = keys.choice(ON_FAILURE, "continue", "refuse").equals("refuse");
    if (refuses && keys.raw(PATH).isEmpty() && keys.raw(DATA_SOURCE).isEmpty()) {
      keys.problem(
          ON_FAILURE, "refuse", "'continue', unless " + PATH + " or " + DATA_SOURCE + " is set");
    }
    Duration timeout = keys.duration(
        "supervised.store.timeout",
        Duration.ofMillis(100),
        Duration.ofMinutes(10),
        "a duration from 100ms to 10m",
        FailurePolicy.DEFAULT.timeout());
    return new FailurePolicy(refuses, timeout);
  }
}
