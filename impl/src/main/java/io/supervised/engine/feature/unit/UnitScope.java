package io.supervised.engine.feature.unit;

import static java.util.Objects.requireNonNull;

import io.supervised.OutcomeUnknownException;
import io.supervised.UnitOfWork;
import io.supervised.engine.base.thread.TaskClock;
import io.supervised.engine.base.thread.TaskLocal;
import io.supervised.engine.child.activation.LiveChild;
import io.supervised.engine.child.bean.EntityType;
import io.supervised.engine.child.bean.InstanceFactory.Instance;
import io.supervised.engine.child.commit.CallCommit;
import io.supervised.engine.child.commit.ChangeProbe;
import io.supervised.engine.child.commit.CommitContext;
import io.supervised.engine.child.ledger.CallIdentity;
import io.supervised.engine.child.ledger.JoinedCall;
import io.supervised.engine.child.ledger.UnitId;
import io.supervised.engine.child.unit.UnitConflictException;
import io.supervised.engine.feature.unique.ValueChange;
import io.supervised.engine.feature.unique.ValueCheck;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One method's view of an attempt of a unit of work: the entities that it has called, directly or not, and whether it
 * can still commit. Bound to the method's task. Thread-safe.
 */
public final class UnitScope {

  /** The coordinator of an ordinary bean's unit until its first call. */
  static final String NO_COORDINATOR = "";

  private static final TaskLocal<UnitScope> CURRENT = new TaskLocal<>();

  /** By {@link TaskClock#nanoTime}. */
  private final long deadline;

  private final OptimisticReads reads;
  private final Set<String> entities = new LinkedHashSet<>();

  /** The last report on each unique field, by entity and field. */
  private final Map<List<String>, ValueChange> changes = new LinkedHashMap<>();

  private volatile Footprint footprint = new Footprint();
  private final List<BeanEvent> events = new ArrayList<>();
  private volatile @Nullable Method method;
  private volatile @Nullable ValueCheck check;

  /** Aborts the attempt, and returns the id of the next one; null if another method has begun the unit. */
  private final @Nullable Function<UnitScope, UnitId> successor;

  /** Null if another method has begun the unit. */
  private final @Nullable RepetitionRule rule;

  /** Whether the call of a participant has said that its unit runs once. */
  private boolean joinedWaiting;

  /** Whether a transaction has committed within this method or its calls. */
  private volatile boolean transacted;

  private UnitId id;
  private @Nullable Throwable failure;

  /** Whether a participant may have learnt of the failure, which can then no longer be withdrawn. */
  private boolean failedForGood;

  private boolean sealed;
  private @Nullable String contested;

  /** Whether the running call is this method's first to reach its entity. */
  private boolean firstContact;

  /** The number of this method's calls that may have changed an entity. */
  private int changingCalls;

  // Only the method's thread uses these. The first three are null for an ordinary bean.
  private @Nullable LiveChild activation;
  private @Nullable CommitContext runningEntity;
  private @Nullable Method called;
  private boolean probing;

  UnitScope(
      UnitId id,
      long deadline,
      OptimisticReads reads,
      @Nullable RepetitionRule rule,
      @Nullable Function<UnitScope, UnitId> successor) {
    this.rule = rule;
    this.reads = reads;
    this.successor = successor;
    this.id = id;
    this.deadline = deadline;
  }

  /** The scope of a joined call at its participant. */
  UnitScope(JoinedCall call, NodeUnits node) {
    this(
        call.id(),
        TaskClock.current().nanoTime() + TimeUnit.MILLISECONDS.toNanos(call.millisLeft()),
        new OptimisticReads(node, call),
        null,
        null);
    this.joinedWaiting = call.waits();
  }

  /** Null unless the running task is a method in a unit. */
  public static @Nullable UnitScope current() {
    return CURRENT.get();
  }

  /**
   * As {@link #current}, for the interceptor of an entity's method. It spares the search of the stack if the node has
   * just invoked that method.
   */
  public static @Nullable UnitScope currentAt(Method intercepted) {
    UnitScope scope = CURRENT.ofThread();
    return scope != null && intercepted.equals(scope.called) ? scope : current();
  }

  /** Throws, and makes the unit fail, if the running task is a method in a unit. */
  public static void exclude(Supplier<String> what) {
    UnitScope scope = current();
    if (scope != null) {
      throw scope.failed(UnitLog.LOG.cannotInclude(what.get()));
    }
  }

  /** Records a query of the entities whose names have a prefix, if the running task is a method in a unit. */
  public static void queried(String prefix) {
    UnitScope scope = current();
    if (scope != null) {
      scope.footprint.queried(prefix, scope.runningEntity);
    }
  }

  /** Reports that this thread may have begun a JTA transaction, if the running task is a method in a unit. */
  public static void transactionBegan() {
    UnitScope scope = current();
    if (scope != null) {
      scope
          .reads
          .node()
          .transaction()
          .ifPresent(open -> open.attachment(scope, () -> committed -> {
            if (committed) {
              scope.transactionCommitted();
            }
          }));
    }
  }

  /** No rollback of the unit removes the rows of a transaction within it, so the unit runs once. */
  private void transactionCommitted() {
    transacted = true;
    if (rule != null) {
      rule.runOnce(UnitLog.LOG.committedTransaction());
    } else if (reads.node().formats().allows(JoinedCall.WAITING_LEVEL)) {
      footprint.add(Footprint.Kind.TRANSACTED, "");
    }
  }

  /** Throws in place of a participant's failure that would repeat a transaction, because a failure carries no vote. */
  void checkRepeatableAfter(Throwable failure) {
    if (transacted && RepetitionRule.causesRepetition(failure)) {
      throw UnitLog.aborted(method(), UnitLog.LOG.committedTransaction(), failure);
    }
  }

  /** Records that the keyed method of an ordinary bean has run, or was answered from its receipt. */
  public void keyed(String receipt, CallIdentity.Keyed key, boolean replayed) {
    footprint.keyed(receipt, key, replayed);
  }

  Footprint footprint() {
    return footprint;
  }

  Method method() {
    return requireNonNull(method);
  }

  /** Null for an ordinary bean. */
  public @Nullable CommitContext runningEntity() {
    return runningEntity;
  }

  /** Holds an event until the method of the ordinary bean has returned. */
  public synchronized void fire(BeanEvent event) {
    events.add(event);
    changingCalls++;
  }

  synchronized List<BeanEvent> events() {
    return List.copyOf(events);
  }

  /** Whether the attempt can still make calls. */
  synchronized boolean isOpen() {
    return failure == null && !sealed;
  }

  /** Lets the attempt continue without an entity that has refused a lookup. Throws the refusal if it cannot. */
  @SuppressWarnings("ReferenceEquality")
  synchronized void withdraw(String entity, RuntimeException refusal) {
    if (failure != refusal) {
      throw refusal;
    }
    failure = null;
    if (failedForGood) {
      throw failed(UnitConflictException.interrupted("its participants have been released"));
    }
    entities.remove(entity);
    if (runningEntity == null && entities.isEmpty()) {
      id = id.coordinatedBy(NO_COORDINATOR);
    }
  }

  /** Whether the unit is known to run once, so that its lookups must lock their entities. */
  boolean runsOnce() {
    return rule == null ? joinedWaiting : rule.runsOnce();
  }

  /** As {@link RepetitionRule#beginsToWait}. Only the method that has begun the unit can compare its arguments. */
  boolean beginsToWait() {
    return rule != null && rule.beginsToWait();
  }

  /** Makes calls as a part of this method, after its end. */
  <V extends @Nullable Object> V include(Supplier<V> calls) {
    return CURRENT.<V, RuntimeException, RuntimeException>with(this, calls::get);
  }

  OptimisticReads reads() {
    return reads;
  }

  /** At least a millisecond. */
  Duration timeLeft() {
    return Duration.ofMillis(
        Math.max(0, TimeUnit.NANOSECONDS.toMillis(deadline - TaskClock.current().nanoTime())) + 1);
  }

  /** Whether the method is one of this entity. */
  boolean runsIn(String entity) {
    return runningEntity != null && runningEntity.childName().equals(entity);
  }

  /** The instance for a call of the entity to itself; null if its running method would not commit the changes. */
  @Nullable
  Instance instanceFor(Method target) {
    LiveChild own = requireNonNull(activation);
    return own.modes().of(method()).readOnly() && !own.modes().of(target).readOnly()
        ? null
        : own.bareInstance();
  }

  public synchronized UnitId id() {
    return id;
  }

  /** Runs the method. A conflict takes precedence over any exception that the method has made of it. */
  @Nullable
  Object run(Method declared, CallCommit.Body method)
      throws IllegalAccessException, InvocationTargetException {
    this.method = declared;
    reads.methodBegins(declared);
    boolean returned = false;
    try {
      Object result =
          CURRENT.<@Nullable Object, IllegalAccessException, InvocationTargetException>with(
              this, method::invoke);

      throwIfFailed();
      returned = true;
      return result;
    } catch (InvocationTargetException | RuntimeException | Error thrown) {
      // An error ends the unit, unless it may follow from an outdated answer.
      boolean repeatable =
          !((thrown instanceof InvocationTargetException ? thrown.getCause() : thrown)
                  instanceof Error)
              || !(failure() instanceof UnitConflictException);
      UnitConflictException conflict = repeatable ? conflictBehind(thrown) : null;
      if (conflict != null) {
        throw conflict;
      }
      throw thrown;
    } finally {
      reads.methodEnded(returned);
    }
  }

  /**
   * The conflict that may have caused an exception, such as an outdated answer of a lookup; null if the exception is
   * the true outcome. May block.
   */
  public @Nullable UnitConflictException conflictBehind(Throwable thrown) {
    if (failure() instanceof UnitConflictException conflict) {
      return conflict;
    }
    try {
      if (!isSealed() && !Thread.currentThread().isInterrupted()) {
        reads.check(this);
      }
    } catch (UnitConflictException outdated) {
      synchronized (this) {
        failure = outdated;
      }
      return outdated;
    } catch (RuntimeException unanswered) {
      thrown.addSuppressed(unanswered);
    }
    return null;
  }

  /** Runs the method of an entity, whose own state a nested unit can change too. */
  @Nullable
  Object run(LiveChild entity, Method called, CallCommit.Body method)
      throws IllegalAccessException, InvocationTargetException {
    this.activation = entity;
    this.runningEntity = entity.commitContext();
    this.called = called;
    return run(called, method);
  }

  /**
   * Runs a {@link UnitOfWork} method that the container intercepts within this unit. Its changes cannot be rolled back
   * alone, so an exception after a change makes the whole unit fail, even if the caller catches it.
   *
   * @param repeat as the method's annotation says
   */
  public @Nullable Object nest(
      boolean ofEntity, Method method, boolean repeat, Callable<@Nullable Object> body)
      throws Exception {
    if (!repeat && !probing && !runsOnce()) {
      if (rule == null) { // a failed call could not report it to the method that repeats the unit
        throw failed(UnitLog.LOG.onceInRepeatedUnit(UnitLog.nameOf(method)));
      }
      rule.runOnce(UnitLog.LOG.declaredOnce(UnitLog.nameOf(method)));
    }
    if (probing || entersCalledMethod(ofEntity, method)) {
      return body.call();
    }
    Mark before = mark(true);
    try {
      return body.call();
    } catch (Throwable thrown) {
      if (before.hasChanged()) {
        var _ = failed(thrown);
      }
      throw thrown;
    }
  }

  /** Marks the present point of the method; {@code withOwnState} takes a snapshot of the running entity. */
  public Mark mark(boolean withOwnState) {
    CommitContext own = withOwnState ? runningEntity : null;
    return new Mark(own == null ? null : probing(() -> ChangeProbe.midCall(own)));
  }

  /** A point in the method, from which a part of it can fail. */
  public final class Mark {
    private final @Nullable ChangeProbe own;
    private final int changesBefore = changingCalls();

    /** The holder of an idempotency key is checked again after a restart. */
    private final boolean atStart = changesBefore == 0
        && isOpen()
        && entities().stream().allMatch(each -> each.startsWith(EntityType.UNIT_KEYS));

    private final List<Footprint.Note> notes = atStart ? footprint.notes() : List.of();

    private Mark(@Nullable ChangeProbe own) {
      this.own = own;
    }

    public boolean hasChanged() {
      return changingCalls() != changesBefore || hasChangedOwnState();
    }

    private boolean hasChangedOwnState() {
      return own != null && probing(own::hasChanged);
    }

    /**
     * Returns whether nothing remains of the calls since. Only a whole attempt can be undone, which the next one then
     * replaces.
     */
    public boolean rollBack() {
      if (!atStart || successor == null || isSealed() || hasChangedOwnState()) {
        return !hasChanged();
      }

      restart(successor.apply(UnitScope.this));
      footprint.addAll(notes, null);
      return true;
    }
  }

  private synchronized void restart(UnitId next) {
    id = next;

    footprint = new Footprint();
    failure = null;
    failedForGood = false;
    changingCalls = 0;
    entities.clear();
    changes.clear();
    events.clear();
  }

  private boolean entersCalledMethod(boolean ofEntity, Method method) {
    Method first = called;
    called = null;
    return ofEntity
        && first != null
        && first.getName().equals(method.getName())
        && Arrays.equals(first.getParameterTypes(), method.getParameterTypes());
  }

  /** The container intercepts {@code Stateful.snapshot} too, if the type has the annotation. */
  private <V> V probing(Supplier<V> probe) {
    probing = true;
    try {
      return probe.get();
    } finally {
      probing = false;
    }
  }

  private synchronized int changingCalls() {
    return changingCalls;
  }

  /** Null while the attempt can commit. */
  public synchronized @Nullable Throwable failure() {
    return failure;
  }

  private void throwIfFailed() {
    Throwable first = failure();
    if (first instanceof RuntimeException unchecked) {
      throw unchecked;
    } else if (first != null) {
      throw UnitLog.LOG.rolledBack(first.getClass().getName(), first);
    }
  }

  /** Records a call before it is sent, so that the entity learns of an abort even if the reply is lost. */
  synchronized JoinedCall join(String entity) {
    if (sealed) {
      throw UnitLog.LOG.cannotInclude("a call to child '" + entity + "' after its commit");
    }
    failIfOverdue();
    throwIfFailed();
    boolean opens = id.coordinator().equals(NO_COORDINATOR);
    if (opens) {
      id = id.coordinatedBy(entity);
    }
    firstContact = !entities.contains(entity);
    add(entity);
    return new JoinedCall(
        id,
        opens,
        timeLeft().toMillis(),
        runsOnce() || reads.locksInParticipants(),
        rule == null ? joinedWaiting : rule.waits());
  }

  private void add(String entity) {
    if (entities.add(entity)
        && entities.size() > UnitOfWork.MAX_ENTITIES
        && entities.size() - footprint.subjects(Footprint.Kind.LOOKED_UP).size()
            > UnitOfWork.MAX_ENTITIES) {
      throw UnitLog.LOG.tooManyEntities(UnitOfWork.MAX_ENTITIES);
    }
  }

  synchronized Vote vote(
      String voter, boolean changed, List<Footprint.Note> notes, @Nullable Object result) {
    return new Vote(
        voter,
        result,
        changed || changingCalls > 0,
        entities(),
        List.copyOf(changes.values()),
        notes);
  }

  /** Adds the vote of a call that this method has made, and returns its result. */
  synchronized @Nullable Object count(Vote vote) {
    if (vote.changed()) {
      changingCalls++;
    }
    if (vote.notes().stream().anyMatch(note -> note.kind() == Footprint.Kind.TRANSACTED)) {
      transactionCommitted();
    }
    changed(vote.values());
    footprint.addAll(vote.notes(), runningEntity);
    vote.called().forEach(this::add);
    return vote.result();
  }

  synchronized void changed(List<ValueChange> reported) {
    reported.forEach(change -> changes.put(List.of(change.entity(), change.field()), change));
  }

  private synchronized List<ValueChange> changes() {
    throwIfFailed();
    return List.copyOf(changes.values());
  }

  /** Claims the new unique values, and throws if another entity has one of them. Blocks. */
  private void claim(NodeUnits node) {
    List<ValueChange> all = changes();
    if (!all.isEmpty() && all.stream().anyMatch(ValueChange::takesValue)) {
      ValueCheck present =
          Objects.requireNonNullElseGet(check, () -> new ValueCheck(node.claims(), id()));
      check = present;
      present.check(all, deadline);
    }
  }

  /** Null unless the attempt has asked for a claim. */
  @Nullable
  ValueCheck claims() {
    return check;
  }

  /** To be called once queries see the new values, or the attempt can no longer commit them. */
  void releaseClaims() {
    Optional.ofNullable(check).ifPresent(ValueCheck::release);
  }

  /** Returns the conflict of a call. Its entity needs no abort, unless an earlier call has locked it. */
  synchronized UnitConflictException refusedBy(String entity, UnitConflictException conflict) {
    if (firstContact) {
      entities.remove(entity);
    }
    contested = entity;
    return conflict;
  }

  /** The entity whose call has ended with a conflict, if there is one. */
  synchronized @Nullable String contested() {
    return contested;
  }

  /**
   * Records the failure of a joined call, and returns what the method gets. An unknown outcome is none of the unit's,
   * which is rolled back anyway.
   */
  Throwable callFailed(Throwable thrown) {
    return failed(
        thrown instanceof OutcomeUnknownException
            ? UnitConflictException.interrupted(String.valueOf(thrown.getMessage()))
            : thrown);
  }

  /** Keeps the attempt from committing, and returns the exception. */
  public synchronized <T extends Throwable> T failed(T thrown) {
    if (failure == null && !sealed) {
      failure = thrown;
    }
    return thrown;
  }

  /** Returns whether the attempt can no longer commit. A method that hangs must not keep its entities locked. */
  synchronized boolean failIfOverdue() {
    if (isOverdue()) {
      var _ = failed(UnitConflictException.interrupted("its deadline has passed"));
    }
    failedForGood = failure != null;
    return failedForGood;
  }

  boolean isOverdue() {
    return TaskClock.current().nanoTime() - deadline >= 0;
  }

  /** Fails an overdue attempt that is not sealed, and releases its entities. Returns whether it has done so. */
  boolean abortIfOverdue(NodeUnits node) {
    UnitId attempt;
    List<String> locked;
    synchronized (this) {
      if (!isOverdue() || !failIfOverdue()) {
        return false;
      }
      attempt = id;
      locked = entities();
    }
    node.abort(attempt, locked);
    return true;
  }

  /**
   * Checks the attempt, which can then no longer fail here or make calls. Blocks, and throws if it must not commit. The
   * lookups come last, because their answers must hold while the unit has all its locks and claims.
   */
  void seal(NodeUnits node) {
    try {
      footprint.checkQueries(method());
      new PassedKeys(this, node).check();
      claim(node);
    } catch (RuntimeException refused) {
      throw Objects.requireNonNullElse(conflictBehind(refused), refused);
    }
    // Invariant S11: a unit whose lookups are outdated would not be serializable.
    try {
      reads.check(this);
    } catch (UnitConflictException outdated) {
      throw failed(outdated);
    }
    synchronized (this) {
      throwIfFailed();
      sealed = true;
    }
  }

  synchronized boolean isSealed() {
    return sealed;
  }

  synchronized List<String> entities() {
    return List.copyOf(entities);
  }
}
