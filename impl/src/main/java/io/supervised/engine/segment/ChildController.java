package io.supervised.engine.segment;

import io.supervised.ChildInfo;
import io.supervised.ChildState;
import io.supervised.Restart;
import io.supervised.Token;
import io.supervised.engine.core.GridView;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.registry.StoredSpec;
import io.supervised.engine.registry.Version;
import io.supervised.engine.segment.Registrar.Kind;
import io.supervised.engine.segment.Registrar.Reply;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * One name of a segment that runs here, or should, or has not quite ended. It takes down what is decided about the child, and has its
 * {@link Activation} follow: see {@link #reconcile}. Not thread-safe, but for {@link #entry}.
 */
final class ChildController {

  private final String name;
  private final SegmentContext context;
  private final ChildRecord record;
  private final GroupMembership group;
  private final ReplicatedDecision decision;
  private final NameTransfer transfer;
  private final Activation activation;
  private @Nullable RecentOperations restartedBy; // once there is one

  /** Whether it was started by a user here, and may not be known to all yet; it does not run before. */
  private boolean fresh;

  /** A child that its bean declares, of which nothing else is known. */
  static ChildController declared(DeclaredChild child, Grant grant, SegmentContext context) {
    return new ChildController(
        child.name(), child.index(), ChildEntry.declared(), child.spec(), grant, context);
  }

  /** A name as the registry knows it. */
  static ChildController of(
      String name,
      int index,
      ChildEntry entry,
      StoredSpec spec,
      Grant grant,
      SegmentContext context) {
    ChildController child = new ChildController(name, index, entry, spec, grant, context);
    child.adopt(entry, spec);
    return child;
  }

  private ChildController(
      String name,
      int index,
      ChildEntry entry,
      StoredSpec spec,
      Grant grant,
      SegmentContext context) {
    this.name = name;
    this.context = context;
    this.record = new ChildRecord(name, spec, context);
    this.group = record.group();
    this.decision = new ReplicatedDecision(name, entry, grant, context, record);
    this.transfer = new NameTransfer(name, context, decision, record);
    this.activation = new Activation(name, index, grant, context, decision, record);
  }

  String name() {
    return name;
  }

  /** Whether it runs or should. */
  boolean isWanted() {
    return entry().runs();
  }

  StoredSpec spec() {
    return record.spec();
  }

  /** What is known of it; for any thread. */
  ChildEntry entry() {
    return decision.entry();
  }

  Activation activation() {
    return activation;
  }

  /** Whether nothing is left to do for it. */
  boolean isOver() {
    return !isWanted() && activation.isIdle() && !decision.isAwaited() && !transfer.isUnderWay();
  }

  /** Whether it was given up, by itself or with its group. */
  boolean isGivenUp() {
    return record.isGivenUp() || group.isGivenUp();
  }

  // ---- what others have decided

  /** Another holder has decided, or written, later than what is known here. */
  void adopt(ChildEntry newer, StoredSpec spec) {
    boolean isOther = !newer.decided().equals(entry().decided()) && !spec.equals(record.spec());
    decision.adopt(newer);
    activation.requested(StartCause.OTHER);
    if (isOther || activation.isOfAnotherLife()) {
      activation.outdate();
    }
    fresh = false;
    record.adopt(newer, spec);
    ChildInfo report = newer.report();
    if (isWanted() && report != null && mayRun(report) && !isFromHere(report)) {
      lostItsNode(report);
    }
  }

  private static boolean mayRun(ChildInfo report) {
    return report.state() == ChildState.ACTIVE || report.state() == ChildState.STARTING;
  }

  private boolean isFromHere(ChildInfo report) {
    return report.node().equals(context.self());
  }

  /** Who hands over a child for which that makes a difference says so; the membership may show later who has died. */
  private void lostItsNode(ChildInfo report) {
    if (spec().restart() == Restart.TEMPORARY) {
      decision.end(DesiredState.NO_OPERATION);
    } else if (group.isTied()) {
      group.ended(report.token());
      report(ChildState.RESTARTING, report.token(), "");
    }
  }

  // ---- what users decide

  /** A user starts it. */
  CompletionStage<Reply> start(UUID operation, StoredSpec spec) {
    record.beginAnew(spec);
    activation.requested(StartCause.of(operation));
    return run(operation, spec, Reply.of(Kind.DONE));
  }

  /** Activates a passivated child; replies once all members know. */
  CompletionStage<Reply> wake(Reply reply) {
    record.wake(spec());
    activation.requested(StartCause.WAKE);
    return run(decision.life(), spec(), reply);
  }

  /** Passivates the child; replies once all members know and it has stopped. */
  CompletionStage<Reply> passivate(DesiredState.Passivated identity) {
    fresh = false;
    record.wake(identity.spec());
    decision.passivate(identity.life(), activation.work());
    return promise(Reply.of(Kind.DONE), true);
  }

  private CompletionStage<Reply> run(UUID operation, StoredSpec spec, Reply reply) {
    fresh = true;
    activation.outdate();
    ChildState first = context.suits(spec) ? ChildState.STARTING : ChildState.MOVING;
    decision.make(
        new DesiredState.Started(operation, spec), record.report(first, activation.nextToken()));
    return promise(reply, false);
  }

  boolean wasStartedBy(UUID operation) {
    return decision.desired() instanceof DesiredState.Started started
        && started.operation().equals(operation);
  }

  /** A user ends it. */
  CompletionStage<Reply> terminate(UUID operation, boolean stopped) {
    fresh = false;
    decision.end(operation);
    return promise(Reply.of(Kind.DONE), stopped);
  }

  /** A user wants it to begin anew; replies, if that is asked for, once what ran has stopped. */
  CompletionStage<Reply> restart(UUID operation, boolean stopped) {
    RecentOperations known = restartedBy == null ? new RecentOperations() : restartedBy;
    restartedBy = known;
    if (known.add(operation) && !takeBack()) {
      activation.beginAnew();
    }
    return decision.promise(Reply.of(Kind.DONE), !stopped || !activation.isEnding());
  }

  /** Gives it all its chances once more; answers whether it was given up. */
  boolean takeBack() {
    record.restarts().forgive();
    boolean was = record.isGivenUp();
    if (was) {
      record.takeBack();
      decision.make( // the next holder must know, too
          decision.desired(), record.report(ChildState.RESTARTING, activation.lastToken()));
    }
    return was;
  }

  /** Something is known of a name that does not run; replies once all members know, too. */
  CompletionStage<Reply> note(DesiredState desired, Reply reply) {
    decision.make(desired);
    return promise(reply, false);
  }

  /** Replies once all members know of the present decision and, if that is asked for, it has stopped. */
  CompletionStage<Reply> promise(Reply reply, boolean stopped) {
    return decision.promise(reply, !stopped || activation.isIdle());
  }

  // ---- from segment to segment

  /** A user has it go on in another segment, with another constraint; replies once all members know. */
  CompletionStage<Reply> move(UUID operation, int to, String constraint) {
    fresh = false;
    transfer.decide(operation, spec().constrained(constraint), to);
    return promise(Reply.of(Kind.DONE), false);
  }

  /** Whether it has arrived there after so many moves is known, or not. */
  void handedOver(long moves, boolean arrived) {
    transfer.ends(moves, arrived);
  }

  /** It comes from another segment; replies once all members know. */
  CompletionStage<Reply> receive(ChildEntry handed) {
    fresh = true;
    transfer.arrive(handed);
    return promise(Reply.of(Kind.DONE), false);
  }

  /** After so many moves, it is in another segment; replies once all members know. */
  CompletionStage<Reply> refer(int segment, long moves) {
    transfer.refer(segment, moves);
    return promise(Reply.of(Kind.DONE), false);
  }

  // ---- what becomes of writes

  /** A write has reached the members of the grid. */
  void written(Version version, GridView before, GridView after) {
    if (decision.written(version, before, after, fresh || transfer.isUnderWay())) {
      fresh = false;
    }
  }

  /** Some time has passed since a write that could not be acknowledged, or the segment is open again. */
  void writeAgain() {
    decision.writeAgain(fresh || transfer.isUnderWay());
  }

  /** Repeats its last write if that may have missed a member. */
  void completeWrite() {
    decision.completeWrite();
  }

  /** Writes anew what is known of it. */
  void report() {
    decision.reportAgain();
  }

  /** Whoever waits has to ask the next holder. */
  void unsettle() {
    decision.unsettle();
  }

  // ---- what it does

  /** Closes the difference between what should be and what is. */
  void reconcile(boolean open) {
    boolean due = open && isWanted() && !fresh && !record.isGivenUp();
    boolean may = due && context.suits(spec());
    if (!may || group.isGivenUp()) {
      activation.cancelRestart();
    }
    if (activation.isIdle() && may && group.mayBegin()) {
      activation.begin();
    } else if (activation.isIdle() && due) {
      waitForOthers();
    } else if (activation.isIdle() && !open) {
      tellOfHandOver();
    } else if (activation.isRunning() && (activation.isOutdated() || !may || group.mustStop())) {
      stop();
    }
    if (open && activation.isIdle() && transfer.isUnderWay()) {
      transfer.goOn(activation.nextToken());
    }
  }

  /** The others of its group have to know that it does not run, whatever its last holder has told, or is about to. */
  private void waitForOthers() {
    ChildInfo report = entry().report();
    ChildState told = report == null ? ChildState.RESTARTING : report.state();
    Optional<String> why = group.givenUp();
    ChildState state = why.isPresent() ? ChildState.GIVEN_UP : ChildState.RESTARTING;
    if (group.isTied() && (told != state || !decision.isTold())) {
      Token last = activation.lastToken();
      group.waits();
      report(state, last, why.orElse(""));
      if (told != state) {
        why.ifPresent(text -> record.events().givenUpWithGroup(last, text));
      }
    }
  }

  /** For the next holder: this child has not died with its node. */
  private void tellOfHandOver() {
    ChildInfo report = entry().report();
    boolean matters = group.isTied() || spec().restart() == Restart.TEMPORARY;
    if (isWanted() && matters && report != null && mayRun(report) && isFromHere(report)) {
      report(ChildState.MOVING, report.token(), "");
    }
  }

  private void report(ChildState state, Token last, String because) {
    decision.report(record.report(state, last).because(because));
  }

  private void stop() {
    if (isWanted() && spec().restart() == Restart.TEMPORARY && group.mustStop()) {
      decision.end(DesiredState.NO_OPERATION);
    }
    activation.stop();
  }
}
