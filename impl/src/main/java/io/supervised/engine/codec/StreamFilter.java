package io.supervised.engine.codec;

import io.supervised.engine.codec.allow.AllowList;
import java.io.ObjectInputFilter;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Restricts the classes, the depth and the array allocations of one stream. References need no limit, because each takes a byte. Not thread-safe. */
public final class StreamFilter implements ObjectInputFilter {
  /* Arrays are allocated before their elements are read, so a stream must not claim more elements than it can have bytes for.
   * That holds for all its arrays together: nested ones could otherwise each claim the whole. A hash table is announced as
   * an array of Map.Entry; it has room for up to eight times its entries, each of which takes five bytes or more. */

  /** The maximum nesting depth of a value; deserialization uses several stack frames per level. */
  static final int MAX_DEPTH = 250;

  private static final Map<Class<?>, Integer> WIDTHS = Map.of(
      short.class, 2, char.class, 2, int.class, 4, float.class, 4, long.class, 8, double.class, 8);

  private final AllowList allowed;
  private final long length;
  private long claimed;
  private @Nullable String refused;
  private @Nullable String latest;
  private boolean tooDeep;
  private @Nullable Class<?> resolved;

  public StreamFilter(AllowList allowed, int length) {
    this.allowed = allowed;
    this.length = length;
  }

  @Override
  public Status checkInput(FilterInfo info) {
    if (info.depth() > MAX_DEPTH) {
      tooDeep = true;
      return Status.REJECTED;
    }
    Class<?> type = info.serialClass();
    if (type == null) {
      return Status.UNDECIDED;
    }
    if (type == resolved) {
      resolved = null;
      return Status.ALLOWED;
    }
    // Invariant X1: a stream creates only objects of allowed classes.
    if (!allowed.allows(type) && !Surrogates.isSurrogate(type) && !allowed.allowsAsResolved(type)) {
      refuse(type.getTypeName());
      return Status.REJECTED;
    }
    latest = type.getTypeName();
    return claim(type, info.arrayLength()) ? Status.ALLOWED : Status.REJECTED;
  }

  /**
   * Allows the next object of this class, which replaces a deserialized one; Java also applies the filter to
   * replacements.
   */
  void resolvedTo(Class<?> type) {
    resolved = type;
  }

  /** Whether a class passes this filter only as the result of a serial proxy. Java applies the same check to results and content. */
  boolean isOnlyResolvable(Class<?> type) {
    return !allowed.allows(type) && allowed.allowsAsResolved(type);
  }

  /** Records a refused class; only the first one is retained. */
  void refuse(String typeName) {
    if (refused == null) {
      refused = typeName;
    }
  }

  /** The class that was refused, if one was. */
  @Nullable
  String refused() {
    return refused;
  }

  boolean isTooDeep() {
    return tooDeep;
  }

  /** The last class that was allowed. */
  String latest() {
    return latest == null ? "unknown" : latest;
  }

  private boolean claim(Class<?> type, long elements) {
    if (elements < 0) {
      return true;
    }
    Class<?> component = type.getComponentType();
    long bytes =
        component == Map.Entry.class ? elements / 2 : elements * WIDTHS.getOrDefault(component, 1);
    claimed += bytes;
    return claimed <= length;
  }
}
