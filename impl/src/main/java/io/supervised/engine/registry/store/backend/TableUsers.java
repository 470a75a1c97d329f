package io.supervised.engine.registry.store.backend;

import java.time.Duration;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Tells who uses the rows of a cluster in a shared table, without opening the store. Each method blocks, and throws a
 * {@link io.supervised.StartupException} if the database fails. Thread-safe.
 */
public interface TableUsers {

  /**
   * The reserved rows that show whether the table is in use.
   *
   * @param beat changes with each {@link #replace}; null before the first
   * @param nodes the incarnations that the last writer has listed
   * @param stamp changes within about a second of a node's writing entries, in all releases; null if no node has opened the table
   */
  record Usage(
      @Nullable String beat, Set<UUID> nodes, @Nullable String stamp) {}

  /** Creates the table if it is missing, and returns the usage. */
  Usage prepare();

  Usage read(Duration limit);

  /** Lists these nodes, unless another node has done so since the usage was read. Returns the new beat, or else null. */
  @Nullable
  String replace(Usage expected, Set<UUID> nodes, Duration limit);

  /** The stored entry of a key; null if there is none. */
  byte @Nullable [] entry(String key);
}
