package io.supervised.engine.call;

import io.supervised.engine.base.thread.Scheduler;
import io.supervised.engine.call.admission.Admission;
import io.supervised.engine.call.admission.CallKind;
import io.supervised.engine.call.frame.CallHeaders;
import io.supervised.engine.call.location.ChildLocations;
import io.supervised.engine.call.location.LocalChildren;
import io.supervised.engine.child.activation.ChildHost;
import io.supervised.engine.child.delivery.NodeDeliveries;
import io.supervised.engine.child.mailbox.CallChains;
import io.supervised.engine.child.state.Rollout;
import io.supervised.engine.codec.Codec;
import java.util.function.LongSupplier;

/**
 * The components that the outgoing and incoming calls of this node share.
 *
 * @param children the local children
 * @param chains tracks which child waits for which
 * @param codec encodes arguments and results
 * @param clock monotonic, in nanoseconds
 * @param propagation carries the caller's context with each call
 */
record LocalCallContext(
    ChildLocations cluster,
    LocalChildren children,
    CallChains chains,
    Codec codec,
    CallOutcomes outcomes,
    Admission admission,
    Scheduler scheduler,
    LongSupplier clock,
    ContextPropagation propagation) {

  long now() {
    return clock.getAsLong();
  }

  NodeDeliveries deliveries() {
    return children.host().orElseThrow().deliveries();
  }

  /** Whether a name is that of a request between nodes, which no child can have. */
  static boolean isInternal(String called) {
    return called.isEmpty() || Character.isISOControl(called.charAt(0));
  }

  /** Classifies a call for its admission; {@code unlimited} says that it is known to have no deadline. */
  static CallKind kindOf(String called, long method, CallHeaders headers, boolean unlimited) {
    if (isInternal(called)) {
      return CallKind.INTERNAL;
    }
    return method == BeanMethods.PART_REQUEST ? CallKind.SETTLING : CallKind.of(headers, unlimited);
  }

  /** The requests between nodes do not depend on the release of the application. */
  Rollout rolloutFor(String called) {
    return isInternal(called)
        ? Rollout.NONE
        : children.host().map(ChildHost::rollout).orElse(Rollout.NONE);
  }
}
