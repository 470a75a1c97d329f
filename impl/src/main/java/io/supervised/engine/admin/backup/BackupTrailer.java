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
 * @param cut whether all children are of one moment, rather than each of its own
 */
public record BackupTrailer(
    long round, List<String> constraints, List<String> warnings, boolean cut) {

  void write(WireOutput out) {
    out.writeLong(round);
    out.writeAll(constraints, out::writeUTF);
    out.writeAll(warnings, out::writeUTF);
    if (cut) { // earlier releases end here, and ignore the rest
      out.writeBoolean(true);
    }
  }

  static BackupTrailer read(WireInput in) throws IOException {
    return new BackupTrailer(
        in.readLong(),
        in.readList(in::readUTF),
        in.readList(in::readUTF),
        in.remaining() > 0 && in.readBoolean());
  }
}
