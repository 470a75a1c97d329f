package io.supervised.engine.node.recovery;

import io.supervised.engine.base.retry.Backoff;
import io.supervised.engine.base.thread.Scheduler;
import io.supervised.engine.core.member.NodeId;
import io.supervised.engine.segment.OperationLog;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Records which states existed when this node lost quorum, in case the other nodes continue without them.
 * Thread-safe and non-blocking.
 */
public final class PartitionSnapshot {

  private final Supplier<Map<String, byte[]>> stateReader;
  private final int copies;
  private final Consumer<Map<String, byte[]>> onRejoin;
  private final Scheduler timer;
  private Set<NodeId> members = Set.of();
  private @Nullable Map<String, byte[]> states;
  private long losses;
  private boolean hasQuorum = true;
  private boolean evicted;

  /**
   * Creates an instance for a node that has quorum.
   *
   * @param stateReader reads the states of children from the data grid; may block or fail
   * @param copies how many members hold each state; {@link Integer#MAX_VALUE} if all do
   * @param onRejoin receives the recorded states when the node rejoins members that may lack them; may block
   * @param timer runs a task after a delay in milliseconds, on a thread that may block
   */
  public PartitionSnapshot(
      Supplier<Map<String, byte[]>> stateReader,
      int copies,
      Consumer<Map<String, byte[]>> onRejoin,
      Scheduler timer) {
    this.stateReader = stateReader;
    this.copies = copies;
    this.onRejoin = onRejoin;
    this.timer = timer;
  }

  public synchronized void quorumLost(Set<NodeId> present) {
    hasQuorum = false;
    evicted = false;
    members = present;
    states = null;
    long loss = ++losses;
    timer.after(0, () -> capture(loss));
  }

  private void capture(long loss) {
    if (!isCurrentLoss(loss)) {
      return;
    }
    try {
      Map<String, byte[]> present = stateReader.get();
      synchronized (this) {
        if (isCurrentLoss(loss)) {
          states = present;
        }
      }
    } catch (RuntimeException unreadable) { // a splitting grid is soon readable again
      OperationLog.LOG.debug("states not read", unreadable);
      timer.after(Backoff.OUTAGE.millis(), () -> capture(loss));
    }
  }

  private synchronized boolean isCurrentLoss(long loss) {
    return loss == losses && !hasQuorum;
  }

  /** Records that the other nodes have continued without this node. */
  public synchronized void evicted() {
    evicted = true;
  }

  public synchronized void quorumRegained(Set<NodeId> present) {
    hasQuorum = true;
    Map<String, byte[]> captured = states;
    states = null;
    // If an owner of each state has remained, whatever only this node has was never acknowledged.
    long departed = members.stream().filter(member -> !present.contains(member)).count();
    boolean membersHaveStates = departed < Math.min(copies, members.size());
    if (!evicted || membersHaveStates) {
      return;
    }
    if (captured == null) {
      OperationLog.LOG.statesNotRemembered();
    } else if (!captured.isEmpty()) {
      timer.after(0, () -> onRejoin.accept(captured));
    }
  }
}
