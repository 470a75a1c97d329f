package io.supervised.workflow;

import io.supervised.workflow.History.Kind;
import io.supervised.workflow.History.State;
import org.jspecify.annotations.Nullable;

/**
 * Decides what a requested cancellation does in one replay of {@code run}. It is thrown in place of each operation of that
 * method that has not ended, so the code after a finished step still registers its compensation.
 */
final class Cancellation {

  private final Journal journal;
  private final JournalCursor cursor;

  /** A call that a crash may have cut short is repeated first, or its effect would lack its compensation. */
  private final @Nullable Operation inDoubt;

  /** Whether it has been thrown in this replay. */
  boolean raised;

  /** The last operation that the method has passed. */
  private @Nullable Operation last;

  Cancellation(Journal journal, JournalCursor cursor, @Nullable Operation inDoubt) {
    this.journal = journal;
    this.cursor = cursor;
    this.inDoubt = inDoubt;
  }

  /** The number of operations that precede the cancellation. */
  int position() {
    return journal.cancelledAt == null ? JournalCursor.ALL : journal.cancelledAt;
  }

  /** Whether it takes the place of an operation, which may be recorded, and may wait for a signal. */
  boolean replaces(@Nullable Operation recorded, @Nullable String signal) {
    if (!journal.isCancelling()) {
      return false;
    } else if (journal.cancelledAt != null) {
      return recorded == null || recorded.state == State.CANCELLED;
    } else if (recorded != null && (recorded.state != State.PENDING || recorded == inDoubt)) {
      return false;
    }
    return raised
        || signal == null
        || !journal.hasSignalBeforeCancellation(signal)
        || cursor.firstMissed(JournalCursor.ALL) != null
        || cursor.firstOvertaking() != null;
  }

  /** Whether it takes the place of a misuse, at which the run would be stuck. */
  boolean replacesMisuse() {
    return !raised && cursor.firstMissed(position()) == null && journal.isCancelling();
  }

  /** Is called for each operation of the method that the cancellation does not replace. */
  void pass(Operation operation) {
    last = operation;
  }

  /**
   * Whether the run is cancelled, once its method has ended. An outcome that an earlier signal has decided stands, and
   * so does a result if nothing has undone the steps and no compensation could.
   *
   * @param mayDiscardResult whether a compensation is registered, or the result is unreliable
   */
  boolean decidesOutcome(@Nullable Throwable thrown, boolean mayDiscardResult) {
    if (!journal.isCancelling()) {
      return false;
    }
    boolean endsWithSignal = last != null && last.kind == Kind.AWAIT && last.state == State.DONE;
    return raised
        || journal.cancelledAt != null
        || cursor.firstUnwound() != null
        || !(thrown == null || thrown instanceof WorkflowFailure)
        || ((thrown != null || mayDiscardResult) && !endsWithSignal);
  }
}
