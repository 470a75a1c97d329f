package io.supervised.engine.child;

import io.supervised.engine.base.thread.Timeouts;
import io.supervised.engine.child.commit.StateKeeper;
import io.supervised.engine.child.state.WriteOutcome;
import io.supervised.engine.codec.snapshot.Snapshot;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The node's operations on the state of a running child. Each operation takes its turn among the calls. */
public record StateOperations(HostedChild child, StateKeeper keeper) {
  /** A restart is the cure for a child that hangs, so the check before it must not wait for long. */
  private static final long CHECK_MILLIS = 1_000;

  /** Replicates the state; completes with whether all members have it. */
  public CompletableFuture<Boolean> save(boolean onHold) {
    return MailboxTask.submitSave(child, onHold, keeper::save);
  }

  /** Completes with the reason why a stop would lose the state, if it would. */
  public CompletableFuture<Optional<String>> whyUnsaved() {
    CompletableFuture<Boolean> checked = keeper.isCurrent()
        ? CompletableFuture.completedFuture(true)
        : Timeouts.orElse(
            MailboxTask.submitSave(
                child, true, () -> CompletableFuture.completedStage(keeper.tryCheckpoint())),
            false,
            CHECK_MILLIS);
    return checked.thenApply(done -> snapshotFailure());
  }

  /** The reason why the last snapshot failed, if it did. */
  public Optional<String> snapshotFailure() {
    return keeper.failure().map(failure -> Thrown.text(failure.cause()));
  }

  /** The present state; empty if it cannot be saved. Called in the child's turn. */
  public Optional<Snapshot> current() {
    return Optional.ofNullable(keeper.savepoint());
  }

  /** As {@link StateKeeper#replace}, and restarts the child, so that it derives its other fields and its timers from the new state. Called in its turn. */
  public Optional<CompletableFuture<WriteOutcome>> replace(Snapshot expected, Snapshot next) {
    Optional<CompletableFuture<WriteOutcome>> write = keeper.replace(expected, next);
    if (write.isPresent()) {
      child.endForReload();
    }
    return write;
  }

  /** Restarts the child if it has only restored its state and the cluster has a newer one by now. May block. */
  public void reloadIfOutdated() {
    if (child.plan().state().hasNewerState()) {
      var _ = MailboxTask.submitSave(child, true, () -> {
        boolean unchanged = keeper.isUnchanged();
        if (unchanged) {
          keeper.discard();
          child.endForReload();
        } else {
          child.plan().state().discardNewerState();
        }
        return CompletableFuture.completedStage(unchanged);
      });
    }
  }
}
