package io.supervised;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The fencing token of one activation of a child: of two activations of the same name, the later one has the greater
 * token. A resource that remembers the greatest token it has seen, and refuses smaller ones, is safe from a holder that
 * was paused in the middle of an effect and wakes after another node took over.
 *
 * <p>Tokens of different names are not comparable in time. Immutable.
 *
 * @param round the round of the epoch in which the child's segment was granted to its holder
 * @param proposer the incarnation of the node that led that epoch, as text
 * @param grant the number of the grant within that epoch
 * @param restart how often the holder has started the child under this grant, from 0
 */
public record Token(long round, String proposer, long grant, long restart)
    implements Comparable<Token> {

  @Override
  public int compareTo(Token other) {
    int order = Long.compare(round, other.round);
    if (order == 0 && !proposer.equals(other.proposer)) {
      order = proposer.compareTo(other.proposer);
    }
    if (order == 0) {
      order = Long.compare(grant, other.grant);
    }
    return order != 0 ? order : Long.compare(restart, other.restart);
  }

  /** Compares all components, as any record does, but without method handles, which are slow in a new JVM. */
  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Token token
        && round == token.round
        && grant == token.grant
        && restart == token.restart
        && Objects.equals(proposer, token.proposer);
  }

  /** Returns the usual text of a record. It is built directly for speed, because each log message of a child includes it. */
  @Override
  public String toString() {
    return "Token[round=" + round + ", proposer=" + proposer + ", grant=" + grant + ", restart="
        + restart + "]";
  }
}
