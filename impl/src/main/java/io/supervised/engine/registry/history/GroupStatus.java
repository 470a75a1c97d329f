package io.supervised.engine.registry.history;

import io.supervised.Token;

/**
 * The status of a child in its supervision group.
 *
 * @param lastEnd the token of the last activation whose end affects the other children
 * @param follows a summary of the last ends of the children that affect this one, as known when its current activation began
 * @param givenUpWithGroup whether the child was given up because another one was
 */
public record GroupStatus(Token lastEnd, long follows, boolean givenUpWithGroup) {

  /** The token that precedes all activations. */
  public static final Token NO_END = new Token(0, "", 0, 0);

  /** The status of a child that has no group, or of which nothing is known. */
  public static final GroupStatus NONE = new GroupStatus(NO_END, 0, false);

  /** The status after the activation with the given token has ended. */
  public GroupStatus ended(Token activation) {
    return new GroupStatus(activation, follows, givenUpWithGroup);
  }

  /** The status at the start of an activation. */
  public GroupStatus following(long ends) {
    return new GroupStatus(lastEnd, ends, false);
  }

  /** The status while the child waits for the rest of its group. */
  public GroupStatus waiting(boolean givenUp) {
    return new GroupStatus(lastEnd, follows, givenUp);
  }
}
