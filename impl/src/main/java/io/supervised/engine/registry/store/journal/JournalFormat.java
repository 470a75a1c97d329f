package io.supervised.engine.registry.store.journal;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.supervised.engine.registry.store.backend.Origin;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The file format of a journal. It begins with {@link #MAGIC} and the number of the format. Records follow, the first of which identifies
 * the cluster. Each has a mark derived from its lengths, a checksum over key and entry, the two lengths, the key in UTF-8, and the entry.
 *
 * <p>The entry of the first record holds the number of segments, then the number of the format again and the committed length of the file.
 * The last two are optional: earlier versions neither write nor read them.
 *
 * <p>All later versions must read this format. A change requires a new format number.
 */
final class JournalFormat {

  static final long MAGIC = 0x53555056_4A524E4CL; // SUPVJRNL
  static final int NUMBER = 1;

  /** How many bytes come before the first record. */
  static final int START = Long.BYTES + Integer.BYTES;

  /** How many bytes of a record come before its key. */
  static final int HEAD = 4 * Integer.BYTES;

  private static final int MARK = 0xA55E7B1E;

  private JournalFormat() {}

  /**
   * The first record.
   *
   * @param committed the minimum length of the file in bytes; 0 if it is not recorded
   */
  record Header(Origin origin, int format, long committed) {

    private static final int ENTRY = 2 * Integer.BYTES + Long.BYTES;

    static Header of(String key, byte[] entry) {
      ByteBuffer in = ByteBuffer.wrap(entry);
      Origin origin = new Origin(key, in.getInt());
      return entry.length < ENTRY
          ? new Header(origin, 1, 0)
          : new Header(origin, in.getInt(), in.getLong());
    }

    /** The start of the file, up to the end of this record. It fits into one disk sector, so it can be overwritten atomically. */
    ByteBuffer bytes() {
      byte[] key = origin.cluster().getBytes(UTF_8);
      byte[] entry = ByteBuffer.allocate(ENTRY)
          .putInt(origin.segments())
          .putInt(format)
          .putLong(committed)
          .array();
      ByteBuffer out =
          ByteBuffer.allocate(START + HEAD + key.length + ENTRY).putLong(MAGIC).putInt(format);
      Head.of(key, entry).write(out);
      return out.put(key).put(entry).flip();
    }
  }

  /** The fields that precede the key of a record. */
  record Head(int checksum, int keyLength, int entryLength) {

    static Head of(byte[] key, byte[] entry) {
      return new Head(checksumOf(key, entry), key.length, entry.length);
    }

    void write(ByteBuffer out) {
      out.putInt(mark()).putInt(checksum).putInt(keyLength).putInt(entryLength);
    }

    /** Reads a head; null if its mark does not match. The mark locates the next record after damage, and guards against corrupt lengths. */
    static @Nullable Head read(ByteBuffer in) {
      int mark = in.getInt();
      Head head = new Head(in.getInt(), in.getInt(), in.getInt());
      return mark == head.mark() && head.keyLength >= 0 && head.entryLength >= 0 ? head : null;
    }

    private int mark() {
      return MARK ^ keyLength ^ Integer.reverse(entryLength);
    }

    boolean matches(byte[] key, byte[] entry) {
      return checksum == checksumOf(key, entry);
    }

    /** The combined length of the key and the entry. */
    long length() {
      return (long) keyLength + entryLength;
    }
  }

  private static int checksumOf(byte[] key, byte[] entry) {
    CRC32C sum = new CRC32C();
    sum.update(key);
    sum.update(entry);
    return (int) sum.getValue();
  }
}
