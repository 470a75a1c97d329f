package io.supervised.engine.admin.backup;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.time.Instant;
import java.util.UUID;

/**
 * The first record of a backup.
 *
 * @param taken when the backup started
 * @param segments the value of {@code supervised.segments}
 */
public record BackupHeader(UUID id, String cluster, Instant taken, int segments) {

  void write(DataOutputStream out) throws IOException {
    out.writeLong(id.getMostSignificantBits());
    out.writeLong(id.getLeastSignificantBits());
    out.writeUTF(cluster);
    out.writeLong(taken.toEpochMilli());
    out.writeInt(segments);
  }

  static BackupHeader read(DataInputStream in) throws IOException {
    return new BackupHeader(
        new UUID(in.readLong(), in.readLong()),
        in.readUTF(),
        Instant.ofEpochMilli(in.readLong()),
        in.readInt());
  }
}
