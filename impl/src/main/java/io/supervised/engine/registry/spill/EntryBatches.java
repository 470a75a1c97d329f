package io.supervised.engine.registry.spill;

import static java.util.Objects.requireNonNull;

import io.supervised.engine.registry.TombstoneHorizon;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Cuts a stream of entries into batches of bounded size. Horizons come in the last batch, since they hide the entries that were not written
 * before. Not thread-safe.
 */
public final class EntryBatches {

  private static final int MAX_ENTRIES = 512;
  private static final int MAX_BYTES = 2 << 20;

  private final Action<?> action;
  private final Map<String, byte[]> horizons = new HashMap<>();
  private Map<String, byte[]> batch = new HashMap<>();
  private long bytes;

  private EntryBatches(Action<?> action) {
    this.action = action;
  }

  /** Processes one batch. */
  public interface Action<X extends Exception> {
    void accept(Map<String, byte[]> batch) throws X;
  }

  /** Passes all entries of a source to an action, and stops at its first exception. */
  @SuppressWarnings("unchecked") // the action throws no other checked exception
  public static <X extends Exception> void forEach(
      Consumer<BiConsumer<String, byte[]>> source, Action<X> action) throws X {
    EntryBatches batches = new EntryBatches(action);
    try {
      source.accept(batches::add);
      batches.flush();
      batches.batch = batches.horizons;
      batches.flush();
    } catch (Aborted aborted) {
      throw (X) requireNonNull(aborted.getCause());
    }
  }

  private void add(String key, byte[] entry) {
    (TombstoneHorizon.isKey(key) ? horizons : batch).put(key, entry);
    bytes += entry.length;
    if (batch.size() >= MAX_ENTRIES || bytes >= MAX_BYTES) {
      flush();
    }
  }

  private void flush() {
    try {
      if (!batch.isEmpty()) {
        action.accept(batch);
      }
    } catch (Exception failed) {
      throw new Aborted(failed);
    }
    batch = new HashMap<>();
    bytes = 0;
  }

  private static final class Aborted extends RuntimeException {
    private static final long serialVersionUID = 1L;

    Aborted(Exception cause) {
      super(cause);
    }
  }
}
