package io.supervised.engine.registry.store.journal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;

/**
 * Names the journals of one incarnation of a node, and detects obsolete ones. A running node rewrites the header of its journal every few
 * seconds. File locks would not work, because a JVM loses them when other code in it reads the file.
 */
public final class JournalNames {

  private static final String SUFFIX = ".journal";
  private static final String INCARNATION_SUFFIX = "-\\d+-\\d+\\.journal";

  /** A node whose journal is unmodified for this long counts as stopped. */
  private static final Duration IDLE_TIMEOUT = Duration.ofMinutes(10);

  private final Path directory;
  private final String node;
  private final String temporary;
  private final Clock clock;
  private final long startMillis;
  private int last;

  JournalNames(Path directory, String node, String cluster, Clock clock) {
    this.temporary = "." + Integer.toHexString(cluster.hashCode()) + ".tmp";
    this.directory = directory;
    this.node = node;
    this.clock = clock;
    this.startMillis = clock.millis();
  }

  /** Whether a file has the name of a journal. */
  public static boolean isJournal(Path file) {
    return file.toString().matches(".+" + INCARNATION_SUFFIX);
  }

  /** When the incarnation that has written a journal started, in epoch milliseconds. */
  static long startOf(Path journal) {
    String[] parts = journal.toString().split("-", -1);
    return Long.parseLong(parts[parts.length - 2]);
  }

  /** The path of this incarnation's next journal. */
  Path next() {
    return directory.resolve(node + "-" + startMillis + "-" + ++last + SUFFIX);
  }

  /** The name of a journal until its snapshot is complete. It depends on the cluster, since clusters may share node names. */
  Path temporary(Path journal) {
    return journal.resolveSibling(journal.getFileName() + temporary);
  }

  boolean isTemporary(Path file) {
    return file.toString().endsWith(SUFFIX + temporary);
  }

  /** An unused name under which to keep a damaged journal. */
  static Path damaged(Path journal) {
    Path free = journal.resolveSibling(journal.getFileName() + ".damaged");
    for (int copy = 2; Files.exists(free); copy++) {
      free = journal.resolveSibling(journal.getFileName() + "." + copy + ".damaged");
    }
    return free;
  }

  /** Whether a journal has no writer: it belongs to a previous incarnation of this node, or has not been modified recently. */
  boolean isAbandoned(Path journal) {
    return isOwn(journal) || isIdle(journal);
  }

  /** Whether a journal belongs to an incarnation of this node. */
  boolean isOwn(Path journal) {
    String name = String.valueOf(journal.getFileName()).replace(temporary, "");
    return name.startsWith(node) && name.substring(node.length()).matches(INCARNATION_SUFFIX);
  }

  private boolean isIdle(Path journal) {
    try {
      Instant touched = Files.getLastModifiedTime(journal).toInstant();
      return touched.isBefore(clock.instant().minus(IDLE_TIMEOUT));
    } catch (IOException unknown) {
      return false; // a running node may be appending to it
    }
  }
}
