package io.supervised.engine.state;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A state as it travels.
 *
 * <p>The states that a child leaves one after the other are a line: each goes on from the one before. A cluster that begins anew while
 * the nodes that have a child's state are cut off begins another line.
 *
 * @param version of the bean that wrote it
 * @param bytes not to be changed; empty for none
 * @param begun the round of the epoch in which its line began; 0 while no state of the child was ever known
 */
@SuppressWarnings("ArrayRecordComponent") // it carries them, and is never compared
public record Snapshot(int version, byte[] bytes, long begun) {

  private static final long LONG_AGO = 1;

  /** There is nothing to go on from. */
  public static final Snapshot NONE = new Snapshot(0, new byte[0]);

  /** There was something to go on from, and it was dropped with its child. */
  public static final Snapshot DROPPED = NONE.begunLongAgo();

  /** One whose line is yet to be said. */
  public Snapshot(int version, byte[] bytes) {
    this(version, bytes, 0);
  }

  public boolean isNone() {
    return bytes.length == 0;
  }

  public boolean hasSameContent(@Nullable Snapshot other) {
    return other != null && version == other.version && Arrays.equals(bytes, other.bytes);
  }

  /** The same in a line that began before all that can be compared with it. */
  public Snapshot begunLongAgo() {
    return begunIn(LONG_AGO);
  }

  public Snapshot begunIn(long round) {
    return new Snapshot(version, bytes, round);
  }

  /** Nothing to go on from, in the same line. */
  public Snapshot emptied() {
    return NONE.begunIn(begun);
  }
}
