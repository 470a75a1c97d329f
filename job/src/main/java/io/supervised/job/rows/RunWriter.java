package io.supervised.job.rows;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/** Writes the pages of one {@link Run}, one after the other. Not thread-safe. */
final class RunWriter {

  private static final class Level {
    final List<Change> entries = new ArrayList<>();
    int size;
  }

  private final Run run;
  private final PageStore store;
  private final int pageSize;

  /** The unwritten entries, by the height of their page. */
  private final List<Level> levels = new ArrayList<>(List.of(new Level()));

  private int pages;
  private long rows;
  private long overrides;

  RunWriter(Run unwritten, PageStore store, int pageSize) {
    this.run = unwritten;
    this.store = store;
    this.pageSize = pageSize;
  }

  /**
   * Writes the combined changes of some layers, which begin with the newest. The result has no page if none remains.
   *
   * @param oldest whether no layer is older
   */
  Run write(List<Iterator<Change>> layers, boolean oldest) {
    MergedChanges merged = new MergedChanges(layers, true);
    for (Change change = merged.next(); change != null; change = merged.next()) {
      boolean fresh = oldest || change.fresh();
      if (change.value() != null || !fresh) {
        rows++;
        overrides += fresh ? 0 : 1;
        add(0, new Change(change.key(), change.value(), fresh));
      }
    }
    // The root is an index page, so that each page of rows has a filter.
    for (int height = 0; rows > 0 && !isRootWritten(height); height++) {
      if (!levels.get(height).entries.isEmpty()) {
        writePage(height);
      }
    }
    return new Run(run.id(), run.tier(), pages, rows, overrides);
  }

  private boolean isRootWritten(int height) {
    return height > 1
        && height == levels.size() - 1
        && levels.get(height).entries.size() == 1;
  }

  private void add(int height, Change entry) {
    if (height == levels.size()) {
      levels.add(new Level());
    }
    if (levels.get(height).size >= pageSize && levels.get(height).entries.size() > 1) {
      writePage(height);
    }
    Level level = levels.get(height);
    level.entries.add(entry);
    level.size += entry.size();
  }

  private void writePage(int height) {
    List<Change> entries = levels.set(height, new Level()).entries;
    int number = pages++;
    String name = run.pageName(number);
    var _ = store.write(
        name, PageStore.Version.ONLY, Page.encode(name, height, Change.encode(entries)));
    byte[] entry = PageEntry.of(number, height == 0 ? entries : List.of());
    add(height + 1, new Change(entries.getFirst().key(), entry, true));
  }
}
