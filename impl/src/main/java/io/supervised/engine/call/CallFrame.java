package io.supervised.engine.call;

import io.supervised.engine.core.NodeId;
import java.util.List;

/** What nodes say to each other about calls. */
sealed interface CallFrame {

  /**
   * Asks for a call.
   *
   * @param type by which the child is called, as a {@link io.supervised.engine.stub.MethodTable#key}
   * @param method by {@link io.supervised.engine.stub.MethodTable#key}
   * @param deadline by the monotonic clock of the host, in nanoseconds; never later than the caller's
   * @param chain the children that wait for this call, the first one first
   * @param context as in {@link ContextPropagation}
   */
  record Request(
      CallId id,
      String child,
      long type,
      long method,
      long deadline,
      List<String> chain,
      Bytes arguments,
      List<String> context)
      implements CallFrame {}

  /** Asks for something that this build does not know. */
  record UnknownRequest(CallId id, int kind) implements CallFrame {}

  /** The method has returned this. */
  record Returned(CallId id, Bytes result) implements CallFrame {}

  /** The method has thrown this. */
  record Threw(CallId id, Bytes thrown) implements CallFrame {}

  /** The method has run, but what came of it can't be sent. */
  record Unsendable(CallId id, String message, String type, String path) implements CallFrame {}

  /** The call did not run. */
  record Refused(CallId id, RefusalReason reason, String detail) implements CallFrame {}

  /** The method was called, and what came of it will not be known. */
  record Abandoned(CallId id) implements CallFrame {}

  /** All calls of a stream that broke are accounted for: no more of it will come. */
  record Settled(long stream) implements CallFrame {}

  /**
   * Tells the time, which every frame does.
   *
   * @param asking whether the other's time is wanted in return
   */
  record Beacon(boolean asking) implements CallFrame {}

  /**
   * The node runs no more calls: what it has not answered before this one has not run there, and will not.
   */
  record Leaving() implements CallFrame {}

  /** The answer to that. */
  record LeavingNoted() implements CallFrame {}

  /**
   * Follows children that wait for each other, to find whether the first one waits for itself.
   *
   * @param origin the node on which that one waits
   * @param number of its wait there
   * @param path the children that were called, from the one that the first one waits for
   * @param call to the last of them, made by the node that sends this; none if it waits there to be sent
   */
  record Probe(NodeId origin, long number, List<String> path, CallId call) implements CallFrame {}

  /** A call waits for itself, and must not begin any more. */
  record Deadlocked(CallId call, String cycle) implements CallFrame {}

  /** Sent once per session and ignored on receipt. A node of format level 1 omits the context of its requests until it gets this. */
  record TakesContext() implements CallFrame {}

  /**
   * What the node remembers of the past.
   *
   * @param whole whether it is all that it remembers, and not only how it was itself
   * @param asking whether all that the other one remembers is wanted in return
   */
  record Past(boolean whole, boolean asking, List<String> events) implements CallFrame {}

  /** Part of a frame, not to be changed. */
  @SuppressWarnings("ArrayRecordComponent") // nobody compares frames
  record Bytes(byte[] array, int offset, int length) {

    static Bytes of(byte[] whole) {
      return new Bytes(whole, 0, whole.length);
    }
  }
}
