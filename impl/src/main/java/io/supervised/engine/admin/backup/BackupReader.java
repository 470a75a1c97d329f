package io.supervised.engine.admin.backup;

import io.supervised.engine.base.wire.WireInput;
import io.supervised.engine.child.ledger.RecordPages;
import io.supervised.engine.registry.SavedChild;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.zip.CRC32C;

/** Reads and verifies a backup, one child at a time. It needs neither a cluster nor the application's classes. */
public final class BackupReader {

  private static final int PREFIX_BYTES = 1 + Integer.BYTES;
  private static final short GZIP_MAGIC = 0x1F8B;

  /** The trailer has a warning for each child that could not be saved, so it may exceed a low limit for children. */
  private static final int MIN_TRAILER_LIMIT = 8 << 20;

  private final CRC32C checksum = new CRC32C();
  private final DataInputStream file;
  private final int maxChildBytes;
  private final List<BackupSummary.Gap> gaps = new ArrayList<>();
  private long position;
  private long recordStart;

  private record Frame(int type, WireInput payload) {}

  private BackupReader(InputStream source, int maxChildBytes) {
    this.maxChildBytes = maxChildBytes;
    this.file = new DataInputStream(new BufferedInputStream(source, BackupWriter.BUFFER_BYTES));
  }

  /**
   * Passes each child to the consumer, and leaves the stream open. Only a normal return shows that the backup is complete.
   * A record that lacks pages is {@linkplain RecordPages#salvage salvaged}, and listed in the summary.
   *
   * @throws IllegalArgumentException if the stream is no backup, or is damaged, truncated or of a newer format
   */
  public static BackupSummary read(InputStream source, Consumer<SavedChild> consumer)
      throws IOException {
    return read(source, Integer.MAX_VALUE, consumer);
  }

  /**
   * The same, but refuses a child of more than twice the limit before it is in memory. A smaller one may be
   * {@linkplain RestoreBatches#fitted made to fit}.
   */
  static BackupSummary read(InputStream source, int maxChildBytes, Consumer<SavedChild> consumer)
      throws IOException {
    BackupReader reader = new BackupReader(source, maxChildBytes);
    try {
      reader.readSignature();
      return reader.readRecords(consumer);
    } catch (EOFException end) {
      throw BackupLog.LOG.truncated(reader.recordStart);
    }
  }

  private void readSignature() throws IOException {
    byte[] magic = file.readNBytes(Long.BYTES);
    if (magic.length >= Short.BYTES && ByteBuffer.wrap(magic).getShort() == GZIP_MAGIC) {
      throw BackupLog.LOG.compressed();
    } else if (magic.length < Long.BYTES
        || ByteBuffer.wrap(magic).getLong() != BackupWriter.MAGIC) {
      throw BackupLog.LOG.notABackup();
    }
    int format = file.readInt();
    if (format != BackupWriter.FORMAT) {
      throw BackupLog.LOG.newerFormat("format " + format);
    }
    position = Long.BYTES + Integer.BYTES;
  }

  private BackupSummary readRecords(Consumer<SavedChild> consumer) throws IOException {
    Frame frame = nextFrame();
    require(frame.type() == BackupWriter.HEADER);
    BackupHeader header = BackupHeader.read(frame.payload());
    long children = 0;
    for (frame = nextFrame(); frame.type() == BackupWriter.CHILD; frame = nextFrame()) {
      consumer.accept(readChild(frame.payload()));
      children++;
    }
    if (frame.type() == BackupWriter.FAILURE) {
      throw BackupLog.LOG.aborted(frame.payload().readUTF());
    }
    require(frame.type() == BackupWriter.TRAILER && file.read() < 0);
    return new BackupSummary(header, BackupTrailer.read(frame.payload()), children, position, gaps);
  }

  private SavedChild readChild(WireInput in) throws IOException {
    SavedChild child = new SavedChild(in.readUTF(), in.readInt(), in.readBytes(), in.readBytes());
    if (!child.isReadable()) {
      throw BackupLog.LOG.newerFormat("the entry at byte " + recordStart);
    }
    return child.withRecord(record -> {
      RecordPages.Copy copy = RecordPages.salvage(record);
      copy.gaps().forEach(gap -> gaps.add(new BackupSummary.Gap(child.name(), gap)));
      return copy.record();
    });
  }

  private Frame nextFrame() throws IOException {
    recordStart = position;
    ByteBuffer prefix = ByteBuffer.wrap(readChecked(PREFIX_BYTES));
    int type = prefix.get();
    int length = prefix.getInt();
    if (type == BackupWriter.CHILD && length / 2 > maxChildBytes) {
      throw BackupLog.LOG.tooLarge(file.readUTF(), length, maxChildBytes);
    } else if (type != BackupWriter.CHILD && length > Math.max(maxChildBytes, MIN_TRAILER_LIMIT)) {
      throw BackupLog.LOG.recordTooLarge(recordStart, length, maxChildBytes);
    }
    return new Frame(type, new WireInput(readChecked(length)));
  }

  private byte[] readChecked(int length) throws IOException {
    require(length >= 0);
    byte[] bytes = file.readNBytes(length);
    checksum.update(bytes);
    require(file.readInt() == (int) checksum.getValue());
    position += (long) length + Integer.BYTES;
    return bytes;
  }

  private void require(boolean intact) {
    if (!intact) {
      throw BackupLog.LOG.damaged(recordStart);
    }
  }
}
