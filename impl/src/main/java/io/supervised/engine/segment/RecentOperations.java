package io.supervised.engine.segment;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.UUID;

/** The most recent operations of one kind on a child, so that a repeated one has no effect. Not thread-safe. */
final class RecentOperations {

  private static final int CAPACITY = 16;

  private final Deque<UUID> operations = new ArrayDeque<>();

  /** Records an operation; false if it is a repetition. */
  boolean add(UUID operation) {
    if (operations.contains(operation)) {
      return false;
    }
    if (operations.size() == CAPACITY) {
      operations.remove();
    }
    operations.add(operation);
    return true;
  }
}
