package io.supervised.lock;

import io.supervised.ClusterNode;
import io.supervised.Durability;
import io.supervised.Keep;
import io.supervised.Supervised;
import io.supervised.lock.SemaphoreChild.Claim;
import io.supervised.lock.SemaphoreChild.Permit;
import io.supervised.spi.Coordination;
import java.util.List;
import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * <b>Internal:</b> the child that keeps the holder of one lock. Applications use {@link FencedLocks}. The names of its kept
 * fields and the signatures of its methods are wire format: other versions rely on them.
 */
@Coordination
@Supervised(
    name = LockChild.BEAN,
    onDemand = true,
    names = LockChild.PREFIX + ".+",
    passivateAfter = "PT10M",
    durability = Durability.EACH_CALL)
public class LockChild extends AdmittingChild {

  static final String BEAN = "fencedLock";

  /** Precedes the name of a lock in the name of its child. */
  static final String PREFIX = BEAN + "-";

  /** The kept fields, as {@link HeldLocks} reads them. */
  record View(
      @Nullable ClusterNode node,
      @Nullable UUID holder,
      long fence,
      @Nullable String owner,
      @Nullable Long sinceMillis) {}

  /** Of the holder; null if the lock is free. */
  @Keep
  private @Nullable ClusterNode node;

  @Keep
  private @Nullable UUID holder;

  /** The child or thread that holds the lock, for operators. */
  @Keep
  @Nullable
  String owner;

  @Keep
  @Nullable
  Long sinceMillis;

  /** For a node of format level 8. Returns the fence of the hold, or 0 if another hold has the lock. */
  long acquireFor(UUID asking, String askingOwner) {
    return acquireAlone(asking, 1, askingOwner, false);
  }

  @Override
  List<Permit> permits() {
    return holder == null || node == null
        ? List.of()
        : List.of(new Permit(new Claim(holder, node, 1, String.valueOf(owner), 0), fence));
  }

  @Override
  void grant(Permit permit) {
    node = permit.claim().node();
    holder = permit.claim().id();
    owner = permit.claim().owner();
    sinceMillis = System.currentTimeMillis();
  }

  @Override
  boolean revoke(Predicate<Claim> holders) {
    if (permits().stream().map(Permit::claim).noneMatch(holders)) {
      return false;
    }
    node = null;
    holder = null;
    owner = null;
    sinceMillis = null;
    return true;
  }
}
