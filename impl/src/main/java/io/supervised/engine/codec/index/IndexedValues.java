package io.supervised.engine.codec.index;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The values and keys of one entity, by the position of their field in an {@link IndexSchema}. Immutable. */
public final class IndexedValues {
  private final @Nullable Object[] values;

  /** The key of each field that has exactly one, which a scan reaches faster without a list. */
  private final @Nullable String[] soleKeys;

  /** The keys of the other fields, if there are any. */
  private final Map<Integer, List<String>> otherKeys;

  /** Takes what {@link IndexedField#read} accepts. */
  public IndexedValues(IndexSchema schema, @Nullable Object[] stored) {
    values = new Object[stored.length];
    soleKeys = new String[stored.length];
    Map<Integer, List<String>> others = new HashMap<>();
    for (int at = 0; at < stored.length; at++) {
      values[at] = schema.fields().get(at).read(stored[at]);
      List<String> keys = schema.fields().get(at).keys(values[at]);
      if (keys.size() == 1) {
        soleKeys[at] = keys.get(0);
      } else if (!keys.isEmpty()) {
        others.put(at, keys);
      }
    }
    otherKeys = Map.copyOf(others);
  }

  public @Nullable Object value(int field) {
    return values[field];
  }

  /** {@link Selection#BY_ID} has one key, which is the same for all entities. */
  public List<String> keys(int field) {
    String sole = soleKey(field);
    return sole != null ? List.of(sole) : otherKeys.getOrDefault(field, List.of());
  }

  /** Null unless the field has exactly one key, as each has that is not a collection. */
  @Nullable
  String soleKey(int field) {
    return field == Selection.BY_ID ? IndexKeys.NULL : soleKeys[field];
  }
}
