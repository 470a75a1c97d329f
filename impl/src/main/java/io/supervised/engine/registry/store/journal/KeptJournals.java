package io.supervised.engine.registry.store.journal;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Map;

/**
 * Journals of a node's previous incarnations that remain valid until the next compaction, so that a start does not rewrite their entries. They are
 * never appended to, because a previous incarnation that hangs may still have them open.
 *
 * @param sizes the length of each file when it was read
 */
record KeptJournals(JournalDirectory directory, Map<Path, Long> sizes) {

  /** A smaller journal is merged into the next one, which bounds the number of files. */
  static final long MIN_BYTES = 1 << 20;

  static KeptJournals none(JournalDirectory directory) {
    return new KeptJournals(directory, Map.of());
  }

  long bytes() {
    return sizes.values().stream().mapToLong(Long::longValue).sum();
  }

  /** A node that was killed may have left writes in the page cache. */
  void sync() throws IOException {
    for (Path file : sizes.keySet()) {
      try (FileChannel channel = directory.disk().reopen(file)) {
        directory.disk().sync(channel);
      }
    }
  }

  /** Marks the files as in use, so that other nodes do not remove them. Returns false if one has been removed or truncated. */
  boolean touch() {
    try {
      for (Map.Entry<Path, Long> file : sizes.entrySet()) {
        Files.setLastModifiedTime(file.getKey(), FileTime.from(directory.clock().instant()));
        if (Files.size(file.getKey()) < file.getValue()) {
          return false;
        }
      }
      return true;
    } catch (IOException gone) {
      return false;
    }
  }
}
