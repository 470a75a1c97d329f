package io.supervised.engine.child.commit;

import io.supervised.engine.child.state.WriteOutcome;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Holds the cluster-wide events of one activation until they are committed, and releases them in the order in which
 * they were fired.
 *
 * <p>An event belongs to the call on whose thread it is fired. Any other event shares the fate of the state: it joins
 * the call that has the turn, or is committed in a turn of its own. The events of an entity that does not exist yet
 * wait for its creation, and end with the activation otherwise. Thread-safe.
 */
public final class HeldEvents {

  /** The number of events that an activation holds at most; the queues of a node have the same limits. */
  public static final int MAX_EVENTS = 100_000;

  public static final int MAX_BYTES = 32 << 20;

  private static final ThreadLocal<@Nullable Batch> CURRENT = new ThreadLocal<>();

  private final CommitContext child;
  private final Deque<Held> queue = new ArrayDeque<>(0);
  private final List<Held> unowned = new ArrayList<>();
  private long bytes;
  private long fired;
  private int openBatches;

  /** How often a batch has begun while another one was open. */
  private int overlaps;

  private int awaitedWrites;
  private boolean flushScheduled;
  private boolean ended;

  private static final class Held {
    final int size;
    /** Null once the event is discarded. */
    @Nullable
    Runnable send;

    boolean settled;

    Held(int size, Runnable send) {
      this.size = size;
      this.send = send;
    }
  }

  public HeldEvents(CommitContext child) {
    this.child = child;
  }

  public String childName() {
    return child.childName();
  }

  /** Whether events wait only for the replication of their commit. */
  public synchronized boolean isReleasing() {
    return awaitedWrites > 0;
  }

  /** The number of events that this activation has accepted. */
  synchronized long fired() {
    return fired;
  }

  private synchronized void countAwaitedWrite(int change) {
    awaitedWrites += change;
  }

  /** Binds the events of a call to this thread, and returns those that were bound. */
  static @Nullable Batch bind(@Nullable Batch call) {
    Batch previous = CURRENT.get();
    CURRENT.set(call);
    return previous;
  }

  /**
   * Holds an event; false if the limits leave no room for it, or the activation has stopped.
   *
   * @param send releases the event; must not block
   * @param ownThread false if the thread may be completing the stage of a call, whose commit must then be awaited
   */
  public synchronized boolean add(int size, Runnable send, boolean ownThread) {
    if (ended || queue.size() >= MAX_EVENTS || (!queue.isEmpty() && bytes + size > MAX_BYTES)) {
      return false;
    }
    Held event = new Held(size, send);
    queue.add(event);
    bytes += size;
    fired++;
    Batch call = CURRENT.get();
    if (call != null && call.owner() == this) {
      call.events.add(event);
    } else {
      unowned.add(event);
      scheduleFlush(ownThread || openBatches == 0);
    }
    return true;
  }

  private void scheduleFlush(boolean due) {
    if (due && !flushScheduled && !unowned.isEmpty() && !isWithheld()) {
      flushScheduled = true;
      child.runInTurn(this::flush);
    }
  }

  private boolean isWithheld() {
    return child.creation().isPending() || child.isLocked();
  }

  /** Called in the turn: commits the events of a unit of work after this write, or discards them if that is null. */
  public void endUnit(@Nullable CompletionStage<WriteOutcome> write) {
    Batch batch = open(true);
    if (write != null) {
      batch.commitAfter(write);
    }
    batch.close();
  }

  private void flush() {
    synchronized (this) {
      flushScheduled = false;
    }
    Batch batch = open(true);
    StateKeeper keeper = child.keeper();
    if (keeper == null || batch.isEmpty()) {
      batch.commit();
    } else if (keeper.tryCheckpoint()) {
      batch.commitAfter(keeper.replication().write());
    } else {
      batch.postpone();
    }
    batch.close();
  }

  /** Commits the events that the child has fired outside calls while it stopped, once its last state is replicated. */
  public void commitLast() {
    synchronized (this) {
      ended = true;
    }
    StateKeeper keeper = child.keeper();
    open(true)
        .commitAfter(
            keeper == null
                ? WriteOutcome.NOT_NEEDED.completed()
                : keeper.replication().lastWrite());
  }

  /** Begins the events of a call, which is {@code exclusive} if it has the turn. */
  synchronized Batch open(boolean exclusive) {
    Batch batch = new Batch(exclusive);
    if (openBatches++ > 0) {
      overlaps++;
    }
    batch.keep();
    return batch;
  }

  private synchronized void settle(List<Held> events, boolean committed) {
    for (Held event : events) {
      event.settled = true;
      if (!committed) {
        event.send = null;
      }
    }
    events.clear();
    while (!queue.isEmpty() && queue.element().settled) {
      Held first = queue.remove();
      bytes -= first.size;
      if (first.send != null) {
        first.send.run();
      }
    }
  }

  /** The events of one call. Used by one thread at a time. */
  final class Batch {

    private final boolean exclusive;
    private final int earlierOverlaps = overlaps;
    private List<Held> events = new ArrayList<>();
    /** The number of events that no rollback of this call undoes. */
    private int kept;

    private int beforeTransaction;
    private boolean closed;

    private Batch(boolean exclusive) {
      this.exclusive = exclusive;
    }

    private HeldEvents owner() {
      return HeldEvents.this;
    }

    boolean isEmpty() {
      return events.isEmpty();
    }

    /** Takes over the events that other threads have fired; called before the checkpoint that covers them. */
    void adopt() {
      synchronized (owner()) {
        if (exclusive && !unowned.isEmpty()) {
          events.addAll(unowned);
          unowned.clear();
        }
      }
    }

    /** Exempts the events so far from later rollbacks. */
    void keep() {
      adopt();
      kept = events.size();
    }

    void beginTransaction(boolean midCall) {
      adopt();
      beforeTransaction = midCall ? events.size() : kept;
    }

    void rollBackTransaction() {
      discardFrom(beforeTransaction);
    }

    void rollBack() {
      discardFrom(kept);
    }

    int size() {
      adopt();
      return events.size();
    }

    void rollBackTo(int size) {
      discardFrom(Math.max(size, kept));
    }

    /** Whether no other call has run beside this one. */
    boolean wasAlone() {
      synchronized (owner()) {
        return overlaps == earlierOverlaps;
      }
    }

    boolean isClosed() {
      synchronized (owner()) {
        return closed;
      }
    }

    private void discardFrom(int index) {
      adopt();
      settle(events.subList(Math.min(index, events.size()), events.size()), false);
    }

    void commit() {
      if (hasEventsToRelease()) {
        settle(events, !child.ending().hasFailed());
      }
    }

    void commitAfter(CompletionStage<WriteOutcome> write) {
      if (hasEventsToRelease()) {
        List<Held> written = events;
        events = new ArrayList<>();
        countAwaitedWrite(1);
        var _ = write
            .thenAccept(outcome -> settle(written, outcome.isSafe()))
            .whenComplete((settled, failed) -> countAwaitedWrite(-1));
      }
    }

    /** Leaves the events to the commit that creates the entity, or to that of the unit which holds it. */
    private boolean hasEventsToRelease() {
      if (isWithheld()) {
        synchronized (owner()) {
          unowned.addAll(0, events);
          events.clear();
        }
      }
      return !events.isEmpty();
    }

    /** Leaves the events to the next commit, without asking for one. */
    private void postpone() {
      synchronized (owner()) {
        unowned.addAll(0, events);
        closed = true;
        openBatches--;
      }
    }

    /** Discards the events that have not been committed. */
    void close() {
      synchronized (owner()) {
        if (!closed) {
          closed = true;
          settle(events, false);
          scheduleFlush(--openBatches == 0);
        }
      }
    }
  }
}
