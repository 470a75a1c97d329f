package io.supervised.engine.registry;

import io.supervised.engine.base.wire.WireInput;
import io.supervised.engine.core.member.Epoch;
import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;

/** The versions at the start of an encoded entry. Every member compares them at every write, so that is done without decoding. */
public record EntryVersions(Version decided, Version written) {

  private static final VarHandle LONGS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);
  private static final int DECIDED = 1;
  private static final int PROPOSER = Long.BYTES + Short.BYTES;
  private static final int NUMBERS_OF_GRANT = 2;
  private static final int NUMBERS_OF_VERSION = 3;

  /** The hexadecimal digits of a proposer, which is a UUID. */
  private static final int PROPOSER_DIGITS = 32;

  private static final int VERSION_DIGITS =
      2 * (1 + NUMBERS_OF_VERSION) * Long.BYTES + PROPOSER_DIGITS;
  private static final String DIGITS = "0123456789abcdef";

  /** Empty if the entry is damaged or has a later format. */
  public static Optional<EntryVersions> of(byte[] entry) {
    try {
      WireInput in = new WireInput(entry);
      return in.readUnsignedByte() == EntryCodec.FORMAT
          ? Optional.of(new EntryVersions(EntryCodec.version(in), EntryCodec.version(in)))
          : Optional.empty();
    } catch (IOException damaged) {
      return Optional.empty();
    }
  }

  /** Whether {@link #of} has a result. The comparisons below require that. */
  static boolean isReadable(byte[] entry) {
    return entry.length > 0 && entry[0] == EntryCodec.FORMAT && length(entry) <= entry.length;
  }

  /** The number of bytes up to the end of the versions. */
  static int length(byte[] entry) {
    return end(entry, end(entry, DECIDED));
  }

  /** As {@link #isNewerThan}. */
  static boolean isNewer(byte[] entry, byte[] other) {
    int order = compare(entry, DECIDED, other, DECIDED, NUMBERS_OF_VERSION);
    return (order == 0 ? compareWritten(entry, other, NUMBERS_OF_VERSION) : order) > 0;
  }

  /** Whether an entry was written under a later grant than another. */
  static boolean hasLaterGrant(byte[] entry, byte[] other) {
    return compareWritten(entry, other, NUMBERS_OF_GRANT) > 0;
  }

  /** Implements {@link EntryCodec#newness}. */
  static String text(byte[] entry) {
    if (!isReadable(entry)) {
      return "f".repeat(2 * VERSION_DIGITS);
    }
    StringBuilder text = new StringBuilder(2 * VERSION_DIGITS);
    appendVersion(entry, DECIDED, text);
    appendVersion(entry, end(entry, DECIDED), text);
    return text.toString();
  }

  /** Implements {@link EntryCodec#isWrittenIn}. */
  static boolean isWrittenIn(Epoch epoch, String text) {
    String proposer = epoch.leader().incarnation().toString().replace("-", "");
    return text.startsWith(HexFormat.of().toHexDigits(epoch.round()) + proposer, VERSION_DIGITS);
  }

  private static void appendVersion(byte[] entry, int version, StringBuilder text) {
    appendHex(entry, version, version + Long.BYTES, text);
    int start = text.length();
    int numbers = endOfProposer(entry, version);
    for (int at = version + PROPOSER; at < numbers; at++) {
      if (entry[at] != '-') {
        text.append((char) entry[at]);
      }
    }
    while (text.length() < start + PROPOSER_DIGITS) {
      text.insert(start, '0');
    }
    appendHex(entry, numbers, end(entry, version), text);
  }

  private static void appendHex(byte[] bytes, int from, int to, StringBuilder text) {
    for (int at = from; at < to; at++) {
      text.append(DIGITS.charAt(bytes[at] >> 4 & 0xF)).append(DIGITS.charAt(bytes[at] & 0xF));
    }
  }

  private static int compareWritten(byte[] entry, byte[] other, int numbers) {
    return compare(entry, end(entry, DECIDED), other, end(other, DECIDED), numbers);
  }

  /** A version is encoded as its round, its proposer and three numbers, in the order of their significance. */
  private static int compare(byte[] one, int at, byte[] other, int otherAt, int numbers) {
    int next = endOfProposer(one, at);
    int otherNext = endOfProposer(other, otherAt);
    int order = Long.compare(number(one, at), number(other, otherAt));
    if (order == 0) {
      order =
          Arrays.compareUnsigned(one, at + PROPOSER, next, other, otherAt + PROPOSER, otherNext);
    }
    for (int offset = 0; order == 0 && offset < numbers * Long.BYTES; offset += Long.BYTES) {
      order = Long.compare(number(one, next + offset), number(other, otherNext + offset));
    }
    return order;
  }

  private static long number(byte[] entry, int at) {
    return (long) LONGS.get(entry, at);
  }

  private static int end(byte[] entry, int version) {
    return endOfProposer(entry, version) + NUMBERS_OF_VERSION * Long.BYTES;
  }

  /** Beyond the entry if that is truncated. */
  private static int endOfProposer(byte[] entry, int version) {
    int text = version + PROPOSER;
    return text > entry.length
        ? text
        : text + ((entry[text - 2] & 0xFF) << Byte.SIZE | (entry[text - 1] & 0xFF));
  }

  /** The newer decision counts first, then the newer write. */
  boolean isNewerThan(EntryVersions other) {
    // Invariant S3: no later report outranks a decision, such as a termination.
    int order = decided.compareTo(other.decided);
    return order == 0 ? written.compareTo(other.written) > 0 : order > 0;
  }
}
