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
 * @param registrars who are asked, and for how long
 * @param children gives a child by what it was specified to be
 */
public record ChildOperations(
    OperationContext context,
    RegistrarClient registrars,
    Function<ChildSpec<?>, Child<?>> children) {

  /** An order that ends at its deadline says more of it than whoever waits could. */
  private static final Duration PATIENCE_WITH_ENDINGS = Duration.ofMillis(200);

  /** Starts a child; fails if it was not started, or that is not known. */
  public CompletableFuture<StartResult> start(ChildSpec<?> spec) {
    return spec.constraint().isEmpty()
        ? startIn(
            context.names().homeRegistrarOf(spec.name()),
            spec,
            context.specifications().stored(spec))
        : placedStart().start(spec, spec.constraint().get());
  }

  /**
   * Starts a child of which nobody has said where it is to run, wherever its name belongs.
   *
   * @param life under which it is to run: one that it had before finds the state that it left then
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

  /** What has become of a start. One that says nothing of a place goes to where the name was moved, as if it had asked for that. */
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

  /** Starts many, some at a time, and waits for all of them. */
  public List<StartResult> startAll(List<ChildSpec<?>> specs) {
    return new BulkStart(this, specs).run();
  }

  /**
   * What is to be asked for a child.
   *
   * @throws IllegalArgumentException if it can't be
   * @throws io.supervised.NoSuchChildException if its name is that of a child of a node that there is not
   * @throws io.supervised.SerializationException if an argument can't travel
   */
  StartOrder order(ChildSpec<?> spec) {
    return order(spec, context.specifications().stored(spec));
  }

  private StartOrder order(ChildSpec<?> spec, StoredSpec stored) {
    context.membership().check(spec.name());
    StartOrder order = new StartOrder(spec.name(), UUID.randomUUID(), stored.encoded());
    if (StartBatches.bytes(order) > context.maxBytes() / 2) {
      // refuses what can't be sent, also where nothing is: it must not matter to which node a name
      // belongs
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

  /** The name was placed otherwise before. */
  StartResult keepsItsPlace(ChildSpec<?> spec, Reply reply) {
    String before = reply.kind() == Kind.ELSEWHERE ? placeOf(spec.name(), reply) : reply.detail();
    String wanted = spec.constraint().map(Object::toString).orElse("anywhere");
    return new Rejected(spec.name(), EngineLog.LOG.keepsItsPlace(spec.name(), wanted, before));
  }

  /** Where the first start of a name has put it; if that one is over, only its segment tells. */
  private String placeOf(String child, Reply reply) {
    return context
        .directory()
        .specOf(child)
        .map(Specifications::where)
        .orElseGet(() -> "in the placement group that segment " + reply.detail() + " belongs to");
  }

  /** Stops a child for good; false if there is none. */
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

  /** Stops a child and starts it again; one that was given up together with all others of its group. */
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

  /** Has a child go on on a node, for good, and waits for that unless the child waits for this. */
  public void move(String child, String node) {
    context.membership().check(child);
    context.moves().check(child, node);
    String what = "The move of child '" + child + "' to node '" + node + "'";
    new ChildMove(this, what, child, new OnNode(node), UUID.randomUUID())
        .run(!context.within().test(child));
  }

  /** What is asked of a registrar; {@code stopped} says whether it replies only once the child has stopped. */
  private interface Ask {
    CompletionStage<Reply> of(Registrar registrar, UUID operation, boolean stopped);
  }

  /** Code that the child waits for must not wait for the child; so it is told before, and its interruption by the stop is no answer. */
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

  /** For what waits until a child has stopped. */
  RegistrarClient patient(String child) {
    return registrars.waiting(timeToStop(child));
  }

  /** Asks where the child is, wherever it has been. */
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

  /** Asks until a child that was moved runs on a node, or will not soon; for as long as a call may take. */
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

  /** Waits for the end of a start, but no longer than it may take. */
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

  /** Why an operation failed, from what a stage after it is told. */
  public static RuntimeException reason(@Nullable Throwable failure) {
    return asUnchecked(
        failure instanceof CompletionException && failure.getCause() != null
            ? failure.getCause()
            : failure);
  }

  /** Waits also when the thread is interrupted. */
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
