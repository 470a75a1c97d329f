package io.supervised.engine.codec.index;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The values and keys of one entity, by the position of their field in an {@link IndexSchema}. Immutable. */
public final class IndexedValues {
  private final @Nullable Object[] values;
  private final List<List<String>> keys;

  /** Takes what {@link IndexedField#read} accepts. */
  public IndexedValues(IndexSchema schema, @Nullable Object[] stored) {
    values = new Object[stored.length];
    keys = new ArrayList<>(stored.length);
    for (int at = 0; at < stored.length; at++) {
      values[at] = schema.fields().get(at).read(stored[at]);
      keys.add(schema.fields().get(at).keys(values[at]));
    }
  }

  public @Nullable Object value(int field) {
    return values[field];
  }

  /** {@link Selection#BY_ID} has one key, which is the same for all entities. */
  public List<String> keys(int field) {
    return field == Selection.BY_ID ? List.of(IndexKeys.NULL) : keys.get(field);
  }
}
