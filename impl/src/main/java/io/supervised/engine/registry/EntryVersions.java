package io.supervised.engine.registry;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.supervised.Token;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Optional;

/** The versions at the start of an encoded entry. Every member compares them at every write, so they are read without a stream. */
record EntryVersions(Version decided, Version written) {
  /** Empty if the entry is damaged or has a later format. */
  static Optional<EntryVersions> of(byte[] entry) {
    try {
      ByteBuffer in = ByteBuffer.wrap(entry);
      return in.get() == EntryCodec.FORMAT
          ? Optional.of(new EntryVersions(version(in), version(in)))
          : Optional.empty();
    } catch (BufferUnderflowException damaged) {
      return Optional.empty();
    }
  }

  private static Version version(ByteBuffer in) {
    long round = in.getLong();
    byte[] proposer = new byte[Short.toUnsignedInt(in.getShort())];
    in.get(proposer);
    return new Version(
        new Token(round, new String(proposer, UTF_8), in.getLong(), in.getLong()), in.getLong());
  }

  /** The newer decision counts first, then the newer write. */
  boolean isNewerThan(EntryVersions other) {
    int order = decided.compareTo(other.decided);
    return order == 0 ? written.compareTo(other.written) > 0 : order > 0;
  }
}
