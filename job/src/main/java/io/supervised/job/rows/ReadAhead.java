package io.supervised.job.rows;

import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * Reads pages in the background from the end of a list, while its owner reads them from the start. The owner never waits for the
 * background, and reads each page itself that has not arrived. Thread-safe.
 */
final class ReadAhead {

  private static final int PAGES_PER_THREAD = 8;

  private final PageStore store;
  private final Deque<String> unread;
  private final Map<String, byte[]> arrived = new ConcurrentHashMap<>();

  ReadAhead(Host host, List<String> names) {
    this.store = host.store();
    this.unread = new ConcurrentLinkedDeque<>(names);
    try {
      for (int thread = 0; thread < names.size() / PAGES_PER_THREAD; thread++) {
        host.background().execute(this::readFromEnd);
      }
    } catch (RejectedExecutionException noThread) {
      // The owner reads them.
    }
  }

  private void readFromEnd() {
    try {
      for (String name = unread.pollLast(); name != null; name = unread.pollLast()) {
        byte[] content = store.read(name);
        if (content != null) {
          arrived.put(name, content);
        }
      }
    } catch (RuntimeException unavailable) {
      // The owner meets the same failure, and reports it.
    }
  }

  /** As {@link PageStore#read}. */
  byte @Nullable [] read(String name) {
    unread.remove(name);
    byte[] content = arrived.remove(name);
    return content == null ? store.read(name) : content;
  }
}
