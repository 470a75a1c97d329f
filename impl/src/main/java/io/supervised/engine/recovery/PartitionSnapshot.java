package io.supervised.engine.recovery;

import io.supervised.engine.core.NodeId;
import io.supervised.engine.log.OperationLog;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Records which states existed when this node lost quorum, in case the other nodes continue without them.
 * Thread-safe and non-blocking.
 */
public final class PartitionSnapshot {

  private static final long RETRY_MILLIS = 500;

  private final Supplier<Map<String, byte[]>> known;
  private final boolean knownToAll;
  private final Consumer<Map<String, byte[]>> back;
  private final BiConsumer<Long, Runnable> timer;
  private Set<NodeId> members = Set.of();
  private @Nullable Map<String, byte[]> states;
  private long losses;
  private boolean withQuorum = true;
  private boolean leftOut;

  /**
   * The node is not cut off.
   *
   * @param known the states of children in the data grid; may wait for it, and fail
   * @param knownToAll whether each member knows them all
   * @param back gets those of a node that comes back to others who may not know them; may wait
   * @param timer runs something after a number of milliseconds, where it may wait
   */
  public PartitionSnapshot(
      Supplier<Map<String, byte[]>> known,
      boolean knownToAll,
      Consumer<Map<String, byte[]>> back,
      BiConsumer<Long, Runnable> timer) {
    this.known = known;
    this.knownToAll = knownToAll;
    this.back = back;
    this.timer = timer;
  }

  public synchronized void quorumLost(Set<NodeId> present) {
    withQuorum = false;
    leftOut = false;
    members = present;
    states = null;
    long loss = ++losses;
    timer.accept(0L, () -> remember(loss));
  }

  private void remember(long loss) {
    if (!lasts(loss)) {
      return;
    }
    try {
      Map<String, byte[]> present = known.get();
      synchronized (this) {
        if (lasts(loss)) {
          states = present;
        }
      }
    } catch (RuntimeException unreadable) { // a grid that falls apart can be read again soon
      OperationLog.LOG.debug("states not read", unreadable);
      timer.accept(RETRY_MILLIS, () -> remember(loss));
    }
  }

  private synchronized boolean lasts(long loss) {
    return loss == losses && !withQuorum;
  }

  /** The others went on without this node. */
  public synchronized void leftOut() {
    leftOut = true;
  }

  public synchronized void quorumRegained(Set<NodeId> present) {
    withQuorum = true;
    Map<String, byte[]> remembered = states;
    states = null;
    boolean knownThere = knownToAll && !Collections.disjoint(members, present);
    if (!leftOut || knownThere) {
      return;
    }
    if (remembered == null) {
      OperationLog.LOG.statesNotRemembered();
    } else if (!remembered.isEmpty()) {
      timer.accept(0L, () -> back.accept(remembered));
    }
  }
}
