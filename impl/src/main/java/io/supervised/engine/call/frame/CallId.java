package io.supervised.engine.call.frame;

/**
 * Identifies a call of a node.
 *
 * @param stream identifies the node's calls to one child between two refusals. After the host refuses one of them, it
 *     refuses the rest, so that none overtakes it
 * @param number unique in the calling process, and increasing for each child
 */
public record CallId(long stream, long number) {

  /** No call. */
  public static final CallId NONE = new CallId(0, 0);

  /** Omits the stream, which is often the preceding number, so that a hash of both would be poorly distributed. */
  @Override
  public int hashCode() {
    return Long.hashCode(number);
  }
}
