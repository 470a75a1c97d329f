package io.supervised.job.rows;

import java.io.ByteArrayOutputStream;
import java.util.AbstractList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.RandomAccess;

/** An immutable list of changes in a few arrays. An object for each would take several times the room of a small row. */
final class PackedChanges extends AbstractList<Change> implements RandomAccess {

  private final String keys;
  private final byte[] values;

  /** Where each key and value begins, followed by the end of the last. */
  private final int[] keyStarts;

  private final int[] valueStarts;
  private final BitSet deleted = new BitSet();
  private final BitSet fresh = new BitSet();

  PackedChanges(List<Change> changes) {
    StringBuilder allKeys = new StringBuilder();
    ByteArrayOutputStream allValues = new ByteArrayOutputStream();
    keyStarts = new int[changes.size() + 1];
    valueStarts = new int[changes.size() + 1];
    for (int at = 0; at < changes.size(); at++) {
      Change change = changes.get(at);
      keyStarts[at + 1] = allKeys.append(change.key()).length();
      if (change.value() != null) {
        allValues.writeBytes(change.value());
      }
      valueStarts[at + 1] = allValues.size();
      deleted.set(at, change.value() == null);
      fresh.set(at, change.fresh());
    }
    keys = allKeys.toString();
    values = allValues.toByteArray();
  }

  @Override
  public Change get(int at) {
    return new Change(
        keys.substring(keyStarts[at], keyStarts[at + 1]),
        deleted.get(at) ? null : Arrays.copyOfRange(values, valueStarts[at], valueStarts[at + 1]),
        fresh.get(at));
  }

  @Override
  public int size() {
    return keyStarts.length - 1;
  }
}
