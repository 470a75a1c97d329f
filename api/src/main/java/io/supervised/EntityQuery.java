package io.supervised;

import java.math.BigDecimal;
import java.util.Arrays;
import java.util.Collection;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Selects the entities of one type by their {@link Indexed} fields. An entity must satisfy all conditions. A query is immutable and
 * thread-safe: each method returns a new one.
 *
 * <pre>{@code
 * record Row(String id, String customer, Instant placed) {}
 *
 * QueryPage<Row> page = orders.query()
 *     .equalTo("status", Status.OPEN)
 *     .lessThan("placed", yesterday)
 *     .orderByDescending("placed")
 *     .page(Row.class, null, 50);
 * }</pre>
 *
 * <p>A query activates no entity. It sees every call that was acknowledged before it began, and no value of a call that was rolled back or
 * of an entity that is deleted or expired. An entity is found from its first committed call on. The result is not a snapshot of all entities:
 * it may include some concurrent calls and omit others. If an entity's first call times out, a query may find it with its initial values.
 *
 * <p>Values compare in the same way with every store. Text is case-sensitive and ordered as by {@link String#compareTo}, up to its first
 * {@value #MAX_ORDERED_BYTES} bytes in UTF-8, where each half of a surrogate pair counts as three. Numbers compare by value, whatever their
 * class and scale, and a {@code float} argument stands for the decimal that its text shows. Enums have the order of their
 * declaration, and times with an offset or a zone compare by their instant. A {@code UUID}, {@code Period} or {@code ZoneId} is ordered by its
 * text. Null is ordered first, and is in no range. A record with one component, or an adapted value, compares as that component or its stored form.
 * A condition or a row accepts either, and a record whose component is null counts as null. Equality is exact at any length.
 *
 * <p>Each method throws {@link IllegalArgumentException} at once if the field is not indexed or a value does not fit its type. {@link #page},
 * {@link #ids}, {@link #count}, {@link #sum} and {@link #countBy} block, and never return a partial result. They throw {@link NotExecutedException} if a part of the data is
 * unreachable or unreadable, or if an index is still being built.
 *
 * <p>Only Supervised implements this interface, and a release can add methods to it.
 */
public interface EntityQuery {

  /** The maximum number of rows of a page, and of values for {@code in}. */
  int MAX_SIZE = 1_000;

  /** The maximum number of values in the result of {@link #countBy}. */
  int MAX_GROUPS = 10_000;

  /** The maximum length of a bound or a prefix, in UTF-8, and the length up to which a text is ordered. */
  int MAX_ORDERED_BYTES = 500;

  /**
   * Requires that a field has a value.
   *
   * @param field the name of an indexed field that is not a collection
   * @param value the value, or null
   * @return the restricted query
   */
  EntityQuery equalTo(String field, @Nullable Object value);

  /**
   * Requires that a field has another value. It selects exactly the entities that {@link #equalTo} does not, so null differs from each value.
   *
   * @param field the name of an indexed field that is not a collection
   * @param value the value, or null
   * @return the restricted query
   */
  EntityQuery notEqualTo(String field, @Nullable Object value);

  /**
   * Requires that a field is greater than or equal to a value.
   *
   * @param field the name of an indexed field that is not a collection
   * @param value the inclusive lower bound
   * @return the restricted query
   */
  EntityQuery atLeast(String field, Object value);

  /**
   * Requires that a field is less than or equal to a value.
   *
   * @param field the name of an indexed field that is not a collection
   * @param value the inclusive upper bound
   * @return the restricted query
   */
  EntityQuery atMost(String field, Object value);

  /**
   * Requires that a field is greater than a value.
   *
   * @param field the name of an indexed field that is not a collection
   * @param value the exclusive lower bound
   * @return the restricted query
   */
  EntityQuery greaterThan(String field, Object value);

  /**
   * Requires that a field is less than a value.
   *
   * @param field the name of an indexed field that is not a collection
   * @param value the exclusive upper bound
   * @return the restricted query
   */
  EntityQuery lessThan(String field, Object value);

  /**
   * Requires that a field is within a range.
   *
   * @param field the name of an indexed field that is not a collection
   * @param from the inclusive lower bound
   * @param to the inclusive upper bound
   * @return the restricted query
   */
  EntityQuery between(String field, Object from, Object to);

  /**
   * Requires that a field has one of some values.
   *
   * @param field the name of an indexed field that is not a collection
   * @param values at most {@value #MAX_SIZE} values, which may include null; no entity matches if there is none
   * @return the restricted query
   */
  EntityQuery in(String field, Collection<?> values);

  /**
   * As {@link #in(String, Collection)}.
   *
   * @param field the name of an indexed field that is not a collection
   * @param values the values
   * @return the restricted query
   */
  default EntityQuery in(String field, @Nullable Object... values) {
    return in(field, Arrays.asList(values));
  }

  /**
   * Requires that a text begins with a prefix.
   *
   * @param field the name of an indexed {@code String} field
   * @param prefix the prefix, in which no character has a special meaning
   * @return the restricted query
   */
  EntityQuery startsWith(String field, String prefix);

  /**
   * Requires that a collection has an element.
   *
   * @param field the name of an indexed collection
   * @param element the element, or null
   * @return the restricted query
   */
  EntityQuery contains(String field, @Nullable Object element);

  /**
   * Orders the result by a field, and equal values by id. A query has at most one order. Without one, the result is ordered by id, as text.
   *
   * @param field the name of an indexed field that is not a collection
   * @return the ordered query
   */
  EntityQuery orderBy(String field);

  /**
   * Orders the result in the exact reverse of {@link #orderBy}.
   *
   * @param field the name of an indexed field that is not a collection
   * @return the ordered query
   */
  EntityQuery orderByDescending(String field);

  /**
   * Returns one page of the result. A page has each entity of its range once, also while ordering values change. An entity that matches from
   * the first page to the last, and whose place in the order does not change between pages, is on exactly one page. A cursor is valid on every
   * node, until a release changes the order. It contains the id and the ordering value of the last row.
   *
   * <p>A cursor does not expire, and survives new or renamed enum constants and a wider integer. It is refused once a
   * release has changed the name of the ordering field or its kind of value, the order of the enum constants, the
   * constant of the last row, or the version that a {@link Migration} leads to.
   *
   * @param <R> the type of a row
   * @param row a record whose components are {@code String id} and indexed fields, with their names and types. A collection is declared as a
   *     {@code List}, {@code Set} or {@code Collection}.
   * @param cursor {@link QueryPage#next} of the previous page; null for the first page
   * @param limit the maximum number of rows, 1 to {@value #MAX_SIZE}
   * @return the page
   * @throws IllegalArgumentException if the record does not fit, the limit is out of range, or the cursor is damaged or not one of this
   *     entity type and order
   */
  <R extends Record> QueryPage<R> page(Class<R> row, @Nullable String cursor, int limit);

  /** {@return the ids in the order of the query, read one page at a time} The guarantees of {@link #page} apply. */
  Stream<String> ids();

  /** {@return the number of matching entities} The cost grows with that number. */
  long count();

  /**
   * Adds up a field of the matching entities, without rounding. A {@code float} or {@code double} counts as the decimal that its text shows.
   * Null values are ignored. Each entity counts once, and the cost grows with their number.
   *
   * @param field the name of an indexed number that is not a collection
   * @return the sum; zero if there is no value
   * @throws ArithmeticException if a value is infinite, is not a number, or has a scale beyond ±10,000
   */
  BigDecimal sum(String field);

  /**
   * Counts the matching entities for each value of a field. For a collection, an entity counts once for each distinct element. Values that
   * compare as equal, such as {@code 1.5} and {@code 1.50}, form one group, which has the value of the entity with the first id. The cost grows
   * with the number of entities.
   *
   * @param field the name of an indexed field
   * @return an unmodifiable map in the ascending order of the values, which have the declared class; it has the key null if a value is null
   * @throws IllegalStateException if there are more than {@value #MAX_GROUPS} values
   */
  Map<Object, Long> countBy(String field);
}
