package io.supervised.engine.jdbc.index;

import static java.util.Objects.requireNonNull;

import io.supervised.engine.codec.index.Condition;
import io.supervised.engine.codec.index.Condition.Range;
import io.supervised.engine.codec.index.IndexSchema;
import io.supervised.engine.codec.index.Match;
import io.supervised.engine.codec.index.Match.Position;
import io.supervised.engine.codec.index.Selection;
import io.supervised.engine.codec.index.Selection.Order;
import io.supervised.engine.codec.index.Selection.Window;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Divides a {@link Selection}, and decides which entities it finds, and in which order. */
public final class Selections {

  private Selections() {}

  public static Selection within(Selection selection, Window window) {
    return with(selection, selection.conditions(), window);
  }

  private static Selection with(Selection selection, List<Condition> conditions, Window window) {
    return new Selection(
        selection.prefix(),
        selection.beans(),
        selection.schema(),
        conditions,
        selection.order(),
        selection.columns(),
        window);
  }

  public static Comparator<Position> comparator(Selection selection) {
    return (one, other) -> compare(selection, one, other);
  }

  /** Compares by keys and ids alone, as within one of the {@link #parts}. */
  public static int compareKeys(Order order, Position one, Position other) {
    int byKey = one.key().compareTo(other.key());
    int ascending = byKey != 0 ? byKey : one.id().compareTo(other.id());
    return order.descending() ? -ascending : ascending;
  }

  /** The same request with a schema of only those fields that it uses. */
  public static Selection narrowed(Selection selection) {
    List<Integer> used = Stream.of(
            selection.conditions().stream().map(Condition::field),
            selection.columns().stream(),
            Stream.of(selection.order().field()))
        .flatMap(fields -> fields)
        .filter(field -> field != Selection.BY_ID) // which is also what indexOf returns for it
        .distinct()
        .toList();
    return new Selection(
        selection.prefix(),
        selection.beans(),
        new IndexSchema(
            used.stream().map(selection.schema().fields()::get).toList(),
            selection.schema().migratesTo()),
        selection.conditions().stream()
            .map(each -> new Condition(used.indexOf(each.field()), each.ranges()))
            .toList(),
        new Order(used.indexOf(selection.order().field()), selection.order().descending()),
        selection.columns().stream().map(used::indexOf).toList(),
        selection.window());
  }

  private static boolean isOrderedByEnum(Selection selection) {
    return selection.order().field() != Selection.BY_ID
        && StoredFields.isEnum(selection.schema().fields().get(selection.order().field()));
  }

  /** Compares by the order of the result. */
  public static int compare(Selection selection, Position one, Position other) {
    int byRank = isOrderedByEnum(selection) && !one.key().equals(other.key())
        ? rank(selection, one) - rank(selection, other)
        : 0;
    return byRank != 0 ? byRank : compareKeys(selection.order(), one, other);
  }

  private static int rank(Selection selection, Position position) {
    List<Range> ranges =
        selection.conditions().get(selection.conditions().size() - 1).ranges();
    int at = 0;
    while (at < ranges.size()
        && Conditions.isSingle(ranges.get(at))
        && !ranges.get(at).from().equals(position.key())) {
      at++;
    }
    return at;
  }

  /** Divides a selection into consecutive ones, each of which is in the order of its keys. */
  public static List<Selection> parts(Selection selection) {
    if (!isOrderedByEnum(selection)) {
      return List.of(selection);
    }
    List<Condition> given =
        selection.conditions().subList(0, selection.conditions().size() - 1);
    List<Range> ranges = selection.conditions().get(given.size()).ranges();
    List<Selection> parts = new ArrayList<>();
    Position after = selection.window().after();
    for (int at = after == null ? 0 : rank(selection, after); at < ranges.size(); after = null) {
      Range first = ranges.get(at);
      int end = Conditions.isSingle(first) ? at + 1 : ranges.size();
      if (given.stream()
          .filter(each -> each.field() == selection.order().field())
          .allMatch(each -> Conditions.isSingle(first)
              ? Conditions.includes(each, first.from())
              : !Conditions.listsKeys(each))) {
        List<Condition> narrowed = new ArrayList<>(given);
        narrowed.add(
            new Condition(selection.order().field(), List.copyOf(ranges.subList(at, end))));
        Window rest = new Window(after, null, selection.window().limit());
        parts.add(with(selection, narrowed, rest));
      }
      at = end;
    }
    return Collections.unmodifiableList(parts);
  }

  /** The position of an entity; null unless it satisfies the conditions and is in the window. */
  public static @Nullable Position locate(Selection selection, String id, IndexedValues values) {
    for (Condition condition : selection.conditions()) {
      if (!Conditions.holds(condition, values)) {
        return null;
      }
    }
    Position position =
        new Position(requireNonNull(values.soleKey(selection.order().field())), id);
    return (selection.window().after() == null
                || compare(selection, position, selection.window().after()) > 0)
            && (selection.window().before() == null
                || compare(selection, position, selection.window().before()) < 0)
        ? position
        : null;
  }

  public static Match match(Selection selection, Position position, IndexedValues values) {
    Map<String, Object> named = new HashMap<>();
    for (int field : selection.columns()) {
      Object value = values.value(field);
      if (value != null) {
        named.put(selection.schema().fields().get(field).name(), value);
      }
    }
    return new Match(position, named);
  }
}
