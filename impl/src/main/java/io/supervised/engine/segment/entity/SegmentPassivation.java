package io.supervised.engine.segment.entity;

import static java.util.Objects.requireNonNull;

import io.supervised.Token;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.registry.StoredSpec;
import io.supervised.engine.segment.ChildController;
import io.supervised.engine.segment.Existence;
import io.supervised.engine.segment.Registrar.Kind;
import io.supervised.engine.segment.Registrar.Reply;
import io.supervised.engine.segment.SegmentChildren;
import io.supervised.engine.segment.SegmentEnvironment;
import io.supervised.engine.segment.SegmentSupervisor;
import io.supervised.event.ChildEvent;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Passivates, activates and expires the children of a segment. Not thread-safe. */
public record SegmentPassivation(SegmentSupervisor segment) {
  private static final String UNIDENTIFIED =
      "a passivated child whose bean or state cannot be determined; call it by its bean, or terminate it to delete its state";

  /**
   * Stops an unused activation, unless the child has been restarted or moved since. Completes when it has stopped.
   *
   * @param passivate false to terminate the child
   */
  public CompletionStage<Reply> stopUnused(String child, Token activation, boolean passivate) {
    ChildController present = running(child, activation);
    if (present == null) {
      return Reply.unsettled();
    }
    return switch (segment.existence(child)) {
      case ALIVE -> passivate ? passivate(present) : terminate(child);
      case CREATING -> resumePredecessor(present) ? Reply.unsettled() : terminate(child);
      case EXPIRED -> endExpired(child);
      case ENDING ->
        passivate && !segment.context().isEntity(present.spec())
            ? passivate(present)
            : Reply.unsettled();
      case ABSENT, UNAVAILABLE -> Reply.unsettled();
    };
  }

  /** Carries out the termination that an activation has committed. Completes with whether all members know. */
  public CompletionStage<Boolean> terminateItself(String child, Token activation) {
    ChildController present = segment.controller(child);
    if (running(child, activation) != null) {
      if (resumePredecessor(requireNonNull(present))) {
        return CompletableFuture.completedStage(false);
      }
      return segment
          .decide(child, name -> name.terminate(name.endedBy(), false))
          .thenApply(Reply::isDone);
    }
    return present == null || present.isWanted() || !segment.mayDecide()
        ? CompletableFuture.completedStage(false)
        : present.replyWhenReplicated(Reply.DONE).thenApply(Reply::isDone);
  }

  /** A successor that was never created must not take the outbox with it, so the entity restarts from its stored record instead of ending. */
  private boolean resumePredecessor(ChildController present) {
    if (!present.activation().isUncommittedSuccessor()) {
      return false;
    }
    present.activation().markOutdated();
    segment.reconcile(present.name());
    return true;
  }

  private @Nullable ChildController running(String child, Token activation) {
    ChildController present = segment.controller(child);
    return segment.mayDecide()
            && present != null
            && present.isWanted()
            && present.activation().isRunning()
            && !present.activation().isOfAnotherStart()
            && present.activation().lastToken().equals(activation)
        ? present
        : null;
  }

  private CompletionStage<Reply> passivate(ChildController child) {
    DesiredState.Passivated identity =
        new DesiredState.Passivated(child.entry().desired().startId(), child.spec());
    return segment.decide(child.name(), name -> name.passivate(identity));
  }

  private CompletionStage<Reply> terminate(String child) {
    return segment.decide(child, name -> name.terminate(DesiredState.NO_OPERATION, true));
  }

  /** As {@link io.supervised.engine.child.activation.ActivationListener#use}. */
  public CompletionStage<OptionalLong> use(String child, Token activation) {
    expireIfOverdue(child);
    ChildController present = running(child, activation);
    return present == null || hasExpired(child)
        ? CompletableFuture.completedStage(OptionalLong.empty())
        : present.use();
  }

  public boolean hasExpired(String child) {
    return segment.existence(child) == Existence.EXPIRED;
  }

  /** Ends an entity whose time has passed, so that no answer depends on how far the periodic check has come. The name must be loaded. */
  public void expireIfOverdue(String child) {
    if (hasExpired(child) && segment.mayDecide()) {
      var _ = endExpired(child); // a later reply about the name waits for all members
    }
  }

  /** An entity that announces its end takes several steps, which the next lookup, call or check for idle children continues. */
  private CompletionStage<Reply> endExpired(String child) {
    SegmentChildren children = segment.context().children();
    ChildEntry entry = requireNonNull(segment.known(child));
    if (entry.storedSpec().filter(children::announcesEnd).isEmpty()) {
      return terminate(child);
    } else if (!children.deliversEvents(child)) {
      children.endNotAnnounced(child);
      return terminate(child);
    }
    return segment.decide(
        child,
        controller -> controller.expire().thenApply(marked -> {
          if (marked.isDone()) {
            Optional<ChildEvent> running = controller.activation().active();
            running.ifPresent(active -> children.expire(child, active.token()));
          }
          return marked;
        }));
  }

  /** As {@link io.supervised.engine.child.activation.ActivationListener#ending}. */
  public CompletionStage<Boolean> ending(String child, Token activation) {
    return running(child, activation) == null
        ? CompletableFuture.completedStage(false)
        : segment.decide(child, name -> name.replyWhenEnding(Reply.DONE)).thenApply(Reply::isDone);
  }

  /** Terminates a passivated child unless it has been activated since. */
  public CompletionStage<Reply> expire(String child, ChildEntry passivated) {
    return segment.resolving(
        child,
        Reply.UNSETTLED,
        () -> isUnchanged(child, passivated) ? endExpired(child) : Reply.ABSENT.now());
  }

  /** Activates a child if it is passivated; replies once all members know. */
  public CompletionStage<Reply> wake(String child) {
    return wake(child, true);
  }

  /** Activates a child if it is passivated; {@code isUse} tells whether that postpones its expiry. */
  public CompletionStage<Reply> wake(String child, boolean isUse) {
    expireIfOverdue(child);
    return wake(child, Reply.DONE, isUse);
  }

  private CompletionStage<Reply> wake(String child, Reply reply, boolean isUse) {
    ChildEntry known = segment.known(child);
    return segment.mayDecide()
            && known != null
            && known.desired() instanceof DesiredState.Passivated
        ? segment.decide(child, name -> name.wake(reply, isUse))
        : Reply.unsettled();
  }

  /** Runs an operation that needs a running child, after activating the child if it is passivated. */
  public CompletionStage<Reply> withActiveChild(
      String child, Supplier<CompletionStage<Reply>> operation) {
    ChildEntry known = segment.known(child);
    if (known == null || !known.isPassivated()) {
      return operation.get();
    } else if (known.isLegacyPassivation()) {
      return identifyThen(child, known, Optional.empty(), () -> withActiveChild(child, operation));
    }
    var _ = wake(child); // the operation's own reply waits for all members
    return operation.get();
  }

  /** Answers the start of a passivated child as that of a running one. */
  public CompletionStage<Reply> start(String child, UUID operation, StoredSpec wanted) {
    ChildEntry known = requireNonNull(segment.known(child));
    if (!(known.desired() instanceof DesiredState.Passivated passivated)) {
      return identifyThen(child, known, Optional.of(wanted), () -> start(child, operation, wanted));
    } else if (passivated.startId().equals(operation)
        && passivated.spec().bean().equals(wanted.bean())) {
      return wake(child);
    }
    SegmentEnvironment node = segment.context().node();
    return node.difference(passivated.spec(), wanted).thenCompose(difference -> {
      if (!isUnchanged(child, known)) {
        return Reply.unsettled();
      }
      return difference.isPresent()
          ? new Reply(Kind.CONFLICT, difference.get()).now()
          : wake(child, Reply.present(node.self()), true);
    });
  }

  /** Records the identity of a legacy passivation, then continues. */
  private CompletionStage<Reply> identifyThen(
      String child,
      ChildEntry known,
      Optional<StoredSpec> wanted,
      Supplier<CompletionStage<Reply>> next) {
    return segment.context().node().identify(child, wanted).thenCompose(identity -> {
      if (!isUnchanged(child, known)) {
        return Reply.unsettled();
      } else if (identity.isEmpty()) {
        return new Reply(Kind.CONFLICT, UNIDENTIFIED).now();
      }
      var _ = segment.decide(child, name -> name.passivate(identity.get()));
      return next.get();
    });
  }

  private boolean isUnchanged(String child, ChildEntry before) {
    ChildEntry now = segment.known(child);
    return segment.mayDecide() && now != null && now.decided().equals(before.decided());
  }
}
