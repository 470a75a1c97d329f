package io.supervised.lock;

import io.supervised.ChildContext;
import io.supervised.ClusterNode;
import io.supervised.Durability;
import io.supervised.Keep;
import io.supervised.ReadOnly;
import io.supervised.Supervised;
import io.supervised.Supervisor;
import io.supervised.spi.Coordination;
import jakarta.annotation.PostConstruct;
import jakarta.inject.Inject;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * <b>Internal:</b> the child that keeps the holder and the fence of one lock. Applications use {@link FencedLocks}. The names of its kept
 * fields and the signatures of its methods are wire format: other versions rely on them.
 */
@Coordination
@Supervised(
    name = LockChild.BEAN,
    onDemand = true,
    names = LockChild.PREFIX + ".+",
    passivateAfter = "PT10M",
    durability = Durability.EACH_CALL)
public class LockChild {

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

  @Inject
  ChildContext self;

  @Inject
  Supervisor supervisor;

  /** Of the holder; null if the lock is free. */
  @Keep
  private @Nullable ClusterNode node;

  @Keep
  private @Nullable UUID holder;

  @Keep
  private long fence;

  /** The child or thread that holds the lock, for operators. */
  @Keep
  @Nullable
  String owner;

  @Keep
  @Nullable
  Long sinceMillis;

  /** A saved state overwrites this value. */
  @PostConstruct
  void skipDeletedFences() {
    fence = Fences.initial();
  }

  /** Returns the fence of the hold, or 0 if another hold has the lock. A repeated call returns the same fence. */
  long acquireFor(UUID asking, String askingOwner) {
    if (!asking.equals(holder)) {
      if (node != null && supervisor.nodes().contains(node)) {
        return 0;
      }
      fence = Fences.after(fence, supervisor);
      node = self.caller().orElseThrow().node();
      holder = asking;
      owner = askingOwner;
      sinceMillis = System.currentTimeMillis();
    }
    return fence;
  }

  /** Null unless this hold has the lock. */
  @ReadOnly
  @Nullable
  ClusterNode nodeOf(UUID hold) {
    return hold.equals(holder) ? node : null;
  }

  /** Frees the lock if this hold has it, and returns whether it did. */
  boolean release(UUID held) {
    if (!held.equals(holder)) {
      return false;
    }
    node = null;
    holder = null;
    owner = null;
    sinceMillis = null;
    return true;
  }
}
