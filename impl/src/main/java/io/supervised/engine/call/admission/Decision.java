package io.supervised.engine.call.admission;

/** What becomes of a call. */
public enum Decision {
  /** The call proceeds, or keeps its place in the mailbox. */
  ADMIT,
  /** The call must ask again, because the node is starting too many children to start that of the call. */
  WAIT,
  /** The call is refused, because it is not expected to finish by its deadline. */
  LACKS_TIME,
  /** The call is refused, because waiting calls fill their share of the heap. */
  LACKS_MEMORY,
  /** The call is refused, because its deadline has passed. */
  EXPIRED
}
