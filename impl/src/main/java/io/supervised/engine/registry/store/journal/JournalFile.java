package io.supervised.engine.registry.store.journal;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.supervised.engine.registry.log.StoreLog;
import io.supervised.engine.registry.store.backend.Origin;
import io.supervised.engine.registry.store.journal.JournalFormat.Head;
import io.supervised.engine.registry.store.journal.JournalFormat.Header;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;

/** A journal that is being written. After a failure, {@link #close} and {@link #reopenIfClosed} return to the last commit. Not thread-safe. */
final class JournalFile {

  private static final int BUFFER = 1 << 16;

  private final FileOperations disk;
  private final Origin origin;
  private final ByteBuffer buffer = ByteBuffer.allocate(BUFFER);
  private Path path;
  private FileChannel channel;
  private long position;
  private long committed;

  /** Creates the file. */
  JournalFile(Path path, Origin origin, FileOperations disk) throws IOException {
    this.disk = disk;
    this.origin = origin;
    this.path = path;
    this.channel = disk.create(path);
    buffer.put(header());
  }

  private ByteBuffer header() {
    return new Header(origin, JournalFormat.NUMBER, committed).bytes();
  }

  Path path() {
    return path;
  }

  /** The committed length in bytes. */
  long size() {
    return committed;
  }

  void append(String key, byte[] entry) throws IOException {
    byte[] name = key.getBytes(UTF_8);
    if (buffer.remaining() < JournalFormat.HEAD) {
      flush();
    }
    Head.of(name, entry).write(buffer);
    put(name);
    put(entry);
  }

  private void put(byte[] bytes) throws IOException {
    if (buffer.remaining() < bytes.length) {
      flush();
    }
    if (buffer.remaining() < bytes.length) {
      position = write(ByteBuffer.wrap(bytes), position);
    } else {
      buffer.put(bytes);
    }
  }

  /**
   * Hands the appended records to the operating system, then records the new length in the header.
   *
   * @param sync whether to wait until the disk has the records
   */
  void commit(boolean sync) throws IOException {
    flush();
    if (sync) {
      sync();
    }
    committed = position;
    write(header(), 0);
  }

  void sync() throws IOException {
    disk.sync(channel);
  }

  private void flush() throws IOException {
    position = write(buffer.flip(), position);
    buffer.clear();
  }

  private long write(ByteBuffer bytes, long start) throws IOException {
    long end = start;
    while (bytes.hasRemaining()) {
      end += disk.write(channel, bytes, end);
    }
    return end;
  }

  void rename(Path target) throws IOException {
    disk.rename(path, target);
    path = target;
  }

  /** Truncates the remains of a failed write, so that retries take no additional space. */
  void reopenIfClosed() throws IOException {
    if (!channel.isOpen()) {
      channel = disk.reopen(path);
      if (channel.size() < committed) {
        throw new IOException(path + " was truncated by another process");
      }
      disk.truncate(channel, committed);
      position = committed;
      buffer.clear();
    }
  }

  void close() {
    try {
      channel.close();
    } catch (IOException failed) {
      StoreLog.LOG.debugf(failed, "'%s' not closed", path);
    }
  }
}
