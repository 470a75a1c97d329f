package io.supervised.engine.feature.unit;

import io.supervised.engine.base.stub.CallGuard;
import io.supervised.engine.base.thread.TaskClock;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets other threads join a unit through the stubs that one run of its method has obtained. Only a method whose tasks
 * can reach an entity has one, because the node cannot tell those threads from others. Thread-safe.
 */
final class UnitStubs implements CallGuard {

  /** The workers of a parallel stream continue for a while after the stream has thrown. */
  private static final long STRAGGLING_NANOS = TimeUnit.MINUTES.toNanos(1);

  private final Thread owner = Thread.currentThread();

  /** Held during a call, so that the calls of a unit have one order, and none outlasts the method. */
  private final ReentrantLock turn = new ReentrantLock();

  /** Null after the run. */
  private volatile @Nullable UnitScope scope;

  private volatile long refusesUntil = TaskClock.current().nanoTime();

  UnitStubs(UnitScope scope) {
    this.scope = scope;
  }

  @Override
  public <V extends @Nullable Object> V around(String entity, Supplier<V> call) {
    UnitScope callers = UnitScope.current();
    if (callers != null && callers != scope) {
      return call.get(); // a participant or another unit has received the stub
    }
    turn.lock();
    try {
      UnitScope open = scope;
      if (open != null) {
        return open.include(call);
      }
    } finally {
      turn.unlock();
    }
    if (Thread.currentThread() != owner && TaskClock.current().nanoTime() - refusesUntil < 0) {
      throw UnitLog.LOG.otherThread(entity);
    }
    return call.get();
  }

  /** Waits for a call in progress. Only the first end counts. */
  void end(boolean failed) {
    turn.lock();
    try {
      if (failed && scope != null) {
        refusesUntil = TaskClock.current().nanoTime() + STRAGGLING_NANOS;
      }
      scope = null;
    } finally {
      turn.unlock();
    }
  }
}
