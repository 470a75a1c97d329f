package io.supervised.engine.registry;

import io.supervised.engine.core.member.GridView;
import java.util.function.Supplier;

/**
 * Where the {@link Committer} sends an entry. Both targets are thread-safe, and neither their methods nor the callbacks may block.
 *
 * @param storage supplies the store as it is at present, since it starts after the data grid
 * @param view supplies the nodes that hold the data grid at present
 */
public record CommitTargets(Owners owners, Supplier<Storage> storage, Supplier<GridView> view) {

  /** The nodes that keep a copy of a key. */
  @FunctionalInterface
  public interface Owners {

    /**
     * Sends an entry straight to its owners, which keep the newer version. Unless the key is {@linkplain #covers covered}, it must be that of a
     * state, and no removal of it may be in flight.
     *
     * @return false, without an outcome, if the entry must go through Infinispan at present
     */
    boolean write(String key, byte[] entry, Outcome outcome);

    /** As {@link #write}, for the entry of a child and its state in one frame. An owner applies the state only after the entry. */
    default boolean writeWithState(String key, byte[] entry, byte[] state, Outcome outcome) {
      return false;
    }

    /** Whether every write of a key may be direct. It must then be removed directly too, since nothing orders the two paths. */
    default boolean covers(String key) {
      return true;
    }
  }

  /** Receives the outcome of a direct write, once. */
  @FunctionalInterface
  public interface Outcome {
    /** If the write is not {@code confirmed}, any of the owners may have it. */
    void ended(boolean confirmed);
  }

  /** The store, which takes entries once their owners have them. */
  public interface Storage {

    /** For a node without a store. */
    Storage NONE = new Storage() {};

    /** Runs a direct write at once. While the store is busy, it may delay the frames to the owners until it can take the entry. */
    default void replicateInGroup(Runnable replication) {
      replication.run();
    }

    /** Replaces Infinispan's write-through for a direct write. Runs {@code done} once that has ended, even if the store is failing. */
    default void writeThrough(String key, byte[] entry, Runnable done) {
      done.run();
    }

    /**
     * Asks whether an entry may be acknowledged.
     *
     * @param confirmed runs at once, or with {@code supervised.store.on-failure=refuse} when the store has the entry; once overdue, it may be
     *     dropped in favour of the callback of a newer entry
     * @param overdue runs if the store fails or times out before that
     */
    default void confirm(String key, byte[] entry, Runnable confirmed, Runnable overdue) {
      confirmed.run();
    }
  }
}
