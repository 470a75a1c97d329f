package io.supervised.engine.feature.query;

import io.supervised.EntityQuery;
import io.supervised.QueryPage;
import io.supervised.engine.codec.index.Condition;
import io.supervised.engine.codec.index.Match;
import io.supervised.engine.codec.index.Match.Position;
import io.supervised.engine.codec.index.Selection;
import io.supervised.engine.codec.index.Selection.Order;
import io.supervised.engine.codec.index.Selection.Window;
import io.supervised.engine.jdbc.index.QueryLog;
import io.supervised.engine.jdbc.index.StoredFields;
import java.math.BigDecimal;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Collects the conditions and the order of a query, and reads its pages. */
public final class Query implements EntityQuery {
  /** Without an index table each page is a scan, so a stream reads large ones. */
  private static final int IDS_PER_PAGE = 10_000;

  private final QuerySource source;
  private final List<Condition> conditions;
  private final Order order;

  /** Creates a query of all entities. */
  public Query(QuerySource source) {
    this(source, List.of(), Order.DEFAULT);
  }

  private Query(QuerySource source, List<Condition> conditions, Order order) {
    this.source = source;
    this.conditions = conditions;
    this.order = order;
  }

  private Query and(Condition condition) {
    return new Query(
        source, Stream.concat(conditions.stream(), Stream.of(condition)).toList(), order);
  }

  private QueryField field(String name, String operation) {
    return QueryField.named(name, source).accepting(operation);
  }

  @Override
  public Query equalTo(String field, @Nullable Object value) {
    return and(field(field, "equalTo").oneOf(Collections.singleton(value)));
  }

  @Override
  public Query notEqualTo(String field, @Nullable Object value) {
    return and(field(field, "notEqualTo").otherThan(value));
  }

  @Override
  public Query atLeast(String field, Object value) {
    QueryField target = field(field, "atLeast");
    return and(target.range(target.required(value), null, true));
  }

  @Override
  public Query atMost(String field, Object value) {
    QueryField target = field(field, "atMost");
    return and(target.range(null, target.required(value), true));
  }

  @Override
  public Query greaterThan(String field, Object value) {
    QueryField target = field(field, "greaterThan");
    return and(target.range(target.required(value), null, false));
  }

  @Override
  public Query lessThan(String field, Object value) {
    QueryField target = field(field, "lessThan");
    return and(target.range(null, target.required(value), false));
  }

  @Override
  public Query between(String field, Object from, Object to) {
    QueryField target = field(field, "between");
    return and(target.range(target.required(from), target.required(to), true));
  }

  @Override
  public Query in(String field, Collection<?> values) {
    if (values.size() > MAX_SIZE) {
      throw QueryLog.LOG.outOfRange("number of values", values.size(), 0, MAX_SIZE);
    }
    return and(field(field, "in").oneOf(values));
  }

  @Override
  public Query startsWith(String field, String prefix) {
    QueryField target = field(field, "startsWith");
    return and(target.startingWith((String) target.required(prefix)));
  }

  @Override
  public Query contains(String field, @Nullable Object element) {
    return and(field(field, "contains").oneOf(Collections.singleton(element)));
  }

  @Override
  public Query orderBy(String field) {
    return ordered(field(field, "orderBy"), false);
  }

  @Override
  public Query orderByDescending(String field) {
    return ordered(field(field, "orderByDescending"), true);
  }

  private Query ordered(QueryField field, boolean descending) {
    if (order.field() != Selection.BY_ID) {
      throw QueryLog.LOG.alreadyOrdered(cursors().name());
    }
    return new Query(source, conditions, new Order(field.position(), descending));
  }

  private @Nullable QueryField orderField() {
    return order.field() == Selection.BY_ID ? null : QueryField.at(order.field(), source);
  }

  private CursorFormat cursors() {
    return new CursorFormat(source, orderField(), order.descending());
  }

  @Override
  public <R extends Record> QueryPage<R> page(Class<R> row, @Nullable String cursor, int limit) {
    RowType<R> type = new RowType<>(row, source);
    return page(type.columns(), cursor, limit, type::create);
  }

  <R> QueryPage<R> page(
      List<Integer> columns, @Nullable String cursor, int limit, Function<Match, R> row) {
    if (limit < 1 || limit > MAX_SIZE) {
      throw QueryLog.LOG.outOfRange("page size", limit, 1, MAX_SIZE);
    }
    List<Match> found = first(columns, cursor == null ? null : cursors().read(cursor), limit + 1);
    return new QueryPage<>(
        found.stream().limit(limit).map(row).toList(),
        found.size() > limit
            ? Optional.of(cursors().write(found.get(limit - 1).position()))
            : Optional.empty());
  }

  @Override
  public Stream<String> ids() {
    return Stream.iterate(
            first(List.of(), null, IDS_PER_PAGE),
            page -> !page.isEmpty(),
            page -> page.size() < IDS_PER_PAGE
                ? List.of()
                : first(List.of(), page.get(IDS_PER_PAGE - 1).position(), IDS_PER_PAGE))
        .flatMap(List::stream)
        .map(match -> match.position().id());
  }

  @Override
  public long count() {
    return source.select(conditions, Order.DEFAULT, List.of(), Window.ALL, null).count();
  }

  @Override
  public BigDecimal sum(String field) {
    return aggregate(field(field, "sum"), new Aggregate.Sum(field)).result();
  }

  @Override
  public Map<Object, Long> countBy(String field) {
    QueryField target = QueryField.named(field, source);
    return aggregate(target, new Aggregate.Groups(target)).result();
  }

  private <A extends Aggregate> A aggregate(QueryField field, A aggregate) {
    var _ =
        source.select(conditions, Order.DEFAULT, List.of(field.position()), Window.ALL, aggregate);
    return aggregate;
  }

  private List<Match> first(List<Integer> columns, @Nullable Position after, int limit) {
    QueryField field = orderField();
    Query query = field != null && StoredFields.isEnum(field.field())
        ? and(field.inDeclaredOrder(order.descending()))
        : this;
    return source
        .select(query.conditions, order, columns, new Window(after, null, limit), null)
        .first();
  }
}
