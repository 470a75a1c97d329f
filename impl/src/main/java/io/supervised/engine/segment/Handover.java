package io.supervised.engine.segment;

import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.EntryCodec;
import java.util.Optional;

/**
 * Transfers a child to another segment. The state is not included: the target reads it from the source segment, because
 * all members have it.
 *
 * @param from the source segment
 * @param entry the encoded entry that the child has from its first write in the target segment
 */
@SuppressWarnings("ArrayRecordComponent") // only carries the bytes, never compared
public record Handover(String child, int from, byte[] entry) {

  public static Handover of(String child, int from, ChildEntry entry) {
    return new Handover(child, from, EntryCodec.of(entry));
  }

  /** Decodes the entry; empty if a newer version wrote it in a format that this one does not know. */
  public Optional<ChildEntry> read() {
    return EntryCodec.read(child, entry);
  }
}
