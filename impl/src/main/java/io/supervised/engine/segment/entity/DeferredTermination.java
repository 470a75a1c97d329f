package io.supervised.engine.segment.entity;

import io.supervised.Token;
import io.supervised.engine.child.entity.Presence;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.segment.Activation;
import io.supervised.engine.segment.ChildController;
import io.supervised.engine.segment.Registrar;
import io.supervised.engine.segment.Registrar.Kind;
import io.supervised.engine.segment.Registrar.Reply;
import io.supervised.engine.segment.SegmentChildren;
import io.supervised.engine.segment.SegmentSupervisor;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/**
 * Turns the termination of a child that has undelivered durable events into the child's own, because a tombstone would delete them with its state.
 * The methods {@code of...} return empty if the child can be terminated at once. Not thread-safe.
 *
 * @param stopped as for {@link Registrar#terminate}
 */
public record DeferredTermination(
    SegmentSupervisor segment, String child, UUID operation, boolean stopped) {

  /** Usually the events are delivered by then, and the reply finds the child gone. */
  private static final long WAIT_FOR_END_MILLIS = 1_000;

  /** Only an activation can tell whether the messages that the entry counts are events. */
  public Optional<CompletionStage<Reply>> ofPassivated(ChildEntry entry) {
    if (entry.work().messages() == 0 || !segment.context().children().deliversEvents(child)) {
      return Optional.empty();
    }
    var unused = new SegmentPassivation(segment).wake(child);
    return Optional.of(Reply.unsettled());
  }

  public Optional<CompletionStage<Reply>> ofWanted(ChildController controller) {
    Activation activation = controller.activation();
    SegmentChildren children = segment.context().children();
    if (!children.deliversEvents(child) || controller.isGivenUp()) {
      return Optional.empty();
    } else if (activation.active().isEmpty()) {
      boolean mayHaveEvents =
          activation.isRunning() ? stopped : activation.work().messages() > 0;
      return mayHaveEvents ? Optional.of(Reply.unsettled()) : Optional.empty();
    }
    Presence presence = controller.presence();
    if (presence == Presence.ENDED && children.hasEvents(child)) {
      return Optional.of(Reply.of(Kind.ABSENT).now());
    } else if (presence == Presence.ENDING
        || !controller.endingBy().equals(DesiredState.NO_OPERATION)) {
      return Optional.of(Reply.unsettled());
    }
    Token token = activation.lastToken();
    if (children.closeForEvents(child, token)) {
      return Optional.empty();
    }
    return Optional.of(children.hasEvents(child) ? commit(controller, token) : Reply.unsettled());
  }

  /**
   * Whether an earlier attempt has begun to commit, and has not recorded its end. The entry cannot tell whether the present child is a successor,
   * so a repetition must not act.
   */
  public boolean isInDoubt(ChildEntry entry) {
    ChildController controller = segment.controller(child);
    return entry.wasTerminatedBy(attempt())
        && (controller == null || !controller.endingBy().equals(operation));
  }

  /** The id under which the entry records an attempt. Its variant is one that no operation has. */
  private UUID attempt() {
    return new UUID(operation.getMostSignificantBits(), ~operation.getLeastSignificantBits());
  }

  private CompletionStage<Reply> commit(ChildController controller, Token token) {
    UUID startId = controller.entry().desired().startId();
    controller.endingBy(operation);
    return segment
        .decide(child, name -> name.recordTermination(attempt()))
        .thenCompose(recorded -> recorded.kind() == Kind.DONE
            ? segment.context().children().terminateAfterEvents(child, token, !stopped)
            : CompletableFuture.completedStage(false))
        .thenCompose(committed -> conclude(controller, startId, committed));
  }

  private CompletionStage<Reply> conclude(
      ChildController controller, UUID startId, boolean committed) {
    controller.endingBy(DesiredState.NO_OPERATION);
    if (!committed
        || !segment.mayDecide()
        || segment.controller(child) != controller
        || !controller.isWanted()
        || !controller.entry().desired().startId().equals(startId)) {
      // If the child has ended meanwhile, its tombstone answers the repetition.
      return Reply.unsettled();
    }
    CompletionStage<Reply> recorded =
        segment.decide(child, name -> name.recordTermination(operation));
    CompletionStage<Reply> ended = controller.replyWhenDone(Reply.of(Kind.DONE), stopped);
    return recorded.thenCompose(reply -> ended
        .toCompletableFuture()
        .copy()
        .completeOnTimeout(reply, WAIT_FOR_END_MILLIS, TimeUnit.MILLISECONDS));
  }
}
