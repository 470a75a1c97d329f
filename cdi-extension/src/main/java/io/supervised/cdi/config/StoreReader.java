package io.supervised.cdi.config;

import io.supervised.engine.jdbc.table.DatabaseStore;
import io.supervised.engine.registry.store.Store;
import io.supervised.engine.registry.store.backend.FailurePolicy;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;

/** Reads {@code supervised.store.*}. */
record StoreReader(Keys keys, DataSourceLookup dataSources) {

  static final String PATH = "supervised.store.path";
  static final String DATA_SOURCE = "supervised.store.data-source";
  private static final String TYPE = "supervised.store.type";
  private static final String ON_FAILURE = "supervised.store.on-failure";

  /** The store that the application has configured, if any. */
  Optional<Store> store(String cluster, int segments, boolean mayBeInProcess) {
    Optional<Path> path = keys.text(
            PATH, StorePath.FORM, text -> StorePath.parse(text).isPresent())
        .flatMap(StorePath::parse);
    Optional<String> name = keys.dataSource(DATA_SOURCE);
    boolean sync = sync();
    if (path.isPresent() && name.isPresent()) {
      keys.problem(DATA_SOURCE, name.get(), "no value, since " + PATH + " is set");
    }
    if (isMemory() && isLocated()) {
      keys.problem(
          TYPE,
          "memory",
          "'persistent', since " + PATH + ", " + DATA_SOURCE + " or " + ProductionDefaults.KEY
              + " is set");
    }
    FailurePolicy policy = policy();
    Clock clock = Clock.systemUTC();
    return path.map(directory -> Store.in(directory, cluster, segments, sync, clock))
        .or(() -> name.map(source -> DatabaseStore.in(
            () -> dataSources.find(source), cluster, segments, clock, mayBeInProcess)))
        .map(store -> store.with(policy));
  }

  /** The store of an application that has chosen neither a location nor memory. */
  Optional<Store> defaultStore(String cluster, int segments) {
    if (isMemory() || isLocated()) {
      return Optional.empty();
    } else if (keys.isOnKubernetes()) {
      keys.add(ConfigLog.LOG.storeNotChosen());
      return Optional.empty();
    }
    return Optional.of(inDefaultDirectory(cluster, segments, sync()).with(policy()));
  }

  static Store inDefaultDirectory(String cluster, int segments, boolean sync) {
    return Store.in(
        DefaultDirectory.of(System::getProperty), cluster, segments, sync, Clock.systemUTC());
  }

  private boolean isMemory() {
    return keys.choice(TYPE, "persistent", "memory").equals("memory");
  }

  private boolean isLocated() {
    return keys.raw(PATH).isPresent() || keys.raw(DATA_SOURCE).isPresent();
  }

  private boolean sync() {
    return keys.flag("supervised.store.sync", true);
  }

  private FailurePolicy policy() {
    boolean refuses = keys.choice(ON_FAILURE, "refuse", "continue").equals("refuse");
    Duration timeout = keys.duration(
        "supervised.store.timeout",
        Duration.ofMillis(100),
        Duration.ofMinutes(10),
        "a duration from 100ms to 10m",
        FailurePolicy.DEFAULT.timeout());
    return new FailurePolicy(refuses, timeout);
  }
}
