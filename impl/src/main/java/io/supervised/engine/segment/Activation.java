package io.supervised.engine.segment;

import static java.util.Objects.requireNonNull;

import io.supervised.ChildInfo;
import io.supervised.ChildState;
import io.supervised.Restart;
import io.supervised.Token;
import io.supervised.engine.child.Ending;
import io.supervised.engine.child.Exit;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.registry.Version;
import io.supervised.engine.state.LedgerSection;
import io.supervised.engine.state.PendingWork;
import io.supervised.engine.state.Snapshot;
import io.supervised.engine.state.WriteOutcome;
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
 *   +---- PAUSED <---- ended --+
 *   +---- STOPPING <--- stop --+
 * }</pre>
 */
final class Activation {

  private enum Phase {
    IDLE,
    STARTING,
    ACTIVE,
    STOPPING,
    /** The child has ended by itself and waits for its restart. */
    PAUSED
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
  private UUID life = DesiredState.NO_OPERATION;

  private Instant begun = Instant.EPOCH;
  private boolean outdated;
  private StartCause cause = StartCause.OTHER;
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
  boolean isRunning() {
    return phase == Phase.STARTING || phase == Phase.ACTIVE;
  }

  /** Whether the instance has to stop, or is stopping. */
  boolean isEnding() {
    return !isIdle() && (outdated || phase == Phase.STOPPING);
  }

  /** Whether a different decision was made after this activation began. */
  boolean isOutdated() {
    return outdated;
  }

  /** Marks a running instance as not matching the current decision, so that it stops first. */
  void outdate() {
    outdated = true;
  }

  /** Handles a user's restart: skips the backoff, and has a running instance stop first. */
  void beginAnew() {
    endPause();
    outdated |= !isIdle();
  }

  /** Whether another start operation has replaced the one under which this activation began. */
  boolean isOfAnotherLife() {
    return !life.equals(decision.life());
  }

  /** The event that describes this activation; empty unless it is active. */
  Optional<ChildEvent> active() {
    return phase == Phase.ACTIVE ? Optional.ofNullable(token).map(record::event) : Optional.empty();
  }

  /** The token of the last activation, or of the next one if there was none. */
  Token lastToken() {
    ChildInfo report = decision.entry().report();
    Token told = report == null ? nextToken() : report.token();
    return token == null ? told : token;
  }

  Token nextToken() {
    Token own = grant.token(starts);
    Token least = record.course().next();
    return own.compareTo(least) > 0 ? own : least;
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

  void requested(StartCause why) {
    cause = why;
  }

  void begin() {
    outdated = false;
    record.group().begins();
    Token next = nextToken();
    starts++;
    record.course(record.course().used(next));
    token = next;
    life = decision.life();
    begun = context.now();
    phase = Phase.STARTING;
    context.start(new StartRequest(name, index, record.spec(), next, life, record.ticks()));
  }

  void started(Token which) {
    if (which.equals(token) && !isOfAnotherLife()) {
      cause = StartCause.OTHER; // it may have a state from now on
    }
    if (phase == Phase.STARTING && which.equals(token)) {
      phase = Phase.ACTIVE;
      ChildEntry before = decision.entry();
      report(ChildState.ACTIVE);
      record.events().started(which, begun, before);
      begun = Instant.EPOCH; // not read again
    }
  }

  void stop() {
    phase = Phase.STOPPING;
    context.stop(name, requireNonNull(token));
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
  CompletionStage<Boolean> tick(Token which, String method, Instant time) {
    if (phase != Phase.ACTIVE || !which.equals(token) || !record.addTick(method, time)) {
      return CompletableFuture.completedFuture(false);
    }
    decision.make(decision.desired(), decision.entry().report());
    return decision.allKnow();
  }

  /** As {@link SegmentSupervisor#writeState}. */
  CompletionStage<WriteOutcome> writeState(
      Token which, Snapshot state, @Nullable Version unchangedSince) {
    if (hasEnded(which)) {
      return WriteOutcome.ACTIVATION_ENDED.completed();
    } else if (ownsState()) {
      work = PendingWork.of(state);
      return withDueTime(context.writeState(name, stateEntry(state, unchangedSince)));
    }
    boolean endedHere = grant.made(decision.entry().decided().grant());
    if (endedHere && LedgerSection.of(state) != null) {
      decision.forgetState(); // again, for the receipt of a message that was in progress
    }
    return endedHere
        ? decision
            .allKnow()
            .thenApply(known -> known ? WriteOutcome.NOT_NEEDED : WriteOutcome.LEASE_LOST)
        : WriteOutcome.SUPERSEDED.completed();
  }

  /** The last snapshot follows the decision to passivate, and may change the time to wake the child. */
  private CompletionStage<WriteOutcome> withDueTime(CompletionStage<WriteOutcome> write) {
    if (!(decision.desired() instanceof DesiredState.Passivated passivated)
        || passivated.work().equals(work)) {
      return write;
    }
    decision.passivate(life, work);
    return write.thenCombine(
        decision.allKnow(), (outcome, known) -> known ? outcome : WriteOutcome.LEASE_LOST);
  }

  PendingWork work() {
    return work;
  }

  /** A child that terminates itself still commits its last transaction, with an empty state. */
  Optional<ChildEntry> reserveState(Token which, Snapshot state) {
    return hasEnded(which)
        ? Optional.empty()
        : Optional.of(stateEntry(ownsState() ? state : Snapshot.DROPPED, null));
  }

  private boolean ownsState() {
    return (decision.entry().runs() || decision.isMoving() || decision.entry().isPassivated())
        && !isOfAnotherLife();
  }

  private ChildEntry stateEntry(Snapshot state, @Nullable Version unchangedSince) {
    Version now = grant.nextWrite();
    Snapshot next = state.begun() == 0 ? state.begunIn(now.grant().round()) : state;
    return new ChildEntry(
        new DesiredState.Kept(life, next),
        unchangedSince == null ? now : unchangedSince,
        now,
        null);
  }

  private boolean hasEnded(Token which) {
    return isIdle() || phase == Phase.PAUSED || !which.equals(token);
  }

  // ---- the end

  void ended(Token which, Ending ending) {
    if (hasEnded(which)) {
      return;
    }
    boolean crashed = ending.exit().isCrash() && !context.isEnding();
    boolean byItself = crashed || ending.exit() == Exit.NORMAL;
    if (phase == Phase.STARTING && ending.cause() != null && waitsForNextCall()) {
      work = ending.work();
      startFailed(which, ending.cause(), crashed);
    } else if (byItself && decision.entry().runs() && !isOfAnotherLife()) {
      endedByItself(which, ending);
    } else if (phase == Phase.STOPPING) {
      rest();
    } else {
      record.restarts().notTried();
      if (ending.cause() != null) {
        record.reason(ending.cause());
      }
      pause();
    }
  }

  /**
   * Whether a failed start is repeated only for a caller. A child with a restart limit, a group or work of its own
   * needs the usual restarts.
   */
  private boolean waitsForNextCall() {
    return decision.entry().runs()
        && !isOfAnotherLife()
        && (record.spec().limit().isUnlimited() || record.spec().restart() == Restart.TEMPORARY)
        && !record.group().isTied()
        && context
            .bean(record.spec())
            .filter(bean -> bean.policy().onDemand().isPresent())
            .filter(bean -> cause != StartCause.OTHER || !bean.hasOwnWork())
            .isPresent();
  }

  private void startFailed(Token which, Throwable failure, boolean crashed) {
    record.reason(failure);
    if (cause == StartCause.FIRST_CALL) {
      decision.end(DesiredState.NO_OPERATION);
    } else {
      decision.passivate(life, work);
      if (work.isNone()) {
        context.expireLater(name, decision.entry());
      }
    }
    rest();
    if (crashed) {
      record.events().crashed(which, failure, Optional.empty());
    }
  }

  private void endedByItself(Token which, Ending ending) {
    record.reason(ending.cause());
    Optional<Duration> pause = follow(RestartDecision.of(ending, which, record, context));
    if (ending.exit().isCrash()) {
      record.events().crashed(which, ending.cause(), pause);
    }
    if (record.isGivenUp()) {
      record.events().givenUp(which);
    }
  }

  /** Applies a restart decision, and returns the delay of the restart, if one is scheduled. */
  private Optional<Duration> follow(RestartDecision next) {
    switch (next) {
      case OVER -> {
        decision.end(DesiredState.NO_OPERATION);
        rest();
      }
      case GIVEN_UP -> giveUp();
      case AGAIN -> {
        return startLater();
      }
    }
    return Optional.empty();
  }

  private void giveUp() {
    record.giveUp();
    report(ChildState.GIVEN_UP);
    rest();
  }

  private Optional<Duration> startLater() {
    if (phase == Phase.STOPPING) {
      report(ChildState.RESTARTING);
      rest(); // it continues at its destination, or restarts here at once
      return Optional.empty();
    }
    return Optional.of(pause());
  }

  private void rest() {
    phase = Phase.IDLE;
    context.rests(name);
    decision.rests();
  }

  // ---- the backoff before a restart

  private Duration pause() {
    Duration pause = record.restarts().pause(context.backoff(), context.chance());
    phase = Phase.PAUSED;
    report(ChildState.RESTARTING);
    context.restartAfter(name, requireNonNull(token), pause);
    return pause;
  }

  void restartDue(Token which) {
    if (which.equals(token)) {
      endPause();
    }
  }

  /** Ends the backoff without a restart, so that no call waits for an instance of the former bean. */
  void cancelRestart() {
    if (phase == Phase.PAUSED) {
      rest();
    }
  }

  /** Ends the backoff, if the child is waiting in one. */
  void endPause() {
    if (phase == Phase.PAUSED) {
      phase = Phase.IDLE;
      decision.rests();
    }
  }
}
