package io.supervised.job.rows;

import java.nio.ByteBuffer;
import java.util.List;

/**
 * The value by which an index page refers to a page below it: the number of that page and, for a page of rows, a Bloom filter
 * of its keys. The filter lets about one in 2,000 absent keys pass.
 */
final class PageEntry {

  private static final int BYTES_PER_KEY = 2;
  private static final int PROBES = 9;
  private static final long ODD = 0x9E3779B97F4A7C15L;

  private PageEntry() {}

  static byte[] of(int number, List<Change> filtered) {
    byte[] entry = new byte[Integer.BYTES + BYTES_PER_KEY * filtered.size()];
    ByteBuffer.wrap(entry).putInt(number);
    for (Change change : filtered) {
      long hash = hash(change.key());
      for (int probe = 0; probe < PROBES; probe++, hash = hash * ODD + 1) {
        int bit = bitOf(entry, hash);
        entry[bit >> 3] |= (byte) (1 << (bit & 7));
      }
    }
    return entry;
  }

  static int numberIn(byte[] entry) {
    return ByteBuffer.wrap(entry).getInt();
  }

  /** False if the page certainly lacks the key. */
  static boolean mayHave(byte[] entry, String key) {
    if (entry.length == Integer.BYTES) {
      return true;
    }
    long hash = hash(key);
    for (int probe = 0; probe < PROBES; probe++, hash = hash * ODD + 1) {
      int bit = bitOf(entry, hash);
      if ((entry[bit >> 3] & (1 << (bit & 7))) == 0) {
        return false;
      }
    }
    return true;
  }

  private static int bitOf(byte[] entry, long hash) {
    return Integer.SIZE + (int) (((hash >>> 32) * (8L * (entry.length - Integer.BYTES))) >>> 32);
  }

  private static long hash(String key) {
    long hash = 0;
    for (int at = 0; at < key.length(); at++) {
      hash = (hash ^ key.charAt(at)) * ODD;
      hash ^= hash >>> 32;
    }
    return hash;
  }
}
