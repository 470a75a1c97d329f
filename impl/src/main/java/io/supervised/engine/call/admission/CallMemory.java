package io.supervised.engine.call.admission;

import io.supervised.engine.base.wire.ByteBudget;
import java.util.IdentityHashMap;

/**
 * The heap that the outgoing and incoming calls of a node share. A text that several calls retain counts once.
 * Thread-safe.
 */
final class CallMemory {

  /** The calls of units that hold locks may exceed the limit by this share, because the others may wait for them. */
  private static final double RESERVE_SHARE = 0.25;

  private final ByteBudget budget;
  private final IdentityHashMap<String, Integer> callsByText = new IdentityHashMap<>();

  CallMemory(ByteBudget budget) {
    this.budget = budget;
  }

  /** Whether a call fits behind that many others to its child, which are taken to be as large. */
  boolean fits(CallKind kind, int waiting, long bytes) {
    return budget.allows(
        kind.holdsLocks()
            ? bytes - (long) (budget.limit() * RESERVE_SHARE)
            : bytes + Math.min(waiting * bytes, used()));
  }

  /** The bytes that {@link #retain} would add. */
  long neededFor(CallSize call) {
    long bytes = call.ownBytes();
    for (String text : call.sharedTexts()) {
      bytes += isRetained(text) ? 0 : text.length();
    }
    return bytes;
  }

  void retain(CallSize call) {
    add(call.ownBytes());
    for (String text : call.sharedTexts()) {
      retainText(text);
    }
  }

  void release(CallSize call) {
    add(-call.ownBytes());
    for (String text : call.sharedTexts()) {
      releaseText(text);
    }
  }

  private synchronized boolean isRetained(String text) {
    return callsByText.containsKey(text);
  }

  private synchronized void retainText(String text) {
    if (callsByText.merge(text, 1, Integer::sum) == 1) {
      add(text.length());
    }
  }

  private synchronized void releaseText(String text) {
    if (callsByText.computeIfPresent(text, (same, calls) -> calls == 1 ? null : calls - 1)
        == null) {
      add(-text.length());
    }
  }

  /** Takes bytes, or returns them if the number is negative. */
  void add(long bytes) {
    budget.add(bytes);
  }

  long used() {
    return budget.used();
  }
}
