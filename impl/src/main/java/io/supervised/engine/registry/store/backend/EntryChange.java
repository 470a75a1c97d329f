package io.supervised.engine.registry.store.backend;

import static java.util.Objects.requireNonNull;

import io.supervised.engine.registry.EntryCodec;
import io.supervised.engine.registry.RegistryKey;

/**
 * A write or a removal of one registry entry.
 *
 * @param entry the entry to write; for a removal, the newest entry that may be removed
 */
@SuppressWarnings("ArrayRecordComponent") // entries are never modified, so their identity is enough
public record EntryChange(String key, byte[] entry, boolean removal) {

  public EntryChange {
    requireNonNull(entry, key); // in the backlog, it would fail every batch
  }

  public static EntryChange write(String key, byte[] entry) {
    return new EntryChange(key, entry, false);
  }

  /** Whether storing this change makes another change of the same key unnecessary. */
  public boolean covers(EntryChange other) {
    return equals(other) || !EntryCodec.isNewer(other.entry, entry);
  }

  public String child() {
    return RegistryKey.name(RegistryKey.childOf(key));
  }
}
