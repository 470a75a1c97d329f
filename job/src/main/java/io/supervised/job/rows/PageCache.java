package io.supervised.job.rows;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The pages that were read last, within a limit of bytes. All rows of a node can share one. Thread-safe. */
public final class PageCache {

  record Key(RunLayer run, int number) {}

  private final long limit;
  private final Map<Key, Page> pages = new LinkedHashMap<>(64, 0.75f, true);
  private long size;

  public PageCache(long limit) {
    this.limit = limit;
  }

  synchronized @Nullable Page find(Key key) {
    return pages.get(key);
  }

  synchronized void add(Key key, Page page) {
    if (pages.putIfAbsent(key, page) == null) {
      size += page.heapSize();
    }
    for (Iterator<Page> eldest = pages.values().iterator(); size > limit; eldest.remove()) {
      size -= eldest.next().heapSize();
    }
  }

  synchronized void forget(RunLayer run) {
    pages.keySet().removeIf(key -> key.run().equals(run));
    size = pages.values().stream().mapToLong(Page::heapSize).sum();
  }
}
