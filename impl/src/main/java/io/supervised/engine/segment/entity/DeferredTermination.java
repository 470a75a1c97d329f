package io.supervised.engine.segment.entity;

import io.supervised.Token;
import io.supervised.engine.base.thread.Timeouts;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.registry.history.OperationIds;
import io.supervised.engine.segment.ChildController;
import io.supervised.engine.segment.Registrar;
import io.supervised.engine.segment.Registrar.Reply;
import io.supervised.engine.segment.SegmentChildren;
import io.supervised.engine.segment.SegmentLog;
import io.supervised.engine.segment.SegmentSupervisor;
import io.supervised.engine.segment.entity.TerminationTable.Step;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;

/**
 * Turns the termination of a child that has messages or durable events to deliver, or is in a unit of work, into the child's own, because a tombstone would delete them with its state.
 * The methods {@code of...} return empty if the child can be terminated at once. Not thread-safe.
 *
 * @param stopped as for {@link Registrar#terminate}
 */
public record DeferredTermination(
    SegmentSupervisor segment, String child, UUID operation, boolean stopped) {

  /** Usually the outbox is delivered by then, and the reply finds the child gone. */
  private static final long WAIT_FOR_END_MILLIS = 1_000;

  public Optional<CompletionStage<Reply>> ofPassivated(ChildEntry entry) {
    boolean announces =
        entry.storedSpec().filter(segment.context().children()::announcesEnd).isPresent();
    Step step = table(announces).ofPassivated(entry);
    if (step == Step.REFUSE) {
      return Optional.of(refusal());
    } else if (step == Step.WAKE) {
      var _ = new SegmentPassivation(segment).wake(child);
    }
    return step == Step.AT_ONCE ? atOnce(announces) : Optional.of(Reply.POSTPONED.now());
  }

  public Optional<CompletionStage<Reply>> ofWanted(ChildController controller) {
    boolean announces = segment.context().children().announcesEnd(controller.spec());
    return switch (table(announces).ofWanted(controller, stopped)) {
      case AT_ONCE -> atOnce(announces);
      case COMMIT -> Optional.of(commit(controller, controller.activation().lastToken()));
      case AWAIT_START -> Optional.of(afterNextStart(controller));
      case WAKE, WAIT -> Optional.of(Reply.POSTPONED.now());
      case REFUSE -> Optional.of(refusal());
    };
  }

  private TerminationTable table(boolean announces) {
    return new TerminationTable(segment.context(), child, announces, isForced());
  }

  /** A restore ends children whose messages belong to the history that it undoes. */
  private boolean isForced() {
    return OperationIds.isForced(operation) || segment.context().node().isLatestRestore(operation);
  }

  private CompletionStage<Reply> refusal() {
    return CompletableFuture.failedStage(SegmentLog.LOG.outboxStuck(child));
  }

  /** A child with a restart limit keeps its backoff, because further starts could use that limit up. */
  private CompletionStage<Reply> afterNextStart(ChildController controller) {
    SegmentChildren children = segment.context().children();
    if (controller.spec().limit().isUnlimited()
        && children.hasFailedToStart(child)
        && !children.hasJustFailed(child)) {
      controller.activation().endBackoff();
      segment.reconcile(child);
    }
    return Reply.POSTPONED.now();
  }

  /** Writes the tombstone of a child that is alive. If a call that still runs deletes it as well, that call comes first. */
  public CompletionStage<Reply> withTombstone(ChildController controller) {
    BooleanSupplier hasEnded =
        segment.context().children().committedEnd(child, controller.activation().lastToken());
    if (stopped && hasEnded.getAsBoolean()) {
      return Reply.POSTPONED.now(); // until that end is replicated
    }
    return segment
        .decide(child, name -> name.terminate(operation, stopped))
        .thenApply(
            reply -> stopped && reply.isDone() && hasEnded.getAsBoolean() ? Reply.ABSENT : reply);
  }

  /** A child that has committed its termination is gone. Only a forced termination can shorten the wait for its messages. */
  public Optional<CompletionStage<Reply>> ofEnding(ChildController controller) {
    if (isForced()
        && segment
            .context()
            .children()
            .mayHaveMessages(child, controller.activation().lastToken())) {
      return ofWanted(controller);
    }
    return Optional.of(
        TerminationTable.isCommitting(controller)
            ? Reply.POSTPONED.now()
            : segment.decide(child, name -> name.replyWhenEnding(Reply.ABSENT)));
  }

  private Optional<CompletionStage<Reply>> atOnce(boolean announces) {
    if (announces) {
      segment.context().children().endNotAnnounced(child);
    }
    return Optional.empty();
  }

  /**
   * Whether an earlier attempt has begun to commit, and has not recorded its end. The entry cannot tell whether the present child is a successor,
   * so a repetition must not act.
   */
  public boolean isInDoubt(ChildEntry entry) {
    ChildController controller = segment.controller(child);
    return entry.wasTerminatedBy(OperationIds.attemptOf(operation))
        && (controller == null || !controller.endingBy().equals(operation));
  }

  private CompletionStage<Reply> commit(ChildController controller, Token token) {
    UUID startId = controller.entry().desired().startId();
    controller.endingBy(operation);
    return segment
        .decide(child, name -> name.recordTermination(OperationIds.attemptOf(operation)))
        .thenCompose(recorded -> recorded.isDone()
            ? segment
                .context()
                .children()
                .commitTermination(child, token, !stopped, isForced(), controller::onEndingBegun)
            : CompletableFuture.completedStage(false))
        .thenCompose(committed -> conclude(controller, startId, committed));
  }

  /** Answers an attempt that has not reached the ledger, because the child has ended or stopped first. */
  private CompletionStage<Reply> withoutEffect(boolean endIsReplicated) {
    if (endIsReplicated) {
      return Reply.ABSENT.now();
    }
    ChildEntry entry = segment.known(child);
    return segment.mayDecide() && entry != null && entry.desired() instanceof DesiredState.Ended
        ? segment.decide(child, name -> name.replyWhenDone(Reply.ABSENT, stopped))
        : Reply.POSTPONED.now();
  }

  private CompletionStage<Reply> conclude(
      ChildController controller, UUID startId, boolean committed) {
    boolean begun = controller.endedBy().equals(operation);
    controller.endingBy(DesiredState.NO_OPERATION);
    if (!begun) {
      return withoutEffect(committed);
    } else if (committed && !segment.mayDecide()) {
      return Reply.DONE.now(); // the next holder would find only the attempt
    } else if (!committed
        || segment.controller(child) != controller
        || !controller.isWanted()
        || !controller.entry().desired().startId().equals(startId)) {
      // If the child has ended meanwhile, its tombstone answers the repetition.
      return Reply.unsettled();
    }
    CompletionStage<Reply> recorded =
        segment.decide(child, name -> name.recordTermination(operation));
    CompletionStage<Reply> ended = controller.replyWhenDone(Reply.DONE, stopped);
    // The commit has decided the outcome, also if the segment closes before the record is
    // replicated.
    return recorded
        .thenCompose(reply ->
            Timeouts.orElse(ended.toCompletableFuture().copy(), reply, WAIT_FOR_END_MILLIS))
        .thenApply(reply -> reply.isUnsettled() ? Reply.DONE : reply);
  }
}
