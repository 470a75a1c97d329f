package io.supervised.lock;

import io.supervised.ClusterNode;
import io.supervised.Durability;
import io.supervised.Keep;
import io.supervised.ReadOnly;
import io.supervised.Supervised;
import io.supervised.spi.Coordination;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Predicate;

/**
 * <b>Internal:</b> the child that keeps the holders of one semaphore. Applications use
 * {@link FencedSemaphores}. The names of its kept fields and the signatures of its methods are wire format.
 */
@Coordination
@Supervised(
    name = SemaphoreChild.BEAN,
    onDemand = true,
    names = SemaphoreChild.PREFIX + ".+",
    passivateAfter = "PT10M",
    durability = Durability.EACH_CALL)
public class SemaphoreChild extends AdmittingChild {

  static final String BEAN = "fencedSemaphore";

  /** Precedes the name of a semaphore in the name of its child. */
  static final String PREFIX = BEAN + "-";

  /** With the limits of permits and waiters, this bounds the size of the state. */
  private static final int MAX_OWNER_LENGTH = 80;

  /**
   * The request of a holder or a waiter, also of a lock. Stored states have the name of this class.
   *
   * @param permits the number of holders that it tolerates, including itself
   * @param owner the child or thread, for operators
   * @param ticket 0 if it has not waited, or format level 8 has stored it
   */
  record Claim(UUID id, ClusterNode node, int permits, String owner, long ticket) {}

  record Permit(Claim claim, long fence) {}

  /** The kept field that operators see. */
  record View(List<Permit> held) {}

  @Keep
  private List<Permit> held = new ArrayList<>();

  /** For a node of format level 8, as {@link #acquireAlone}. */
  long acquire(UUID asking, int permits, String owner, boolean waits) {
    return acquireAlone(asking, permits, shortened(owner), waits);
  }

  /** For a node of format level 8, which watches these holds. */
  @ReadOnly
  List<UUID> holders() {
    return held.stream().map(permit -> permit.claim().id()).toList();
  }

  @Override
  List<Permit> permits() {
    return held;
  }

  @Override
  void grant(Permit permit) {
    held.add(permit);
  }

  @Override
  boolean revoke(Predicate<Claim> holders) {
    return held.removeIf(permit -> holders.test(permit.claim()));
  }

  static String shortened(String owner) {
    return owner.codePointCount(0, owner.length()) <= MAX_OWNER_LENGTH
        ? owner
        : owner.substring(0, owner.offsetByCodePoints(0, MAX_OWNER_LENGTH));
  }
}
