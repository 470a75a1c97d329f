package io.supervised.engine.segment.command;

import io.supervised.Constraint;
import io.supervised.Constraint.OnNode;
import io.supervised.engine.registry.StoredSpec;
import io.supervised.engine.segment.OperationLog;
import io.supervised.engine.segment.Registrar;
import io.supervised.engine.segment.Registrar.Reply;
import io.supervised.engine.segment.RegistrarNames;
import io.supervised.engine.segment.command.RegistrarClient.RegistrarCommand;
import io.supervised.engine.segment.placement.ConstraintText;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Moves a child: finds the segment for the constraint, checks that a node holds it, has the child's holder hand it off,
 * and waits for the end of the move. The holders of the two segments complete the move even if this node fails.
 *
 * @param description describes the operation in messages
 * @param target null for the segment of the name's hash
 */
record ChildMove(
    ChildOperations operations,
    String description,
    String child,
    @Nullable Constraint target,
    UUID operation) {

  /**
   * Moves the child.
   *
   * @param awaited whether to wait until it has arrived, rather than until all members know of the move
   */
  void run(boolean awaited) {
    RegistrarClient client = operations.clientFor(child);
    CompletableFuture<Reply> decided = decide(client);
    CompletableFuture<Reply> moved =
        awaited ? decided.thenCompose(reply -> arrival(client)) : decided;
    var _ = awaited
        ? ChildOperations.await(description, moved, client.deadline())
        : ChildOperations.awaitUninterruptibly(moved);
  }

  /** Completes once all members know that the child will move. */
  CompletableFuture<Reply> decide(RegistrarClient client) {
    return decide(client, target == null ? StoredSpec.ANYWHERE : ConstraintText.of(target));
  }

  /** The same for a child whose stored constraint says more than that of its placement group. */
  CompletableFuture<Reply> decide(RegistrarClient client, String constraint) {
    return decide(client, destination(), constraint);
  }

  /** The segment to which the target leads this child. */
  CompletableFuture<Integer> destination() {
    return target == null
        ? CompletableFuture.completedFuture(operations.context().names().homeOf(child))
        : operations.placedStart().segment(description, child, target);
  }

  /** As {@link #decide(RegistrarClient, String)}, for a child that follows another one to its segment. */
  CompletableFuture<Reply> decide(
      RegistrarClient client, CompletableFuture<Integer> destination, String constraint) {
    return destination
        .thenCompose(segment -> client
            .send(description, RegistrarNames.of(segment), Registrar::ready)
            .thenCompose(ready -> operations.follow(
                client,
                description,
                child,
                registrar -> registrar.move(child, operation, segment, constraint))))
        .thenApply(this::accepted);
  }

  private Reply accepted(Reply reply) {
    return switch (reply.kind()) {
      case DONE -> reply;
      case ABSENT -> throw OperationLog.LOG.noSuchChild(child);
      case CONFLICT ->
        throw reply.detail().isEmpty()
            ? OperationLog.LOG.givenUpDoesNotMove(child)
            : OperationLog.LOG.wouldLoseState(description, child, reply.detail());
      case PRESENT, ELSEWHERE, UNSETTLED, OVERLOADED ->
        throw new IllegalStateException(reply + " to a move");
    };
  }

  private CompletableFuture<Reply> arrival(RegistrarClient client) {
    Duration limit = client.deadline();
    return operations
        .follow(client, description, child, registrar -> registrar.moved(child, operation))
        .exceptionallyCompose(
            failure -> CompletableFuture.failedFuture(OperationLog.LOG.commandOutcomeUnknown(
                description, limit, ChildOperations.reason(failure))))
        .thenCompose(this::start);
  }

  /**
   * Polls until the child runs on the target node or is not expected to soon. Right after a join, that node may still
   * be waiting for the segment. It will get it, so a delay does not fail the move.
   */
  private CompletableFuture<Reply> start(Reply arrived) {
    if (!(target instanceof OnNode there)) {
      return CompletableFuture.completedFuture(arrived);
    }
    RegistrarCommand<Reply> poll = new RegistrarCommand<>(
        description,
        operations.context().names().registrarOf(child),
        registrar -> registrar.moved(child, operation),
        reply -> operations.context().moves().isArriving(child, there.node()));
    return operations.registrars().send(poll).exceptionally(late -> arrived);
  }
}
