package io.supervised.engine.node.query;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.supervised.EntityQuery;
import io.supervised.QueryPage;
import io.supervised.engine.base.wire.WireInput;
import io.supervised.engine.base.wire.WireOutput;
import io.supervised.engine.codec.index.Condition;
import io.supervised.engine.codec.index.Match;
import io.supervised.engine.codec.index.Match.Position;
import io.supervised.engine.codec.index.QueryLog;
import io.supervised.engine.codec.index.Selection;
import io.supervised.engine.codec.index.Selection.Order;
import io.supervised.engine.codec.index.Selection.Window;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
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
      throw QueryLog.LOG.alreadyOrdered(orderName());
    }
    return new Query(source, conditions, new Order(field.position(), descending));
  }

  private String orderName() {
    return order.field() == Selection.BY_ID
        ? "id"
        : source.fields().schema().fields().get(order.field()).name();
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
    List<Match> found = first(columns, cursor == null ? null : position(cursor), limit + 1);
    List<R> rows = new ArrayList<>();
    for (Match match : found.subList(0, Math.min(limit, found.size()))) {
      rows.add(row.apply(match));
    }
    return new QueryPage<>(
        rows,
        found.size() > limit
            ? Optional.of(cursor(found.get(limit - 1).position()))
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
    return source
        .select(conditions, Order.DEFAULT, List.of(), new Window(null, null, 0))
        .count();
  }

  /** The keys of an enum are not in the order of its declaration, so each constant is selected in turn. */
  private List<Match> first(List<Integer> columns, @Nullable Position after, int limit) {
    if (order.field() == Selection.BY_ID
        || !QueryField.named(orderName(), source).field().isEnum()) {
      return source
          .select(conditions, order, columns, new Window(after, null, limit))
          .first();
    }
    List<Condition> parts =
        new ArrayList<>(QueryField.named(orderName(), source).inDeclaredOrder());
    if (order.descending()) {
      Collections.reverse(
          parts.subList(0, parts.size() - 1)); // the last part is slow, and nearly always empty
    }
    List<Match> found = new ArrayList<>();
    Position from = after;
    for (Condition part : parts) {
      if (found.size() < limit && (from == null || part.includes(from.key()))) {
        found.addAll(source
            .select(
                and(part).conditions, order, columns, new Window(from, null, limit - found.size()))
            .first());
        from = null;
      }
    }
    return found;
  }

  private String cursor(Position position) {
    WireOutput out = new WireOutput();
    out.writeUTF(orderName());
    out.writeBoolean(order.descending());
    out.writeBytes(position.key().getBytes(ISO_8859_1));
    out.writeUTF(position.id());
    return Base64.getUrlEncoder().withoutPadding().encodeToString(out.toByteArray());
  }

  private Position position(String cursor) {
    try {
      WireInput in = new WireInput(Base64.getUrlDecoder().decode(cursor));
      if (in.readUTF().equals(orderName()) && in.readBoolean() == order.descending()) {
        return new Position(new String(in.readBytes(), ISO_8859_1), in.readUTF());
      }
    } catch (IOException | IllegalArgumentException malformed) {
      // reported below
    }
    throw QueryLog.LOG.invalidCursor();
  }
}
