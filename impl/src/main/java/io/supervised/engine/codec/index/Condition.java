package io.supervised.engine.codec.index;

import java.util.List;

/**
 * Requires that a key of a field is in one of some ranges.
 *
 * @param field its position in the {@link IndexSchema}
 */
public record Condition(int field, List<Range> ranges) {

  /** The keys from one, inclusive, up to another, exclusive. */
  public record Range(String from, String to) {
    public static Range of(String key) {
      return new Range(key, after(key));
    }

    /** The least key that is greater than the given one. */
    public static String after(String key) {
      return key + '\0';
    }

    public boolean isSingle() {
      return to.equals(after(from));
    }
  }

  /** Whether each range is a single key. */
  public boolean listsKeys() {
    for (Range range : ranges) {
      if (!range.isSingle()) {
        return false;
      }
    }
    return true;
  }

  public boolean includes(String key) {
    for (Range range : ranges) {
      if (range.from().compareTo(key) <= 0 && key.compareTo(range.to()) < 0) {
        return true;
      }
    }
    return false;
  }

  boolean holdsFor(IndexedValues values) {
    String sole = values.soleKey(field);
    if (sole != null) {
      return includes(sole);
    }
    for (String key : values.keys(field)) {
      if (includes(key)) {
        return true;
      }
    }
    return false;
  }
}
