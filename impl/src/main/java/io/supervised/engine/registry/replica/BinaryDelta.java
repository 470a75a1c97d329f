package io.supervised.engine.registry.replica;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.Optional;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;
import java.util.zip.Checksum;
import org.jspecify.annotations.Nullable;

/**
 * Encodes a byte array as ranges copied from another array and the new bytes between them. Efficient for a few
 * insertions, deletions and replacements, but not for reordered content.
 */
public final class BinaryDelta {

  /** The length from which a run of matching bytes is not considered a coincidence. */
  private static final int MIN_MATCH_LENGTH = 16;

  /** The maximum distance from a change at which a match is searched for. */
  private static final int MAX_SEARCH_DISTANCE = 128;

  private static final int MAX_CHANGES = 64;

  private final byte[] from;
  private final byte[] to;
  private final ByteArrayOutputStream bytes = new ByteArrayOutputStream(256);
  private final DataOutputStream out = new DataOutputStream(bytes);

  private BinaryDelta(byte[] from, byte[] to) {
    this.from = from;
    this.to = to;
  }

  /** Computes the delta between two arrays; empty unless it is much shorter than the target. */
  public static Optional<byte[]> between(byte[] from, byte[] to) {
    try {
      return new BinaryDelta(from, to).encode();
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
  }

  /**
   * Applies a delta.
   *
   * @param from the base, or the result if the delta is already applied
   * @throws IllegalStateException if the delta was computed from another base
   */
  public static byte[] apply(byte[] delta, byte[] from) {
    try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(delta))) {
      long before = in.readLong();
      long after = in.readLong();
      long present = checksum(from);
      if (present == after) {
        return from;
      } else if (present != before) {
        throw new IllegalStateException("the delta does not apply to the current entry");
      }
      byte[] to = new byte[in.readInt()];
      for (int at = 0; at < to.length; ) {
        int start = in.readInt();
        int same = in.readInt();
        System.arraycopy(from, start, to, at, same);
        int fresh = in.readInt();
        in.readFully(to, at + same, fresh);
        at += same + fresh;
      }
      return to;
    } catch (IOException malformed) {
      throw new UncheckedIOException(malformed);
    }
  }

  /** Combines two 32-bit checksums, because a collision would corrupt a state. */
  private static long checksum(byte[] whole) {
    return sum(new CRC32C(), whole) << Integer.SIZE | sum(new CRC32(), whole);
  }

  private static long sum(Checksum sum, byte[] whole) {
    sum.update(whole);
    return sum.getValue();
  }

  private Optional<byte[]> encode() throws IOException {
    out.writeLong(checksum(from));
    out.writeLong(checksum(to));
    out.writeInt(to.length);
    int start = 0;
    int next = 0;
    for (int changes = 0; next < to.length; changes++) {
      int same = matchLength(start, next);
      int @Nullable [] gap = changes < MAX_CHANGES ? gap(start + same, next + same) : null;
      if (gap == null) {
        writeRemainder(start, next, same);
        break;
      }
      write(start, same, next + same, gap[1]);
      start += same + gap[0];
      next += same + gap[1];
    }
    return bytes.size() < to.length / 2 ? Optional.of(bytes.toByteArray()) : Optional.empty();
  }

  /** The number of matching bytes from these offsets. */
  private int matchLength(int start, int next) {
    int differs = Arrays.mismatch(from, start, from.length, to, next, to.length);
    return differs < 0 ? to.length - next : differs;
  }

  /** The numbers of bytes to skip in both arrays until they match again; null if there is no match nearby. */
  private int @Nullable [] gap(int start, int next) {
    if (next == to.length) {
      return new int[] {0, 0};
    }
    for (int distance = 1; distance <= 2 * MAX_SEARCH_DISTANCE; distance++) {
      for (int old = Math.max(0, distance - MAX_SEARCH_DISTANCE);
          old <= Math.min(distance, MAX_SEARCH_DISTANCE);
          old++) {
        if (isSame(start + old, next + distance - old)) {
          return new int[] {old, distance - old};
        }
      }
    }
    return null;
  }

  private boolean isSame(int start, int next) {
    return start + MIN_MATCH_LENGTH <= from.length
        && next + MIN_MATCH_LENGTH <= to.length
        && from[start] == to[next]
        && Arrays.equals(from, start, start + MIN_MATCH_LENGTH, to, next, next + MIN_MATCH_LENGTH);
  }

  /** Encodes the remainder as one change, except for the common suffix. */
  private void writeRemainder(int start, int next, int same) throws IOException {
    int fromOffset = start + same;
    int toOffset = next + same;
    int suffixLength = 0;
    while (suffixLength < from.length - fromOffset
        && suffixLength < to.length - toOffset
        && from[from.length - 1 - suffixLength] == to[to.length - 1 - suffixLength]) {
      suffixLength++;
    }
    write(start, same, toOffset, to.length - toOffset - suffixLength);
    write(from.length - suffixLength, suffixLength, to.length, 0);
  }

  private void write(int start, int same, int next, int fresh) throws IOException {
    out.writeInt(start);
    out.writeInt(same);
    out.writeInt(fresh);
    out.write(to, next, fresh);
  }
}
