package io.supervised.engine.feature.unit;

import io.supervised.UnitAbortedException;
import io.supervised.engine.child.commit.Refusals;
import io.supervised.engine.child.ledger.JoinedCall;
import io.supervised.engine.child.unit.UnitConflictException;
import java.lang.reflect.Method;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Decides whether one unit of work is repeated after a rollback, or runs once and waits for its locks. Thread-safe. */
final class RepetitionRule {

  private final Method method;
  private final NodeUnits node;
  private final Supplier<Optional<String>> changedArgument;

  /** Why the unit runs once; null while it can be repeated. */
  private volatile @Nullable String once;

  /**
   * Creates the rule of a unit that can be repeated.
   *
   * @param changedArgument describes the first argument that differs from the original, and the remedy
   */
  RepetitionRule(Method method, NodeUnits node, Supplier<Optional<String>> changedArgument) {
    this.method = method;
    this.node = node;
    this.changedArgument = changedArgument;
  }

  /** Keeps the unit from being repeated. The first reason stays. */
  synchronized void runOnce(String why) {
    if (once == null) {
      once = why;
    }
  }

  boolean runsOnce() {
    return once != null;
  }

  /** A node of an earlier format level cannot let a unit wait, so any conflict then ends it. */
  boolean waits() {
    return runsOnce() && node.formats().allows(JoinedCall.WAITING_LEVEL);
  }

  /** Called at a conflict. Returns whether the unit waits from now on, because an argument has changed. */
  boolean beginsToWait() {
    if (runsOnce()) {
      return false;
    }
    changedArgument.get().ifPresent(this::runOnce);
    return waits();
  }

  /**
   * Called after the rollback of an attempt whose method has begun.
   *
   * @throws UnitAbortedException if the failure would make the node or the caller repeat a unit that must not run again
   */
  void checkAfter(Throwable failure) {
    if (causesRepetition(failure)) {
      String obstacle = Optional.ofNullable(once).or(changedArgument).orElse(null);
      if (obstacle != null) {
        throw UnitLog.aborted(method, obstacle, failure);
      }
    }
  }

  static boolean causesRepetition(Throwable failure) {
    return failure instanceof UnitConflictException || Refusals.advisesRetry(failure);
  }
}
