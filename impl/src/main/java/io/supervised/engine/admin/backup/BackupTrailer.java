package io.supervised.engine.admin.backup;

import io.supervised.engine.base.wire.WireInput;
import io.supervised.engine.base.wire.WireOutput;
import java.io.IOException;
import java.util.List;

/**
 * The last record of a backup, without which it is incomplete.
 *
 * @param round an upper bound for the rounds of all fencing tokens
 * @param constraints of the placement groups, in the order of their segments
 * @param warnings where the backup may lack acknowledged changes
 */
public record BackupTrailer(long round, List<String> constraints, List<String> warnings) {

  void write(WireOutput out) {
    out.writeLong(round);
    out.writeAll(constraints, out::writeUTF);
    out.writeAll(warnings, out::writeUTF);
  }

  static BackupTrailer read(WireInput in) throws IOException {
    return new BackupTrailer(in.readLong(), in.readList(in::readUTF), in.readList(in::readUTF));
  }
}
