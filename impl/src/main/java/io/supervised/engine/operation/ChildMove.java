package io.supervised.engine.operation;

import io.supervised.Constraint;
import io.supervised.Constraint.OnNode;
import io.supervised.engine.log.EngineLog;
import io.supervised.engine.log.OperationLog;
import io.supervised.engine.operation.RegistrarClient.Order;
import io.supervised.engine.placement.ConstraintText;
import io.supervised.engine.segment.Registrar;
import io.supervised.engine.segment.Registrar.Reply;
import io.supervised.engine.segment.RegistrarNames;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/**
 * Has a child run elsewhere: it finds the segment that stands for the constraint, sees that somebody holds it, has the holder of the child
 * hand it over, and waits until that is through. Whatever becomes of this node, those who hold the two segments go on.
 *
 * @param what it is about, for messages
 */
record ChildMove(
    ChildOperations operations, String what, String child, Constraint target, UUID operation) {

  /**
   * Moves it.
   *
   * @param awaited whether to wait until it has arrived, rather than until all know that it will
   */
  void run(boolean awaited) {
    RegistrarClient patient = operations.patient(child);
    CompletableFuture<Reply> decided = decide(patient);
    CompletableFuture<Reply> moved =
        awaited ? decided.thenCompose(reply -> arrival(patient)) : decided;
    var unused = awaited
        ? ChildOperations.await(what, moved, patient.deadline())
        : ChildOperations.awaitInSpite(moved);
  }

  /** Completed once all know that it will. */
  CompletableFuture<Reply> decide(RegistrarClient patient) {
    return operations
        .placedStart()
        .segment(what, child, target)
        .thenCompose(segment -> isReady(patient, segment)
            .thenCompose(ready -> operations.follow(
                patient,
                what,
                child,
                registrar -> registrar.move(child, operation, segment, ConstraintText.of(target)))))
        .thenApply(this::accepted);
  }

  /** It is not to be stopped before somebody can take it. */
  private CompletableFuture<Reply> isReady(RegistrarClient patient, int segment) {
    return patient.give(
        new Order<>(what, RegistrarNames.of(segment), Registrar::ready, ChildOperations::isOpen));
  }

  private Reply accepted(Reply reply) {
    return switch (reply.kind()) {
      case DONE -> reply;
      case ABSENT -> throw EngineLog.LOG.noSuchChild(child);
      case CONFLICT ->
        throw reply.detail().isEmpty()
            ? OperationLog.LOG.givenUpDoesNotMove(child)
            : OperationLog.LOG.wouldLoseState(what, child, reply.detail());
      case PRESENT, ELSEWHERE, UNSETTLED -> throw new IllegalStateException(reply + " to a move");
    };
  }

  private CompletableFuture<Reply> arrival(RegistrarClient patient) {
    Duration limit = patient.deadline();
    return operations
        .follow(patient, what, child, registrar -> registrar.moved(child, operation))
        .exceptionallyCompose(failure -> CompletableFuture.failedFuture(
            EngineLog.LOG.orderUnknown(what, limit, ChildOperations.reason(failure))))
        .thenCompose(this::start);
  }

  /**
   * Right after a join, the node may still wait for the segment, which another one holds. It will get it, so the move is no failure if that
   * takes longer.
   */
  private CompletableFuture<Reply> start(Reply arrived) {
    return target instanceof OnNode there
        ? operations
            .arrival(what, child, there.node(), registrar -> registrar.moved(child, operation))
            .exceptionally(late -> arrived)
        : CompletableFuture.completedFuture(arrived);
  }
}
