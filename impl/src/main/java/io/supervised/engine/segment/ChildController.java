package io.supervised.engine.segment;

import io.supervised.ChildInfo;
import io.supervised.ChildState;
import io.supervised.Restart;
import io.supervised.Token;
import io.supervised.engine.core.member.GridView;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.registry.Expiry;
import io.supervised.engine.registry.StoredSpec;
import io.supervised.engine.registry.Version;
import io.supervised.engine.registry.history.EntityFacts;
import io.supervised.engine.registry.history.KnownMembers;
import io.supervised.engine.registry.history.MoveHistory;
import io.supervised.engine.registry.history.OperationIds;
import io.supervised.engine.segment.Registrar.Reply;
import io.supervised.engine.segment.group.GroupMembership;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Controls one name of a segment whose child runs here, should run, or is still stopping. It records the decisions
 * about the child and applies them to its {@link Activation}: see {@link #reconcile}. Not thread-safe, except for
 * {@link #entry}.
 */
public final class ChildController {

  private final String name;
  private final Grant grant;
  private final SegmentContext context;
  private final ChildRecord record;
  private final GroupMembership group;
  private final ReplicatedDecision decision;

  private final Activation activation;
  private @Nullable RecentOperations restartedBy; // created by the first restart

  /** Whether a user started the child here and not all members may know yet; it does not run until they do. */
  private boolean fresh;

  /** Whether a previous holder has run the child, and may still write its rows. */
  private boolean inherited;

  private volatile boolean awaitsClaim;

  /** The move count of the handoff that the target segment has not answered yet; 0 if none is pending. */
  private long pendingMove;

  /** The {@code DeferredTermination} that the child is committing, if any. */
  private UUID endingBy = DesiredState.NO_OPERATION;

  /** Whether that termination has reached the ledger. Until then, the child may still end itself. */
  private volatile boolean endingBegun;

  ChildController(
      String name,
      int index,
      ChildEntry entry,
      StoredSpec spec,
      Grant grant,
      SegmentContext context) {
    this.name = name;
    this.grant = grant;
    this.context = context;
    this.record = new ChildRecord(name, spec, context);
    this.group = record.group();
    this.decision = new ReplicatedDecision(name, entry, grant, context, record);

    this.activation = new Activation(name, index, grant, context, decision, record);
  }

  public String name() {
    return name;
  }

  /** Whether the child runs or should run. */
  public boolean isWanted() {
    return entry().shouldRun();
  }

  public StoredSpec spec() {
    return record.spec();
  }

  /** The current entry; for any thread. */
  public ChildEntry entry() {
    return decision.entry();
  }

  public Activation activation() {
    return activation;
  }

  ReplicatedDecision decision() {
    return decision;
  }

  /** Whether the child has no instance, and waits for no restart. */
  public boolean isStopped() {
    return activation.isIdle();
  }

  /** Whether nothing is left to do for this child. */
  boolean isFinished() {
    return !isWanted() && activation.isIdle() && !decision.isAwaited() && !decision.isMoving();
  }

  /** Whether the child was given up, alone or with its group. */
  public boolean isGivenUp() {
    return record.isGivenUp() || group.isGivenUp();
  }

  // ---- decisions of other holders

  /** Adopts a newer decision or write of another holder. */
  void adopt(ChildEntry newer, StoredSpec spec) {
    boolean isOther = !newer.decided().equals(entry().decided()) && !spec.equals(record.spec());
    decision.adopt(newer);
    inherited |= newer.desired() instanceof DesiredState.Started
        && !grant.owns(newer.decided().grant());
    activation.setStartCause(StartCause.OTHER);
    if (isOther || activation.isOfAnotherStart()) {
      activation.markOutdated();
    }
    fresh = false;
    record.adopt(newer, spec);
    ChildInfo report = newer.report();
    if (isWanted() && report != null && mayRun(report) && !isFromHere(report)) {
      onNodeFailure(report);
    }
  }

  /** Whether {@link SegmentChildren#claimRows} is unanswered. For any thread. */
  boolean awaitsClaim() {
    return awaitsClaim;
  }

  void onClaimed() {
    inherited = false;
    awaitsClaim = false;
  }

  private static boolean mayRun(ChildInfo report) {
    return report.state() == ChildState.ACTIVE || report.state() == ChildState.STARTING;
  }

  private boolean isFromHere(ChildInfo report) {
    return report.node().equals(context.node().self());
  }

  /**
   * Handles a child that died with its node. Where the difference matters, a holder reports a handoff explicitly,
   * because the membership may show a node failure only later.
   */
  private void onNodeFailure(ChildInfo report) {
    if (spec().restart() == Restart.TEMPORARY) {
      decision.end(DesiredState.NO_OPERATION);
    } else if (group.isInGroup()) {
      group.ended(report.token());
      report(ChildState.RESTARTING, report.token(), "");
    }
  }

  /** The members of which earlier activations have been told. */
  public KnownMembers knownMembers() {
    return record.history().members();
  }

  /** Records that an activation has been told of these members. A start or a move writes the entry anyway. */
  public void recordMembers(Token told, KnownMembers members) {
    if (activation.hasInstance()
        && activation.lastToken().equals(told)
        && !activation.isOfAnotherStart()) {
      record.members(members);
      boolean hasStarted = activation.active().isPresent() || activation.isEnding();
      if (hasStarted && isWanted() && context.storage().mayWrite()) {
        decision.report(entry().report());
      }
    }
  }

  // ---- decisions of users

  /** Starts the child for a user. */
  public CompletionStage<Reply> start(UUID operation, StoredSpec spec) {
    record.resetForNewStart(spec, entry());
    activation.setStartCause(StartCause.of(operation));
    record.beginUsePeriod();
    return mayPrecedeEntry(operation, spec)
        ? runAheadOfEntry(operation, spec)
        : run(operation, spec, Reply.DONE);
  }

  /**
   * A name that was in use must wait, because the record of its last child may still change. An entity with {@code @Creates} methods would gain
   * nothing, because its start is reported with its first state.
   */
  private boolean mayPrecedeEntry(UUID operation, StoredSpec spec) {
    return OperationIds.isFirstCall(operation)
        && !OperationIds.isExplicitCreation(operation)
        && entry().decided().equals(Version.NONE)
        && activation.isIdle()
        && !group.isInGroup()
        && context.node().canRunHere(spec)
        && context.children().hasPlainState(spec);
  }

  /** Creates the instance first, so that the first write of the entry can report the start. */
  private CompletionStage<Reply> runAheadOfEntry(UUID operation, StoredSpec spec) {
    fresh = true;
    CompletionStage<Reply> reply = decision.makeUnannounced(
        new DesiredState.Started(operation, spec),
        record.report(ChildState.STARTING, activation.nextToken()),
        Reply.DONE);
    activation.beginAheadOfEntry();
    context.children().announceLater(name);
    return reply;
  }

  /** Writes the entry of a child whose instance takes long to create, so that the members see it as starting. */
  void announceStart() {
    if (fresh) {
      decision.announce();
    }
  }

  /** Whether the child has been started here, and takes no calls yet. For any thread. */
  boolean isStarting() {
    ChildState reported = entry().child().map(ChildInfo::state).orElse(null);
    return reported == ChildState.STARTING
        || (awaitsClaim && isWanted())
        || (reported == ChildState.ACTIVE && activation.isReportedEarly());
  }

  /** Activates a passivated child; replies once all members know. Without {@code isUse}, its calls record their use. */
  public CompletionStage<Reply> wake(Reply reply, boolean isUse) {
    Expiry expiry = entry().expiry();
    record.wake(spec());
    activation.setStartCause(StartCause.WAKE);
    if (record.beginUsePeriod() && !isUse && expiry != null) {
      record.lastUsedAt(expiry.idleSince());
    }
    return run(decision.startId(), spec(), reply);
  }

  /** Passivates the child; replies once all members know and it has stopped. */
  public CompletionStage<Reply> passivate(DesiredState.Passivated identity) {
    fresh = false;
    record.wake(identity.spec());
    decision.passivate(identity.startId(), activation.work());
    return replyWhenDone(Reply.DONE, true);
  }

  private CompletionStage<Reply> run(UUID operation, StoredSpec spec, Reply reply) {
    fresh = true;
    activation.markOutdated();
    ChildState first = context.node().canRunHere(spec) ? ChildState.STARTING : ChildState.MOVING;
    decision.make(
        new DesiredState.Started(operation, spec), record.report(first, activation.nextToken()));
    return replyWhenReplicated(reply);
  }

  public boolean wasStartedBy(UUID operation) {
    return decision.desired() instanceof DesiredState.Started started
        && started.operation().equals(operation);
  }

  /** Terminates the child for a user. */
  public CompletionStage<Reply> terminate(UUID operation, boolean stopped) {
    fresh = false;
    decision.end(operation);
    return replyWhenDone(Reply.DONE, stopped);
  }

  public UUID endingBy() {
    return endingBy;
  }

  public void endingBy(UUID operation) {
    endingBy = operation;
    endingBegun = false;
  }

  /** For any thread. */
  public void onEndingBegun() {
    endingBegun = true;
  }

  /** The operation to which an end of the child is due now; none if that would be its own. */
  public UUID endedBy() {
    return endingBegun ? endingBy : DesiredState.NO_OPERATION;
  }

  /** Records a {@code DeferredTermination}, so that its repetition does not end a successor; replies once all members know. */
  public CompletionStage<Reply> recordTermination(UUID operation) {
    activation.forgetRecord();
    record.addTermination(operation);
    decision.make(decision.desired(), entry().report());
    return replyWhenReplicated(Reply.DONE);
  }

  /** As {@link io.supervised.engine.child.activation.ActivationListener#use}. */
  public CompletionStage<OptionalLong> use() {
    boolean isCovered = record.usedUntil() != EntityFacts.UNTRACKED
        && record.usedUntil() >= context.node().expiryClock();
    if (!isCovered) {
      if (!record.beginUsePeriod()) {
        return CompletableFuture.completedStage(record.endOfUsePeriod());
      }
      decision.make(decision.desired(), entry().report());
    }
    long until = record.usedUntil();
    return decision
        .whenReplicated()
        .thenApply(known -> known ? OptionalLong.of(until) : OptionalLong.empty());
  }

  /** Marks an entity as expired and activates it if it is passivated, so that it can announce its end. Replies once all members know. */
  public CompletionStage<Reply> expire() {
    if (Existence.isExpiring(entry())) {
      return replyWhenReplicated(Reply.DONE);
    }
    record.expire();
    if (isWanted()) {
      decision.make(decision.desired(), entry().report());
      return replyWhenReplicated(Reply.DONE);
    }
    record.wake(spec());
    activation.setStartCause(StartCause.WAKE);
    return run(decision.startId(), spec(), Reply.DONE);
  }

  /** Makes the entry reveal that its entity may have committed its termination, and then replies once all members know. */
  public CompletionStage<Reply> replyWhenEnding(Reply reply) {
    activation.forgetRecord();
    if (Existence.hasTerminations(entry()) && !Existence.isExpiring(entry())) {
      return replyWhenReplicated(reply);
    }
    record.beginUsePeriod(); // for a successor that inherits this entry
    return recordTermination(OperationIds.attemptOf(decision.startId()))
        .thenApply(recorded -> recorded.isDone() ? reply : recorded);
  }

  /** Answers the repetition of a termination, which must not wait for a later child of the name to stop. */
  public CompletionStage<Reply> replyWhenTerminated(boolean stopped) {
    return replyWhenDone(Reply.DONE, stopped && (!isWanted() || activation.isEnding()));
  }

  /** Restarts the child for a user; if requested, replies only once the old instance has stopped. */
  public CompletionStage<Reply> restart(UUID operation, boolean stopped) {
    RecentOperations known = restartedBy == null ? new RecentOperations() : restartedBy;
    restartedBy = known;
    if (known.add(operation) && !resetRestartBudget()) {
      activation.requestRestart();
    }
    return replyWhenDone(Reply.DONE, stopped && activation.isEnding());
  }

  /** Resets the child's restart budget; returns whether it was given up. */
  public boolean resetRestartBudget() {
    record.restarts().resetBudget();
    boolean was = record.isGivenUp();
    if (was) {
      record.clearGivenUp();
      decision.make( // the next holder must know, too
          decision.desired(), record.report(ChildState.RESTARTING, activation.lastToken()));
    }
    return was;
  }

  /** Pauses a scheduled method for a user; replies once all members know. */
  public CompletionStage<Reply> pauseTimer(String method, Instant now) {
    record.pause(method, now);
    decision.updateTicks();
    return replyWhenReplicated(Reply.DONE);
  }

  /** Resumes a scheduled method for a user; replies once all members know. */
  public CompletionStage<Reply> resumeTimer(String method, Instant now) {
    record.resume(method, now);
    decision.updateTicks();
    return replyWhenReplicated(Reply.DONE);
  }

  /** Records a decision about a name that does not run; replies once all members know. */
  public CompletionStage<Reply> recordDecision(DesiredState desired, Reply reply) {
    decision.make(desired);
    return replyWhenReplicated(reply);
  }

  /** Replies once all members know of the current decision. */
  public CompletionStage<Reply> replyWhenReplicated(Reply reply) {
    return decision.replyWhenReplicated(reply);
  }

  /** As {@link #replyWhenReplicated}, for a caller that chooses whether it also waits for the child to stop. */
  public CompletionStage<Reply> replyWhenDone(Reply reply, boolean awaitStop) {
    return awaitStop && !activation.isIdle()
        ? decision.replyWhenReplicatedAndStopped(reply)
        : replyWhenReplicated(reply);
  }

  // ---- moves between segments

  /** Moves the child to another segment with another constraint, for a user; replies once all members know. */
  public CompletionStage<Reply> move(UUID operation, int to, String constraint) {
    fresh = false;
    record.moveHistory(record.moveHistory().moved(operation));
    ChildInfo last = decision.entry().report();
    decision.make(
        new DesiredState.Moved(decision.startId(), spec().constrained(constraint), to),
        last == null ? null : last.in(ChildState.MOVING));
    return replyWhenReplicated(Reply.DONE);
  }

  /**
   * Hands off a moving child, once all members know of the move so that no holder can run it here again. To be called
   * when it is not running.
   *
   * @param minToken the lowest token that its next activation may have
   */
  private void handOff(Token minToken) {
    if (!(decision.desired() instanceof DesiredState.Moved moved)) {
      return;
    } else if (!decision.isReplicated()) {
      decision.announce();
    } else if (pendingMove != decision.entry().moves()) {
      pendingMove = decision.entry().moves();
      ChildEntry next = new ChildEntry(
          new DesiredState.Started(moved.startId(), moved.spec()),
          Version.NONE,
          Version.NONE,
          decision.entry().report(),
          record.history().withMoveHistory(record.moveHistory().from(minToken)));
      context.storage().handOff(name, next, new SegmentHint(moved.segment(), next.moves()));
    }
  }

  /**
   * Handles the outcome of a handoff. If the child is known to have arrived, nothing of it is left here.
   *
   * @param moves the move count of that handoff: the child may have returned since, and be moving again
   */
  void onHandoffResult(long moves, boolean arrived) {
    if (!(decision.desired() instanceof DesiredState.Moved moved)
        || decision.entry().moves() != moves) {
      return;
    }
    pendingMove = 0;
    if (arrived) {
      decision.departed(moved.segment());
    } else {
      context.storage().retryLater(name);
    }
  }

  /** Receives the child from another segment; replies once all members know. */
  public CompletionStage<Reply> receive(ChildEntry incoming) {
    fresh = true;
    DesiredState.Started started = (DesiredState.Started) incoming.desired();
    StoredSpec spec = context.effectiveSpec(name, started);
    record.adopt(incoming, spec);
    DesiredState desired = new DesiredState.Started(started.operation(), spec);
    if (incoming.report() == null) { // a declared child that has never run
      decision.make(desired, record.report(ChildState.MOVING, activation.nextToken()));
    } else {
      decision.make(desired, incoming.report());
      decision.report(incoming.report()); // the decision was not made here
    }
    return replyWhenReplicated(Reply.DONE);
  }

  /** Records the segment that has the child after this many moves; replies once all members know. */
  public CompletionStage<Reply> refer(int segment, long moves) {
    record.moveHistory(
        new MoveHistory(moves, DesiredState.NO_OPERATION, record.moveHistory().minToken()));
    decision.make(new DesiredState.Placed(segment));
    return replyWhenReplicated(Reply.DONE);
  }

  // ---- outcomes of writes

  /** Called when a write has reached the members of the data grid. */
  void written(Version version, GridView before, GridView after) {
    if (decision.written(version, before, after, fresh || decision.isMoving())) {
      fresh = false;
      activation.onEntryReplicated();
    }
  }

  /** Retries an unacknowledged write, after a delay or when the segment reopens. */
  void retryWrite() {
    decision.retryWrite(fresh || decision.isMoving());
  }

  // ---- reconciliation

  /** Starts, stops or moves the child so that its actual state matches the desired one. */
  void reconcile(boolean open) {
    boolean due =
        open && isWanted() && (!fresh || activation.isAheadOfEntry()) && !record.isGivenUp();
    boolean may = due && context.node().canRunHere(spec());
    if (!may || group.isGivenUp()) {
      activation.cancelRestart();
    }
    if (activation.isIdle() && may && group.mayBegin()) {
      beginOnceClaimed();
    } else if (activation.isIdle() && due) {
      activation.reportUnitsOfMissingBean();
      waitForGroup();
    } else if (activation.isIdle() && !open) {
      reportHandoff();
    } else if (activation.isRunning() && (activation.isOutdated() || !may || group.mustStop())) {
      stop();
    }
    if (open && activation.isIdle() && decision.isMoving()) {
      handOff(activation.nextToken());
    }
  }

  /**
   * Reports to the rest of its group that the child is not running, regardless of what its previous holder has reported
   * or is about to report.
   */
  private void waitForGroup() {
    ChildInfo report = entry().report();
    ChildState reported = report == null ? ChildState.RESTARTING : report.state();
    Optional<String> why = group.givenUpReason();
    ChildState state = why.isPresent() ? ChildState.GIVEN_UP : ChildState.RESTARTING;
    if (group.isInGroup() && (reported != state || !decision.isWrittenByThisHolder())) {
      Token last = activation.lastToken();
      group.markWaiting();
      report(state, last, why.orElse(""));
      if (reported != state) {
        why.ifPresent(text -> record.reportGivenUpWithGroup(last, text));
      }
    }
  }

  /** Reports the handoff, so that the next holder knows that this child did not die with its node. */
  private void reportHandoff() {
    ChildInfo report = entry().report();
    boolean matters = group.isInGroup() || spec().restart() == Restart.TEMPORARY;
    if (isWanted() && matters && report != null && mayRun(report) && isFromHere(report)) {
      report(ChildState.MOVING, report.token(), "");
    }
  }

  private void report(ChildState state, Token last, String because) {
    decision.report(record.report(state, last).because(because));
  }

  private void beginOnceClaimed() {
    awaitsClaim = inherited && context.children().claimRows(name, spec());
    if (!awaitsClaim) {
      activation.begin();
    }
  }

  private void stop() {
    if (isWanted() && spec().restart() == Restart.TEMPORARY && group.mustStop()) {
      decision.end(DesiredState.NO_OPERATION);
    }
    activation.stop();
  }

  /** The most recent operations of one kind on a child, so that a repeated one has no effect. Not thread-safe. */
  private static final class RecentOperations {

    private static final int CAPACITY = 16;

    private final Deque<UUID> operations = new ArrayDeque<>();

    /** Records an operation; false if it is a repetition. */
    boolean add(UUID operation) {
      if (operations.contains(operation)) {
        return false;
      }
      if (operations.size() == CAPACITY) {
        operations.remove();
      }
      operations.add(operation);
      return true;
    }
  }
}
