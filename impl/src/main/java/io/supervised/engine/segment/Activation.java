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
 * What runs of a child on this node, or ran last. Not thread-safe.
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
    /** It has ended by itself, and waits for its restart. */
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

  /** Operation by which it was started; another one's state is not its own. */
  private UUID life = DesiredState.NO_OPERATION;

  private Instant begun = Instant.EPOCH;
  private boolean outdated;
  private StartCause cause = StartCause.OTHER;
  private long starts;

  /** Of the last state that this activation has written; a child is saved before it is passivated. */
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

  /** Whether it runs, or is about to, and was not told to stop. */
  boolean isRunning() {
    return phase == Phase.STARTING || phase == Phase.ACTIVE;
  }

  /** Whether what runs has to stop, or is stopping. */
  boolean isEnding() {
    return !isIdle() && (outdated || phase == Phase.STOPPING);
  }

  /** Whether something else was decided since it began. */
  boolean isOutdated() {
    return outdated;
  }

  /** What may run is not what was decided now: it has to stop first. */
  void outdate() {
    outdated = true;
  }

  /** A user wants it to begin anew: there is no pause, and what runs stops first. */
  void beginAnew() {
    endPause();
    outdated |= !isIdle();
  }

  /** Whether the name was started anew since this began. */
  boolean isOfAnotherLife() {
    return !life.equals(decision.life());
  }

  /** What events say of it; empty unless it is active. */
  Optional<ChildEvent> active() {
    return phase == Phase.ACTIVE ? Optional.ofNullable(token).map(record::event) : Optional.empty();
  }

  /** That of the last activation; of the next one if there was none. */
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

  /** Counts on from there, so that tokens grow. */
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
      begun = Instant.EPOCH; // nobody asks again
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
   * A method is about to run by its timetable.
   *
   * @return whether it may, once all members know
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
      decision.forgetState(); // again, for the receipt of a message that was running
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

  /** Whether a failed start is repeated only for a caller. A restart limit, a group or work of its own asks for the usual restarts. */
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

  /** Says after what time it is started again, if it is. */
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
      rest(); // it goes on where it is wanted, or begins anew here at once
      return Optional.empty();
    }
    return Optional.of(pause());
  }

  private void rest() {
    phase = Phase.IDLE;
    context.rests(name);
    decision.rests();
  }

  // ---- the pause before a restart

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

  /** If it is paused, there is nothing to wait for any longer. */
  void endPause() {
    if (phase == Phase.PAUSED) {
      phase = Phase.IDLE;
      decision.rests();
    }
  }
}
