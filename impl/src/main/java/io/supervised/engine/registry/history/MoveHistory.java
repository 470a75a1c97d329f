package io.supervised.engine.registry.history;

import io.supervised.Token;
import java.util.UUID;

/**
 * Records the moves of a name between segments.
 *
 * @param moves the number of moves; of two entries of a name in different segments, the one with more moves is the later one
 * @param lastOperation the operation of the last move
 * @param minToken the lowest token that the next activation in this segment may have: grants of different segments are not ordered in time, so
 *     those of the source segment may be greater
 */
public record MoveHistory(long moves, UUID lastOperation, Token minToken) {

  /** The history of a name that was never moved. */
  public static final MoveHistory NONE = new MoveHistory(0, new UUID(0, 0), GroupStatus.NO_END);

  /** The history after one more move. */
  public MoveHistory moved(UUID operation) {
    return new MoveHistory(moves + 1, operation, minToken);
  }

  /** Returns a history that also excludes the tokens used in the other history. */
  public MoveHistory after(MoveHistory other) {
    return other.minToken.compareTo(minToken) > 0 ? from(other.minToken) : this;
  }

  /** Returns a copy in which the given token is the lowest available one. */
  public MoveHistory from(Token token) {
    return new MoveHistory(moves, lastOperation, token);
  }

  /** The history after an activation has used the given token. */
  public MoveHistory used(Token token) {
    boolean later = token.compareTo(minToken) < 0;
    return later || moves == 0 ? this : from(successor(token));
  }

  private static Token successor(Token token) {
    return new Token(token.round(), token.proposer(), token.grant(), token.restart() + 1);
  }
}
