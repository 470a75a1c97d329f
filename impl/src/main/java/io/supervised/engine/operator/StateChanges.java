package io.supervised.engine.operator;

import java.util.List;

/**
 * The changes that a replacement makes to a child's state. Wire format.
 *
 * @param first up to {@link #MAX_LISTED}, outer values first
 */
public record StateChanges(int total, List<Change> first) {

  public static final int MAX_LISTED = 100;

  /** One changed value. A text is empty if the value was added or removed. */
  public record Change(String field, String from, String to) {}
}
