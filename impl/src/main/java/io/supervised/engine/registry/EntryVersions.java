package io.supervised.engine.registry;

import io.supervised.engine.base.wire.WireInput;
import java.io.IOException;
import java.util.Optional;

/** The versions at the start of an encoded entry. Every member compares them at every write, so they are read without the rest. */
record EntryVersions(Version decided, Version written) {
  /** Empty if the entry is damaged or has a later format. */
  static Optional<EntryVersions> of(byte[] entry) {
    try {
      WireInput in = new WireInput(entry);
      return in.readUnsignedByte() == EntryCodec.FORMAT
          ? Optional.of(new EntryVersions(EntryCodec.version(in), EntryCodec.version(in)))
          : Optional.empty();
    } catch (IOException damaged) {
      return Optional.empty();
    }
  }

  /** The newer decision counts first, then the newer write. */
  boolean isNewerThan(EntryVersions other) {
    int order = decided.compareTo(other.decided);
    return order == 0 ? written.compareTo(other.written) > 0 : order > 0;
  }
}
