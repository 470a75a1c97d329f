package io.supervised.engine.admin.backup;

import io.supervised.engine.base.wire.WireOutput;
import io.supervised.engine.registry.SavedChild;
import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.function.Consumer;
import java.util.zip.CRC32C;
import java.util.zip.CheckedOutputStream;

/** Writes the records of a backup. Each checksum covers all records before it, so it also reveals missing and reordered records. */
final class BackupWriter {

  /** "SUPVBACK" in ASCII. */
  static final long MAGIC = 0x535550564241434BL;

  static final int FORMAT = 1;
  static final int HEADER = 1;
  static final int CHILD = 2;
  static final int TRAILER = 3;

  /** Ends a stream in place of the trailer, so no complete backup has it. */
  static final int FAILURE = 4;

  static final int BUFFER_BYTES = 64 << 10;

  private final CRC32C checksum = new CRC32C();
  private final DataOutputStream file;
  private final CheckedOutputStream checked;

  BackupWriter(OutputStream target, BackupHeader header) throws IOException {
    file = new DataOutputStream(new BufferedOutputStream(target, BUFFER_BYTES));
    checked = new CheckedOutputStream(file, checksum);
    file.writeLong(MAGIC);
    file.writeInt(FORMAT);
    writeRecord(HEADER, header::write);
  }

  void write(SavedChild child) throws IOException {
    writeRecord(CHILD, out -> {
      out.writeUTF(child.name());
      out.writeInt(child.segment());
      out.writeBytes(child.entry());
      out.writeBytes(child.state());
    });
  }

  void finish(BackupTrailer trailer) throws IOException {
    writeRecord(TRAILER, trailer::write);
    file.flush();
  }

  /** Tells the reader why the backup is incomplete. */
  void abort(String reason) throws IOException {
    writeRecord(FAILURE, out -> out.writeUTF(reason));
    file.flush();
  }

  private void writeRecord(int type, Consumer<WireOutput> content) throws IOException {
    byte[] payload = WireOutput.encode(content);
    checked.write(ByteBuffer.allocate(1 + Integer.BYTES)
        .put((byte) type)
        .putInt(payload.length)
        .array());
    file.writeInt((int) checksum.getValue()); // so that a reader can trust the length
    checked.write(payload);
    file.writeInt((int) checksum.getValue());
  }
}
