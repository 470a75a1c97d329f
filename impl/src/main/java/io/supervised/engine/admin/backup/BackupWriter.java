package io.supervised.engine.admin.backup;

import io.supervised.engine.registry.SavedChild;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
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

  private final CRC32C checksum = new CRC32C();
  private final DataOutputStream file;
  private final CheckedOutputStream checked;
  private final ByteArrayOutputStream buffer = new ByteArrayOutputStream();
  private final DataOutputStream payload = new DataOutputStream(buffer);

  BackupWriter(OutputStream target, BackupHeader header) throws IOException {
    file = new DataOutputStream(new BufferedOutputStream(target));
    checked = new CheckedOutputStream(file, checksum);
    file.writeLong(MAGIC);
    file.writeInt(FORMAT);
    header.write(payload);
    endRecord(HEADER);
  }

  void write(SavedChild child) throws IOException {
    payload.writeUTF(child.name());
    payload.writeInt(child.segment());
    payload.writeInt(child.entry().length);
    payload.write(child.entry());
    payload.writeInt(child.state().length);
    payload.write(child.state());
    endRecord(CHILD);
  }

  void finish(BackupTrailer trailer) throws IOException {
    trailer.write(payload);
    endRecord(TRAILER);
    file.flush();
  }

  private void endRecord(int type) throws IOException {
    checked.write(ByteBuffer.allocate(1 + Integer.BYTES)
        .put((byte) type)
        .putInt(buffer.size())
        .array());
    file.writeInt((int) checksum.getValue()); // so that a reader can trust the length
    buffer.writeTo(checked);
    file.writeInt((int) checksum.getValue());
    buffer.reset();
  }
}
