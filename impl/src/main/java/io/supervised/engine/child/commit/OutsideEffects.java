package io.supervised.engine.child.commit;

import io.supervised.SupervisedException;
import io.supervised.engine.child.bean.ObservedInstance;
import io.supervised.spi.Coordination;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * What a call has done that no rollback undoes, mainly to other children. Any such effect keeps a {@linkplain Refusals
 * refusal} from being the outcome of the call. A {@link Savepoint} asks only for those that a repetition would have
 * again, because they lack an idempotency key. A call to a child with {@link Coordination} counts for neither.
 *
 * <p>A call has this record only once it needs it. Thread-safe.
 */
public final class OutsideEffects {

  /** The record of the call whose stages run on this thread, after the reply to its asynchronous call. */
  private static final ThreadLocal<@Nullable OutsideEffects> CONTINUED = new ThreadLocal<>();

  /** The attempts by their method. Null stands for all operations that are no call. */
  private final Map<@Nullable Callee, Tally> attempts = new HashMap<>();

  /** The number of savepoints that the call has taken. */
  private volatile int savepoints;

  private static final class Tally {
    int unrefused;

    /** The last savepoint before an effect without a key, or 0. */
    int unkeyedAfter;
  }

  /** A method, and the type through which it was called. */
  public record Callee(Class<?> type, Method method) {

    boolean coordinates() {
      return type.isAnnotationPresent(Coordination.class);
    }
  }

  /** Those of the call on this thread; null if there is none, or it is part of a unit of work, which undoes them. */
  private static @Nullable OutsideEffects current() {
    CallCommit call = CallCommit.running();
    if (call == null) {
      return CONTINUED.get();
    }
    return call.isInUnit() ? null : call.effects();
  }

  /** Whether this thread runs a call of the given child. */
  public static boolean isCallOf(String child) {
    CallCommit call = CallCommit.running();
    return call != null && call.childName().equals(child);
  }

  public static boolean areRecorded() {
    return current() != null;
  }

  /** Records a call, which counts as an effect until it has ended without one. */
  public static Attempt beginCall(Class<?> type, Method method) {
    OutsideEffects effects = current();
    return effects == null ? unrecorded() : effects.begin(new Callee(type, method));
  }

  /** The same for any other operation. */
  public static Attempt beginOperation() {
    OutsideEffects effects = current();
    return effects == null ? unrecorded() : effects.begin(null);
  }

  /** Records an operation that has had an effect. */
  public static void recordOperation() {
    var _ = beginOperation();
  }

  /** Records that a repetition would make an operation again. */
  public static void recordUnkeyedOperation() {
    OutsideEffects effects = current();
    if (effects != null) {
      effects.addUnkeyed(null);
    }
  }

  private static Attempt unrecorded() {
    return CallCommit.running() == null ? Attempt.OUTSIDE_CALLS : Attempt.IGNORED;
  }

  private Attempt begin(@Nullable Callee callee) {
    add(callee, 1);
    return new Attempt(this, callee, true);
  }

  private synchronized void add(@Nullable Callee callee, int number) {
    tallyOf(callee).unrefused += number;
  }

  private synchronized void addUnkeyed(@Nullable Callee callee) {
    tallyOf(callee).unkeyedAfter = savepoints;
  }

  private Tally tallyOf(@Nullable Callee callee) {
    return attempts.computeIfAbsent(callee, first -> new Tally());
  }

  /** A call or operation that has begun. Any thread may report its end, once. */
  public record Attempt(
      @Nullable OutsideEffects effects, @Nullable Callee callee, boolean observed) {

    /** An attempt that has no effect of its own, such as a call in a unit of work. */
    public static final Attempt IGNORED = new Attempt(null, null, true);

    private static final Attempt OUTSIDE_CALLS = new Attempt(null, null, false);

    /** Reports the end, with null for a success. Must precede the code that gets the outcome. */
    public void ended(@Nullable Throwable failure) {
      if (failure != null && Refusals.deniesEffect(failure)) {
        hadNoEffect();
        if (!observed
            && failure instanceof SupervisedException refusal
            && !(failure instanceof ObservedInstance.Repetition)) {
          Refusals.markUnobserved(refusal);
        }
      }
    }

    /** Reports that the call has run or may still run, which a repetition would do again unless it has a key. */
    public void mayHaveRun(BooleanSupplier hasKey) {
      if (effects != null && effects.savepoints > 0 && !hasKey.getAsBoolean()) {
        effects.addUnkeyed(callee);
      }
    }

    public void hadNoEffect() {
      if (effects != null) {
        effects.add(callee, -1);
      }
    }

    /** Completes the stage of an asynchronous attempt, and records what its dependent stages do on this thread. */
    public void continueWith(Runnable completion) {
      OutsideEffects outer = CONTINUED.get();
      CONTINUED.set(effects);
      try {
        completion.run();
      } finally {
        CONTINUED.set(outer);
      }
    }
  }

  boolean exist(Predicate<Callee> mayChange) {
    return anyMatch(tally -> tally.unrefused > 0, mayChange);
  }

  /** Returns the number of a new savepoint. */
  synchronized int nextSavepoint() {
    return ++savepoints;
  }

  boolean existUnkeyedAfter(int savepoint, Predicate<Callee> mayChange) {
    return anyMatch(tally -> tally.unkeyedAfter >= savepoint, mayChange);
  }

  /** Inspects the code of the callees outside the lock. */
  private boolean anyMatch(Predicate<Tally> counts, Predicate<Callee> mayChange) {
    List<@Nullable Callee> called = new ArrayList<>();
    synchronized (this) {
      attempts.forEach((callee, tally) -> {
        if (counts.test(tally)) {
          called.add(callee);
        }
      });
    }
    return called.stream()
        .anyMatch(callee -> callee == null || (!callee.coordinates() && mayChange.test(callee)));
  }
}
