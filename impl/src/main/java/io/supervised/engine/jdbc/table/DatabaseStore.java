package io.supervised.engine.jdbc.table;

import io.supervised.engine.registry.store.Store;
import io.supervised.engine.registry.store.backend.FailurePolicy;
import io.supervised.engine.registry.store.backend.Origin;
import java.time.Clock;
import java.util.function.Supplier;
import javax.sql.DataSource;

/** Creates a store in a table of a database, which all nodes share. */
public final class DatabaseStore {

  private DatabaseStore() {}

  /**
   * Returns an unopened store with the default policy.
   *
   * @param dataSource called for each connection
   * @param segments the number of segments that names hash to
   */
  public static Store in(
      Supplier<DataSource> dataSource, String cluster, int segments, Clock clock) {
    return new Store(
        new DatabaseLocation(dataSource, new Origin(cluster, segments)),
        FailurePolicy.DEFAULT,
        clock);
  }
}
