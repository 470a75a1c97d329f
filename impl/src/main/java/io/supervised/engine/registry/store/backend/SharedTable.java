package io.supervised.engine.registry.store.backend;

import io.supervised.engine.registry.EntryArchive;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/** A backend that all nodes write to, and that can serve as the archive of their passivated children. Thread-safe. */
public interface SharedTable extends StoreBackend {

  /** Whether all rows are indexed, so that the table can serve as an archive. */
  boolean isMigrated();

  /** Continues to index the rows, if that is due and this node is responsible. Blocks. */
  void migrateIfDue(BooleanSupplier responsible);

  EntryArchive archive(String node, Function<EntryChange, CompletionStage<Void>> writes);

  /** As {@link #read}, for entries that no node has in memory. */
  void reload(BiConsumer<String, byte[]> action) throws Exception;

  /** The last round of the rows that the load at the start skips. */
  long lastArchivedRound();

  /** The loss that {@link #acceptLoss} would accept. */
  Optional<RowLoss> loss() throws Exception;

  /** Returns whether there was a loss to accept. */
  boolean acceptLoss() throws Exception;
}
