package io.supervised.engine.registry.store;

import io.supervised.StartupException;
import io.supervised.engine.registry.spill.SpillFile;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.BiConsumer;

/** A location that stores entries: a directory or a database. */
interface StoreLocation {

  /** How many bytes of the entries read stay in the heap; the rest goes to the spill file. */
  int RESIDENT_BYTES = 256 << 10;

  /**
   * The stored entries, and the backend to write to.
   *
   * @param entries the newest entry of each key
   */
  record Opened(Map<String, byte[]> entries, StoreBackend backend) {}

  /**
   * Reads the stored entries.
   *
   * @throws StartupException if the location is unusable, or has unreadable data that must not be lost
   */
  Opened open(String node, FailurePolicy policy, SpillFile spill);

  /** The directory of the spill file. */
  Path scratchDirectory();

  /** Whether all nodes write to the same storage. */
  boolean isShared();

  /** Reads a shared store while nodes write to it. */
  default void read(BiConsumer<String, byte[]> action) throws Exception {
    throw new UnsupportedOperationException("not a shared store");
  }
}
