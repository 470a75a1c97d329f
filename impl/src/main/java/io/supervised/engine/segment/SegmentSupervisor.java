package io.supervised.engine.segment;

import io.supervised.ChildInfo;
import io.supervised.Token;
import io.supervised.engine.child.activation.ActivationOutcome;
import io.supervised.engine.child.entity.EntityRecord;
import io.supervised.engine.child.state.WriteOutcome;
import io.supervised.engine.core.member.GridView;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.DeletionMark;
import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.registry.StoredSpec;
import io.supervised.engine.registry.Version;
import io.supervised.engine.registry.history.OperationIds;
import io.supervised.engine.segment.Registrar.Reply;
import io.supervised.event.ChildEvent;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Supervises the children of one segment for as long as this node holds it under one grant. It may be opened and closed
 * several times, following the node's lease, and retains its counters.
 *
 * <p>Its behaviour is a function of its inputs: it has no clock, thread or I/O. Not thread-safe, except for
 * {@link #lacks} and {@link #isOpen}.
 */
public final class SegmentSupervisor {

  private enum Phase {
    CLOSED,
    LOADING,
    OPEN,
    CLOSING
  }

  private final Grant grant;
  private final SegmentContext context;
  private final KnownNames names;
  private final Compaction compaction;
  private final Set<String> stopping = new HashSet<>(); // while it is being closed
  private final Set<String> suspended = new HashSet<>();
  private volatile Phase phase = Phase.CLOSED;

  public SegmentSupervisor(List<DeclaredChild> declared, Token grant, SegmentContext context) {
    this.grant = new Grant(grant);
    this.context = context;
    this.names = new KnownNames(declared, this.grant, context);
    this.compaction = new Compaction(names, this.grant, context);
  }

  public boolean isUnderGrant(Token token) {
    return grant.owns(token);
  }

  public boolean isClosed() {
    return phase == Phase.CLOSED;
  }

  public boolean isLoading() {
    return phase == Phase.LOADING;
  }

  public boolean isOpen() {
    return phase == Phase.OPEN;
  }

  /** Whether there is definitely no child of that name, or only a passivated one; for any thread. */
  public boolean lacks(String child) {
    if (phase != Phase.OPEN) {
      return false;
    }
    ChildEntry known = known(child); // read once: the desired state may change
    return known == null || known.isPassivated() || known.desired() instanceof DesiredState.Ended;
  }

  /** Whether a child is terminated, but could come back after a failover, because not all members are known to have its tombstone. For any thread. */
  public boolean isEndUnconfirmed(String child) {
    return names.hasUnconfirmedTombstone(child);
  }

  /** Replicates the tombstone of a child, unless that is done or in flight. */
  public void confirmEnd(String child) {
    if (mayDecide() && isEndUnconfirmed(child)) {
      var _ = replyWhenReplicated(child, Reply.ABSENT);
    }
  }

  /** Whether a child runs, is passivated with its specification, or may be evicted; for any thread. */
  public boolean mayActivate(String child) {
    ChildEntry known = known(child);
    return known == null
        ? evicted().mayInclude(child)
        : known.shouldRun() || known.desired() instanceof DesiredState.Passivated;
  }

  /** Whether a child has been started here, and takes no calls yet; for any thread. */
  public boolean isStarting(String child) {
    ChildController controller = phase == Phase.OPEN ? names.controller(child) : null;
    return controller != null && controller.isStarting();
  }

  /** Whether a child of an open segment waits for {@link #claimed}; for any thread. */
  public boolean awaitsClaim(String child) {
    ChildController controller = phase == Phase.OPEN ? names.controller(child) : null;
    return controller != null && controller.awaitsClaim();
  }

  public int awaitedClaims() {
    return (int) names.children().stream().filter(ChildController::awaitsClaim).count();
  }

  public EvictedNames evicted() {
    return names.evicted();
  }

  /** Runs an operation once a name is loaded, and keeps it loaded until the operation ends. Answers {@code unavailable} if the lookup fails. */
  public <T> CompletionStage<T> resolving(
      String name, T unavailable, Supplier<CompletionStage<T>> operation) {
    return resolvingOr(name, failure -> unavailable, operation);
  }

  /** As {@link #resolving}, with an answer that depends on why the lookup has failed. */
  public <T> CompletionStage<T> resolvingOr(
      String name, Function<Throwable, T> unavailable, Supplier<CompletionStage<T>> operation) {
    Consumer<ChildEntry> adopt = entry -> {
      names.learn(name, entry);
      reconcile(name);
    };
    return evicted().resolving(name, adopt, unavailable, operation);
  }

  /** The reason why a child was given up; empty if it was not. For any thread. */
  public Optional<String> givenUpReason(String child) {
    ChildController controller = phase == Phase.OPEN ? names.controller(child) : null;
    return controller == null || !controller.entry().isGivenUp()
        ? Optional.empty()
        : controller.entry().child().flatMap(ChildInfo::reason);
  }

  /** Visits the children that should run, including those that were given up. */
  public void forEachWanted(BiConsumer<String, ChildEntry> consumer) {
    if (phase == Phase.OPEN) {
      names.children().stream()
          .filter(ChildController::isWanted)
          .forEach(child -> consumer.accept(child.name(), child.entry()));
    }
  }

  public void forEachPassivated(BiConsumer<String, ChildEntry> consumer) {
    if (phase == Phase.OPEN) {
      names.forEachPassivated(consumer);
    }
  }

  /** Visits the active children. */
  public void forEachActive(Consumer<ChildEvent> consumer) {
    names.children().forEach(child -> child.activation().active().ifPresent(consumer));
  }

  /**
   * Visits the children of an open segment that should run, whether or not they can, and whose specification matches.
   */
  public void forEachWantedMatching(
      Predicate<StoredSpec> specified, Consumer<WantedChild> consumer) {
    if (phase == Phase.OPEN) {
      names.children().stream()
          .filter(child -> specified.test(child.spec()) && child.isWanted() && !child.isGivenUp())
          .forEach(child -> consumer.accept(new WantedChild(
              child.name(), child.spec(), child.entry().desired().startId())));
    }
  }

  /** Visits the children that are starting, active or stopping, all of which may run code. */
  public void forEachRunning(BiConsumer<String, Token> consumer) {
    names.children().forEach(child -> {
      if (child.activation().hasInstance()) {
        consumer.accept(child.name(), child.activation().lastToken());
      }
    });
  }

  // ---- from the core

  public void open() {
    phase = Phase.LOADING;
    context.storage().load();
  }

  public void close() {
    if (phase == Phase.CLOSED) {
      return;
    }
    phase = Phase.CLOSING;
    compaction.abort();
    names.children().forEach(controller -> {
      controller.decision().abortPendingReplies();
      if (!controller.activation().isIdle()) {
        stopping.add(controller.name());
      }
    });
    names.children().forEach(controller -> {
      controller.reconcile(false);
      if (controller.activation().isIdle()) {
        stopping.remove(controller.name());
      }
    });
    closeIfStopped();
  }

  private void closeIfStopped() {
    if (phase == Phase.CLOSING && stopping.isEmpty()) {
      phase = Phase.CLOSED;
      context.children().closed();
    }
  }

  // ---- from the registry

  /** Opens the segment with its registry entries, as this node has read them. */
  public void loaded(Map<String, ChildEntry> entries) {
    if (phase != Phase.LOADING) {
      return;
    }
    entries.forEach(names::learn);
    names.addDeclared();
    phase = Phase.OPEN; // from here on, an unknown name is reported as absent
    names.children().forEach(controller -> {
      controller.retryWrite();
      reconcile(controller);
    });
    context.children().opened();
  }

  /** Closes the segment, because nothing can run without its entries. */
  public void notLoaded() {
    if (phase == Phase.LOADING) {
      phase = Phase.CLOSED;
      context.children().closed();
    }
  }

  /**
   * Applies the current registry entries after the data grid has gained members. Two partitions may have merged, or a
   * new node may provide what given-up children lacked.
   */
  public void refreshed(Map<String, ChildEntry> entries) {
    if (phase == Phase.OPEN) {
      entries.forEach(names::learn);
      names.children().stream()
          .filter(ChildController::isGivenUp)
          .forEach(ChildController::resetRestartBudget);
      names.children().forEach(child -> child.decision().repeatPartialWrite());
      names.children().forEach(this::reconcile);
    }
  }

  /** Whether tombstones should be purged; to be called periodically. */
  public boolean isCompactionDue() {
    return mayDecide() && compaction.isDue();
  }

  /**
   * Purges tombstones. Adopts the current registry entries first, so that none that this holder has missed is purged
   * with them.
   */
  public void compact(Map<String, ChildEntry> entries) {
    if (mayDecide()) {
      adopt(entries);
      if (awaitedClaims() == 0) { // or the horizon could hide the entry that a claim writes
        compaction.begin();
      }
    }
  }

  /** Applies registry entries that an open segment may have missed. */
  public void adopt(Map<String, ChildEntry> entries) {
    if (phase == Phase.OPEN) {
      entries.forEach(names::learn);
      names.children().forEach(this::reconcile);
    }
  }

  public void written(String child, Version version, GridView before, GridView after) {
    compaction.written(child, version, before, after);
    withController(child, controller -> controller.written(version, before, after));
  }

  /** Adopts and replicates the entry that the claim of a child's rows has left in the database. */
  public void claimed(String child, ChildEntry entry) {
    if (awaitsClaim(child)) {
      withController(child, controller -> {
        if (entry.isNewerThan(controller.entry())) {
          context.storage().put(child, entry);
          names.learn(child, entry);
        }
        controller.onClaimed();
      });
    }
  }

  public void superseded(String child, ChildEntry by) {
    if (phase == Phase.OPEN) {
      compaction.abort();
      names.learn(child, by);
      reconcile(child);
    }
  }

  /** Writes all entries of this segment again, because the registry may have lost them. */
  public void rewriteEntries() {
    if (context.storage().mayWrite()) {
      names.rewriteAll();
    }
  }

  public void retryWrite(String child) {
    if (phase == Phase.OPEN) {
      withController(child, ChildController::retryWrite);
    }
  }

  // ---- from the children

  public void started(String child, Token token) {
    withController(child, controller -> controller.activation().started(token));
  }

  public void announceStart(String child) {
    if (mayDecide()) {
      withController(child, ChildController::announceStart);
    }
  }

  public void ended(String child, Token token, ActivationOutcome ending) {
    withController(child, controller -> {
      controller.activation().ended(token, ending);
      if (controller.activation().isIdle()) {
        stopping.remove(child);
      }
    });
    closeIfStopped();
  }

  /** Completes with whether the cron tick may run, once all members know of it. */
  public CompletionStage<Boolean> tick(String child, Token token, String method, Instant time) {
    ChildController controller = phase == Phase.OPEN ? names.controller(child) : null;
    return controller == null
        ? CompletableFuture.completedFuture(false)
        : controller.activation().tick(token, method, time);
  }

  public Version nextVersion() {
    return grant.nextWrite();
  }

  public void restartDue(String child, Token token) {
    withController(child, controller -> controller.activation().restartDue(token));
  }

  private void withController(String child, Consumer<ChildController> change) {
    ChildController controller = names.controller(child);
    if (controller != null) {
      change.accept(controller);
      reconcile(controller);
    }
  }

  /** Stops or starts the children when a restore or a shutdown pauses them, or a restore resumes them. */
  public void reconcileAll() {
    if (isOpen()) {
      names.children().forEach(this::reconcile);
    }
  }

  /** The children that have an activation, or are moving to another segment. */
  public Stream<String> busy() {
    return names.children().stream()
        .filter(child -> !child.isStopped()
            || (isOpen() && child.entry().desired() instanceof DesiredState.Moved))
        .map(ChildController::name);
  }

  /** Reconciles a child after a change to other children. */
  public void reconcile(String child) {
    withController(child, controller -> {});
  }

  /** Reconciles a child after a change to it. */
  private void reconcile(ChildController controller) {
    boolean waits =
        isOpen() && controller.activation().isIdle() && suspended.contains(controller.name());
    if (!waits) {
      // A paused child stops as if its segment were closed, but completes a move.
      boolean paused = controller.isWanted()
          && (context.node().isPaused(controller.name())
              || context.node().stopsEarly(controller.name(), controller.spec()));
      controller.reconcile(phase == Phase.OPEN && !paused);
    }
    names.dropIfFinished(controller);
  }

  /** Reports whether the handoff of a child with this move count is known to have arrived in the other segment. */
  public void onHandoffResult(String child, long moves, boolean arrived) {
    withController(child, controller -> controller.onHandoffResult(moves, arrived && mayDecide()));
  }

  // ---- for the registrar

  /** Whether this node may currently make decisions about the segment's names. */
  public boolean mayDecide() {
    return phase == Phase.OPEN && context.storage().mayWrite();
  }

  public SegmentContext context() {
    return context;
  }

  /** Keeps a child from starting or moving until {@link #resume}; false if it is suspended already. */
  public boolean suspend(String child) {
    return suspended.add(child);
  }

  public void resume(String child) {
    suspended.remove(child);
    reconcile(child);
  }

  /** Replicates the state that a child brings from another segment. */
  public CompletionStage<WriteOutcome> importState(String child, DesiredState.SavedState state) {
    Version now = grant.nextWrite();
    return context.states().write(child, new ChildEntry(state, now, now, null));
  }

  /** The controller of a child that runs, should run, or is still stopping. */
  @Nullable
  public ChildController controller(String name) {
    return names.controller(name);
  }

  /** The entry of a name; null if there is none, or it is {@linkplain #resolving not loaded}. For any thread. */
  public @Nullable ChildEntry known(String name) {
    return names.entry(name);
  }

  /** The phase of a {@linkplain #resolving loaded} name, by the latest decision of this holder. */
  public Existence existence(String name) {
    ChildEntry entry = known(name);
    if (entry == null) {
      return Existence.ABSENT;
    }
    ChildController controller = names.controller(name);
    EntityRecord record = controller != null && controller.isWanted()
        ? controller.activation().record()
        : EntityRecord.UNKNOWN;
    // a successor inherits its entry, which may be older than the entity's @Creates methods
    return record == EntityRecord.NONE
            && controller != null
            && controller.activation().isUncommittedSuccessor()
        ? Existence.CREATING
        : Existence.of(entry, record, context.node().isIdleTooLong(entry));
  }

  /** Terminates an entity whose {@link DeletionMark} has been found, because its last holder failed before all members had the tombstone. */
  public void completeDeletion(String name, UUID startId) {
    ChildEntry entry = known(name);
    if (mayDecide()
        && entry != null
        && (entry.shouldRun() || entry.isPassivated())
        && entry.desired().startId().equals(startId)) {
      var _ = decide(name, child -> child.terminate(OperationIds.UNKNOWN_TERMINATION, false));
    }
  }

  /** Whether all members are known to have the tombstone of a name. */
  public boolean isKnownToHaveEnded(String name) {
    return names.hasReplicatedTombstone(name);
  }

  /** Makes a decision about a name, then reconciles its child. */
  public CompletionStage<Reply> decide(
      String name, Function<ChildController, CompletionStage<Reply>> decision) {
    ChildController controller = names.controllerForDecision(name);
    CompletionStage<Reply> reply = decision.apply(controller);
    reconcile(controller);
    return reply;
  }

  /** Replies once all members know of the existing decision about a name. */
  public CompletionStage<Reply> replyWhenReplicated(String name, Reply reply) {
    return decide(name, controller -> controller.replyWhenReplicated(reply));
  }

  /** Adopts the entry of a passivated child that was written to the archive alone. */
  public void archived(String name, ChildEntry entry) {
    names.learn(name, entry);
  }

  /** Adopts a restored entry with the {@link #nextVersion}, and replies once all members have it. */
  public CompletionStage<Reply> importEntry(String name, ChildEntry entry) {
    names.learn(name, entry);
    return replyWhenReplicated(name, Reply.DONE);
  }
}
