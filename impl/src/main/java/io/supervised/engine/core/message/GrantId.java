package io.supervised.engine.core.message;

import io.supervised.Token;
import io.supervised.engine.core.member.Epoch;
import java.util.Comparator;

/** One grant of a segment to a holder, numbered within the epoch whose leader made it. */
public record GrantId(Epoch epoch, long number) implements Comparable<GrantId> {

  private static final Comparator<GrantId> ORDER =
      Comparator.comparing(GrantId::epoch).thenComparingLong(GrantId::number);

  @Override
  public int compareTo(GrantId other) {
    return ORDER.compare(this, other);
  }

  /** The token for restart number {@code restart} under this grant. It uses the grant's epoch, which the grant may outlive. */
  public Token token(long restart) {
    return new Token(epoch.round(), epoch.leader().incarnation().toString(), number, restart);
  }
}
