package io.supervised.engine.registry;

import java.util.Collection;
import java.util.List;
import java.util.Map;

/** Reads the archived entries for one page of a listing, which visits the segments in order and may need few or all of them. Not thread-safe. */
final class PageRows {

  private final ArchiveReader archive;
  private final Collection<String> beans;
  private final String prefix;
  private final int children;

  private boolean continues;
  private int first;
  private List<Map<String, byte[]>> segments = List.of();

  /** {@code continues} says that the page begins within a segment, whose children may all be on earlier pages or may fill this one. */
  PageRows(
      ArchiveReader archive, Collection<String> beans, String prefix, int size, boolean continues) {
    this.archive = archive;
    this.beans = beans;
    this.prefix = prefix;
    this.children = Math.max(size, size + 1); // one more shows whether a page follows
    this.continues = continues;
  }

  Map<String, ChildEntry> in(int segment) {
    if (segment >= first + segments.size()) {
      first = segment;
      segments = archive.entriesFrom(segment, beans, prefix, continues ? 0 : children);
      continues = false;
    }
    return new SegmentListing(segments.get(segment - first), 0).decoded();
  }
}
