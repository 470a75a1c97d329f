package io.supervised.engine.registry.store.journal;

import io.supervised.engine.registry.EntryCodec;
import io.supervised.engine.registry.spill.SpillFile;
import io.supervised.engine.registry.spill.SpillMap;
import io.supervised.engine.registry.store.backend.EntryLookup;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The appended entries that a snapshot of the data grid could miss: the grid stores an entry before it shows it, and changes while it is read.
 * The latest stay in the heap. An older one is dropped if the next snapshot will see it, and spilled otherwise. Thread-safe.
 */
final class RecentAppends {

  private static final int MAX_BYTES = 4 << 20;

  private final Map<String, byte[]> latest = new LinkedHashMap<>();
  private final Map<String, byte[]> older;
  private EntryLookup visible = key -> null;
  private boolean snapshotRuns;
  private long bytes;

  RecentAppends(SpillFile spill) {
    this.older = new SpillMap(spill, 0);
  }

  synchronized void compareWith(EntryLookup grid) {
    visible = grid;
  }

  synchronized void setSnapshotRunning(boolean running) {
    snapshotRuns = running;
  }

  synchronized void add(String key, byte[] entry) {
    byte[] last = latest.get(key);
    if (last == null || !EntryCodec.isNewer(last, entry)) {
      latest.put(key, entry);
      bytes += entry.length - (last == null ? 0 : last.length);
    }
    while (bytes > MAX_BYTES) {
      Map.Entry<String, byte[]> eldest = latest.entrySet().iterator().next();
      retire(eldest.getKey(), eldest.getValue());
      removeLatest(eldest.getKey());
    }
  }

  private void retire(String key, byte[] entry) {
    if ((snapshotRuns || !isVisible(key, entry)) && EntryCodec.isNewer(entry, older.get(key))) {
      older.put(key, entry);
    }
  }

  private boolean isVisible(String key, byte[] entry) {
    try {
      return !EntryCodec.isNewer(entry, visible.get(key));
    } catch (RuntimeException unreadable) { // must not fail the append
      return false;
    }
  }

  synchronized void remove(String key) {
    removeLatest(key);
    older.remove(key);
  }

  private void removeLatest(String key) {
    byte[] removed = latest.remove(key);
    bytes -= removed == null ? 0 : removed.length;
  }

  /** Writes the entries to a snapshot. */
  synchronized void appendTo(JournalFile snapshot) throws IOException {
    for (Map<String, byte[]> entries : List.of(older, latest)) {
      for (Map.Entry<String, byte[]> entry : entries.entrySet()) {
        snapshot.append(entry.getKey(), entry.getValue());
      }
    }
  }

  /** A snapshot has seen this entry, so every later one will. */
  synchronized void seen(String key, byte[] entry) {
    if (!EntryCodec.isNewer(latest.getOrDefault(key, entry), entry)) {
      removeLatest(key);
    }
    byte[] spilled = older.get(key);
    if (spilled != null && !EntryCodec.isNewer(spilled, entry)) {
      older.remove(key);
    }
  }

  synchronized void clear() {
    latest.clear();
    older.clear();
    bytes = 0;
  }
}
