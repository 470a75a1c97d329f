package io.supervised;

/**
 * The call or operation did not run, because this node has lost quorum, for example on the minority
 * side of a network partition. It is safe to retry on another node, or here once
 * {@link Supervisor#hasQuorum()} returns true.
 */
public class QuorumLostException extends NotExecutedException {

  private static final long serialVersionUID = 1L;

  /**
   * Creates an exception.
   *
   * @param message the detail message, starting with a message id
   */
  public QuorumLostException(String message) {
    super(message);
  }
}
