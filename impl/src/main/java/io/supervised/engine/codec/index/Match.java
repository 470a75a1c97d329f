package io.supervised.engine.codec.index;

import java.util.Map;

/**
 * An entity that a {@link Selection} has found.
 *
 * @param values those of the selection's columns, by their names; a null value has no entry
 */
public record Match(Position position, Map<String, Object> values) {

  /** A place in the order of a result: the key of the ordering field, then the id. */
  public record Position(String key, String id) {}
}
