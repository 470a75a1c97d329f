package io.supervised.engine.child.state;

import io.supervised.engine.codec.snapshot.Snapshot;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Writes the state of a child that has no pages, no predecessor and no successor. */
public interface PlainWriter extends StateWriter {

  @Override
  default UUID startId() {
    return new UUID(0, 0);
  }

  @Override
  default boolean hasOwnRecord() {
    return false;
  }

  @Override
  default void offerToSuccessor(Snapshot last, Snapshot next) {}

  @Override
  default boolean isSuccessor() {
    return false;
  }

  @Override
  default byte[] readPage(String page) {
    return new byte[0];
  }

  @Override
  default CompletionStage<WriteOutcome> writePage(String page, byte[] content) {
    return WriteOutcome.ACTIVATION_ENDED.completed();
  }

  @Override
  default CompletionStage<Boolean> isTerminated() {
    return CompletableFuture.completedStage(false);
  }

  @Override
  default StateRevisions revisions() {
    return new StateRevisions();
  }
}
