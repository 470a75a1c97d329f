package io.supervised.engine.registry.history;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;

/** The facts that the id of an operation carries in its bits, so that entries and requests need no field for them. All are stored formats. */
public final class OperationIds {

  /** Owns the record that remains of a terminated child, so that no child takes it for its state. */
  public static final UUID REMAINDER = new UUID(0, 1);

  /** Stands for the termination that a holder has learnt of only from its {@code DeletionMark}. */
  public static final UUID UNKNOWN_TERMINATION = new UUID(-1, -1);

  private static final int END_VERSION = 10;
  private static final int FORCED_VERSION = 11;
  private static final long VERSION_MASK = 0xF000L;
  private static final int NAME_BASED_VERSION = 3;
  private static final int FIRST_CALL_VERSION = 8;
  private static final int EXPLICIT_CREATION_VERSION = 9;

  private static final UUID OF_PROCESS = UUID.randomUUID();

  private OperationIds() {}

  /** A random id, without the lock and the hashing of a secure generator. Processes with equal seeds still differ. */
  public static UUID next() {
    ThreadLocalRandom random = ThreadLocalRandom.current();
    return new UUID(
        OF_PROCESS.getMostSignificantBits() ^ (random.nextLong() & ~VERSION_MASK),
        OF_PROCESS.getLeastSignificantBits() ^ (random.nextLong() >>> 2));
  }

  /** Marks a random id as that of a start by a first call. */
  public static UUID firstCall(UUID random) {
    return withVersion(random, FIRST_CALL_VERSION);
  }

  /** Marks a random id as that of a start by a call to a {@code @Creates} method. Its entity exists only once it has a state. */
  public static UUID explicitCreation(UUID random) {
    return withVersion(random, EXPLICIT_CREATION_VERSION);
  }

  /** Marks a random id as that of an operator's termination, which does not wait for the reliable messages of its child. */
  public static UUID forced(UUID random) {
    return withVersion(random, FORCED_VERSION);
  }

  public static boolean isForced(UUID termination) {
    return termination.version() == FORCED_VERSION;
  }

  private static UUID withVersion(UUID random, long version) {
    return new UUID(
        (random.getMostSignificantBits() & ~VERSION_MASK) | (version << 12),
        random.getLeastSignificantBits());
  }

  /** Includes an {@link #explicitCreation}. */
  public static boolean isFirstCall(UUID start) {
    return start.version() == FIRST_CALL_VERSION || isExplicitCreation(start);
  }

  public static boolean isExplicitCreation(UUID start) {
    return start.version() == EXPLICIT_CREATION_VERSION;
  }

  /** False for the start of a declared child and for {@link #REMAINDER}, which no operation has caused. */
  public static boolean isOfOperation(UUID start) {
    return start.version() != 0;
  }

  /** Owns the {@code DeletionMark} of the entity that an operation has started. */
  public static UUID endOf(UUID start) {
    return withVersion(start, END_VERSION);
  }

  public static boolean isEnd(UUID owner) {
    return owner.version() == END_VERSION;
  }

  /** The termination as which the passivation of a child is stored. */
  public static UUID passivationOf(UUID start) {
    return UUID.nameUUIDFromBytes((start + " sleeps").getBytes(UTF_8));
  }

  public static boolean isPassivation(UUID termination) {
    return termination.version() == NAME_BASED_VERSION;
  }

  /** The id under which an entry records that a termination has begun to commit. Its variant is one that no operation has. */
  public static UUID attemptOf(UUID termination) {
    return new UUID(termination.getMostSignificantBits(), ~termination.getLeastSignificantBits());
  }
}
