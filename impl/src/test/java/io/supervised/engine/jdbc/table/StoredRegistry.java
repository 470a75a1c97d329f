package io.supervised.engine.jdbc.table;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.jdbc.TransactionRunner;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.ChildRegistry;
import io.supervised.engine.registry.EntryArchive;
import io.supervised.engine.registry.EntryCodec;
import io.supervised.engine.registry.InMemoryReplicatedMap;
import io.supervised.engine.registry.RegistryKey;
import io.supervised.engine.registry.ReplicatedMap;
import io.supervised.engine.registry.SegmentListing;
import io.supervised.engine.registry.WriteListener;
import io.supervised.engine.registry.store.Intercepted;
import io.supervised.engine.registry.store.Store;
import io.supervised.engine.registry.store.backend.FailurePolicy;
import io.supervised.engine.registry.store.backend.Origin;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import javax.sql.DataSource;

/** The registry and the strict store of a single node, with a map in place of the data grid. */
final class StoredRegistry implements AutoCloseable {

  static final int SEGMENTS = 64;
  private static final Origin ORIGIN = new Origin("shop", SEGMENTS);

  final Store store;
  final ChildRegistry registry = new ChildRegistry("stored-registry");
  private final Map<String, byte[]> memory = new ConcurrentHashMap<>();
  private final DataSource source;

  /** Starts as the first node of a cluster does. */
  StoredRegistry(DataSource source) {
    this.source = source;
    store = DatabaseStore.in(() -> source, ORIGIN.cluster(), SEGMENTS, Clock.systemUTC(), true)
        .with(new FailurePolicy(true, SOON));
    store.open("a", StoredRegistry::segmentOf);
    memory.putAll(store.load((key, entry) -> {}));
    store.start(memory::forEach, memory::get);
    store.catchUp();
    registry.open(
        Intercepted.of(
            ReplicatedMap.class,
            null,
            (operation, arguments, real) -> switch (operation.getName()) {
              case "archive" -> store.archive();
              case "get" -> memory.get((String) arguments[0]);
              case "list" -> new SegmentListing(Map.of(), 0);
              default -> throw new UnsupportedOperationException(operation.getName());
            }),
        InMemoryReplicatedMap.INDIRECT,
        Intercepted.of(WriteListener.class, null, (operation, arguments, real) -> null));
  }

  static int segmentOf(String key) {
    return Math.floorMod(31 * RegistryKey.childOf(key).hashCode(), SEGMENTS);
  }

  EntryArchive archive() {
    return store.archive().orElseThrow();
  }

  /** Indexes the table without the usual wait for other nodes, and accepts a loss. This node sees the marker at once. */
  void index() throws SQLException {
    migrate();
    store.acceptLoss();
  }

  void migrate() throws SQLException {
    EntryTable table = new EntryTable(ORIGIN);
    table.indexBy(StoredRegistry::segmentOf);
    TableMigration migration = new TableMigration(
        table, new TransactionRunner(() -> source, EntryTable.DEFINITION), Duration.ZERO);
    try (Connection connection = source.getConnection()) {
      migration.observe(table.contents(connection, List.of(table.markerId())));
    }
    migration.runIfDue(() -> true);
  }

  /** Returns once the write is acknowledged. */
  void put(String key, ChildEntry entry) {
    byte[] frame = EntryCodec.of(entry);
    CompletableFuture<Void> stored = new CompletableFuture<>();
    memory.put(key, frame);
    store.storage().confirm(key, frame, () -> stored.complete(null), () -> {});
    assertThat(stored).succeedsWithin(SOON);
  }

  /** Drops from memory what the table has. */
  void dropStored() {
    memory.keySet().removeAll(archive().release(memory, Duration.ZERO));
  }

  @Override
  public void close() {
    store.prepareClose();
    registry.close();
    store.close();
  }
}
