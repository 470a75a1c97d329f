package io.supervised.engine.testing;

import io.supervised.ChildContext;
import io.supervised.Stateful;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;

/** A child that accepts only consecutive numbers, and runs actions that a test supplies. */
public class StrictCounter implements Stateful<StrictCounter.Page> {

  record Page(int last) {}

  /** Names of the children that are blocked. */
  public static final Set<String> HOLDING = ConcurrentHashMap.newKeySet();

  /** The action of each child, by name. */
  public static final Map<String, Runnable> ACTIONS = new ConcurrentHashMap<>();

  private final ChildContext self;
  private final CountDownLatch released;
  private int last;

  public StrictCounter(ChildContext self, CountDownLatch released) {
    this.self = self;
    this.released = released;
  }

  /** Throws unless the number follows the last one. */
  public int next(int number) {
    if (number != last + 1) {
      throw new IllegalStateException(number + " after " + last);
    }
    last = number;
    return last;
  }

  public int index() {
    return self.index();
  }

  public void act() {
    Runnable action = ACTIONS.remove(self.name());
    if (action != null) {
      action.run();
    }
  }

  /** Blocks until the test releases it. */
  public void hold() throws InterruptedException {
    HOLDING.add(self.name());
    try {
      released.await();
    } finally {
      HOLDING.remove(self.name());
    }
  }

  @Override
  public Page snapshot() {
    return new Page(last);
  }

  @Override
  public void restore(Page state) {
    last = state.last();
  }
}
