package io.supervised.engine.child.activation;

import io.supervised.engine.child.ledger.CallIdentity;
import io.supervised.engine.child.ledger.LedgerLog;
import io.supervised.engine.child.log.ChildLog;
import java.lang.reflect.InvocationTargetException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The filters that a call passes between the mailbox of its child and its commit. Thread-safe. */
public final class CallFilters {

  /** The order of the filters, outermost first. Those of one stage run in the order in which they were added. */
  public enum Stage {
    /** Locks the child or repeats the call, as units of work do. The later stages see each attempt. */
    ATTEMPTS,
    /** Adds to the result, as watches do. */
    REPLY,
    /** Measures the call. */
    STATISTICS,
    /** Makes a stop wait for the stage that an asynchronous method has returned. */
    PENDING_RESULTS,
    /** Answers a duplicate from its receipt, and otherwise adds a receipt to the commit. */
    RECEIPTS
  }

  private final Map<Stage, List<CallFilter>> innermostFirst =
      new TreeMap<>(Comparator.reverseOrder());
  private volatile CallFilter.Next chain = CallFilters::commit;

  CallFilters() {
    add(Stage.STATISTICS, (call, next) -> call.child().calls().measure(call, next));
    add(Stage.PENDING_RESULTS, (call, next) -> call.child().calls().track(next.invoke(call)));
    add(Stage.RECEIPTS, CallFilters::applyOnce);
  }

  /** To be called before any child starts. */
  public synchronized void add(Stage stage, CallFilter added) {
    innermostFirst.computeIfAbsent(stage, none -> new ArrayList<>()).add(0, added);
    CallFilter.Next composed = CallFilters::commit;
    for (CallFilter filter :
        innermostFirst.values().stream().flatMap(List::stream).toList()) {
      CallFilter.Next next = composed;
      composed = call -> filter.invoke(call, next);
    }
    chain = composed;
  }

  @Nullable
  Object invoke(Invocation call) throws IllegalAccessException, InvocationTargetException {
    return chain.invoke(call);
  }

  private static @Nullable Object applyOnce(Invocation call, CallFilter.Next next)
      throws IllegalAccessException, InvocationTargetException {
    CallIdentity identity = call.delivery().identity();
    if (call.receipt() != null) {
      // The child's own deliveries bring their receipts, and continue while it terminates.
      return next.invoke(call);
    } else if (identity == null || !identity.leavesReceipt()) {
      return next.invoke(unlessTerminating(call));
    }
    return call.child()
        .ledger()
        .applyOnce(
            identity,
            call.method(),
            call.arguments(),
            receipt -> next.invoke(unlessReplaced(unlessTerminating(call)).with(receipt)));
  }

  /** A missing receipt does not prove that an earlier attempt has not run, if a predecessor may have had it. */
  private static Invocation unlessReplaced(Invocation call) {
    if (call.delivery().identity() instanceof CallIdentity.Keyed key && key.repeatedWithin() > 0) {
      LiveChild child = call.child();
      Instant deadline = Instant.now().plus(call.delivery().timeLeft().orElseThrow());
      // The time at which a successor has inherited an outbox is not recorded.
      if (child.plan().replacedAt() >= deadline.minusNanos(key.repeatedWithin()).toEpochMilli()
          || child.currentLedger().life().successions() > 0) {
        throw ChildLog.LOG.replacedDuringCall(child.plan().name());
      }
    }
    return call;
  }

  private static Invocation unlessTerminating(Invocation call) {
    LiveChild child = call.child();
    if (child.isTerminating()) {
      throw LedgerLog.LOG.terminating(
          child.plan().name(), child.ledger().current().backlog().outgoing());
    }
    return call;
  }

  private static @Nullable Object commit(Invocation call)
      throws IllegalAccessException, InvocationTargetException {
    return call.child().committing().commit(call);
  }
}
