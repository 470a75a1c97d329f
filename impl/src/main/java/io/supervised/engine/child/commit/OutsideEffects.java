package io.supervised.engine.child.commit;

import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * What a call has done to other children without an idempotency key. No rollback undoes that, and a repetition does it
 * again. Only a call with a {@link Savepoint} records it. Used in the child's turn.
 */
public final class OutsideEffects {

  /** The number of the last call of each method. */
  private final Map<Callee, Long> calls = new HashMap<>();

  private long lastChange;
  private long count;

  /** A method, and the type through which it was called. */
  public record Callee(Class<?> type, Method method) {}

  /** Those of the call on this thread; null unless it records them. */
  public static @Nullable OutsideEffects current() {
    CallTransactions call = CallTransactions.current();
    return call == null ? null : call.effects;
  }

  /** Records a call that has run, or may still run. */
  public void recordCall(Callee callee) {
    calls.put(callee, ++count);
  }

  /** Records a change that is no call, if the call on this thread records any. */
  public static void recordChange() {
    OutsideEffects effects = current();
    if (effects != null) {
      effects.lastChange = ++effects.count;
    }
  }

  long count() {
    return count;
  }

  boolean existAfter(long earlierCount, Predicate<Callee> mayChange) {
    return lastChange > earlierCount
        || calls.entrySet().stream()
            .anyMatch(call -> call.getValue() > earlierCount && mayChange.test(call.getKey()));
  }
}
