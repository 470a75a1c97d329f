package io.supervised.engine.registry.store;

import io.supervised.StartupException;
import io.supervised.engine.registry.spill.SpillFile;
import io.supervised.engine.registry.spill.SpillMap;
import java.nio.file.Path;
import java.util.function.BiConsumer;
import java.util.function.Function;

/** A location that stores entries: a directory or a database. */
interface StoreLocation {

  /** How many bytes of the entries read stay in the heap; the rest goes to the spill file. */
  int RESIDENT_BYTES = 256 << 10;

  /**
   * An open location.
   *
   * @param loader reads the newest entry of each key that the data grid must hold, and passes every entry that it reads to its argument
   */
  record Opened(Function<BiConsumer<String, byte[]>, SpillMap> loader, StoreBackend backend) {

    SpillMap entries() {
      return loader.apply((key, entry) -> {});
    }
  }

  /**
   * Prepares the location for use.
   *
   * @throws StartupException if the location is unusable, or has unreadable data that must not be lost
   */
  Opened open(String node, FailurePolicy policy, SpillFile spill);

  /** The directory of the spill file. */
  Path scratchDirectory();

  /** Whether all nodes write to the same storage. */
  boolean isShared();
}
