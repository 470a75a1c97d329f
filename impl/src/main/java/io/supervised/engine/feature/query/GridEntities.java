package io.supervised.engine.feature.query;

import io.supervised.engine.codec.index.Selection;
import io.supervised.engine.feature.query.DecodedEntities.Decoded;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.ChildRegistry;
import io.supervised.engine.registry.Consistency;
import io.supervised.engine.registry.EntryCodec;
import io.supervised.engine.registry.RegistryKey;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Reads entities from the data grid, in the segments that their names hash to. Thread-safe. */
record GridEntities(ChildRegistry registry, StoredEntities stored) {

  /** Empty if the entity may be in another segment. */
  Optional<Decoded> decode(
      Selection selection, String name, byte[] frame, byte @Nullable [] state) {
    ChildEntry entry = EntryCodec.readOrUnreadable(name, frame);
    if (entry.isElsewhere() || (state == null && entry.storedSpec().isPresent())) {
      return Optional.empty();
    }
    Optional<ChildEntry> saved = Optional.ofNullable(state)
        .map(bytes -> EntryCodec.readOrUnreadable(RegistryKey.stateOf(name), bytes));
    return Optional.of(new Decoded(stored.read(selection, name, entry, saved)));
  }

  /** Reads the entry and the state at once, and decodes them as {@link #decode} does when the result is asked. */
  Supplier<Optional<Decoded>> read(Selection selection, String name) {
    byte[] entry = frame(name);
    byte[] state = entry == null ? null : frame(RegistryKey.stateOf(name));
    // The state of an entity that leaves is deleted only after its entry has changed.
    boolean stateless = entry != null && state == null && Arrays.equals(entry, frame(name));
    return () -> entry == null || (stateless && isAtHome(name, entry))
        ? Optional.of(new Decoded(null))
        : decode(selection, name, entry, state);
  }

  private static boolean isAtHome(String name, byte[] frame) {
    ChildEntry entry = EntryCodec.readOrUnreadable(name, frame);
    return !entry.isElsewhere() && !entry.isUnreadable();
  }

  /** The names in a segment that have a prefix. */
  List<String> namesIn(int segment, String prefix) {
    return registry.listings().list(segment, true).entries().keySet().stream()
        .filter(name -> name.startsWith(prefix))
        .toList();
  }

  private byte @Nullable [] frame(String key) {
    return registry.readFrame(key, Consistency.AVAILABLE).orElse(null);
  }
}
