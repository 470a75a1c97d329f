package io.supervised.engine.segment;

import java.util.UUID;

/** The reason why a child is starting, which determines what follows if the start fails. */
public enum StartCause {
  /** A call has created it. */
  FIRST_CALL,
  /** It was passivated. */
  WAKE,
  OTHER;

  private static final long VERSION_MASK = 0xF000L;
  private static final int CUSTOM_VERSION = 8;

  /** Marks a random operation as one of a first call. The mark is the UUID's version, so the start request keeps its wire format. */
  public static UUID firstCall(UUID random) {
    return new UUID(
        (random.getMostSignificantBits() & ~VERSION_MASK) | (CUSTOM_VERSION << 12),
        random.getLeastSignificantBits());
  }

  public static StartCause of(UUID operation) {
    return operation.version() == CUSTOM_VERSION ? FIRST_CALL : OTHER;
  }
}
