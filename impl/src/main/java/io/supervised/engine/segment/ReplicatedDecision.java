package io.supervised.engine.segment;

import io.supervised.ChildInfo;
import io.supervised.engine.codec.snapshot.PendingWork;
import io.supervised.engine.core.member.GridView;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.DeletionMark;
import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.registry.Expiry;
import io.supervised.engine.registry.Version;
import io.supervised.engine.registry.history.SupervisionHistory;
import io.supervised.engine.segment.Registrar.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * The current decision about a name, whether all members know of it, and the replies that wait for that. Not
 * thread-safe, except for {@link #entry} and {@link #isReplicated}.
 */
final class ReplicatedDecision {

  private final String name;
  private final Grant grant;
  private final SegmentContext context;
  private final ChildRecord record;
  private List<PendingReply> pendingReplies = List.of();
  private volatile ChildEntry entry;

  /** The first write of the decision under this grant; once that is known to all members, so is the decision. */
  private @Nullable Version announced;

  /** Cleared before the entry changes, so that no other thread takes a new decision for a replicated one. */
  private volatile boolean replicated;

  /** Whether the last write may have missed a member. A merge of data grids does not always carry it over. */
  private boolean partial;

  ReplicatedDecision(
      String name, ChildEntry entry, Grant grant, SegmentContext context, ChildRecord record) {
    this.name = name;
    this.entry = entry;
    this.grant = grant;
    this.context = context;
    this.record = record;
    this.replicated = entry.decided().equals(Version.NONE); // no decision has been made
  }

  /** The current entry of the name; for any thread. */
  ChildEntry entry() {
    return entry;
  }

  DesiredState desired() {
    return entry.desired();
  }

  /** Operation by which the child was started, zero if its bean declares it. */
  UUID startId() {
    return entry.desired().startId();
  }

  /** Whether the child is moving to another segment and is not known to have arrived there. */
  boolean isMoving() {
    return entry.desired() instanceof DesiredState.Moved;
  }

  /** Whether this holder has written the entry yet. */
  boolean isWrittenByThisHolder() {
    return grant.owns(entry.written().grant());
  }

  /** Whether all members know. */
  boolean isReplicated() {
    return replicated;
  }

  /** Makes sure that the decision is replicated to all members. */
  void announce() {
    if (!replicated && announced == null) {
      rewrite();
    }
  }

  boolean isAwaited() {
    return !pendingReplies.isEmpty();
  }

  /**
   * Adopts a newer decision or write of another holder; callers that wait for the previous decision have to ask again.
   */
  void adopt(ChildEntry newer) {
    replicated = newer.decided().equals(Version.NONE);
    entry = newer;
    announced = null;
    abortPendingReplies();
  }

  /** Makes a new decision about a name that runs nowhere or in another segment. */
  void make(DesiredState desired) {
    make(desired, null, historyAfterTermination());
  }

  private SupervisionHistory historyAfterTermination() {
    return entry.history().afterTermination().withMoveHistory(record.moveHistory());
  }

  /** Terminates the child and deletes its state. */
  void end(UUID operation) {

    boolean purgeable = entry.isTemporary() && context.node().declared(name).isEmpty();
    DesiredState ended = new DesiredState.Ended(operation, purgeable);
    if (purgeable
        && entry.shouldRun()
        && context.children().hasPlainState(record.spec())
        && context.storage().mayDeleteAtOnce(name, startId())) {
      endAtOnce(ended);
    } else {
      make(ended);
      deleteStateWhenReplicated();
    }
  }

  private void endAtOnce(DesiredState ended) {
    UUID start = startId();
    entry = decide(ended, null, historyAfterTermination());
    context.storage().putWithMark(name, entry, DeletionMark.of(start, grant.nextWrite()));
    var _ = whenReplicated(); // so that the tombstone is repeated until all members have it
  }

  /** The child keeps its identity and state, without an instance. */
  void passivate(UUID startId, PendingWork work) {
    Expiry expiry =
        work.isNone() ? context.node().expiry(name, record.spec(), record.usedUntil()) : null;
    make(
        new DesiredState.Passivated(startId, record.spec(), work, expiry),
        null,
        record.history().passivated());
  }

  /** Makes the current decision again with the ticks of the record, whether the child runs or is passivated. */
  void updateTicks() {
    SupervisionHistory history = record.history();
    make(desired(), entry.report(), entry.isPassivated() ? history.passivated() : history);
  }

  /**
   * Deletes the state of a terminated child once all members have its tombstone. Until then, the next holder may still run the child. If this holder
   * fails first, the state is purged with the tombstone.
   */
  void deleteStateWhenReplicated() {
    Runnable deletion = prepareDeletion();
    var _ = whenReplicated().thenAccept(known -> {
      if (known) {
        deletion.run();
      }
    });
  }

  /** Records that the child has arrived in another segment, and deletes the state that it has left here. */
  void departed(int segment) {
    make(new DesiredState.Placed(segment));
    prepareDeletion().run();
  }

  private Runnable prepareDeletion() {
    return context.storage().prepareDeletion(name, record.spec(), grant.nextWrite());
  }

  /** Makes a new decision, together with a report of the child's upcoming status. */
  void make(DesiredState desired, @Nullable ChildInfo report) {
    make(desired, report, record.history());
  }

  private void make(DesiredState desired, @Nullable ChildInfo report, SupervisionHistory history) {
    put(decide(desired, report, history));
  }

  /** The entry of a new decision, which the caller has to write. */
  private ChildEntry decide(
      DesiredState desired, @Nullable ChildInfo report, SupervisionHistory history) {
    Version now = grant.nextWrite();
    announced = now;
    replicated = false;
    return new ChildEntry(desired, now, now, report, history);
  }

  /**
   * Makes a new decision, and leaves its write to the next report, or to the next request that waits for it. Replies once all members know.
   */
  CompletionStage<Reply> makeUnannounced(DesiredState desired, ChildInfo report, Reply reply) {
    entry = decide(desired, report, record.history());
    announced = null;
    return enlist(new PendingReply(reply, true));
  }

  /** Reports the child's status. */
  void report(@Nullable ChildInfo report) {
    report(report, record.history());
  }

  /**
   * Reports a status under the version of the acknowledged decision, so that the store does not write the row again. A successor treats a starting
   * child like an active one, so it does not depend on this report.
   */
  void reportUnversioned(ChildInfo report) {
    if (replicated && isWrittenByThisHolder() && entry.history().equals(record.history())) {
      put(new ChildEntry(
          entry.desired(), entry.decided(), entry.written(), report, entry.history()));
    } else {
      report(report);
    }
  }

  private void report(@Nullable ChildInfo report, SupervisionHistory history) {
    Version now = grant.nextWrite();
    announced = announced == null ? now : announced;
    put(new ChildEntry(entry.desired(), entry.decided(), now, report, history));
  }

  /** Rewrites the current entry. */
  void rewrite() {
    report(entry.report(), entry.history());
  }

  private void put(ChildEntry next) {
    entry = next;
    context.storage().put(name, next);
  }

  /** Replies once all members know of the decision. */
  CompletionStage<Reply> replyWhenReplicated(Reply reply) {
    return replicated ? reply.now() : await(new PendingReply(reply, true));
  }

  /** Replies once all members know of the decision, and {@link #onChildStopped} has been called. */
  CompletionStage<Reply> replyWhenReplicatedAndStopped(Reply reply) {
    return await(new PendingReply(reply, false));
  }

  private CompletionStage<Reply> await(PendingReply pending) {
    announce();
    return enlist(pending);
  }

  private CompletionStage<Reply> enlist(PendingReply pending) {
    pendingReplies = pendingReplies.isEmpty() ? new ArrayList<>(1) : pendingReplies;
    pendingReplies.add(pending);
    return pending.future;
  }

  /** Completes with true once all members know of the decision, or with false if this holder cannot replicate it. */
  CompletionStage<Boolean> whenReplicated() {
    return replyWhenReplicated(Reply.DONE).thenApply(Reply::isDone);
  }

  /**
   * Called when a write has reached the members of the data grid.
   *
   * @param needed whether the controller waits for the write even without a pending reply
   * @return whether this write has made the decision known to all members
   */
  boolean written(Version version, GridView before, GridView after, boolean needed) {
    boolean reachedAll = context.storage().mayAcknowledge(before, after);
    if (version.equals(entry.written())) {
      partial = !reachedAll;
    }
    if (replicated || announced == null || version.compareTo(announced) < 0) {
      return false;
    }
    replicated = reachedAll;
    if (replicated) {
      completeReplies();
    } else {
      announced = null; // so that a later request rewrites it
      if (needed || isAwaited()) {
        context.storage().retryLater(name);
      }
    }
    return replicated;
  }

  /** Retries an unacknowledged write, after a delay or when the segment reopens. */
  void retryWrite(boolean needed) {
    if (!replicated && (needed || isAwaited())) {
      rewrite();
    }
  }

  /** Repeats the last write if it may have missed a member. Called when the data grid grows. */
  void repeatPartialWrite() {
    if (partial && isWrittenByThisHolder() && context.storage().mayWrite()) {
      rewrite();
    }
  }

  /** Records that the child has stopped, whether or not it starts again. */
  void onChildStopped() {
    pendingReplies.forEach(pending -> pending.stopped = true);
    completeReplies();
  }

  private void completeReplies() {
    if (replicated && isAwaited()) {
      pendingReplies.removeIf(pending -> pending.stopped && pending.future.complete(pending.reply));
      pendingReplies = isAwaited() ? pendingReplies : List.of();
    }
  }

  /** Makes waiting callers ask the next holder. */
  void abortPendingReplies() {
    pendingReplies.forEach(pending -> pending.future.complete(Reply.UNSETTLED));
    pendingReplies = List.of();
  }

  /** A reply that is sent once all members know of the decision and, if required, the child has stopped. */
  private static final class PendingReply {
    final Reply reply;
    final CompletableFuture<Reply> future = new CompletableFuture<>();
    boolean stopped;

    PendingReply(Reply reply, boolean stopped) {
      this.reply = reply;
      this.stopped = stopped;
    }
  }
}
