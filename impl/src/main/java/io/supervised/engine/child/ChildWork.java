package io.supervised.engine.child;

import java.util.Map;

/**
 * The current work of a child. Its name and components are part of the wire format.
 *
 * @param waiting how many calls wait for others to end
 * @param running the methods that run, with the milliseconds since they began
 */
public record ChildWork(int waiting, Map<String, Long> running) {

  /** No queued or running calls. */
  public static final ChildWork NONE = new ChildWork(0, Map.of());
}
