package io.supervised.engine.segment;

import io.supervised.StopReason;
import io.supervised.Token;
import io.supervised.engine.child.entity.EntityRecord;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.StoredSpec;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Runs the instances of one segment's children for its {@link SegmentSupervisor}. No method blocks. */
public interface SegmentChildren {

  /** Reports that the children run as far as they should, so the core may count the segment as running. */
  void opened();

  /** Reports that nothing runs in the segment any more. */
  void closed();

  /**
   * Answered by {@link SegmentSupervisor#started} if the start succeeds, and finally by
   * {@link SegmentSupervisor#ended}.
   */
  void start(StartRequest request);

  /**
   * Answered by {@link SegmentSupervisor#ended}.
   *
   * @param reason {@code MOVE} also stands for a shutdown or a lost quorum, of which the segment does not know
   */
  void stop(String child, Token token, StopReason reason);

  /** Reports that the child has ended, and no call needs to wait here for its next start. */
  void onChildStopped(String child);

  /**
   * Fences the late writes of previous holders in the database, if queries could show them. Returns whether that is
   * necessary, and is then answered by {@link SegmentSupervisor#claimed} unless the segment closes. May be repeated.
   */
  boolean claimRows(String child, StoredSpec spec);

  /** Whether a child is an entity whose state is replicated after each call, and is never written in the application's transaction. */
  boolean hasPlainState(StoredSpec spec);

  /** Answered by {@link SegmentSupervisor#announceStart}, after a delay that few starts exceed. */
  void announceLater(String child);

  /** Answered by {@link SegmentSupervisor#restartDue}. */
  void restartAfter(String child, Token token, Duration delay);

  /**
   * The reason why stopping a running child would lose its state, if it would. Completed on the thread of the segments.
   */
  CompletionStage<Optional<String>> whyUnsaved(String child);

  /** What an activation that has not ended knows about the record of its entity. */
  EntityRecord recordOf(String child, Token token);

  /** As {@link io.supervised.engine.child.entity.EntityLife#mayBeInUnit}; true if the activation has ended. */
  boolean mayBeInUnit(String child, Token token);

  /** Whether the end of a child fires {@code EntityEnded}, which only its activation can commit. */
  boolean announcesEnd(StoredSpec spec);

  /** Reports that an entity ends without its {@code EntityEnded}. */
  void endNotAnnounced(String child);

  /** As {@link io.supervised.engine.child.entity.EntityLife#expire}. */
  void expire(String child, Token token);

  /**
   * Whether a child that is to end can have durable events that an activation on this node would deliver. After a failed
   * start, the answer is false only if a further one has failed since the last question, for a lasting reason.
   */
  boolean deliversEvents(String child);

  /** As {@link io.supervised.engine.child.ChildProblems#cannotStart}. A decision asks either this or {@link #deliversEvents}, once. */
  boolean cannotStart(String child);

  /** As {@link io.supervised.engine.child.entity.EntityLife#mayHaveMessages}; true if the activation has ended. */
  boolean mayHaveMessages(String child, Token token);

  /** Whether the last start of a child on this node has failed. */
  boolean hasFailedToStart(String child);

  /** Whether that failure is too recent for another start. */
  boolean hasJustFailed(String child);

  /** Whether a running child has undelivered durable events. */
  boolean hasEvents(String child);

  /** As {@link io.supervised.engine.child.entity.EntityLife#closeForEvents}; false if the activation has ended. */
  boolean closeForEvents(String child, Token token);

  /** As {@link io.supervised.engine.child.entity.EntityLife#commitTermination}, but completed on the thread of the segments, and with true only in a later task. */
  CompletionStage<Boolean> commitTermination(
      String child, Token token, boolean awaited, boolean forced, Runnable begins);

  /** As {@link io.supervised.engine.child.entity.EntityLife#hasCommittedEnd}, whenever the result is asked. */
  BooleanSupplier committedEnd(String child, Token token);

  /** Makes a decision once the running call of an entity has ended; at once for any other child. */
  <T> CompletionStage<T> betweenCalls(String child, Supplier<CompletionStage<T>> decision);

  /** Answered by {@code SegmentPassivation.expire}, if the bean of this passivated child lets unused children expire. */
  void expireLater(String child, ChildEntry passivated);
}
