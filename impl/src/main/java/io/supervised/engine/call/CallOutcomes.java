package io.supervised.engine.call;

import io.supervised.OverloadedException;
import io.supervised.SerializationException;
import io.supervised.engine.call.frame.CallFrame.Bytes;
import io.supervised.engine.call.frame.RefusalReason;
import io.supervised.engine.call.location.ChildLocations;
import io.supervised.engine.call.log.CallLog;
import io.supervised.engine.child.StartFailure;
import io.supervised.engine.child.commit.OutsideEffects;
import io.supervised.engine.child.unit.UnitConflictException;
import io.supervised.engine.codec.Codec;
import io.supervised.engine.core.member.NodeId;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Creates the outcomes of calls that fail or stay on this node: the results and exceptions that callers receive. */
record CallOutcomes(Codec codec, ChildLocations cluster) {

  static final String RESULT = "result";

  static Outcome thrown(Throwable thrown) {
    return failure(() -> thrown);
  }

  /** The thread that evaluates the outcome creates the exception, so that its stack trace shows the call site. */
  private static Outcome failure(Supplier<Throwable> exception) {
    return () -> {
      throw exception.get();
    };
  }

  /** The outcome of a read-only method that may have changed another child, which is an effect of the calling method. */
  static Outcome changingOthers(Outcome outcome) {
    return () -> {
      OutsideEffects.recordOperation();
      OutsideEffects.recordUnkeyedOperation();
      return outcome.get();
    };
  }

  /** A result of a child on this node. */
  Outcome returnedHere(String child, CallPlan plan, @Nullable Object value) {
    if (plan.byReference()) {
      Object shared = codec.share(value);
      return () -> shared;
    }
    try {
      Object copy = codec.isolate(value, RESULT);
      return () -> copy;
    } catch (SerializationException failure) {
      return unsendable(
          child, String.valueOf(failure.getMessage()), failure.typeName(), failure.path());
    }
  }

  /** An exception of a child on this node. */
  Outcome threwHere(String child, CallPlan plan, Throwable thrown) {
    return plan.byReference()
        ? thrown(thrown)
        : threw(child, Bytes.of(codec.encodeThrown(thrown)), cluster.self());
  }

  Outcome threw(String child, Bytes thrown, NodeId by) {
    return () -> {
      Throwable decoded;
      try {
        decoded = codec.decodeThrown(
            thrown.array(), thrown.offset(), thrown.length(), cluster.nameOf(by));
      } catch (SerializationException unreadable) {
        throw unreadable(child, unreadable);
      }
      throw decoded;
    };
  }

  /** Explains that the method has run, although its outcome cannot be decoded. */
  static SerializationException unreadable(String child, SerializationException cause) {
    SerializationException reported = new SerializationException(
        CallLog.LOG.unreadableOutcome(child, String.valueOf(cause.getMessage())),
        cause.typeName(),
        cause.path());
    reported.initCause(cause.getCause());
    return reported;
  }

  Outcome unsendable(String child, String reason, String type, String path) {
    return failure(
        () -> new SerializationException(CallLog.LOG.unsendable(child, reason), type, path));
  }

  Outcome abandoned(PendingCall call) {
    return failure(() -> CallLog.LOG.abandoned(call.child()));
  }

  Outcome refused(PendingCall call, NodeId by, RefusalReason reason, String detail) {
    call.markUnanswered();
    String child = call.child();
    String node = cluster.nameOf(by);
    return failure(() -> switch (reason) {
      case OVERLOADED ->
        switch (detail) {
          case IncomingCalls.LACKS_TIME -> lacksTime(call);
          case IncomingCalls.LACKS_MEMORY -> CallLog.LOG.lacksMemory(child, node);
          default -> CallLog.LOG.mailboxFull(child, node);
        };
      case EXPIRED -> CallLog.LOG.notStarted(child, node, timeout(call));
      case NO_STORE -> CallLog.LOG.storeUnavailable(node);
      case NO_REPLICA -> CallLog.LOG.noReplica(node);
      case NO_SUCH_CHILD -> CallLog.LOG.noSuchChild(child);
      case GIVEN_UP -> CallLog.LOG.givenUp(child, detail);
      case CONFLICT ->
        detail.equals(IncomingCalls.FROM_MAILBOX)
            ? UnitConflictException.held(child)
            : new UnitConflictException(detail);
      case CYCLE -> deadlock(call, detail);
      case WRONG_TYPE -> CallLog.LOG.wrongType(child, detail);
      case UNREADABLE -> CallLog.LOG.unreadable(child, node, detail);
      case OTHER_RELEASE -> CallLog.LOG.otherRelease(call.plan().name(), child, detail);
      case UNKNOWN_KIND, UNKNOWN -> CallLog.LOG.incompatibleVersion(child, node, detail);
      case NOT_HERE, NO_LEASE, ELSEWHERE -> new IllegalStateException(reason + " is tried again");
    });
  }

  /** Most calls end so under overload. The logger does not create the exception, as it would resolve each stack frame. */
  private static OverloadedException lacksTime(PendingCall call) {
    return new OverloadedException(CallLog.LOG.lacksTime(call.child(), timeout(call)));
  }

  Outcome nodeLost(PendingCall call, NodeId host) {
    String node = cluster.nameOf(host);
    return failure(() -> CallLog.LOG.nodeLost(node, call.child()));
  }

  /**
   * The outcome after the deadline has expired or the child has failed to start; {@code host} is null if no node had
   * the call.
   */
  Outcome timedOut(PendingCall call, @Nullable NodeId host) {
    call.markUnanswered();
    Optional<StartFailure> failure = call.startFailure();
    if (host == null && failure.isPresent()) {
      StartFailure start = failure.get();
      return failure(
          () -> start.reason().attachTo(CallLog.LOG.startFailed(call.child(), start.cause())));
    }
    Duration timeout = timeout(call);
    String node = host == null ? "" : cluster.nameOf(host);
    return failure(() -> host == null
        ? CallLog.LOG.notAccepted(call.child(), timeout)
        : CallLog.LOG.noAnswer(call.child(), node, timeout));
  }

  private static Duration timeout(PendingCall call) {
    return Duration.ofMillis(TimeUnit.NANOSECONDS.toMillis(call.timeoutNanos()));
  }

  Outcome cycle(PendingCall call, String cycle) {
    return failure(() -> deadlock(call, cycle));
  }

  private static RuntimeException deadlock(PendingCall call, String cycle) {
    return call.givesWay
        ? UnitConflictException.interrupted("it makes way for the waiting calls " + cycle)
        : CallLog.LOG.cycle(call.child(), cycle);
  }

  Outcome withdrawn(PendingCall call) {
    call.markUnanswered();
    return failure(() -> CallLog.LOG.interrupted(call.child()));
  }

  Outcome quorumLost(PendingCall call) {
    return failure(() -> CallLog.LOG.quorumLost(call.child()));
  }

  Outcome restoring(PendingCall call) {
    return failure(() -> CallLog.LOG.restoring(call.child()));
  }

  Outcome leaving(PendingCall call) {
    return failure(() -> CallLog.LOG.leaving(call.child()));
  }

  Outcome leftWaiting(PendingCall call) {
    return failure(() -> CallLog.LOG.leftWaiting(call.child()));
  }
}
