package io.supervised.engine.operation;

import io.supervised.Child;
import io.supervised.ChildSpec;
import io.supervised.Constraint.OnNode;
import io.supervised.OverloadedException;
import io.supervised.StartResult;
import io.supervised.StartResult.AlreadyStarted;
import io.supervised.StartResult.Rejected;
import io.supervised.StartResult.Started;
import io.supervised.engine.call.CallOptions;
import io.supervised.engine.directory.Specifications;
import io.supervised.engine.log.EngineLog;
import io.supervised.engine.log.OperationLog;
import io.supervised.engine.memory.MemoryGuard;
import io.supervised.engine.operation.RegistrarClient.Order;
import io.supervised.engine.placement.BeanLabels;
import io.supervised.engine.placement.ConstraintText;
import io.supervised.engine.registry.StoredSpec;
import io.supervised.engine.segment.Registrar;
import io.supervised.engine.segment.Registrar.Kind;
import io.supervised.engine.segment.Registrar.Reply;
import io.supervised.engine.segment.Registrar.StartOrder;
import io.supervised.engine.segment.RegistrarNames;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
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
  private static final Duration PATIENCE_WITH_ENDINGS = Duration.ofMillis(200);

  /** Starts a child; fails if it was not started, or the outcome is unknown. */
  public CompletableFuture<StartResult> start(ChildSpec<?> spec) {
    return spec.constraint().isEmpty()
        ? startIn(
            context.names().homeRegistrarOf(spec.name()),
            spec,
            context.specifications().stored(spec))
        : placedStart().start(spec, spec.constraint().get());
  }

  /**
   * Starts a child without a constraint in the segment that its name belongs to.
   *
   * @param life the start operation; with an earlier one, the child finds the state that it left under it
   */
  public CompletableFuture<StartResult> startWhereItBelongs(ChildSpec<?> spec, UUID life) {
    int segment = context.directory().segmentOf(spec.name());
    StartOrder order =
        new StartOrder(spec.name(), life, storedWhereItBelongs(spec).encoded());
    return start(RegistrarNames.of(segment), what(spec), List.of(order))
        .thenApply(replies -> result(spec, replies.get(0)));
  }

  /** A specification with the constraint of the segment that its name belongs to. */
  public StoredSpec storedWhereItBelongs(ChildSpec<?> spec) {
    return context
        .specifications()
        .stored(spec, placedStart().inherited(context.directory().segmentOf(spec.name())));
  }

  PlacedStart placedStart() {
    return new PlacedStart(this, context);
  }

  /** Starts a child whose registrar is known, unless it has been moved. */
  CompletableFuture<StartResult> startIn(String registrar, ChildSpec<?> spec, StoredSpec stored) {
    return start(registrar, what(spec), List.of(order(spec, stored)))
        .thenCompose(replies -> conclude(spec, replies.get(0)));
  }

  /**
   * Derives the result of a start. A start without a constraint follows the name to where it was moved, as if it had
   * requested that place.
   */
  CompletableFuture<StartResult> conclude(ChildSpec<?> spec, Reply reply) {
    if (reply.kind() != Kind.ELSEWHERE
        || spec.constraint().isPresent()
        || !wasPlacedByNoUser(reply)) {
      return CompletableFuture.completedFuture(result(spec, reply));
    }
    int segment = reply.asHint().segment();
    context.names().placed().learn(spec.name(), reply.asHint());
    StoredSpec there = context.specifications().stored(spec, placedStart().inherited(segment));
    return startIn(RegistrarNames.of(segment), spec, there);
  }

  private boolean wasPlacedByNoUser(Reply reply) {
    return reply.asHint().moves() > 0
        || ConstraintText.read(placedStart().inherited(reply.asHint().segment()))
            .flatMap(BeanLabels::beanIn)
            .isPresent();
  }

  public static String what(ChildSpec<?> spec) {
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
  StartOrder order(ChildSpec<?> spec) {
    return order(spec, context.specifications().stored(spec));
  }

  private StartOrder order(ChildSpec<?> spec, StoredSpec stored) {
    context.membership().check(spec.name());
    StartOrder order = new StartOrder(spec.name(), UUID.randomUUID(), stored.encoded());
    if (StartBatches.bytes(order) > context.maxBytes() / 2) {
      // also checked for a local start: the result must not depend on which node holds the name
      context.specifications().checkSendable(List.of(order));
    }
    return order;
  }

  CompletableFuture<List<Reply>> start(String registrar, String what, List<StartOrder> orders) {
    return registrars.give(new Order<>(
        what,
        registrar,
        asked -> asked.start(orders),
        replies -> replies.stream().anyMatch(ChildOperations::isOpen)));
  }

  private StartResult result(ChildSpec<?> spec, Reply reply) {
    // sent as a conflict, which nodes of every release understand
    if (reply.kind() == Kind.CONFLICT && MemoryGuard.isRefusal(reply.detail())) {
      return new Rejected(spec.name(), new OverloadedException(reply.detail()));
    }
    return switch (reply.kind()) {
      case DONE -> new Started(children.apply(spec));
      case PRESENT -> new AlreadyStarted(children.apply(spec), reply.asNode());
      case CONFLICT ->
        new Rejected(
            spec.name(),
            EngineLog.LOG.conflict(
                spec.name(),
                reply.detail(),
                context.specifications().text(context.specifications().stored(spec))));
      case ELSEWHERE -> keepsItsPlace(spec, reply);
      case ABSENT, UNSETTLED -> throw new IllegalStateException(reply + " to a start");
    };
  }

  /** Rejects the start of a name that already has a different placement. */
  StartResult keepsItsPlace(ChildSpec<?> spec, Reply reply) {
    String before = reply.kind() == Kind.ELSEWHERE ? placeOf(spec.name(), reply) : reply.detail();
    String wanted = spec.constraint().map(Object::toString).orElse("anywhere");
    return new Rejected(spec.name(), EngineLog.LOG.keepsItsPlace(spec.name(), wanted, before));
  }

  /** Describes where the first start placed a name; if that child was terminated, only its segment is known. */
  private String placeOf(String child, Reply reply) {
    return context
        .directory()
        .specOf(child)
        .map(Specifications::where)
        .orElseGet(() -> "in the placement group that segment " + reply.detail() + " belongs to");
  }

  /** Stops a child permanently; false if there is none. */
  public boolean terminate(String child) {
    if (context.terminatesItself().test(child)) {
      return true;
    }
    Ask order = (registrar, operation, stopped) -> registrar.terminate(child, operation, stopped);
    return ask(whatEnds(child), child, order).kind() == Kind.DONE;
  }

  private static String whatEnds(String child) {
    return "The termination of child '" + child + "'";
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
    Ask order = (registrar, operation, stopped) -> registrar.restart(child, operation, stopped);
    String what = "The restart of child '" + child + "'";
    Reply reply = ask(what, child, order);
    if (reply.kind() == Kind.ABSENT) {
      throw EngineLog.LOG.noSuchChild(child);
    } else if (reply.kind() == Kind.CONFLICT) {
      throw OperationLog.LOG.wouldLoseState(what, child, reply.detail());
    }
  }

  /** Moves a child to a node permanently, and waits for the move unless the child is waiting for the caller. */
  public void move(String child, String node) {
    context.membership().check(child);
    context.moves().check(child, node);
    String what = "The move of child '" + child + "' to node '" + node + "'";
    new ChildMove(this, what, child, new OnNode(node), UUID.randomUUID())
        .run(!context.within().test(child));
  }

  /** A command for a registrar; {@code stopped} says whether it replies only once the child has stopped. */
  private interface Ask {
    CompletionStage<Reply> of(Registrar registrar, UUID operation, boolean stopped);
  }

  /**
   * Code that the child waits for must not wait for the child. It therefore gets the reply before the stop, and an
   * interrupt by the stop does not end its wait.
   */
  private Reply ask(String what, String child, Ask order) {
    context.membership().check(child);
    UUID operation = UUID.randomUUID();
    boolean waitedFor = context.within().test(child);
    Function<Registrar, CompletionStage<Reply>> question =
        registrar -> order.of(registrar, operation, !waitedFor);
    RegistrarClient patient = patient(child);
    CompletableFuture<Reply> reply = follow(patient, what, child, question);
    return waitedFor ? awaitInSpite(reply) : await(what, reply, patient.deadline());
  }

  /** A client whose deadline includes the time that the child may take to stop. */
  RegistrarClient patient(String child) {
    return registrars.waiting(timeToStop(child));
  }

  /** Sends a command to the child's current segment, following its moves. */
  CompletableFuture<Reply> follow(
      RegistrarClient patient,
      String what,
      String child,
      Function<Registrar, CompletionStage<Reply>> question) {
    return give(patient, what, child, question).thenCompose(reply -> {
      if (reply.kind() != Kind.ELSEWHERE) {
        return CompletableFuture.completedFuture(reply);
      }
      context.names().placed().learn(child, reply.asHint());
      return follow(patient, what, child, question);
    });
  }

  private CompletableFuture<Reply> give(
      RegistrarClient patient,
      String what,
      String child,
      Function<Registrar, CompletionStage<Reply>> question) {
    return patient.give(
        new Order<>(what, context.names().registrarOf(child), question, ChildOperations::isOpen));
  }

  /** Polls until a moved child runs on a node or is not expected to soon, for at most the duration of a call. */
  CompletableFuture<Reply> arrival(
      String what,
      String child,
      String node,
      Function<Registrar, CompletionStage<Reply>> question) {
    return registrars.give(new Order<>(
        what,
        context.names().registrarOf(child),
        question,
        reply -> context.moves().isOnItsWay(child, node)));
  }

  private Duration timeToStop(String child) {
    return context
        .directory()
        .specOf(child)
        .filter(spec -> spec.stopMillis() != StoredSpec.DEFAULT_STOP)
        .map(spec -> Duration.ofMillis(spec.stopMillis()))
        .orElse(context.stopTimeout());
  }

  public static boolean isOpen(Reply reply) {
    return reply.kind() == Kind.UNSETTLED;
  }

  /** Waits for the end of a start, at most until its deadline. */
  public <R> R await(String what, CompletableFuture<R> operation) {
    return await(what, operation, registrars.deadline());
  }

  static <R> R await(String what, CompletableFuture<R> operation, Duration limit) {
    try {
      return operation.get(
          CallOptions.nanos(limit) + PATIENCE_WITH_ENDINGS.toNanos(), TimeUnit.NANOSECONDS);
    } catch (ExecutionException failed) {
      throw asUnchecked(failed.getCause());
    } catch (TimeoutException late) {
      throw EngineLog.LOG.orderUnknown(what, limit, null);
    } catch (InterruptedException stop) {
      Thread.currentThread().interrupt();
      throw EngineLog.LOG.orderInterrupted(what);
    }
  }

  /** Unwraps the cause of a failed operation from the exception that a dependent stage receives. */
  public static RuntimeException reason(@Nullable Throwable failure) {
    return asUnchecked(
        failure instanceof CompletionException && failure.getCause() != null
            ? failure.getCause()
            : failure);
  }

  /** Waits even if the thread is interrupted. */
  static <R> R awaitInSpite(CompletableFuture<R> operation) {
    try {
      return operation.join();
    } catch (CompletionException failed) {
      throw asUnchecked(failed.getCause());
    }
  }

  static RuntimeException asUnchecked(@Nullable Throwable failure) {
    return failure instanceof RuntimeException asItIs ? asItIs : new IllegalStateException(failure);
  }
}
