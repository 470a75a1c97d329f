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
   * @param mayBeInProcess false if a database in this process fails the start of the node
   */
  public static Store in(
      Supplier<DataSource> dataSource,
      String cluster,
      int segments,
      Clock clock,
      boolean mayBeInProcess) {
    return new Store(
        new DatabaseLocation(dataSource, new Origin(cluster, segments), mayBeInProcess),
        FailurePolicy.DEFAULT,
        clock);
  }
}
