package io.supervised.engine.operation;

import io.supervised.engine.segment.Registrar.StartOrder;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/**
 * Groups the starts for each registrar into batches that fit into one call each, by number of commands and by frame
 * size. Not thread-safe.
 */
final class StartBatches {

  private static final int MOST_ORDERS = 100;
  private static final int BYTES_BESIDE = 300; // id, names of classes, lengths
  private static final int BYTES_OF_A_CHARACTER = 3;

  /** The index of a specification among all of them, and its start command. */
  record Item(int place, StartOrder order) {}

  /** The commands collected for one call to a registrar. */
  private static final class Batch {
    private final List<Item> items = new ArrayList<>();
    private long bytes;
  }

  private final long mostBytes;
  private final Map<String, List<Batch>> batches = new LinkedHashMap<>();

  /**
   * Creates an empty set of batches.
   *
   * @param maxBytes the maximum size of a call
   */
  StartBatches(int maxBytes) {
    this.mostBytes = maxBytes / 2; // a safety margin, because sizes are estimated
  }

  void add(String registrar, Item item) {
    List<Batch> present = batches.computeIfAbsent(registrar, none -> new ArrayList<>());
    long bytes = bytes(item.order());
    Batch last = present.isEmpty() ? null : present.get(present.size() - 1);
    if (last == null || last.items.size() == MOST_ORDERS || last.bytes + bytes > mostBytes) {
      last = new Batch();
      present.add(last);
    }
    last.items.add(item);
    last.bytes += bytes;
  }

  /** Estimates the bytes that a command takes in a call. */
  static long bytes(StartOrder order) {
    return BYTES_BESIDE
        + (long) BYTES_OF_A_CHARACTER * order.child().length()
        + order.spec().length;
  }

  void forEach(BiConsumer<String, List<Item>> action) {
    batches.forEach(
        (registrar, each) -> each.forEach(batch -> action.accept(registrar, batch.items)));
  }
}
