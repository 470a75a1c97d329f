package io.supervised.engine.node.loop;

import io.supervised.engine.child.RunPermit;
import io.supervised.engine.core.message.Time;
import java.util.function.Supplier;

/**
 * Checks the lease before user code runs, with one volatile read and both clocks, so that a thread that resumes after a pause or a
 * suspension of the machine is stopped before anything else is decided.
 */
public final class LeaseGate implements RunPermit {

  private final Supplier<Time> clock;
  private volatile Time until = Time.NEVER;
  private boolean closed;

  public LeaseGate(Supplier<Time> clock) {
    this.clock = clock;
  }

  public synchronized void validUntil(Time end) {
    until = closed ? Time.NEVER : end;
  }

  /** Denies permission permanently, regardless of later leases. */
  public synchronized void close() {
    closed = true;
    until = Time.NEVER;
  }

  @Override
  public boolean isValid() {
    Time end = until; // read first, so that the clocks reveal a pause at this point
    return clock.get().isBefore(end);
  }
}
