package io.supervised.engine.segment.command;

import io.supervised.Child;
import io.supervised.ChildSpec;
import io.supervised.Constraint.OnNode;
import io.supervised.OutcomeUnknownException;
import io.supervised.OverloadedException;
import io.supervised.StartResult;
import io.supervised.StartResult.AlreadyStarted;
import io.supervised.StartResult.Rejected;
import io.supervised.StartResult.Started;
import io.supervised.StateUnavailableException;
import io.supervised.engine.base.thread.Futures;
import io.supervised.engine.base.thread.Waits;
import io.supervised.engine.call.CallOptions;
import io.supervised.engine.registry.StoredSpec;
import io.supervised.engine.registry.history.OperationIds;
import io.supervised.engine.segment.OperationLog;
import io.supervised.engine.segment.Registrar;
import io.supervised.engine.segment.Registrar.Committed;
import io.supervised.engine.segment.Registrar.Kind;
import io.supervised.engine.segment.Registrar.Reply;
import io.supervised.engine.segment.Registrar.StartOrder;
import io.supervised.engine.segment.RegistrarNames;
import io.supervised.engine.segment.command.RegistrarClient.RegistrarCommand;
import io.supervised.engine.segment.directory.ChildSpecConverter;
import io.supervised.engine.segment.placement.BeanLabels;
import io.supervised.engine.segment.placement.ConstraintText;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Starts, stops and restarts children anywhere in the cluster.
 *
 * @param registrars sends the commands, with a deadline
 * @param children returns the child for a specification
 */
public record ChildOperations(
    OperationContext context,
    RegistrarClient registrars,
    Function<ChildSpec<?>, Child<?>> children) {

  /** The wait beyond the deadline: a command that expires reports more detail than the waiting caller could. */
  private static final Duration DEADLINE_GRACE = Duration.ofMillis(200);

  /** Starts a child; fails if it was not started, or the outcome is unknown. */
  public CompletableFuture<StartResult> start(ChildSpec<?> spec) {
    if (spec.constraint().isPresent()) {
      return placedStart().start(spec, spec.constraint().get());
    }
    String home = context.names().homeRegistrarOf(spec.name());
    return startIn(home, spec, context.specifications().stored(spec));
  }

  /**
   * Starts a child without a constraint in the segment that its name belongs to.
   *
   * @param startId the start operation; with an earlier one, the child finds the state that it left under it
   */
  public CompletableFuture<StartResult> startInCurrentSegment(ChildSpec<?> spec, UUID startId) {
    int segment = context.directory().segmentOf(spec.name());
    StartOrder command =
        new StartOrder(spec.name(), startId, storedForCurrentSegment(spec).encoded());
    return start(RegistrarNames.of(segment), describeStart(spec), List.of(command))
        .thenApply(replies -> result(spec, replies.get(0)));
  }

  /** A specification with the constraint of the segment that its name belongs to. */
  public StoredSpec storedForCurrentSegment(ChildSpec<?> spec) {
    return context
        .specifications()
        .stored(spec, placedStart().inherited(context.directory().segmentOf(spec.name())));
  }

  PlacedStart placedStart() {
    return new PlacedStart(this, context, registrars);
  }

  /** Starts a child whose registrar is known, unless it has been moved. */
  CompletableFuture<StartResult> startIn(String registrar, ChildSpec<?> spec, StoredSpec stored) {
    return start(registrar, describeStart(spec), List.of(startCommand(spec, stored)))
        .thenCompose(replies -> conclude(spec, replies.get(0)));
  }

  /**
   * Derives the result of a start. A start without a constraint follows the name to where it was moved, as if it had
   * requested that place.
   */
  CompletableFuture<StartResult> conclude(ChildSpec<?> spec, Reply reply) {
    if (reply.kind() != Kind.ELSEWHERE
        || spec.constraint().isPresent()
        || !wasMovedOrPlacedByBean(reply)) {
      return CompletableFuture.completedFuture(result(spec, reply));
    }
    int segment = reply.asHint().segment();
    context.names().placed().learn(spec.name(), reply.asHint());
    StoredSpec there = context.specifications().stored(spec, placedStart().inherited(segment));
    return startIn(RegistrarNames.of(segment), spec, there);
  }

  private boolean wasMovedOrPlacedByBean(Reply reply) {
    return reply.asHint().moves() > 0
        || ConstraintText.read(placedStart().inherited(reply.asHint().segment()))
            .flatMap(BeanLabels::beanIn)
            .isPresent();
  }

  public static String describeStart(ChildSpec<?> spec) {
    return "The start of child '" + spec.name() + "'";
  }

  /** Starts many children, a limited number at a time, and waits for all of them. */
  public List<StartResult> startAll(List<ChildSpec<?>> specs) {
    return new BulkStart(this, specs).run();
  }

  /**
   * Builds the start command for a child.
   *
   * @throws IllegalArgumentException if the specification is invalid
   * @throws io.supervised.NoSuchChildException if its name is that of a per-node child of an unknown node
   * @throws io.supervised.SerializationException if an argument cannot be serialized
   */
  StartOrder startCommand(ChildSpec<?> spec) {
    return startCommand(spec, context.specifications().stored(spec));
  }

  private StartOrder startCommand(ChildSpec<?> spec, StoredSpec stored) {
    context.membership().check(spec.name());
    context.limits().check(stored);
    StartOrder command = new StartOrder(spec.name(), UUID.randomUUID(), stored.encoded());
    if (StartBatches.bytes(command) > context.maxBytes() / 2) {
      // also checked for a local start: the result must not depend on which node holds the name
      context.specifications().checkSendable(List.of(command));
    }
    return command;
  }

  CompletableFuture<List<Reply>> start(
      String registrar, String description, List<StartOrder> commands) {
    return registrars.send(new RegistrarCommand<>(
        description,
        registrar,
        asked -> asked.start(commands),
        replies -> replies.stream().anyMatch(Reply::isUnsettled)));
  }

  private StartResult result(ChildSpec<?> spec, Reply reply) {
    return switch (reply.kind()) {
      case OVERLOADED -> new Rejected(spec.name(), new OverloadedException(reply.detail()));
      case DONE -> new Started(children.apply(spec));
      case PRESENT -> new AlreadyStarted(children.apply(spec), reply.asNode());
      case CONFLICT ->
        new Rejected(
            spec.name(),
            OperationLog.LOG.conflict(
                spec.name(),
                reply.detail(),
                context.specifications().text(context.specifications().stored(spec))));
      case ELSEWHERE -> rejectPlacementChange(spec, reply);
      case ABSENT, UNSETTLED -> throw new IllegalStateException(reply + " to a start");
    };
  }

  /** Rejects the start of a name that already has a different placement. */
  StartResult rejectPlacementChange(ChildSpec<?> spec, Reply reply) {
    String before = reply.kind() == Kind.ELSEWHERE ? placeOf(spec.name(), reply) : reply.detail();
    String wanted = spec.constraint().map(Object::toString).orElse("anywhere");
    return new Rejected(
        spec.name(), OperationLog.LOG.placementConflict(spec.name(), wanted, before));
  }

  /** Describes where the first start placed a name; if that child was terminated, only its segment is known. */
  private String placeOf(String child, Reply reply) {
    return context
        .directory()
        .specOf(child)
        .map(ChildSpecConverter::where)
        .orElseGet(() -> "in the placement group that segment " + reply.detail() + " belongs to");
  }

  /** Stops a child permanently, once it has delivered its outbox; false if there is none. */
  public boolean terminate(String child) {
    if (context.terminatesItself().test(child)) {
      return true;
    }
    context.effectCheck().accept(() -> "the termination of child '" + child + "'");
    return terminate(child, OperationIds::next);
  }

  /** As {@link #terminate(String)}, but the reliable messages of the child get at most one attempt. */
  public boolean forceTermination(String child) {
    return terminate(child, () -> OperationIds.forced(OperationIds.next()));
  }

  private boolean terminate(String child, Supplier<UUID> ids) {
    String description = "The termination of child '" + child + "'";
    Kind outcome = ask(description, child, ids, Registrar::delete, Registrar::terminateAgain)
        .kind();
    if (outcome == Kind.CONFLICT) {
      throw OperationLog.LOG.terminationForgotten(child);
    }
    return outcome == Kind.DONE;
  }

  /**
   * Asks the holder of a name for the bean of its child; empty if there is no child.
   *
   * @throws io.supervised.NotExecutedException if the holder does not answer in time
   */
  public Optional<String> findBean(String child) {
    return lookUp(child, registrar -> registrar.find(child), reply -> reply).map(Reply::detail);
  }

  /** As {@link #findBean}, with the last committed state of the child. */
  public Optional<Committed> readState(String child) {
    return lookUp(child, registrar -> registrar.read(child), Committed::replyIn)
        .map(Committed::decoded);
  }

  /** As {@link #readState}, for a caller that checks the answer later. */
  public Registrar.Observed observe(String child, boolean withState) {
    return Registrar.Observed.decoded(
        ask(child, registrar -> registrar.observe(child, withState), Committed::replyIn));
  }

  private <R> Optional<R> lookUp(
      String child, Function<Registrar, CompletionStage<R>> request, Function<R, Reply> replyOf) {
    return Optional.of(ask(child, request, replyOf))
        .filter(result -> replyOf.apply(result).kind() == Kind.PRESENT);
  }

  private <R> R ask(
      String child, Function<Registrar, CompletionStage<R>> request, Function<R, Reply> replyOf) {
    String description = "The lookup of child '" + child + "'";
    CompletableFuture<R> lookup = follow(registrars, description, child, request, request, replyOf);
    R result;
    try {
      result = await(description, lookup);
    } catch (OutcomeUnknownException unanswered) {
      throw OperationLog.LOG.lookupUnanswered(child, registrars.deadline(), unanswered);
    }
    Reply reply = replyOf.apply(result);
    if (reply.kind() == Kind.CONFLICT) {
      throw new StateUnavailableException(reply.detail());
    }
    return result;
  }

  /**
   * Stops a child and starts it again. A child that was given up is restarted together with the given-up children of
   * its group.
   */
  public void restart(String child) {
    List<String> together = context.directory().givenUpWith(child);
    (together.isEmpty() ? List.of(child) : together).forEach(this::restartAlone);
  }

  private void restartAlone(String child) {
    StopCommand command = Registrar::restart;
    String description = "The restart of child '" + child + "'";
    Reply reply = ask(description, child, OperationIds::next, command, command);
    if (reply.kind() == Kind.ABSENT) {
      throw OperationLog.LOG.noSuchChild(child);
    } else if (reply.kind() == Kind.CONFLICT) {
      throw OperationLog.LOG.wouldLoseState(description, child, reply.detail());
    }
  }

  /** Moves a child to a node permanently, and waits for the move unless the child is waiting for the caller. */
  public void move(String child, String node) {
    context.membership().check(child);
    context.moves().check(child, node);
    String description = "The move of child '" + child + "' to node '" + node + "'";
    new ChildMove(this, description, child, new OnNode(node), UUID.randomUUID())
        .run(!context.isCalledFromChild().test(child));
  }

  /** A command for a registrar; {@code stopped} says whether it replies only once the child has stopped. */
  private interface StopCommand {
    CompletionStage<Reply> of(Registrar registrar, String child, UUID operation, boolean stopped);
  }

  /**
   * The id of a stop. A postponed attempt can leave its id in the entry, so each request has a new one, until an
   * attempt may have run.
   */
  private static final class OperationId {
    private final Supplier<UUID> ids;
    private @Nullable UUID id;
    private boolean fixed;

    OperationId(Supplier<UUID> ids) {
      this.ids = ids;
    }

    synchronized UUID forRequest() {
      if (id == null || !fixed) {
        id = ids.get();
      }
      return id;
    }

    synchronized UUID forRepetition() {
      fixed = true;
      return forRequest();
    }
  }

  /**
   * Code that the child waits for must not wait for the child. It therefore gets the reply before the stop, and an
   * interrupt by the stop does not end its wait.
   */
  private Reply ask(
      String description,
      String child,
      Supplier<UUID> ids,
      StopCommand command,
      StopCommand repetition) {
    context.membership().check(child);
    OperationId operation = new OperationId(ids);
    boolean waitedFor = context.isCalledFromChild().test(child);
    RegistrarClient client = clientFor(child);
    CompletableFuture<Reply> reply = follow(
        client,
        description,
        child,
        registrar -> command.of(registrar, child, operation.forRequest(), !waitedFor),
        registrar -> repetition.of(registrar, child, operation.forRepetition(), !waitedFor),
        ChildOperations::orDone);
    return orDone(
        waitedFor ? awaitUninterruptibly(reply) : await(description, reply, client.deadline()));
  }

  /** Decodes the reply of {@link Registrar#delete}. */
  private static Reply orDone(@Nullable Reply reply) {
    return reply == null ? Reply.DONE : reply;
  }

  /** A client whose deadline includes the time that the child may take to stop. */
  RegistrarClient clientFor(String child) {
    return registrars.extendedBy(timeToStop(child));
  }

  /** Sends a command to the child's current segment, following its moves. */
  CompletableFuture<Reply> follow(
      RegistrarClient client,
      String description,
      String child,
      Function<Registrar, CompletionStage<Reply>> request) {
    return follow(client, description, child, request, request, reply -> reply);
  }

  private <R> CompletableFuture<R> follow(
      RegistrarClient client,
      String description,
      String child,
      Function<Registrar, CompletionStage<R>> request,
      Function<Registrar, CompletionStage<R>> repetition,
      Function<R, Reply> replyOf) {
    RegistrarCommand<R> command = new RegistrarCommand<>(
        description,
        context.names().registrarOf(child),
        request,
        repetition,
        result -> replyOf.apply(result).isUnsettled());
    return client.send(command).thenCompose(result -> {
      Reply reply = replyOf.apply(result);
      if (reply.kind() != Kind.ELSEWHERE) {
        return CompletableFuture.completedFuture(result);
      }
      context.names().placed().learn(child, reply.asHint());
      return follow(client, description, child, request, repetition, replyOf);
    });
  }

  private Duration timeToStop(String child) {
    return context
        .directory()
        .specOf(child)
        .filter(spec -> spec.stopMillis() != StoredSpec.DEFAULT_STOP)
        .map(spec -> Duration.ofMillis(spec.stopMillis()))
        .orElse(context.stopTimeout());
  }

  /** Waits for the end of a start, at most until its deadline. */
  public <R> R await(String description, CompletableFuture<R> operation) {
    return await(description, operation, registrars.deadline());
  }

  static <R> R await(String description, CompletableFuture<R> operation, Duration limit) {
    try {
      return Waits.get(
          operation, CallOptions.nanos(limit) + DEADLINE_GRACE.toNanos(), TimeUnit.NANOSECONDS);
    } catch (ExecutionException failed) {
      throw asUnchecked(failed.getCause());
    } catch (TimeoutException late) {
      throw OperationLog.LOG.commandOutcomeUnknown(description, limit, null);
    } catch (InterruptedException stop) {
      Thread.currentThread().interrupt();
      throw OperationLog.LOG.commandInterrupted(description);
    }
  }

  /** Unwraps the cause of a failed operation from the exception that a dependent stage receives. */
  public static RuntimeException reason(@Nullable Throwable failure) {
    return asUnchecked(failure == null ? null : Futures.unwrap(failure));
  }

  /** Waits even if the thread is interrupted. */
  static <R> R awaitUninterruptibly(CompletableFuture<R> operation) {
    try {
      return Waits.join(operation);
    } catch (CompletionException failed) {
      throw asUnchecked(failed.getCause());
    }
  }

  static RuntimeException asUnchecked(@Nullable Throwable failure) {
    return failure instanceof RuntimeException unchecked
        ? unchecked
        : new IllegalStateException(failure);
  }
}
