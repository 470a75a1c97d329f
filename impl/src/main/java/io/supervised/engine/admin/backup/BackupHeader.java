package io.supervised.engine.admin.backup;

import io.supervised.engine.base.wire.WireInput;
import io.supervised.engine.base.wire.WireOutput;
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

  void write(WireOutput out) {
    out.writeUuid(id);
    out.writeUTF(cluster);
    out.writeLong(taken.toEpochMilli());
    out.writeInt(segments);
  }

  static BackupHeader read(WireInput in) throws IOException {
    return new BackupHeader(
        in.readUuid(), in.readUTF(), Instant.ofEpochMilli(in.readLong()), in.readInt());
  }
}
