package io.supervised.engine.registry;

import io.supervised.Token;

/**
 * Orders writes by the grant of the child's segment, then by a sequence number within that grant. The later of two holders has the greater
 * grant, so a late write of a previous holder has no effect.
 *
 * @param grant the first token of the grant
 */
public record Version(Token grant, long sequence) implements Comparable<Version> {

  /** The version of an entry that was never written. */
  public static final Version NONE = new Version(new Token(0, "", 0, 0), 0);

  @Override
  public int compareTo(Version other) {
    int order = grant.compareTo(other.grant);
    return order != 0 ? order : Long.compare(sequence, other.sequence);
  }
}
