package io.supervised.engine.child.mailbox;

import io.supervised.engine.child.bean.InstanceFactory.Instance;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Records the outcomes of calls. For a model checker, which runs one thread at a time and must not instrument this class. */
final class CallTracker {

  private final List<Call> calls = new ArrayList<>();
  private final Set<Call> running = new HashSet<>();
  private final Map<Thread, Integer> last = new HashMap<>();
  private boolean closed;

  /** Creates the next call of the current thread. */
  Call call(boolean concurrent) {
    Call call = new Call(calls.size(), Thread.currentThread(), concurrent);
    calls.add(call);
    return call;
  }

  void begin(Delivery delivery) {
    Call call = (Call) delivery;
    check(!closed, "runs after the end");
    if (!call.concurrent) {
      check(running.stream().allMatch(Delivery::isConcurrent), "does not run alone");
      Integer before = last.put(call.caller, call.number);
      check(before == null || before < call.number, "is overtaken");
    }
    running.add(call);
  }

  void end(Delivery delivery) {
    Call call = (Call) delivery;
    running.remove(call);
    call.complete("performed");
  }

  /** Checks that no call is running, and forbids further ones. */
  void close() {
    check(running.isEmpty(), "runs at the end");
    closed = true;
  }

  /** Checks that each call has ended. */
  void verifyAllEnded() {
    calls.forEach(call -> check(call.outcome != null, "waits for ever"));
  }

  String outcome(Call call) {
    return call.outcome == null ? "waits" : call.outcome;
  }

  private static void check(boolean condition, String violation) {
    if (!condition) {
      throw new AssertionError("a call " + violation);
    }
  }

  static final class Call implements Delivery {

    private final int number;
    private final Thread caller;
    private final boolean concurrent;
    private @Nullable String outcome;

    private Call(int number, Thread caller, boolean concurrent) {
      this.number = number;
      this.caller = caller;
      this.concurrent = concurrent;
    }

    private void complete(String end) {
      check(outcome == null, "has two ends: " + outcome + " and " + end);
      outcome = end;
    }

    @Override
    public boolean isConcurrent() {
      return concurrent;
    }

    @Override
    public void perform(Instance instance) {
      throw new AssertionError("there is no instance");
    }

    @Override
    public void refuse(Refusal reason) {
      complete(reason.name());
    }
  }
}
