package io.supervised.engine.registry;

import io.supervised.engine.core.member.GridView;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * Commits every write of the registry in three steps: it replicates the entry to its owners, passes it to the store, and reports the outcome to the
 * {@link WriteListener}. The holder then applies the {@link io.supervised.engine.core.replica.WriteRule}.
 *
 * <p>An entry goes straight to its owners, again if they change meanwhile. After any other failure, the {@link GridWriter}
 * replicates it through Infinispan. The writes of one {@link io.supervised.engine.base.thread.Batch} share one message to each owner. Thread-safe;
 * only {@link #close} blocks.
 */
public final class Committer implements AutoCloseable {

  private final GridWriter grid;
  private final LongAdder directWrites = new LongAdder();
  private final List<Observer> observers = new CopyOnWriteArrayList<>();
  private volatile @Nullable Destination destination;

  /** Follows the writes of this node's segments, for a backup. Must not block. */
  public interface Observer {

    /** Precedes the write. */
    void begun(String key, ChildEntry entry);

    /** Returns true if the observer runs the acknowledgement of a write later. */
    boolean holds(Runnable acknowledgement);
  }

  private record Destination(CommitTargets targets, ReplicaGuard guard, WriteListener listener) {

    CommitTargets.Storage storage() {
      return targets.storage().get();
    }
  }

  Committer(String threadName) {
    this.grid = new GridWriter(threadName);
  }

  /** Begins to write, also the entries that were queued before. */
  void open(ReplicatedMap map, CommitTargets targets, ReplicaGuard guard, WriteListener listener) {
    Destination opened = new Destination(targets, guard, listener);
    destination = opened;
    grid.open(map, new GridWriter.Outcomes() {
      @Override
      public void replicated(String key, ChildEntry entry, byte[] frame, GridView before) {
        new Write(opened, key, entry, frame, before).confirm();
      }

      @Override
      public void superseded(String key, ChildEntry entry, ChildEntry by) {
        listener.superseded(key, entry.written(), by);
      }
    });
  }

  /** Implements {@link ChildRegistry#put}. */
  void commitThroughGrid(String key, ChildEntry entry) {
    grid.put(key, entry);
  }

  /**
   * Commits an entry, unless it is a placeholder for an unreadable one. For the holder, which must pass the entries of a child in order. A write
   * does not overtake a queued entry of its child.
   */
  public void commit(String key, ChildEntry entry) {
    if (entry.isUnreadable()) {
      return;
    }
    announce(key, entry);
    attempt(key, entry);
  }

  private void attempt(String key, ChildEntry entry) {
    Destination opened = directlyTo(key);
    if (opened == null) {
      grid.put(key, entry);
      return;
    }
    try {
      new Write(
              opened, key, entry, EntryCodec.of(entry), opened.targets().view().get())
          .replicate();
    } catch (RuntimeException | Error failure) {
      grid.retry(key, entry, failure);
    }
  }

  /**
   * Commits the tombstone of an entity and its {@link DeletionMark} in one frame, with one confirmation from each owner. The listener receives an
   * outcome for each of the two keys. Through Infinispan they are two writes.
   */
  public void commit(String key, ChildEntry tombstone, ChildEntry mark) {
    String stateKey = RegistryKey.stateOf(key);
    announce(key, tombstone);
    announce(stateKey, mark);
    Destination opened = directlyTo(key);
    if (opened == null) {
      grid.put(key, tombstone);
      grid.put(stateKey, mark);
      return;
    }
    try {
      GridView before = opened.targets().view().get();
      new Write(opened, key, tombstone, EntryCodec.of(tombstone), before)
          .replicateWith(new Write(opened, stateKey, mark, EntryCodec.of(mark), before));
    } catch (RuntimeException | Error failure) {
      grid.retry(key, tombstone, failure);
      grid.retry(stateKey, mark, failure);
    }
  }

  /** Null if a write of the key must go through Infinispan. */
  private @Nullable Destination directlyTo(String key) {
    Destination opened = destination;
    return opened != null
            && opened.targets().owners().covers(key)
            && !grid.isWriting(RegistryKey.childOf(key))
        ? opened
        : null;
  }

  /** The number of writes that have been sent straight to their owners so far. */
  public long directWrites() {
    return directWrites.sum();
  }

  /** The present observers; modifiable. */
  public List<Observer> observers() {
    return observers;
  }

  /** Tells the observers of a write. A holder calls this method itself only for a write that bypasses {@link #commit}. */
  public void announce(String key, ChildEntry entry) {
    for (Observer observer : observers) {
      observer.begun(key, entry);
    }
  }

  /** The number of attempts to write an entry through Infinispan so far. */
  public long gridWrites() {
    return grid.attempts();
  }

  /** Drops the pending writes. */
  @Override
  public void close() {
    grid.close();
  }

  /** One attempt to commit an entry. */
  private final class Write implements CommitTargets.Outcome {
    private final Destination to;
    private final String key;
    private final ChildEntry entry;
    private final byte[] frame;
    private final GridView before;

    Write(Destination to, String key, ChildEntry entry, byte[] frame, GridView before) {
      this.to = to;
      this.key = key;
      this.entry = entry;
      this.frame = frame;
      this.before = before;
    }

    void replicate() {
      to.storage()
          .replicateInGroup(() -> onSent(to.targets().owners().write(key, frame, this), this));
    }

    @Override
    public void ended(boolean confirmed) {
      if (confirmed || before.hasLastedUntil(to.targets().view().get())) {
        onReplies(confirmed);
      } else {
        attempt(key, entry);
      }
    }

    void replicateWith(Write state) {
      CommitTargets.Outcome both = confirmed -> {
        onReplies(confirmed);
        state.onReplies(confirmed);
      };
      to.storage()
          .replicateInGroup(() ->
              onSent(to.targets().owners().writeWithState(key, frame, state.frame, both), both));
    }

    private void onSent(boolean direct, CommitTargets.Outcome outcome) {
      if (direct) {
        directWrites.increment();
      } else {
        outcome.ended(false);
      }
    }

    private void onReplies(boolean confirmed) {
      if (!confirmed) {
        grid.put(key, entry);
        return;
      }
      try {
        to.storage().writeThrough(key, frame, this::confirm);
      } catch (RuntimeException | Error failure) { // including OutOfMemoryError
        grid.retry(key, entry, failure);
      }
    }

    /** Every replicated entry passes here, also a retry that found itself in the data grid, so none bypasses the store. */
    void confirm() {
      try {
        GridView after = to.targets().view().get();
        to.storage().confirm(key, frame, () -> report(after, true), () -> report(after, false));
      } catch (RuntimeException | Error failure) {
        grid.retry(key, entry, failure);
      }
    }

    private void report(GridView after, boolean stored) {
      for (Observer observer : observers) {
        if (observer.holds(() -> report(after, stored))) {
          return;
        }
      }
      try {
        if (stored) {
          to.listener().written(key, entry.written(), before, to.guard().confirmed(key, after));
        } else {
          to.listener().notStored(key, entry.written(), before, to.guard().confirmed(key, after));
        }
      } catch (RuntimeException | Error failure) {
        grid.retry(key, entry, failure);
      }
    }
  }
}
