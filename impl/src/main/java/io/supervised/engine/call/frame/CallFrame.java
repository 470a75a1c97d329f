package io.supervised.engine.call.frame;

import io.supervised.engine.child.ledger.UnitId;
import io.supervised.engine.core.member.NodeId;
import java.util.List;

/** A message of the call protocol between nodes. */
public sealed interface CallFrame {

  /**
   * Requests a call.
   *
   * @param type the type through which the child is called, as a {@link io.supervised.engine.base.stub.MethodTable#key}
   * @param method by {@link io.supervised.engine.base.stub.MethodTable#key}
   * @param deadline by the monotonic clock of the host, in nanoseconds; never later than the caller's
   * @param chain the children that wait for this call, outermost first
   * @param context as in {@code ContextPropagation}
   * @param blocking whether the callers of this call, and of the sender's earlier unanswered calls to the child, all
   *     wait for their replies. They are then different threads, which rely on no order
   */
  record Request(
      CallId id,
      String child,
      long type,
      long method,
      long deadline,
      List<String> chain,
      Bytes arguments,
      List<String> context,
      boolean blocking)
      implements CallFrame {}

  /** A request of a kind that this version does not know. */
  record UnknownRequest(CallId id, int kind) implements CallFrame {}

  /** The result of the method. */
  record Returned(CallId id, Bytes result) implements CallFrame {}

  /** The exception that the method threw. */
  record Threw(CallId id, Bytes thrown) implements CallFrame {}

  /** The method ran, but its result cannot be serialized. */
  record Unsendable(CallId id, String message, String type, String path) implements CallFrame {}

  /** The call did not run. */
  record Refused(CallId id, RefusalReason reason, String detail) implements CallFrame {}

  /** The method was invoked, but its outcome will not be reported. */
  record Abandoned(CallId id) implements CallFrame {}

  /** Precedes the reply to a call of a read-only method that may change another child. */
  record ChangesOthers(CallId id) implements CallFrame {

    /** The format level from which all nodes send it. */
    public static final int LEVEL = 9;
  }

  /** Ends a broken stream: all its calls are accounted for, and no more follow. */
  record Settled(long stream) implements CallFrame {}

  /**
   * Carries only the sender's timestamp, which every frame has.
   *
   * @param replyRequested whether the sender requests the receiver's timestamp in return
   */
  record Beacon(boolean replyRequested) implements CallFrame {}

  /**
   * Announces that the node runs no more calls. A call that it has not answered before this frame has not run there,
   * and will not.
   */
  record Leaving() implements CallFrame {}

  /** Acknowledges {@code Leaving}. */
  record LeavingNoted() implements CallFrame {}

  /** A frame of the deadlock detector. */
  sealed interface Detection extends CallFrame {}

  /**
   * Follows a chain of waiting children to detect whether the first one waits for itself.
   *
   * @param origin the node on which the first child waits
   * @param number identifies its wait on that node
   * @param path the called children, starting with the one that the first child waits for
   * @param call the sender's call to the last child of the path; {@code CallId.NONE} if it is still waiting to be sent
   */
  record Probe(NodeId origin, long number, List<String> path, CallId call) implements Detection {}

  /**
   * Follows the wait of a unit of work to the next entity that a unit holds.
   *
   * @param ordered whether the sender has asynchronous calls in flight, which the call of the probe must not overtake
   * @param waits as in {@link io.supervised.engine.child.ledger.JoinedCall#waits}
   */
  record UnitProbe(Probe probe, UnitId unit, boolean ordered, boolean waits) implements Detection {}

  /**
   * Asks a node to continue the {@link UnitProbe} of a unit that runs once, along the calls for which the holder of the
   * path's last entity waits there.
   */
  record HolderProbe(Probe probe, UnitId unit, UnitId holder) implements Detection {}

  /** Answers a {@link UnitProbe}: the unit must end the wait with that number, and be rolled back. */
  record GiveWay(long number, List<String> path) implements Detection {}

  /** Reports that a call is deadlocked and must not start. */
  record Deadlocked(CallId call, String cycle) implements Detection {}

  /**
   * Events from the sender's event history.
   *
   * @param complete whether they are its complete history, and not only its own events
   * @param replyRequested whether the sender requests the receiver's complete history in return
   */
  record Past(boolean complete, boolean replyRequested, List<String> events) implements CallFrame {}

  /**
   * Asks the holder of a child for one {@link Notice}, and replaces the previous request with that id.
   *
   * @param known the notice is due once the child's version does not begin with this; empty to withdraw the request
   */
  record Interest(long watch, String child, String known) implements CallFrame {}

  /**
   * Answers an {@link Interest}.
   *
   * @param changed false if the node cannot answer for the child now, so that the watcher must ask again
   */
  record Notice(long watch, boolean changed) implements CallFrame {}

  /** A slice of a frame; must not be modified. */
  @SuppressWarnings("ArrayRecordComponent") // frames are never compared
  record Bytes(byte[] array, int offset, int length) {

    public static Bytes of(byte[] array) {
      return new Bytes(array, 0, array.length);
    }
  }
}
