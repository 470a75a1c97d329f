package io.supervised.engine.feature.unit;

import static java.util.Objects.requireNonNull;

import io.supervised.engine.call.CallSender;
import io.supervised.engine.call.OutgoingCall;
import io.supervised.engine.call.OutgoingFilter;
import io.supervised.engine.child.ledger.JoinedCall;
import io.supervised.engine.child.mailbox.CallChains;
import io.supervised.engine.child.unit.UnitConflictException;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Makes the calls of a method join its unit of work, which any failure of such a call rolls back. */
record JoiningFilter(CallSender sender, CallChains chains) implements OutgoingFilter {

  @Override
  public @Nullable Object call(OutgoingCall call, Next next) throws Throwable {
    UnitScope unit = UnitScope.current();
    if (unit == null) {
      return next.call(call);
    }
    try {
      if (call.plan().returnsStage()) {
        sender.checkDetached(call.child());
      }
      return unit.runsIn(call.child())
          ? callItself(unit, call)
          : join(unit, unit.join(call.child()), call, next);
    } catch (Throwable thrown) {
      Throwable failure = unit.callFailed(thrown);
      chains.markPropagating(failure);
      throw failure;
    }
  }

  /** Such a call bypasses the mailbox and the filters of the entity, which check deletions and keys. */
  private @Nullable Object callItself(UnitScope unit, OutgoingCall call) throws Throwable {
    if (requireNonNull(unit.runningEntity()).requireKeeper().ledger().get().terminating()) {
      throw UnitLog.LOG.deletedInUnit(call.child());
    } else if (sender.hasKey(call)) {
      throw UnitLog.LOG.keyOnOwnStub(call.child());
    }
    return sender.callInPlace(call, unit::instanceFor);
  }

  private static @Nullable Object join(
      UnitScope unit, JoinedCall joined, OutgoingCall call, Next next) throws Throwable {

    OutgoingCall limited = call.copyingWithin(Duration.ofMillis(joined.millisLeft()));
    try {
      Object reply = next.call(limited.with(call.headers().joining(joined)));
      return unit.count(Vote.decode(call.child(), requireNonNull(reply)));
    } catch (UnitConflictException conflict) {
      if (conflict.isBeforeCall() && unit.beginsToWait()) {
        return join(
            unit,
            new JoinedCall(joined.id(), joined.opens(), unit.timeLeft().toMillis(), true, true),
            call,
            next);
      }
      throw unit.refusedBy(call.child(), conflict);
    }
  }

  @Override
  public void checkEffect(Supplier<String> description) {
    UnitScope.exclude(description);
  }

  @Override
  public boolean defersCommit() {
    return UnitScope.current() != null;
  }
}
