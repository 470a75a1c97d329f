package io.supervised.engine.segment.hosting;

import static java.util.Objects.requireNonNull;

import io.supervised.engine.registry.RegistryKey;
import io.supervised.engine.segment.hosting.StoredEntities.Entity;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The entities of one type in one segment as of the last scan, so that the next scan decodes only those that have changed. Not thread-safe. */
final class DecodedEntities {

  /** Decodes an entity from its entry and its state, and returns empty if they do not suffice. */
  interface Decoder {
    Optional<Decoded> decode(String name, byte[] entry, byte @Nullable [] state);
  }

  /** {@code entity} is null if the name has none at present. */
  record Decoded(@Nullable Entity entity) {}

  private final String prefix;
  private final String statePrefix;
  private final Map<String, Frame> byKey = new HashMap<>();
  private final List<Name> names = new ArrayList<>();
  private long scans;

  /** An entry or a state, and the last scan that has found it. */
  private static final class Frame {
    byte @Nullable [] bytes;
    long scan;
    boolean changed;
  }

  private static final class Name {
    final String text;
    final Frame entry = new Frame();
    final Frame state = new Frame();

    @Nullable
    Decoded decoded;

    Name(String text) {
      this.text = text;
    }
  }

  DecodedEntities(String prefix) {
    this.prefix = prefix;
    this.statePrefix = RegistryKey.stateOf(prefix);
  }

  /**
   * Visits the present entities.
   *
   * @param segment visits all keys of the segment
   * @return the names that the decoder has declined
   */
  List<String> scan(
      Consumer<BiConsumer<String, byte[]>> segment, Decoder decoder, Consumer<Entity> action) {
    scans++;
    segment.accept(this::found);
    names.removeIf(this::forgetIfRemoved);
    List<String> declined = new ArrayList<>();
    for (Name name : names) {
      Decoded decoded = current(name, decoder);
      if (decoded == null) {
        declined.add(name.text);
      } else if (decoded.entity() != null) {
        action.accept(decoded.entity());
      }
    }
    return declined;
  }

  private void found(String key, byte[] bytes) {
    Frame frame = byKey.get(key);
    if (frame == null && (key.startsWith(prefix) || key.startsWith(statePrefix))) {
      Name name = new Name(RegistryKey.childOf(key));
      names.add(name);
      byKey.put(name.text, name.entry);
      byKey.put(RegistryKey.isState(key) ? key : RegistryKey.stateOf(key), name.state);
      frame = byKey.get(key);
    }
    if (frame != null) {
      frame.scan = scans;
      if (!Arrays.equals(frame.bytes, bytes)) {
        frame.bytes = bytes;
        frame.changed = true;
      }
    }
  }

  private boolean forgetIfRemoved(Name name) {
    boolean removed = name.entry.scan != scans;
    if (removed) {
      byKey.remove(name.text);
      byKey.remove(RegistryKey.stateOf(name.text));
    }
    return removed;
  }

  private @Nullable Decoded current(Name name, Decoder decoder) {
    if (name.state.scan != scans && name.state.bytes != null) {
      name.state.bytes = null;
      name.state.changed = true;
    }
    if (name.decoded == null || name.entry.changed || name.state.changed) {
      name.decoded = decoder
          .decode(name.text, requireNonNull(name.entry.bytes), name.state.bytes)
          .orElse(null);
      // only now, so that the next scan repeats a decoding that has thrown
      name.entry.changed = false;
      name.state.changed = false;
    }
    return name.decoded;
  }
}
