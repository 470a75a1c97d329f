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
      return to.length() == from.length() + 1 && to.startsWith(from) && to.endsWith("\0");
    }
  }

  /**
   * A range of {@linkplain IndexKeys#uncut uncut} keys. Its bounds begin with {@link IndexKeys#END}, so that it includes
   * no ordinary key.
   */
  public static Condition uncut(int field, String from, String to) {
    return new Condition(field, List.of(new Range(IndexKeys.END + from, IndexKeys.END + to)));
  }

  private boolean isUncut() {
    return ranges.size() == 1 && ranges.get(0).from().startsWith(IndexKeys.END);
  }

  /** A condition on ordinary keys that holds whenever this one does. */
  public Condition widened() {
    if (!isUncut()) {
      return this;
    }
    String from = IndexKeys.cut(ranges.get(0).from().substring(1));
    String to = IndexKeys.cut(ranges.get(0).to().substring(1)) + (char) 0xff;
    return new Condition(field, List.of(new Range(from, to)));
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
      return includes(isUncut() ? IndexKeys.END + IndexKeys.uncut(values.value(field)) : sole);
    }
    for (String key : values.keys(field)) {
      if (includes(key)) {
        return true;
      }
    }
    return false;
  }
}
