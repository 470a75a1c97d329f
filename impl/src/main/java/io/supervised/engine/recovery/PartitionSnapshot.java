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
   * Creates an instance for a node that has quorum.
   *
   * @param known reads the states of children from the data grid; may block or fail
   * @param knownToAll whether each member holds all states
   * @param back receives the recorded states when the node rejoins members that may lack them; may block
   * @param timer runs a task after a delay in milliseconds, on a thread that may block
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
    } catch (RuntimeException unreadable) { // a splitting grid is soon readable again
      OperationLog.LOG.debug("states not read", unreadable);
      timer.accept(RETRY_MILLIS, () -> remember(loss));
    }
  }

  private synchronized boolean lasts(long loss) {
    return loss == losses && !withQuorum;
  }

  /** Records that the other nodes have continued without this node. */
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
