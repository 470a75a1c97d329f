package io.supervised.engine.registry;

import io.supervised.Token;
import java.util.Comparator;

/**
 * Orders writes by the grant of the child's segment, then by a sequence number within that grant. The later of two holders has the greater
 * grant, so a late write of a previous holder has no effect.
 *
 * @param grant the first token of the grant
 */
public record Version(Token grant, long sequence) implements Comparable<Version> {

  /** The version of an entry that was never written. */
  public static final Version NONE = new Version(new Token(0, "", 0, 0), 0);

  private static final Comparator<Version> ORDER =
      Comparator.comparing(Version::grant).thenComparingLong(Version::sequence);

  @Override
  public int compareTo(Version other) {
    return ORDER.compare(this, other);
  }
}
