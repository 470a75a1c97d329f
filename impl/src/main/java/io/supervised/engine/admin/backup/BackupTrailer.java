package io.supervised.engine.admin.backup;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * The last record of a backup, without which it is incomplete.
 *
 * @param round an upper bound for the rounds of all fencing tokens
 * @param constraints of the placement groups, in the order of their segments
 * @param warnings where the backup may lack acknowledged changes
 */
public record BackupTrailer(long round, List<String> constraints, List<String> warnings) {

  void write(DataOutputStream out) throws IOException {
    out.writeLong(round);
    for (List<String> texts : List.of(constraints, warnings)) {
      out.writeInt(texts.size());
      for (String text : texts) {
        out.writeUTF(text);
      }
    }
  }

  static BackupTrailer read(DataInputStream in) throws IOException {
    long round = in.readLong();
    List<String> constraints = readTexts(in);
    return new BackupTrailer(round, constraints, readTexts(in));
  }

  private static List<String> readTexts(DataInputStream in) throws IOException {
    List<String> texts = new ArrayList<>();
    for (int left = in.readInt(); left > 0; left--) {
      texts.add(in.readUTF());
    }
    return texts;
  }
}
