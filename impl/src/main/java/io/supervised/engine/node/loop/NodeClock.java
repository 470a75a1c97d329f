package io.supervised.engine.node.loop;

import io.supervised.engine.core.message.Time;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The clocks of the machine. */
public final class NodeClock implements Supplier<Time> {

  private volatile @Nullable Time frozenAt;

  /** Freezes the clock, to simulate a pause. */
  public void freeze() {
    frozenAt = get();
  }

  @Override
  public Time get() {
    Time last = frozenAt;
    return last != null
        ? last
        : new Time(TimeUnit.NANOSECONDS.toMillis(System.nanoTime()), System.currentTimeMillis());
  }
}
