package io.supervised.engine.segment;

import static java.util.Objects.requireNonNull;

import io.supervised.ChildInfo;
import io.supervised.ChildState;
import io.supervised.Restart;
import io.supervised.StopReason;
import io.supervised.Token;
import io.supervised.engine.child.KeptSchedule;
import io.supervised.engine.child.activation.ActivationOutcome;
import io.supervised.engine.child.activation.ExitReason;
import io.supervised.engine.child.entity.EntityRecord;
import io.supervised.engine.child.entity.Succession;
import io.supervised.engine.codec.snapshot.PendingWork;
import io.supervised.engine.codec.snapshot.Snapshot;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.DesiredState;
import io.supervised.event.ChildEvent;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * The current or most recent activation of a child on this node. Not thread-safe.
 *
 * <pre>{@code
 *         begin            started
 *  IDLE ---------> STARTING ------> ACTIVE
 *   ^                  |              |
 *   |                  +-------+------+
 *   |                          |
 *   +---- over or given up ----+
 *   +---- BACKOFF <--- ended --+
 *   +---- STOPPING <--- stop --+
 * }</pre>
 */
public final class Activation {

  private enum Phase {
    IDLE,
    STARTING,
    ACTIVE,
    STOPPING,
    /** The child has ended by itself and waits for its restart. */
    BACKOFF
  }

  private final String name;
  private final int index;
  private final Grant grant;
  private final SegmentContext context;
  private final ReplicatedDecision decision;
  private final ChildRecord record;
  private Phase phase = Phase.IDLE;
  private @Nullable Token token;

  /** The operation that started the child; a state of another start operation is not this child's. */
  private UUID startId = DesiredState.NO_OPERATION;

  /** The last start operation whose entity was seen to exist. */
  private @Nullable UUID created;

  private Instant startTime = Instant.EPOCH;
  private boolean outdated;
  private StartCause cause = StartCause.OTHER;
  private boolean woken;
  private boolean searched;

  /** Whether the start has yet to be reported, because its entity has not been created. */
  private boolean unreported;

  /** Whether the instance was begun before its entry, and not all members are known to have that yet. */
  private boolean aheadOfEntry;

  /** Whether the entry reports an instance as active that takes no calls yet. */
  private volatile boolean reportedEarly;

  /** What this activation leaves to the next one. */
  private @Nullable Succession offered;

  private KeptSchedule schedule = KeptSchedule.NONE;
  private boolean uncommittedSuccessor;
  private long starts;

  /** The pending work of the last state that this activation wrote; a child is saved before it is passivated. */
  private PendingWork work = PendingWork.NONE;

  Activation(
      String name,
      int index,
      Grant grant,
      SegmentContext context,
      ReplicatedDecision decision,
      ChildRecord record) {
    this.name = name;
    this.index = index;
    this.grant = grant;
    this.context = context;
    this.decision = decision;
    this.record = record;
  }

  boolean isIdle() {
    return phase == Phase.IDLE;
  }

  /** Whether the child is starting or active, and has not been asked to stop. */
  public boolean isRunning() {
    return phase == Phase.STARTING || phase == Phase.ACTIVE;
  }

  /** Whether the instance has to stop, or is stopping. */
  public boolean isEnding() {
    return !isIdle() && (outdated || phase == Phase.STOPPING);
  }

  /** Whether a different decision was made after this activation began. */
  boolean isOutdated() {
    return outdated;
  }

  /** Marks a running instance as not matching the current decision, so that it stops first. */
  public void markOutdated() {
    outdated = true;
  }

  /** Handles a user's restart: skips the backoff, and has a running instance stop first. */
  void requestRestart() {
    endBackoff();
    outdated |= !isIdle();
  }

  /** Whether another start operation has replaced the one under which this activation began. */
  public boolean isOfAnotherStart() {
    return !startId.equals(decision.startId());
  }

  /** The event that describes this activation; empty unless it is active. */
  public Optional<ChildEvent> active() {
    return phase == Phase.ACTIVE ? Optional.ofNullable(token).map(record::event) : Optional.empty();
  }

  /** What is known about the record. Only a child that another activation has left running must wait until it is read. */
  EntityRecord record() {
    EntityRecord known = isRunning() && !isOfAnotherStart()
        ? context.children().recordOf(name, requireNonNull(token))
        : EntityRecord.UNKNOWN;
    if (known == EntityRecord.IDLE || known == EntityRecord.RETAINED) {
      created = decision.startId();
    }
    if (known != EntityRecord.UNKNOWN) {
      return known;
    }
    return switch (cause) {
      case WAKE -> EntityRecord.RETAINED;
      case FIRST_CALL -> EntityRecord.NONE;
      case OTHER -> decision.startId().equals(created) ? EntityRecord.RETAINED : known;
    };
  }

  /** Called when the entity may have committed its termination. */
  void forgetRecord() {
    created = null;
  }

  /** The token of the last activation, or of the next one if there was none. */
  public Token lastToken() {
    ChildInfo report = decision.entry().report();
    Token reported = report == null ? nextToken() : report.token();
    return token == null ? reported : token;
  }

  Token nextToken() {
    Token own = grant.token(starts);
    Token min = record.moveHistory().minToken();
    // Invariant S4: the token also exceeds those that the name had in another segment.
    return own.compareTo(min) > 0 ? own : min;
  }

  /** Number of the next start under the grant. */
  long starts() {
    return starts;
  }

  /** Continues counting from the given number, so that tokens increase. */
  void startAt(long number) {
    starts = Math.max(starts, number);
  }

  // ---- begin and stop

  void setStartCause(StartCause why) {
    cause = why;
  }

  /** The activation calls {@link #awaitEntry} once it has its instance. */
  void beginAheadOfEntry() {
    aheadOfEntry = true;
    begin();
  }

  boolean isAheadOfEntry() {
    return aheadOfEntry;
  }

  /** For any thread. */
  boolean isReportedEarly() {
    return reportedEarly;
  }

  void onEntryReplicated() {
    aheadOfEntry = false;
  }

  /** Writes the entry together with the report of the start. Completes with whether all members have it, so that the instance may become active. */
  public CompletionStage<Boolean> awaitEntry(Token activation) {
    if (phase != Phase.STARTING || !activation.equals(token)) {
      return CompletableFuture.completedStage(false);
    } else if (aheadOfEntry) {
      reportedEarly = true;
      report(ChildState.ACTIVE);
    }
    return decision.whenReplicated();
  }

  void begin() {
    assert phase != Phase.ACTIVE && phase != Phase.STARTING && phase != Phase.STOPPING
        : "two activations of " + name;
    outdated = false;
    woken = cause == StartCause.WAKE;
    record.group().onStart();
    Token next = nextToken();
    assert token == null || next.compareTo(token) > 0
        : "the token of " + name + " does not increase";
    starts++;
    record.moveHistory(record.moveHistory().used(next));
    token = next;
    offered = isOfAnotherStart() ? null : offered;
    schedule = isOfAnotherStart() ? KeptSchedule.NONE : schedule;
    if (isOfAnotherStart()) {
      work = PendingWork.NONE; // of an earlier child, or of an entity that a unit did not create
    }
    startId = decision.startId();
    startTime = context.node().now();
    phase = Phase.STARTING;
    Succession succession = offered;
    offered = null;
    uncommittedSuccessor = succession != null;
    context
        .children()
        .start(new StartRequest(
            name,
            index,
            record.spec(),
            next,
            startId,
            record::ticks,
            record.hasState(),
            record.usedUntil(),
            context.replacedAt(decision.entry()),
            succession,
            schedule,
            aheadOfEntry,
            this));
  }

  void started(Token activation) {
    boolean isForCall = cause != StartCause.OTHER;
    if (activation.equals(token) && !isOfAnotherStart()) {
      cause = StartCause.OTHER; // it may have a state from now on
    }
    if (phase == Phase.STARTING && activation.equals(token)) {
      phase = Phase.ACTIVE;
      ChildEntry before = decision.entry();
      unreported = record() == EntityRecord.NONE;
      if (!unreported && !reportedEarly) {
        reportActive(activation, isForCall);
      }
      reportedEarly = false;
      record.reportStarted(activation, startTime, before);
      startTime = Instant.EPOCH; // not read again
    }
  }

  private void reportActive(Token activation, boolean isForCall) {
    if (isForCall && context.storage().isArchived()) {
      decision.reportUnversioned(record.report(ChildState.ACTIVE, activation));
    } else {
      report(ChildState.ACTIVE);
    }
  }

  void stop() {
    phase = Phase.STOPPING;
    context.children().stop(name, requireNonNull(token), stopReason());
  }

  private StopReason stopReason() {
    if (decision.entry().isPassivated()) {
      return StopReason.PASSIVATION;
    } else if (decision.isMoving()) {
      return StopReason.MOVE;
    } else if (!decision.entry().shouldRun() || isOfAnotherStart()) {
      return StopReason.TERMINATION;
    }
    boolean restarts = outdated || record.group().mustStop() || context.node().isPaused(name);
    return restarts && context.node().canRunHere(record.spec())
        ? StopReason.RESTART
        : StopReason.MOVE;
  }

  private void report(ChildState state) {
    decision.report(record.report(state, requireNonNull(token)));
  }

  // ---- while it runs

  /**
   * Records that a cron method is about to run.
   *
   * @return whether it may run, once all members know of the tick
   */
  CompletionStage<Boolean> tick(Token activation, String method, Instant time) {
    if (phase != Phase.ACTIVE || !activation.equals(token) || !record.addTick(method, time)) {
      return CompletableFuture.completedFuture(false);
    }
    decision.make(decision.desired(), decision.entry().report());
    return decision.whenReplicated();
  }

  /** The writes of the states of its instances. */
  public ActivationWrites states() {
    return new ActivationWrites(this, name, grant, context, decision, record);
  }

  UUID startId() {
    return startId;
  }

  boolean isStarting() {
    return phase == Phase.STARTING;
  }

  boolean isStopping() {
    return phase == Phase.STOPPING;
  }

  /** Whether it has begun for a passivated child. */
  boolean wasWoken() {
    return woken;
  }

  /** Called before a state of its own is written. */
  void onWriting(Token activation, Snapshot state) {
    uncommittedSuccessor = false;
    if (unreported && (!work.inUnit() || EntityRecord.of(state) != EntityRecord.NONE)) {
      reportCreation(activation);
    }
  }

  /** The report precedes the first state, as it does for any other child. */
  private void reportCreation(Token activation) {
    if (unreported && phase == Phase.ACTIVE && decision.entry().shouldRun()) {
      reportActive(activation, true);
    }
    unreported = false;
  }

  /** Leaves a record to the next activation, unless this one has ended. */
  public void offer(Token activation, Succession succession) {
    if (!hasEnded(activation)) {
      offered = succession;
    }
  }

  /** Whether the activation has started with a {@link Succession} and has written nothing, so that the stored record is its predecessor's. */
  public boolean isUncommittedSuccessor() {
    return uncommittedSuccessor && !hasEnded(requireNonNull(token)) && !isOfAnotherStart();
  }

  public PendingWork work() {
    return work;
  }

  void setWork(PendingWork next) {
    work = next;
  }

  /** Whether a tombstone could delete the intent or the decision of a unit of work. Without an instance, only {@link #findUnits} rules that out. */
  public boolean mayBeInUnit() {
    return work.inUnit()
        || switch (phase) {
          case STARTING, ACTIVE, STOPPING ->
            context.children().mayBeInUnit(name, requireNonNull(token));
          case IDLE ->
            cause != StartCause.FIRST_CALL
                && !record.isGivenUp()
                && context.node().canRunHere(record.spec());
          case BACKOFF -> false;
        };
  }

  /** Whether an instance is starting, active or stopping. */
  public boolean hasInstance() {
    return !isIdle() && phase != Phase.BACKOFF;
  }

  /** Completes with whether the stored record is in a unit of work, which is then listed for operators. */
  public CompletionStage<Boolean> findUnits() {
    searched = true;
    return context.storage().findUnits(name, record.spec(), decision.startId());
  }

  /** No instance can report the units of a child whose bean this node lacks. */
  void reportUnitsOfMissingBean() {
    if (!searched && context.node().bean(record.spec()).isEmpty()) {
      var _ = findUnits(); // a termination searches again
    }
  }

  boolean hasEnded(Token activation) {
    return !hasInstance() || !activation.equals(token);
  }

  // ---- the end

  void ended(Token activation, ActivationOutcome ending) {
    if (hasEnded(activation)) {
      return;
    }
    aheadOfEntry = false;
    reportedEarly = false;
    schedule = ending.activeMillis() < 0 ? schedule : ending.schedule();
    if (ending.work().inUnit()
        || (work.inUnit() && phase == Phase.STARTING && ending.cause() != null)) {
      work = ending.work();
    }
    boolean crashed = ending.exit().isCrash() && !context.node().isShuttingDown();
    boolean byItself = crashed || ending.exit() == ExitReason.NORMAL;
    if (phase == Phase.STARTING && ending.cause() != null && waitsForNextCall()) {
      work = ending.work();
      startFailed(activation, ending.cause(), crashed);
    } else if (byItself && decision.entry().shouldRun() && !isOfAnotherStart()) {
      endedByItself(activation, ending);
    } else if (phase == Phase.STOPPING) {
      becomeIdle();
    } else {
      record.restarts().recordUncounted(ending, context.node().backoff());
      if (ending.cause() != null) {
        record.reason(ending.cause());
      }
      beginBackoff();
    }
  }

  /**
   * Whether a failed start is repeated only for a caller. A child with a restart limit, a group or work of its own
   * needs the usual restarts.
   */
  private boolean waitsForNextCall() {
    return decision.entry().shouldRun()
        && !isOfAnotherStart()
        && (record.spec().limit().isUnlimited() || record.spec().restart() == Restart.TEMPORARY)
        && !record.group().isInGroup()
        && context
            .node()
            .bean(record.spec())
            .filter(bean -> bean.policy().onDemand().isPresent())
            .filter(bean -> cause != StartCause.OTHER || !bean.hasOwnWork())
            // Only its row can tell whether it was created, and a passivated entity counts as
            // existing.
            .filter(
                bean -> cause != StartCause.OTHER || !unreported || !bean.hasTransactionalState())
            .isPresent();
  }

  private void startFailed(Token activation, Throwable failure, boolean crashed) {
    record.reason(failure);
    if (cause == StartCause.FIRST_CALL) {
      decision.end(DesiredState.NO_OPERATION);
    } else {
      decision.passivate(startId, work);
      if (work.isNone()) {
        context.children().expireLater(name, decision.entry());
      }
    }
    becomeIdle();
    if (crashed) {
      record.reportCrashed(activation, failure, Optional.empty());
    }
  }

  private void endedByItself(Token activation, ActivationOutcome ending) {
    record.reason(ending.cause());
    Optional<Duration> delay = Optional.empty();
    if (isFinal(ending.exit())) {
      decision.end(DesiredState.NO_OPERATION);
      becomeIdle();
    } else if (countRestart(activation, ending)) {
      delay = startLater();
    } else {
      giveUp();
    }
    if (ending.exit().isCrash()) {
      record.reportCrashed(activation, ending.cause(), delay);
    }
    if (record.isGivenUp()) {
      record.reportGivenUp(activation);
    }
  }

  private boolean isFinal(ExitReason exit) {
    return switch (record.spec().restart()) {
      // Invariant L1: a permanent child restarts, however it has ended.
      case PERMANENT -> false;
      case TRANSIENT -> exit == ExitReason.NORMAL;
      case TEMPORARY -> true;
    };
  }

  /** Counts the end of an activation, and returns whether the restart limit allows another one. */
  private boolean countRestart(Token activation, ActivationOutcome ending) {
    record.group().ended(activation);
    return record
        .restarts()
        .tryRestart(
            record.spec().limit(),
            context.node().backoff(),
            ending,
            context.node().now(),
            record.group().restartsOfOthers());
  }

  private void giveUp() {
    record.giveUp();
    report(ChildState.GIVEN_UP);
    becomeIdle();
  }

  private Optional<Duration> startLater() {
    if (phase == Phase.STOPPING) {
      report(ChildState.RESTARTING);
      becomeIdle(); // it continues at its destination, or restarts here at once
      return Optional.empty();
    }
    return Optional.of(beginBackoff());
  }

  private void becomeIdle() {
    phase = Phase.IDLE;
    context.children().onChildStopped(name);
    decision.onChildStopped();
  }

  // ---- the backoff before a restart

  private Duration beginBackoff() {
    Duration pause =
        record.restarts().nextDelay(context.node().backoff(), context.node().random());
    phase = Phase.BACKOFF;
    report(ChildState.RESTARTING);
    context.children().restartAfter(name, requireNonNull(token), pause);
    return pause;
  }

  void restartDue(Token activation) {
    if (activation.equals(token)) {
      endBackoff();
    }
  }

  /** Ends the backoff without a restart, so that no call waits for an instance of the previous bean. */
  void cancelRestart() {
    if (phase == Phase.BACKOFF) {
      becomeIdle();
    }
  }

  /** Ends the backoff, if the child is waiting in one. */
  public void endBackoff() {
    if (phase == Phase.BACKOFF) {
      phase = Phase.IDLE;
      decision.onChildStopped();
    }
  }
}
