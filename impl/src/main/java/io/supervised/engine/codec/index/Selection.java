package io.supervised.engine.codec.index;

import static java.util.Objects.requireNonNull;

import io.supervised.engine.codec.index.Match.Position;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A request for the first entities that satisfy some conditions. Fields are given by their position in the schema.
 *
 * @param prefix the start of the entities' full names, up to and including the slash
 * @param beans the names that their bean has had
 * @param columns the fields whose values are returned
 */
public record Selection(
    String prefix,
    List<String> beans,
    IndexSchema schema,
    List<Condition> conditions,
    Order order,
    List<Integer> columns,
    Window window) {

  /** Takes the place of a field in the order by id alone. */
  public static final int BY_ID = -1;

  /** The order of a result. */
  public record Order(int field, boolean descending) {
    public static final Order DEFAULT = new Order(BY_ID, false);

    public int compare(Position one, Position other) {
      int byKey = one.key().compareTo(other.key());
      int ascending = byKey != 0 ? byKey : one.id().compareTo(other.id());
      return descending ? -ascending : ascending;
    }
  }

  /**
   * A part of a result, between two exclusive bounds.
   *
   * @param limit 0 to count the entities instead
   */
  public record Window(@Nullable Position after, @Nullable Position before, int limit) {}

  public Selection within(Window other) {
    return new Selection(prefix, beans, schema, conditions, order, columns, other);
  }

  /** The position of an entity; null unless it satisfies the conditions and is in the window. */
  public @Nullable Position locate(String id, IndexedValues values) {
    for (Condition condition : conditions) {
      if (!condition.holdsFor(values)) {
        return null;
      }
    }
    Position position = new Position(requireNonNull(values.soleKey(order.field())), id);
    return (window.after() == null || order.compare(position, window.after()) > 0)
            && (window.before() == null || order.compare(position, window.before()) < 0)
        ? position
        : null;
  }

  public Match match(Position position, IndexedValues values) {
    Map<String, Object> named = new HashMap<>();
    for (int field : columns) {
      Object value = values.value(field);
      if (value != null) {
        named.put(schema.fields().get(field).name(), value);
      }
    }
    return new Match(position, named);
  }
}
