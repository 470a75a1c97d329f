package io.supervised.engine.child.commit;

import io.supervised.SupervisedException;
import io.supervised.engine.child.bean.ObservedInstance;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * What a call has done that no rollback undoes, mainly to other children. Any such effect keeps a {@linkplain Refusals
 * refusal} from being the outcome of the call. A {@link Savepoint} asks only for those that a repetition would have
 * again, because they lack an idempotency key. A call of a {@code @ReadOnly} method, or to a child with {@code @Coordination}, counts for neither.
 *
 * <p>A call has this record only once it needs it. Thread-safe.
 */
public final class OutsideEffects {

  /** The record of the call whose stages run on this thread, after the reply to its asynchronous call. */
  private static final ThreadLocal<@Nullable OutsideEffects> CONTINUED = new ThreadLocal<>();

  /** Notifies the caller of a read-only method, which expects no effect; null for other methods, and after its use. */
  private @Nullable Runnable report;

  /** The number of calls and operations that were not refused. */
  private int unrefused;

  /** The number of savepoints that the call has taken. */
  private volatile int savepoints;

  /** The last savepoint before an effect without a key, or 0. */
  private volatile int unkeyedAfter;

  /** The last savepoint before each request of a library that may have had an effect, in ascending order. */
  private @Nullable List<Integer> requests;

  OutsideEffects(@Nullable Runnable report) {
    this.report = report;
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

  /** Records a call. If it may change its child, it counts as an effect until it has ended without one. */
  public static Attempt beginCall(boolean mayChange) {
    OutsideEffects effects = current();
    if (effects == null) {
      return unrecorded();
    } else if (!mayChange) {
      return new Attempt(effects, false, true);
    }
    effects.report();
    return effects.begin();
  }

  /** Records a request of a library as a call without a key. The result takes that back, on any thread. */
  public static Runnable beginRequest() {
    Attempt attempt = beginCall(true);
    OutsideEffects effects = attempt.effects();
    if (effects == null) {
      return () -> {};
    }
    int savepoint = effects.addRequest();
    AtomicBoolean reversed = new AtomicBoolean();
    return () -> {
      if (reversed.compareAndSet(false, true)) {
        attempt.hadNoEffect();
        effects.removeRequest(savepoint);
      }
    };
  }

  private synchronized int addRequest() {
    if (savepoints > 0) {
      requests = requests == null ? new ArrayList<>() : requests;
      requests.add(savepoints);
    }
    return savepoints;
  }

  private synchronized void removeRequest(Integer savepoint) {
    if (requests != null) {
      requests.remove(/* element */ savepoint);
    }
  }

  /** Records any other operation, which counts in the same way. */
  public static Attempt beginOperation() {
    OutsideEffects effects = current();
    return effects == null ? unrecorded() : effects.begin();
  }

  /** Records an operation that has had an effect. */
  public static void recordOperation() {
    var _ = beginCall(true);
  }

  /** Records that a repetition would make an operation again. */
  public static void recordUnkeyedOperation() {
    OutsideEffects effects = current();
    if (effects != null) {
      effects.report();
      effects.addUnkeyed();
    }
  }

  private static Attempt unrecorded() {
    return CallCommit.running() == null ? Attempt.OUTSIDE_CALLS : Attempt.IGNORED;
  }

  /** It precedes the effect, so that it does not depend on a reply which may come too late. */
  private void report() {
    Runnable first;
    synchronized (this) {
      first = report;
      report = null;
    }
    if (first != null) {
      first.run();
    }
  }

  private Attempt begin() {
    add(1);
    return new Attempt(this, true, true);
  }

  private synchronized void add(int number) {
    unrefused += number;
  }

  private void addUnkeyed() {
    unkeyedAfter = savepoints;
  }

  /**
   * A call or operation that has begun. Any thread may report its end, once.
   *
   * @param counts false for a call that changes nothing
   */
  public record Attempt(@Nullable OutsideEffects effects, boolean counts, boolean observed) {

    /** An attempt that has no effect of its own, such as a call in a unit of work. */
    public static final Attempt IGNORED = new Attempt(null, false, true);

    private static final Attempt OUTSIDE_CALLS = new Attempt(null, false, false);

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
      if (effects != null && counts && effects.savepoints > 0 && !hasKey.getAsBoolean()) {
        effects.addUnkeyed();
      }
    }

    public void hadNoEffect() {
      if (effects != null && counts) {
        effects.add(-1);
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

  synchronized boolean exist() {
    return unrefused > 0;
  }

  /** Returns the number of a new savepoint. */
  synchronized int nextSavepoint() {
    return ++savepoints;
  }

  synchronized boolean existUnkeyedAfter(int savepoint) {
    return unkeyedAfter >= savepoint
        || (requests != null && !requests.isEmpty() && requests.getLast() >= savepoint);
  }
}
