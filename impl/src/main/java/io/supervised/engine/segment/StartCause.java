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
  private static final int FIRST_CALL_VERSION = 8;
  private static final int EXPLICIT_CREATION_VERSION = 9;

  /** Marks a random operation as one of a first call. The mark is the UUID's version, so the start request keeps its wire format. */
  public static UUID firstCall(UUID random) {
    return mark(random, FIRST_CALL_VERSION);
  }

  /** Marks a random operation as one of a call to a {@code @Creates} method. Its entity exists only once it has a state. A stored format. */
  public static UUID explicitCreation(UUID random) {
    return mark(random, EXPLICIT_CREATION_VERSION);
  }

  public static boolean isExplicitCreation(UUID operation) {
    return operation.version() == EXPLICIT_CREATION_VERSION;
  }

  private static UUID mark(UUID random, long version) {
    return new UUID(
        (random.getMostSignificantBits() & ~VERSION_MASK) | (version << 12),
        random.getLeastSignificantBits());
  }

  public static StartCause of(UUID operation) {
    return operation.version() == FIRST_CALL_VERSION || isExplicitCreation(operation)
        ? FIRST_CALL
        : OTHER;
  }
}
