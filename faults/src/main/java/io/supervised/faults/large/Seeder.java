package io.supervised.faults.large;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.Objects.requireNonNull;

import io.supervised.engine.registry.RegistryKey;
import io.supervised.engine.registry.store.Store;
import io.supervised.faults.app.AppCluster;
import java.nio.ByteBuffer;
import java.util.Locale;
import java.util.Map;
import java.util.function.IntToLongFunction;
import org.infinispan.distribution.ch.impl.HashFunctionPartitioner;

/** Writes copies of one passivated {@link Parcel} directly to a store, each with its own name, label and due time. */
final class Seeder {

  static final int SEGMENTS = 256;

  /** The number of the parcel that is copied. */
  static final int TEMPLATE = 987_654_321;

  /** In the year 2100. */
  static final long FAR_DUE_MILLIS = 4_102_444_812_345L;

  private final String entry;
  private final String state;

  /** Reads the template from a store that no node uses. */
  Seeder(Store store) {
    Map<String, byte[]> entries = store.open("seeder");
    entry = text(requireNonNull(entries.get(name(TEMPLATE))));
    state = text(requireNonNull(entries.get(RegistryKey.stateOf(name(TEMPLATE)))));
    store.close();
  }

  static String name(int number) {
    return "parcel-" + number;
  }

  /** Nine digits, padded with dots to at least the length. */
  static String label(int number, int length) {
    return String.format(Locale.ROOT, "%09d", number) + ".".repeat(Math.max(0, length - 9));
  }

  /** Writes a range of parcels as the given node, and indexes the table of a strict database store. */
  void seed(Store store, String node, int from, int to, IntToLongFunction dueMillis) {
    HashFunctionPartitioner hash = HashFunctionPartitioner.instance(SEGMENTS);
    store.open(node, key -> hash.getSegment(RegistryKey.childOf(key)));
    String farDue = text(FAR_DUE_MILLIS);
    String templateLabel = label(TEMPLATE, 0);
    try {
      store.start(
          action -> {
            for (int number = from; number < to; number++) {
              String due = text(dueMillis.applyAsLong(number));
              action.accept(name(number), entry.replace(farDue, due).getBytes(ISO_8859_1));
              action.accept(
                  RegistryKey.stateOf(name(number)),
                  state
                      .replace(farDue, due)
                      .replace(templateLabel, label(number, 0))
                      .getBytes(ISO_8859_1));
            }
          },
          _ -> null);
      store.catchUp();
      store.migrateWhile(() -> true);
      store
          .archive()
          .ifPresent(archive -> AppCluster.await("an indexed table", archive::isIndexed));
    } finally {
      store.close();
    }
  }

  private static String text(long number) {
    return text(ByteBuffer.allocate(Long.BYTES).putLong(number).array());
  }

  private static String text(byte[] bytes) {
    return new String(bytes, ISO_8859_1);
  }
}
