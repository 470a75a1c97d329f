package io.supervised.engine.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * How a journal looks on disk. It begins with {@link #MAGIC} and the number of the format. Then come records, the first of which says whose
 * journal it is. Each has a mark that fits its lengths, a checksum over key and entry, the two lengths, the key in UTF-8, and the entry.
 *
 * <p>The entry of the first record holds the number of segments, then the number of the format again and the committed length of the file. The
 * last two are optional: earlier versions neither write nor read them.
 *
 * <p>Later builds read this for ever. What changes gets another number.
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
   * Whose journal it is.
   *
   * @param segments how many the names of the cluster hash to, since keys depend on it
   */
  record Origin(String cluster, int segments) {}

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

  /** What comes before the key of a record. */
  record Head(int checksum, int keyLength, int entryLength) {

    static Head of(byte[] key, byte[] entry) {
      return new Head(sumOf(key, entry), key.length, entry.length);
    }

    void write(ByteBuffer out) {
      out.putInt(mark()).putInt(checksum).putInt(keyLength).putInt(entryLength);
    }

    /** Reads one; null if it has not its mark: so the next record is found behind damage, and no wrong length is trusted. */
    static @Nullable Head read(ByteBuffer in) {
      int mark = in.getInt();
      Head head = new Head(in.getInt(), in.getInt(), in.getInt());
      return mark == head.mark() && head.keyLength >= 0 && head.entryLength >= 0 ? head : null;
    }

    private int mark() {
      return MARK ^ keyLength ^ Integer.reverse(entryLength);
    }

    boolean fits(byte[] key, byte[] entry) {
      return checksum == sumOf(key, entry);
    }

    /** Of what follows. */
    long length() {
      return (long) keyLength + entryLength;
    }
  }

  private static int sumOf(byte[] key, byte[] entry) {
    CRC32C sum = new CRC32C();
    sum.update(key);
    sum.update(entry);
    return (int) sum.getValue();
  }
}
