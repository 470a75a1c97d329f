package io.supervised.job.rows;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;
import org.jspecify.annotations.Nullable;

/**
 * The content of a page, which is stored with its label and a checksum. Immutable.
 *
 * @param height 0 for rows. A higher page has one entry for each page below it, with the first key of that page.
 * @param heapSize an estimate in bytes
 */
record Page(int height, List<Change> entries, int heapSize) {

  private static final int FORMAT = 1;

  static byte[] encode(String label, int height, byte[] entries) {
    ByteArrayOutputStream stored = new ByteArrayOutputStream(entries.length / 2);
    try (Deflater deflater = new Deflater(Deflater.BEST_SPEED);
        OutputStream out = new DeflaterOutputStream(stored, deflater, 8_192)) {
      out.write(
          new Output().number(FORMAT).text(label).number(height).bytes(entries).toBytes());
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    return stored.toByteArray();
  }

  /** Null if the bytes are missing, are damaged, or were written for another label. */
  static @Nullable Page decode(String label, byte @Nullable [] stored) {
    if (stored == null) {
      return null;
    }
    try (InputStream content = new InflaterInputStream(new ByteArrayInputStream(stored))) {
      Input in = new Input(content.readAllBytes());
      if (in.number() != FORMAT || !in.text().equals(label)) {
        return null;
      }
      int height = in.integer();
      List<Change> entries = Change.decode(in.bytes());
      return new Page(
          height,
          height == 0 ? new PackedChanges(entries) : entries,
          entries.stream().mapToInt(entry -> entry.size() + Integer.BYTES).sum());
    } catch (IOException damaged) {
      return null;
    }
  }

  /** The index of the last entry whose key is at most this one; -1 if there is none. */
  int floor(String key) {
    int low = 0;
    for (int high = entries.size(); low < high; ) {
      int middle = (low + high) >>> 1;
      if (entries.get(middle).key().compareTo(key) <= 0) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low - 1;
  }
}
