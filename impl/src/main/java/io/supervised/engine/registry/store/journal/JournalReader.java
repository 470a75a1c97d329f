package io.supervised.engine.registry.store.journal;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.supervised.engine.registry.store.backend.Origin;
import io.supervised.engine.registry.store.journal.JournalFormat.Head;
import io.supervised.engine.registry.store.journal.JournalFormat.Header;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads a journal, which may still be written. After a damaged record it continues with the next intact one. An incomplete record
 * beyond the committed length is not damage, since it was never acknowledged. Not thread-safe.
 */
final class JournalReader implements Closeable {

  private static final int WINDOW = 1 << 20;
  private static final int MAX_FORMAT = 255;

  private final FileChannel channel;
  private final long size;
  private ByteBuffer window = ByteBuffer.allocate(0);
  private long windowAt;

  private JournalReader(FileChannel channel) throws IOException {
    this.channel = channel;
    fill(0, WINDOW); // the header first: a running node appends before it updates the header
    this.size = channel.size();
  }

  static JournalReader open(Path path) throws IOException {
    FileChannel channel = FileChannel.open(path);
    try {
      JournalReader reader = new JournalReader(channel);
      // a read that overlaps an update of the header can see half of it
      return reader.header().isPresent() ? reader : new JournalReader(channel);
    } catch (IOException failed) {
      channel.close();
      throw failed;
    }
  }

  /** The length of the file when it was opened. */
  long size() {
    return size;
  }

  /** The number of the format, if a later version has written the file. The number has no checksum, so it must be plausible. */
  OptionalInt laterFormat() throws IOException {
    int stated = statedFormat();
    int checked = header().map(Header::format).orElse(stated);
    int format = stated == 0 || stated > MAX_FORMAT || Integer.bitCount(stated ^ checked) == 1
        ? checked
        : stated;
    return format > JournalFormat.NUMBER && format <= MAX_FORMAT
        ? OptionalInt.of(format)
        : OptionalInt.empty();
  }

  /** Returns 0 if the file does not begin with the magic number. */
  private int statedFormat() throws IOException {
    ByteBuffer start = at(0, JournalFormat.START);
    return start != null && start.getLong() == JournalFormat.MAGIC ? start.getInt() : 0;
  }

  /** Empty if the first record is missing or damaged. */
  Optional<Header> header() throws IOException {
    return Optional.ofNullable(recordAt(JournalFormat.START))
        .map(first -> Header.of(first.entry().getKey(), first.entry().getValue()));
  }

  /** Whether the first record names this origin, even if the rest of the record is damaged. */
  boolean hasOrigin(Origin origin) throws IOException {
    byte[] cluster = origin.cluster().getBytes(UTF_8);
    ByteBuffer expected = ByteBuffer.allocate(cluster.length + Integer.BYTES)
        .put(cluster)
        .putInt(origin.segments())
        .flip();
    return expected.equals(at(JournalFormat.START + JournalFormat.HEAD, expected.remaining()));
  }

  /**
   * Reads all intact entries.
   *
   * @return how many bytes are damaged or missing
   */
  long forEach(BiConsumer<String, byte[]> action) throws IOException {
    Written first = recordAt(JournalFormat.START);
    long committed = header().map(Header::committed).orElse(0L);
    long end = first == null ? JournalFormat.START : first.end(); // of read or damaged bytes
    long damaged =
        first != null && statedFormat() == JournalFormat.NUMBER ? 0 : JournalFormat.START;
    long next = end;
    while (next < size) {
      Written found = recordAt(next);
      if (found == null) {
        next++;
      } else {
        action.accept(found.entry().getKey(), found.entry().getValue());
        damaged += next - end;
        end = found.end();
        next = end;
      }
    }
    boolean unacknowledgedTail = committed > 0 && end >= committed && isTruncated(end);
    return unacknowledgedTail ? damaged : damaged + Math.max(0, Math.max(size, committed) - end);
  }

  private record Written(Map.Entry<String, byte[]> entry, long end) {}

  private @Nullable Written recordAt(long start) throws IOException {
    Head head = headAt(start);
    ByteBuffer rest = head == null || exceedsFile(start, head)
        ? null
        : at(start + JournalFormat.HEAD, Math.toIntExact(head.length()));
    if (head == null || rest == null) {
      return null;
    }
    byte[] key = new byte[head.keyLength()];
    byte[] entry = new byte[head.entryLength()];
    rest.get(key).get(entry);
    return head.matches(key, entry)
        ? new Written(
            Map.entry(new String(key, UTF_8), entry), start + JournalFormat.HEAD + head.length())
        : null;
  }

  /** Whether the file ends in the middle of the record that begins here. */
  private boolean isTruncated(long start) throws IOException {
    Head head = headAt(start);
    return start + JournalFormat.HEAD > size || (head != null && exceedsFile(start, head));
  }

  private boolean exceedsFile(long start, Head head) {
    return start + JournalFormat.HEAD + head.length() > size;
  }

  private @Nullable Head headAt(long start) throws IOException {
    ByteBuffer bytes = at(start, JournalFormat.HEAD);
    return bytes == null ? null : Head.read(bytes);
  }

  /** Returns {@code length} bytes from {@code start}; null if the file is too short. */
  private @Nullable ByteBuffer at(long start, int length) throws IOException {
    if (start + length > size) {
      return null;
    }
    if (start < windowAt || start + length > windowAt + window.limit()) {
      fill(start, Math.max(length, WINDOW));
    }
    int from = (int) (start - windowAt);
    return from + length > window.limit() ? null : window.slice(from, length);
  }

  private void fill(long start, int length) throws IOException {
    ByteBuffer more = ByteBuffer.allocate(length);
    int read = 0;
    while (more.hasRemaining() && read >= 0) {
      read = channel.read(more, start + more.position());
    }
    window = more.flip();
    windowAt = start;
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }
}
