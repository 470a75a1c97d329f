package io.supervised.engine.child.state;

import io.supervised.engine.codec.snapshot.Snapshot;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionStage;

/** One activation's access to the replicated state of its child, fenced by the activation's token. Thread-safe. */
public interface StateWriter {
  /** Reads the state that the previous activation saved; called before any write. May block and throw. */
  Snapshot open();

  /** The operation that started the child, which distinguishes it from other children of its name. */
  UUID startId();

  /** Whether {@link #open} has found a record that this child has written, even an empty one, as opposed to an earlier child of its name. */
  boolean hasOwnRecord();

  /**
   * Replicates a state without blocking. Writes take effect in the order of the calls. The stage never fails.
   *
   * @param changed false while the activation has not changed what it restored
   */
  CompletionStage<WriteOutcome> write(Snapshot state, boolean changed);

  /**
   * Called once the instance exists. Present if it was created ahead of its entry; completes with whether all members have that, so that the instance
   * may become active.
   */
  default Optional<CompletionStage<Boolean>> awaitEntry() {
    return Optional.empty();
  }

  /** Lets the next activation on this node start with {@code next} as a record that is not its own, if {@code last} is still the stored one then. */
  void offerToSuccessor(Snapshot last, Snapshot next);

  /** Whether the previous activation has made such an offer to this one. */
  boolean isSuccessor();

  /** Gives the record of such a predecessor a new version, unless this activation has replaced it. */
  default CompletionStage<WriteOutcome> fencePredecessor() {
    return WriteOutcome.ACTIVATION_ENDED.completed();
  }

  /** Whether a node has brought a newer state from its store since {@link #open}. May block. */
  default boolean hasNewerState() {
    return false;
  }

  /** Reports such a state as discarded, if there is one, because this activation has changed its own. May block. */
  default void discardNewerState() {}

  /** Reads a page of the child's older receipts; returns no bytes if there is none. May block and throw. */
  byte[] readPage(String page);

  /** Replicates such a page, as {@link #write} does a state. */
  CompletionStage<WriteOutcome> writePage(String page, byte[] content);

  /** Whether the record has been deleted together with the entry, so that no later state of this activation is stored. Never blocks. */
  default boolean isDeleted() {
    return false;
  }

  /** Completes with whether the child is known to be terminated, so that no activation will read its state. */
  CompletionStage<Boolean> isTerminated();

  StateRevisions revisions();
}
