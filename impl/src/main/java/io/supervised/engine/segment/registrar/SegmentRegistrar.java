package io.supervised.engine.segment.registrar;

import static java.util.Objects.requireNonNull;

import io.supervised.StateUnavailableException;
import io.supervised.Token;
import io.supervised.engine.base.thread.Futures;
import io.supervised.engine.base.thread.Waits;
import io.supervised.engine.child.entity.Observation;
import io.supervised.engine.child.state.StateRevisions.Revision;
import io.supervised.engine.codec.index.Selection;
import io.supervised.engine.codec.snapshot.Snapshot;
import io.supervised.engine.core.state.NodeTableView.Observed;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.registry.RegistryKey;
import io.supervised.engine.registry.RestoreMarker;
import io.supervised.engine.registry.StoredSpec;
import io.supervised.engine.registry.history.OperationIds;
import io.supervised.engine.segment.ChildController;
import io.supervised.engine.segment.Existence;
import io.supervised.engine.segment.Handover;
import io.supervised.engine.segment.Registrar;
import io.supervised.engine.segment.Registrar.HolderMatches;
import io.supervised.engine.segment.Registrar.Kind;
import io.supervised.engine.segment.Registrar.Reply;
import io.supervised.engine.segment.Registrar.StartOrder;
import io.supervised.engine.segment.RestoreOrder;
import io.supervised.engine.segment.SegmentChildren;
import io.supervised.engine.segment.SegmentContext;
import io.supervised.engine.segment.SegmentLog;
import io.supervised.engine.segment.SegmentMatches;
import io.supervised.engine.segment.SegmentStorage;
import io.supervised.engine.segment.SegmentSupervisor;
import io.supervised.engine.segment.entity.DeferredTermination;
import io.supervised.engine.segment.entity.SegmentPassivation;
import io.supervised.engine.segment.entity.VisibleState;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Executes users' commands for a segment through its {@link SegmentSupervisor}. Not thread-safe. */
public record SegmentRegistrar(SegmentSupervisor segment) implements Registrar {

  @Override
  public CompletionStage<List<Reply>> start(List<StartOrder> orders) {
    return all(orders, this::startOne);
  }

  /** As {@link #start(List)}, for one child. */
  public CompletionStage<Reply> startOne(StartOrder order) {
    return withResolved(order.child(), () -> start(order));
  }

  private static <O> CompletionStage<List<Reply>> all(
      List<O> orders, Function<O, CompletionStage<Reply>> step) {
    List<CompletableFuture<Reply>> replies =
        orders.stream().map(order -> step.apply(order).toCompletableFuture()).toList();
    return CompletableFuture.allOf(replies.toArray(CompletableFuture[]::new))
        .thenApply(done -> replies.stream().map(Waits::join).toList());
  }

  private CompletionStage<Reply> withResolved(
      String name, Supplier<CompletionStage<Reply>> operation) {
    return segment.resolving(name, Reply.UNSETTLED, () -> {
      passivation().expireIfOverdue(name);
      return operation.get();
    });
  }

  /** Runs an operation once the name is loaded, if this node may still decide then. */
  private CompletionStage<Reply> ifOpen(String name, Supplier<CompletionStage<Reply>> operation) {
    return withResolved(name, () -> segment.mayDecide() ? operation.get() : Reply.POSTPONED.now());
  }

  private CompletionStage<Reply> ifDecidable(
      String name, Supplier<CompletionStage<Reply>> operation) {
    return withResolved(name, () -> mayDecide(name) ? operation.get() : Reply.unsettled());
  }

  private CompletionStage<Reply> start(StartOrder order) {
    if (!segment.mayDecide()
        || (isPaused(order.child()) && OperationIds.isFirstCall(order.operation()))) {
      return Reply.unsettled();
    }
    StoredSpec spec = segment.context().node().decode(order.spec());
    ChildController present = segment.controller(order.child());
    if (present != null && present.isWanted()) {
      return compareWithExisting(present, order, spec);
    }
    if (isElsewhere(order.child())) {
      return elsewhere(order.child());
    } else if (order.isOfNoUser() && known(order.child()) != null) {
      return Reply.ABSENT.now(); // a user has terminated it
    } else if (isPassivated(order.child())) {
      return passivation().start(order.child(), order.operation(), spec);
    }
    Optional<Reply> refusal = segment.context().node().memoryShortage();
    if (refusal.isPresent() && !order.isOfNoUser()) {
      return refusal.get().now();
    }
    return segment.decide(order.child(), name -> name.start(order.operation(), spec));
  }

  private CompletionStage<Reply> compareWithExisting(
      ChildController present, StartOrder order, StoredSpec spec) {
    StoredSpec existing = present.spec();
    if (present.wasStartedBy(order.operation())) {
      return present.replyWhenReplicated(Reply.DONE);
    } else if (existing.equals(spec)) {
      return present.replyWhenReplicated(Reply.present(segment.context().node().self()));
    }
    return segment.context().node().difference(existing, spec).thenCompose(difference -> {
      boolean still = segment.mayDecide()
          && segment.controller(order.child()) == present
          && present.isWanted()
          && present.spec().equals(existing);
      if (!still) {
        return start(order);
      }
      return difference.isEmpty()
          ? present.replyWhenReplicated(Reply.present(segment.context().node().self()))
          : new Reply(Kind.CONFLICT, difference.get()).now();
    });
  }

  @Override
  public CompletionStage<Reply> terminate(String child, UUID operation, boolean stopped) {
    return afterRunningCall(
        child, operation, stopped, () -> terminateNow(child, operation, stopped));
  }

  @Override
  public CompletionStage<Reply> delete(String child, UUID operation, boolean stopped) {
    return terminate(child, operation, stopped).thenApply(reply -> reply.isDone() ? null : reply);
  }

  @Override
  public CompletionStage<Reply> terminateAgain(String child, UUID operation, boolean stopped) {
    return afterRunningCall(child, operation, stopped, () -> {
      ChildEntry known = segment.known(child);
      return known != null
              && (known.history().entity().terminations().isFull()
                  || known.wasTerminatedBy(OperationIds.UNKNOWN_TERMINATION))
              && !known.wasTerminatedBy(operation)
          ? Reply.of(Kind.CONFLICT).now()
          : terminateNow(child, operation, stopped);
    });
  }

  /** The running call of an entity may delete it too, with messages that a tombstone would drop. */
  private CompletionStage<Reply> afterRunningCall(
      String child, UUID operation, boolean stopped, Supplier<CompletionStage<Reply>> termination) {
    return ifOpen(
        child,
        () -> stopped
                && segment.existence(child) == Existence.ALIVE
                && !requireNonNull(segment.known(child)).wasTerminatedBy(operation)
            ? segment.context().children().betweenCalls(child, () -> ifOpen(child, termination))
            : termination.get());
  }

  /** A tombstone must not delete the intent or the decision of a unit of work that no instance has read. */
  private CompletionStage<Reply> terminateNow(String child, UUID operation, boolean stopped) {
    ChildController present = segment.controller(child);
    if (present == null
        || !hasUnreadRecord(present)
        || present.entry().wasTerminatedBy(operation)) {
      return terminateChecked(child, operation, stopped);
    }
    Token last = present.activation().lastToken();
    return present
        .activation()
        .findUnits()
        .thenApply(inUnit -> {
          if (inUnit) {
            return CompletableFuture.<Reply>failedStage(SegmentLog.LOG.inOpenUnit(child));
          }
          return segment.mayDecide()
                  && segment.controller(child) == present
                  && present.activation().lastToken().equals(last)
              ? terminateChecked(child, operation, stopped)
              : Reply.POSTPONED.now();
        })
        .exceptionally(unread -> {
          SegmentLog.LOG.debugf(unread, "the termination of '%s' waits for its record", child);
          return Reply.POSTPONED.now();
        })
        .thenCompose(reply -> reply);
  }

  /** A restore replaces all entities of a unit together. */
  private boolean hasUnreadRecord(ChildController child) {
    SegmentContext context = segment.context();
    return child.isWanted()
        && !child.activation().hasInstance()
        && !isPaused(child.name())
        && (context.isEntity(child.spec())
            ? !child.activation().mayBeInUnit()
            : context.node().bean(child.spec()).isEmpty());
  }

  private CompletionStage<Reply> terminateChecked(String child, UUID operation, boolean stopped) {
    ChildEntry entry = segment.known(child);
    if (entry != null && entry.wasTerminatedBy(operation)) {
      return segment.decide(child, name -> name.replyWhenTerminated(stopped));
    }
    if (isPaused(child)) {
      return new SegmentRestore(segment).terminate(child, operation);
    }
    DeferredTermination deferred = new DeferredTermination(segment, child, operation, stopped);
    if (entry != null && deferred.isInDoubt(entry)) {
      return Reply.of(Kind.CONFLICT).now();
    }
    Supplier<CompletionStage<Reply>> atOnce =
        () -> segment.decide(child, name -> name.terminate(operation, stopped));
    ChildController present = segment.controller(child);
    if (present != null && present.isWanted()) {
      return switch (segment.existence(child)) {
        case ALIVE -> deferred.ofWanted(present).orElseGet(() -> deferred.withTombstone(present));
        case ENDING -> deferred.ofEnding(present).orElseGet(atOnce);
        case ABSENT -> Reply.ABSENT.now();
        case CREATING ->
          present.activation().mayBeInUnit() ? Reply.POSTPONED.now() : Reply.ABSENT.now();
        case EXPIRED -> Reply.POSTPONED.now();
        case UNAVAILABLE -> // only its record tells what the reply is, but it may never be read
          present.activation().isRunning()
              ? Reply.POSTPONED.now()
              : deferred.ofWanted(present).orElseGet(atOnce);
      };
    }
    DesiredState known = known(child);
    if (known == null) {
      return Reply.ABSENT.now();
    } else if (isElsewhere(child)) {
      return elsewhere(child);
    } else if (isPassivated(child)) {
      return deferred.ofPassivated(requireNonNull(entry)).orElseGet(atOnce);
    }
    return segment.decide(child, name -> name.replyWhenDone(Reply.ABSENT, stopped));
  }

  @Override
  public CompletionStage<Reply> find(String child) {
    return segment.resolvingOr(child, SegmentRegistrar::failedLookup, () -> findNow(child));
  }

  private static Reply failedLookup(Throwable failure) {
    Throwable cause = Futures.unwrap(failure);
    return cause instanceof StateUnavailableException
        ? new Reply(Kind.CONFLICT, String.valueOf(cause.getMessage()))
        : Reply.UNSETTLED;
  }

  @Override
  public CompletionStage<byte[]> read(String child) {
    return committed(child).thenApply(Committed::encoded);
  }

  /** As {@link #read}, for a caller on this node. */
  public CompletionStage<Committed> committed(String child) {
    Function<Throwable, Committed> failed =
        failure -> new Committed(failedLookup(failure), Snapshot.NONE);
    return segment.resolvingOr(child, failed, () -> readNow(child).exceptionally(failed));
  }

  /** Asks for the existence and the state in one task, so that both describe the same incarnation. */
  private CompletionStage<Committed> readNow(String child) {
    CompletionStage<Reply> found = findNow(child);
    ChildEntry entry = segment.known(child);
    if (entry == null || !(entry.shouldRun() || entry.isPassivated())) {
      return found.thenApply(reply -> new Committed(reply, Snapshot.NONE));
    }
    CompletionStage<Optional<Snapshot>> record =
        segment.context().storage().readCommitted(child, entry);
    return found.thenCompose(reply -> reply.kind() == Kind.PRESENT
        ? record.thenApply(saved -> withState(reply, entry, saved))
        : CompletableFuture.completedStage(new Committed(reply, Snapshot.NONE)));
  }

  private static Committed withState(Reply present, ChildEntry entry, Optional<Snapshot> record) {
    if (record.isEmpty()) {
      return new Committed(Reply.UNSETTLED, Snapshot.NONE);
    }
    DesiredState saved = new DesiredState.SavedState(entry.desired().startId(), record.get());
    ChildEntry state = new ChildEntry(saved, entry.written(), entry.written(), null);
    return new Committed(present, VisibleState.of(List.of(present.detail()), entry, state));
  }

  @Override
  public CompletionStage<byte[]> observe(String child, boolean withState) {
    Function<Throwable, Observed> failed = failure -> new Observed(failedLookup(failure), null);
    return segment
        .resolvingOr(child, failed, () -> observeNow(child, withState).exceptionally(failed))
        .thenApply(Observed::encoded);
  }

  private CompletionStage<Observed> observeNow(String child, boolean withState) {
    CompletionStage<Reply> found = findNow(child);
    ChildEntry entry = segment.known(child);
    ChildController controller = segment.controller(child);
    String decided = entry == null ? "" : entry.decided().toString();
    if (entry == null || !(entry.shouldRun() || entry.isPassivated())) {
      return found.thenApply(reply ->
          new Observed(reply, reply.kind() == Kind.ABSENT ? Observation.absent(decided) : null));
    } else if (controller != null && hasUnreadRecord(controller) && !entry.isGivenUp()) {
      return found.thenApply(reply -> new Observed(reply, null)); // it cannot start at present
    }
    SegmentStorage storage = segment.context().storage();
    Revision revision = storage.revisionOf(child).orElseGet(() -> new Revision(decided, null));
    CompletionStage<Optional<Snapshot>> record = storage.readCommitted(child, entry);
    return found.thenCompose(reply -> reply.kind() != Kind.PRESENT && reply.kind() != Kind.ABSENT
        ? CompletableFuture.completedStage(new Observed(reply, null))
        : record.thenApply(saved -> saved.isEmpty()
            ? new Observed(Reply.UNSETTLED, null)
            : new Observed(
                reply,
                Observation.of(
                    reply.kind() == Kind.PRESENT,
                    entry.desired().startId(),
                    saved.get(),
                    revision,
                    withState))));
  }

  @Override
  public CompletionStage<SegmentMatches> select(Selection selection) {
    return segment.mayDecide()
        ? segment.context().storage().part(SegmentPart.Queries.class).select(selection)
        : CompletableFuture.completedStage(SegmentMatches.UNSETTLED);
  }

  @Override
  public CompletionStage<HolderMatches> selectHeld(Selection selection, byte[] segments) {
    return segment
        .context()
        .storage()
        .part(SegmentPart.Queries.class)
        .selectHeld(selection, BitSet.valueOf(segments));
  }

  @Override
  public CompletionStage<Reply> claim(String taken, String dropped) {
    SegmentPart.Claims claims = segment.context().storage().part(SegmentPart.Claims.class);
    return claims.claim(segment, taken, dropped);
  }

  private CompletionStage<Reply> findNow(String child) {
    if (!segment.mayDecide()) {
      return Reply.unsettled();
    }
    passivation().expireIfOverdue(child);
    ChildEntry known = segment.known(child);
    if (known == null) {
      return Reply.ABSENT.now();
    } else if (isElsewhere(child)) {
      return elsewhere(child);
    }
    Reply present =
        new Reply(Kind.PRESENT, known.storedSpec().map(StoredSpec::bean).orElse(""));
    return switch (segment.existence(child)) {
      // a passivated entity exists whether or not the members know of the passivation
      case ALIVE ->
        known.isPassivated() ? present.now() : segment.replyWhenReplicated(child, present);
      case CREATING -> Reply.ABSENT.now();
      case ENDING -> segment.decide(child, name -> name.replyWhenEnding(Reply.ABSENT));
      case ABSENT ->
        segment.isKnownToHaveEnded(child)
            ? Reply.ABSENT.now()
            : segment.replyWhenReplicated(child, Reply.ABSENT);
      case EXPIRED, UNAVAILABLE -> Reply.unsettled();
    };
  }

  @Override
  public CompletionStage<Reply> restart(String child, UUID operation, boolean stopped) {
    return unlessUnsaved(child, () -> restartNow(child, operation, stopped));
  }

  /** Runs an operation that stops an instance, unless that would lose the child's state. */
  private CompletionStage<Reply> unlessUnsaved(
      String child, Supplier<CompletionStage<Reply>> stop) {
    SegmentChildren children = segment.context().children();
    return withResolved(
        child,
        () -> children
            .whyUnsaved(child)
            .thenCompose(reason -> reason
                .map(text -> new Reply(Kind.CONFLICT, text).now())
                .orElseGet(() -> passivation().withActiveChild(child, stop))));
  }

  private CompletionStage<Reply> restartNow(String child, UUID operation, boolean stopped) {
    if (!segment.mayDecide()) {
      return Reply.unsettled();
    }
    ChildController controller = segment.controller(child);
    if (controller == null || !controller.isWanted()) {
      return isElsewhere(child) ? elsewhere(child) : Reply.ABSENT.now();
    }
    return segment.decide(child, name -> name.restart(operation, stopped));
  }

  @Override
  public CompletionStage<Reply> place(String child, int where) {
    return ifOpen(child, () -> placeNow(child, where));
  }

  private CompletionStage<Reply> placeNow(String child, int where) {
    DesiredState known = known(child);
    if (known == null) {
      return segment.decide(
          child, name -> name.recordDecision(new DesiredState.Placed(where), Reply.DONE));
    } else if (!isElsewhere(child)) {
      return new Reply(Kind.CONFLICT, "by the hash of its name").now();
    } else if (!(known instanceof DesiredState.Placed placed) || placed.segment() != where) {
      return elsewhere(child);
    }
    return segment.replyWhenReplicated(child, Reply.DONE);
  }

  @Override
  public CompletionStage<Reply> group(String constraint, int maxGroups) {
    return ifDecidable(RegistryKey.GROUPS, () -> groupNow(constraint, maxGroups));
  }

  private CompletionStage<Reply> groupNow(String constraint, int maxGroups) {
    List<String> present = known(RegistryKey.GROUPS) instanceof DesiredState.Groups groups
        ? groups.constraints()
        : List.of();
    int number = present.indexOf(constraint);
    if (number >= 0) {
      return segment.replyWhenReplicated(RegistryKey.GROUPS, Reply.number(number));
    } else if (present.size() >= maxGroups) {
      return new Reply(Kind.CONFLICT, present.toString()).now();
    }
    List<String> more = new ArrayList<>(present);
    more.add(constraint);
    return segment.decide(
        RegistryKey.GROUPS,
        name -> name.recordDecision(new DesiredState.Groups(more), Reply.number(present.size())));
  }

  @Override
  public CompletionStage<Reply> ready() {
    return segment.mayDecide() ? Reply.DONE.now() : Reply.unsettled();
  }

  @Override
  public CompletionStage<Reply> move(String child, UUID operation, int to, String constraint) {
    if (isPaused(child)) {
      return CompletableFuture.failedStage(SegmentLog.LOG.restoring(child));
    }
    return unlessUnsaved(
        child,
        () ->
            mayDecide(child) ? moves().move(child, operation, to, constraint) : Reply.unsettled());
  }

  @Override
  public CompletionStage<Reply> moved(String child, UUID operation) {
    return ifDecidable(child, () -> moves().moved(child, operation));
  }

  @Override
  public CompletionStage<Reply> receive(Handover handover) {
    return ifDecidable(handover.child(), () -> moves().receive(handover));
  }

  @Override
  public CompletionStage<Reply> refer(String child, int where, long moves) {
    return ifDecidable(child, () -> moves().refer(child, where, moves));
  }

  private SegmentPassivation passivation() {
    return new SegmentPassivation(segment);
  }

  private boolean isPassivated(String child) {
    ChildEntry entry = segment.known(child);
    return entry != null && entry.isPassivated();
  }

  private boolean isPaused(String child) {
    return segment.context().node().isPaused(child);
  }

  @Override
  public CompletionStage<Reply> pauseForRestore(RestoreMarker marker) {
    return new SegmentRestore(segment).pause(marker);
  }

  @Override
  public CompletionStage<Reply> markRestore(RestoreMarker marker) {
    return new SegmentRestore(segment).mark(marker);
  }

  @Override
  public CompletionStage<List<Reply>> loadRestored(List<RestoreOrder> orders) {
    return restoring(orders, new SegmentRestore(segment)::load);
  }

  @Override
  public CompletionStage<List<Reply>> activateRestored(List<RestoreOrder> orders) {
    return restoring(orders, new SegmentRestore(segment)::activate);
  }

  private CompletionStage<List<Reply>> restoring(
      List<RestoreOrder> orders, Function<RestoreOrder, CompletionStage<Reply>> step) {
    return all(
        orders,
        order -> ifOpen(
            order.child().name(),
            () -> new SegmentRestore(segment)
                .unlessSuperseded(order.restore(), () -> step.apply(order))));
  }

  private SegmentMoves moves() {
    return new SegmentMoves(segment);
  }

  private boolean isElsewhere(String child) {
    ChildEntry entry = segment.known(child);
    return entry != null && (entry.isElsewhere() || entry.isUnreadable());
  }

  /** Whether a decision about a name is possible, which requires that this version can read its entry. */
  private boolean mayDecide(String child) {
    ChildEntry entry = segment.known(child);
    return segment.mayDecide() && (entry == null || !entry.isUnreadable());
  }

  /** Refers the caller to another segment, but only once the child has arrived there. */
  private CompletionStage<Reply> elsewhere(String child) {
    ChildEntry entry = segment.known(child);
    return entry != null && entry.desired() instanceof DesiredState.Placed placed
        ? Reply.elsewhere(placed.segment(), entry.moves()).now()
        : Reply.unsettled();
  }

  private @Nullable DesiredState known(String child) {
    ChildEntry entry = segment.known(child);
    return entry == null ? null : entry.desired();
  }
}
