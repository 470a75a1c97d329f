package io.supervised.engine.child.mailbox;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Tracks the calls that have outlasted their activations, and can still call other children. Thread-safe. */
public final class AbandonedCalls {

  private final Map<RunningCalls, String> children = new ConcurrentHashMap<>();

  public void add(String child, RunningCalls calls) {
    children.put(calls, child);
    forgetEnded();
  }

  /** The children with such a call. */
  public Stream<String> children() {
    forgetEnded();
    return children.values().stream();
  }

  private void forgetEnded() {
    children.keySet().removeIf(calls -> !calls.hasThread());
  }
}
