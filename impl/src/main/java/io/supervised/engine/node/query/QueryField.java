package io.supervised.engine.node.query;

import io.supervised.EntityQuery;
import io.supervised.engine.child.state.IndexedFields;
import io.supervised.engine.codec.index.Condition;
import io.supervised.engine.codec.index.Condition.Range;
import io.supervised.engine.codec.index.IndexKeys;
import io.supervised.engine.codec.index.IndexedField;
import io.supervised.engine.codec.index.QueryLog;
import io.supervised.engine.codec.mapping.DeclaredType;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks the values that a query gives for an indexed field, and converts them to conditions.
 *
 * @param position in the schema
 */
record QueryField(int position, IndexedField field, DeclaredType type) {

  static QueryField named(String name, QuerySource source) {
    List<IndexedField> fields = source.fields().schema().fields();
    for (int position = 0; position < fields.size(); position++) {
      if (fields.get(position).name().equals(name)) {
        return new QueryField(position, fields.get(position), source.fields().type(position));
      }
    }
    throw QueryLog.LOG.unknownField(
        source.bean().name(), name, fields.stream().map(IndexedField::name).toList());
  }

  Class<?> valueClass() {
    return IndexedFields.valueClass(type);
  }

  /** Returns this field if an operation applies to it. */
  QueryField accepting(String operation) {
    boolean applies = field.collection() == operation.equals("contains")
        && (valueClass() == String.class || !operation.equals("startsWith"));
    if (!applies) {
      throw QueryLog.LOG.wrongOperation(
          operation,
          field.name(),
          type.toString(),
          field.collection() ? "contains" : "equalTo, in, greaterThan, lessThan or between");
    }
    return this;
  }

  Condition oneOf(Collection<?> values) {
    return new Condition(
        position, values.stream().map(this::key).distinct().map(Range::of).toList());
  }

  /** A null bound is open. The keys of an enum are its names, so that a new constant changes no index; a range therefore lists them. */
  Condition range(@Nullable Object from, @Nullable Object to, boolean inclusive) {
    String lowest =
        from == null ? IndexKeys.LOWEST : inclusive ? bound(from) : Range.after(bound(from));
    String end = to == null ? IndexKeys.END : inclusive ? Range.after(bound(to)) : bound(to);
    if (!field.isEnum()) {
      return new Condition(position, List.of(new Range(lowest, end)));
    }
    List<?> constants = List.of(valueClass().getEnumConstants());
    int first = from == null ? 0 : constants.indexOf(from) + (inclusive ? 0 : 1);
    int last = to == null ? constants.size() : constants.indexOf(to) + (inclusive ? 1 : 0);
    return oneOf(constants.subList(first, Math.max(first, last)));
  }

  Condition startingWith(String prefix) {
    return new Condition(position, List.of(new Range(bound(prefix), bound(prefix) + (char) 0xff)));
  }

  /** Divides the values of an enum in their ascending order: null, each constant, and the constants of later releases. */
  List<Condition> inDeclaredOrder() {
    List<String> keys = Stream.concat(
            Stream.of(IndexKeys.NULL),
            Stream.of(valueClass().getEnumConstants()).map(this::key))
        .toList();
    List<String> bounds =
        Stream.concat(keys.stream(), Stream.of(IndexKeys.END)).sorted().toList();
    List<Range> others = IntStream.range(0, keys.size())
        .mapToObj(at -> new Range(Range.after(bounds.get(at)), bounds.get(at + 1)))
        .toList();
    return Stream.concat(keys.stream().map(key -> List.of(Range.of(key))), Stream.of(others))
        .map(ranges -> new Condition(position, ranges))
        .toList();
  }

  Object required(@Nullable Object value) {
    if (value == null) {
      throw wrongValue("null");
    }
    return value;
  }

  /** Converts the text of a value or an element. */
  Object parse(String text) {
    Object value = field.parse(text);
    if (value == null) {
      throw wrongValue("'" + text + "'");
    }
    return fromStored(value);
  }

  /** Converts a value or an element of a match. */
  @SuppressWarnings({"unchecked", "rawtypes"}) // the class is an enum
  Object fromStored(Object value) {
    return field.isEnum() ? Enum.valueOf((Class) valueClass(), (String) value) : value;
  }

  private String bound(Object value) {
    String key = key(value);
    if (!IndexKeys.isOrdered(key)) {
      throw QueryLog.LOG.boundTooLong(field.name(), EntityQuery.MAX_ORDERED_BYTES);
    }
    return key;
  }

  private String key(@Nullable Object value) {
    Class<?> wanted = valueClass();
    if (value == null || wanted.isInstance(value)) {
      return IndexKeys.of(value instanceof Enum<?> constant ? constant.name() : value);
    }
    if (!(value instanceof Number number && Number.class.isAssignableFrom(wanted))) {
      throw wrongValue("a " + value.getClass().getName());
    }
    if (wanted == Double.class || wanted == Float.class) {
      return IndexKeys.of(wanted == Float.class ? number.floatValue() : number.doubleValue());
    }
    try {
      return IndexKeys.of(new BigDecimal(number.toString()));
    } catch (NumberFormatException notFinite) {
      throw wrongValue(number.toString());
    }
  }

  private IllegalArgumentException wrongValue(String value) {
    String choices = field.isEnum() ? " " + Arrays.toString(valueClass().getEnumConstants()) : "";
    return QueryLog.LOG.wrongValue(field.name(), value, valueClass().getName() + choices);
  }
}
