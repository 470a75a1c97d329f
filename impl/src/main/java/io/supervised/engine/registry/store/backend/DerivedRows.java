package io.supervised.engine.registry.store.backend;

import io.supervised.engine.registry.EntryArchive;
import java.time.Duration;
import java.util.Optional;

/** Further rows that a {@link SharedTable} writes with its entries, such as those of an index. Thread-safe. */
public interface DerivedRows {

  /** Creates the derived rows of a store that is being opened. */
  @FunctionalInterface
  interface Factory {

    /** Empty if the database does not support them. The limit is that of a statement. */
    Optional<? extends DerivedRows> open(SharedTable table, EntryArchive archive, Duration limit);
  }

  /** How many bytes a change adds to a batch. */
  int bytesOf(EntryChange change);

  /** Derives the rows of existing entries for a while, if that is due. Blocks. */
  void buildIfDue();

  /** Completes the schema, if that is due. May block for much longer than {@link #buildIfDue}, so it needs another thread. */
  void installIfDue();
}
