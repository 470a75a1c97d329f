package io.supervised.engine.child.mailbox;

import io.supervised.engine.child.bean.InstanceFactory.Instance;
import io.supervised.engine.child.ledger.CallIdentity;
import io.supervised.engine.child.ledger.JoinedCall;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A call that is handed to a child. It is performed once or refused once. */
public interface Delivery {

  /** The kinds of application work for which no caller waits. */
  enum Background {
    TIMER,
    /** A reminder or a reliable message. */
    DELIVERY
  }

  /** Null unless it needs one of the node's slots for background work. */
  default @Nullable Background background() {
    return null;
  }

  /** Reports that it waits for such a slot. */
  default void markSetAside() {}

  /** Reports to its caller that its read-only method is about to change another child. Does not block. */
  default void reportChangeOfOthers() {}

  /** Whether it was refused while it waited, so that performing it has no effect. */
  default boolean isAnswered() {
    return false;
  }

  /** Whether it may run concurrently with other calls of the child. */
  default boolean isConcurrent() {
    return false;
  }

  /** The method that a caller has asked for; empty for work of the node itself. */
  default Optional<Method> method() {
    return Optional.empty();
  }

  /** Whether it is a call or a message, as opposed to work of the node itself. */
  default boolean hasCaller() {
    return identity() != null || method().isPresent();
  }

  /** Whether it is a call, message or reminder for a method of the bean, which may be unknown to this release. */
  default boolean isForBean() {
    return hasCaller() || background() == Background.DELIVERY;
  }

  /** The children that are blocked until it returns, as in {@link CallChains#current}. */
  default List<String> chain() {
    return List.of();
  }

  /** Whether its caller is known to have no earlier call waiting. Must not be asked under the lock of a mailbox. */
  default boolean mayOvertake() {
    return false;
  }

  /** Whether it is a read that may run before the waiting calls that {@linkplain #yieldsToReads yield} to it. */
  default boolean passesWrites() {
    return false;
  }

  /** Whether no later caller can rely on its effect yet, and it has time to spare. Takes no lock. */
  default boolean yieldsToReads() {
    return false;
  }

  /** As {@link #yieldsToReads}, for the later calls that {@linkplain #joins join} a unit. */
  default boolean yieldsToUnits() {
    return false;
  }

  /** Whether its thread may have left an earlier call behind, which it must not pass. */
  default boolean keepsItsPlace() {
    return false;
  }

  /** The time until the deadline of its caller; empty if no caller waits for it. */
  default Optional<Duration> timeLeft() {
    return Optional.empty();
  }

  /** When a call was made that an earlier activation has had, in epoch milliseconds; otherwise 0. */
  default long firstSent() {
    return 0;
  }

  /** Present if the child must apply it only once, however often it arrives. */
  default @Nullable CallIdentity identity() {
    return null;
  }

  /** Present if it is a call in a unit of work. */
  default @Nullable JoinedCall joins() {
    return null;
  }

  /** Whether it may use a {@linkplain Mailbox#lend lent} turn, because the lender has deadlocked with its caller. */
  default boolean overtakesLender() {
    return false;
  }

  /** Whether it is a step in the end of a unit of work, which no unit may hold up. */
  default boolean settlesUnit() {
    return false;
  }

  /** Whether it is known to be a call that would create the child if that did not exist. May run application code. */
  default boolean mayCreate() {
    return false;
  }

  /** Whether its caller queues it if it is refused. Only the queued call can tell whether it {@link #mayCreate}. */
  default boolean isDirect() {
    return false;
  }

  /** The local caller that wants to perform it on its own thread, if any. */
  default @Nullable CallerThread callerThread() {
    return null;
  }

  /** Whether another instance of the child may perform it, if a call ends this instance first. */
  default boolean canRunOnNextInstance() {
    return false;
  }

  /** Whether it accepts a stage in place of the result, so that no thread waits for replication. */
  default boolean acceptsHeldReply() {
    return false;
  }

  /** Whether it postpones the passivation or expiry of the child. */
  default boolean countsAsUse() {
    return true;
  }

  /** Whether it completes a call in progress, so that it runs even while the mailbox is on hold. */
  default boolean endsCall() {
    return false;
  }

  /**
   * Reports, on another thread, that the activation ends while it still runs. May block.
   *
   * @param overrun its failure, if it has caused that end by exceeding a time limit
   */
  default void abandon(@Nullable Throwable overrun) {}

  /** Performs the call on a thread for user code, while only concurrent calls of the child may be running. Does not throw. */
  void perform(Instance instance);

  /** Reports that the call will not be performed. Does not block, and may be called on any thread. */
  void refuse(Refusal reason);
}
