package io.supervised.job.rows;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What one layer of the rows says about a key.
 *
 * @param value null if the row is deleted
 * @param fresh whether no older layer has a value that this change must hide
 */
@SuppressWarnings("ArrayRecordComponent") // changes are never compared
record Change(String key, byte @Nullable [] value, boolean fresh) {

  /** The effect of an older change followed by this one; null if none remains. */
  @Nullable
  Change after(Change older) {
    if (value == null && older.fresh) {
      return null;
    }
    return fresh == older.fresh ? this : new Change(key, value, older.fresh);
  }

  /** An upper estimate of its encoded size. */
  int size() {
    return key.length() + (value == null ? 0 : value.length) + 4;
  }

  /** Encodes changes in the order of their keys. Each key omits what it shares with the one before. */
  static byte[] encode(Iterable<Change> sorted) {
    Output out = new Output();
    String previous = "";
    for (Change change : sorted) {
      String key = change.key;
      int shared = 0;
      int most = Math.min(key.length(), previous.length());
      while (shared < most && key.charAt(shared) == previous.charAt(shared)) {
        shared++;
      }
      out.number(shared).suffix(key, shared);
      byte[] value = change.value;
      if (value == null) {
        out.number(0);
      } else {
        out.number(1 + 2L * value.length + (change.fresh ? 1 : 0)).raw(value);
      }
      previous = key;
    }
    return out.toBytes();
  }

  static List<Change> decode(byte[] encoded) {
    List<Change> changes = new ArrayList<>();
    String key = "";
    for (Input in = new Input(encoded); in.hasMore(); ) {
      key = in.textAfter(key, in.integer());
      int form = in.integer() - 1;
      changes.add(
          form < 0
              ? new Change(key, null, false)
              : new Change(key, in.raw(form / 2), form % 2 == 1));
    }
    return changes;
  }
}
