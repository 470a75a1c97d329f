package io.supervised.engine.segment.command;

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

  private static final int MAX_COMMANDS = 100;
  private static final int OVERHEAD_BYTES = 300; // id, names of classes, lengths
  private static final int BYTES_PER_CHARACTER = 3;

  /** The index of a specification among all of them, and its start command. */
  record Item(int index, StartOrder command) {}

  /** The commands collected for one call to a registrar. */
  private static final class Batch {
    private final List<Item> items = new ArrayList<>();
    private long bytes;
  }

  private final long maxBatchBytes;
  private final Map<String, List<Batch>> batches = new LinkedHashMap<>();

  /**
   * Creates an empty set of batches.
   *
   * @param maxBytes the maximum size of a call
   */
  StartBatches(int maxBytes) {
    this.maxBatchBytes = maxBytes / 2; // a safety margin, because sizes are estimated
  }

  void add(String registrar, Item item) {
    List<Batch> present = batches.computeIfAbsent(registrar, none -> new ArrayList<>());
    long bytes = bytes(item.command());
    Batch last = present.isEmpty() ? null : present.get(present.size() - 1);
    if (last == null || last.items.size() == MAX_COMMANDS || last.bytes + bytes > maxBatchBytes) {
      last = new Batch();
      present.add(last);
    }
    last.items.add(item);
    last.bytes += bytes;
  }

  /** Estimates the bytes that a command takes in a call. */
  static long bytes(StartOrder command) {
    return OVERHEAD_BYTES
        + (long) BYTES_PER_CHARACTER * command.child().length()
        + command.spec().length;
  }

  void forEach(BiConsumer<String, List<Item>> action) {
    batches.forEach(
        (registrar, each) -> each.forEach(batch -> action.accept(registrar, batch.items)));
  }
}
