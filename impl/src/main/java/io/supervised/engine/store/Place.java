package io.supervised.engine.store;

import io.supervised.StartupException;
import io.supervised.engine.spill.SpillFile;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.BiConsumer;

/** Where entries can be stored. */
interface Place {

  /** How many bytes of what is read stay in the heap; the rest goes to the spill file. */
  int RESIDENT_BYTES = 256 << 10;

  /**
   * What is stored there, and what to write to.
   *
   * @param entries of each key the newest
   */
  record Opened(Map<String, byte[]> entries, StoreBackend medium) {}

  /**
   * Reads what there is.
   *
   * @throws StartupException if the place can't be used, or has something that must not be forgotten and can't be read
   */
  Opened open(String node, FailurePolicy policy, SpillFile spill);

  /** The directory of the spill file. */
  Path scratch();

  /** Whether all nodes write to the same. */
  boolean isShared();

  /** Reads a shared store while nodes write to it. */
  default void read(BiConsumer<String, byte[]> action) throws Exception {
    throw new UnsupportedOperationException("not a shared store");
  }
}
