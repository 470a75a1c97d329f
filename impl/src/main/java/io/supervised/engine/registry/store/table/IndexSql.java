package io.supervised.engine.registry.store.table;

import io.supervised.engine.base.jdbc.Dialect;
import io.supervised.engine.codec.index.Condition;
import io.supervised.engine.codec.index.Condition.Range;
import io.supervised.engine.codec.index.IndexKeys;
import io.supervised.engine.codec.index.Match.Position;
import io.supervised.engine.codec.index.Selection;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Builds the statements that read the {@link IndexTable} for one selection. Every value is a bound parameter. Not thread-safe. */
final class IndexSql {
  /** A condition with fewer terms than this is cheaper to start from than the order. The database's statistics cannot tell, since it mixes all fields. */
  static final int SELECTIVE = 1_000;

  private final IndexedType type;
  private final Selection selection;
  private final Dialect dialect;

  /** The field whose terms are read in their order, and the conditions that apply to these terms. */
  private final int driver;

  private final List<Condition> direct;
  private final List<Condition> others;

  /** A statement or a part of one. */
  record Sql(String text, List<Object> values) {
    static Sql of(String text, Object... values) {
      return new Sql(text, List.of(values));
    }

    static Sql join(String separator, List<Sql> parts) {
      return new Sql(
          parts.stream().map(Sql::text).collect(Collectors.joining(separator)),
          parts.stream().flatMap(part -> part.values().stream()).toList());
    }

    /** The expression for the number of rows of this query. */
    Sql count() {
      return within("(SELECT COUNT(*) FROM (", ") p)");
    }

    Sql within(String before, String after) {
      return new Sql(before + text + after, values);
    }
  }

  IndexSql(IndexedType type, Selection selection, Dialect dialect) {
    this.type = type;
    this.selection = selection;
    this.dialect = dialect;
    int order = selection.order().field();
    // the terms with one key are ordered by id
    this.direct = order == Selection.BY_ID
        ? selection.conditions().stream()
            .filter(each -> each.ranges().size() == 1 && each.ranges().get(0).isSingle())
            .limit(1)
            .toList()
        : selection.conditions().stream().filter(each -> each.field() == order).toList();
    this.driver = direct.isEmpty() ? order : direct.get(0).field();
    this.others =
        selection.conditions().stream().filter(each -> !direct.contains(each)).toList();
  }

  /** The signatures of the fields that the statements rely on. */
  Set<String> fields() {
    return Stream.concat(Stream.of(driver), others.stream().map(Condition::field))
        .map(type::signature)
        .collect(Collectors.toSet());
  }

  /** A query for each condition that {@link #candidates} can start from, with up to {@link #SELECTIVE} rows. */
  List<Sql> samples() {
    return others.stream()
        .map(each -> predicate("term", each)
            .within(
                "SELECT term FROM supervised_index WHERE ",
                " ORDER BY term" + dialect.limit(SELECTIVE)))
        .toList();
  }

  private byte[] term(int field, String key) {
    return StateTerms.bytes(type.term(field, key));
  }

  private Sql predicate(String column, Condition condition) {
    List<Range> ranges = condition.ranges();
    int field = condition.field();
    if (ranges.isEmpty()) {
      return Sql.of("1 = 0");
    } else if (ranges.stream().allMatch(Range::isSingle)) {
      return Sql.join(
              ", ",
              ranges.stream()
                  .map(range -> Sql.of("?", term(field, range.from())))
                  .toList())
          .within(column + " IN (", ")");
    }
    return Sql.join(
            " OR ",
            ranges.stream()
                .map(range -> between(column, field, range.from(), range.to()))
                .toList())
        .within("(", ")");
  }

  private Sql between(String column, int field, String from, String to) {
    return Sql.of(column + " >= ? AND " + column + " < ?", term(field, from), term(field, to));
  }

  /**
   * Selects the term, the key of the id, the id and content of the entry and of the state, and a check. Without a candidate, one row has only the check.
   *
   * @param selective the position of the sample to start from, or -1
   * @param from inclusive; null to begin with the first
   */
  Sql candidates(Sql check, int selective, @Nullable Position from, int limit) {
    List<Sql> where = new ArrayList<>(List.of(bounds(from)));
    direct.stream()
        .filter(each -> each.ranges().size() != 1)
        .forEach(each -> where.add(predicate("o.term", each)));
    for (int at = 0; at < others.size(); at++) {
      Sql condition = predicate("x.term", others.get(at));
      // No planner turns a scalar subquery into a join, which could read all terms of a frequent
      // value. With the entity's id, the
      // lookups stay within the index pages of that value.
      where.add(
          at == selective
              ? condition.within(
                  "o.state_id IN (SELECT x.state_id FROM supervised_index x WHERE ", ")")
              : condition.within(
                  "(SELECT COUNT(*) FROM supervised_index x WHERE x.entity_id = o.entity_id AND x.state_id = o.state_id AND ",
                  ") > 0"));
    }
    String order = " ORDER BY %1$s.term%2$s, %1$s.entity_id%2$s";
    String direction = selection.order().descending() ? " DESC" : "";
    return Sql.join(
        " LEFT JOIN ",
        List.of(
            check.within(
                "SELECT c.term, c.entity_id, c.entry_id, (SELECT content FROM supervised_entry WHERE id = c.entry_id),"
                    + " c.state_id, (SELECT content FROM supervised_entry WHERE id = c.state_id), k.n FROM (SELECT ",
                " AS n" + dialect.limit(1)
                    + ") k"), // the limit keeps the check from being evaluated for each row
            Sql.join(" AND ", where)
                .within(
                    "(SELECT o.term, o.entity_id, o.entry_id, o.state_id FROM supervised_index o WHERE ",
                    order.formatted("o", direction) + dialect.limit(limit) + ") c ON 1 = 1"
                        + order.formatted("c", direction))));
  }

  /** Merges all bounds on the terms into one range, which a database can always seek. */
  private Sql bounds(@Nullable Position from) {
    boolean descending = selection.order().descending();
    String lowest = IndexKeys.NULL;
    String end = driver == Selection.BY_ID ? Range.after(IndexKeys.NULL) : IndexKeys.END;
    List<Range> ranges = new ArrayList<>();
    direct.stream()
        .filter(each -> each.ranges().size() == 1)
        .forEach(each -> ranges.add(each.ranges().get(0)));
    if (from != null && selection.order().field() != Selection.BY_ID) {
      ranges.add(
          descending ? new Range(lowest, Range.after(from.key())) : new Range(from.key(), end));
    }
    for (Range range : ranges) {
      lowest = range.from().compareTo(lowest) > 0 ? range.from() : lowest;
      end = range.to().compareTo(end) < 0 ? range.to() : end;
    }
    boolean single = new Range(lowest, end).isSingle();
    Sql terms = single
        ? Sql.of("o.term = ?", term(driver, lowest))
        : between("o.term", driver, lowest, end);
    if (from == null) {
      return terms;
    }
    String beyond = descending ? "o.entity_id <= ?" : "o.entity_id >= ?";
    byte[] id = StateTerms.bytes(from.id());
    return Sql.join(
        " AND ",
        List.of(
            terms,
            single && (selection.order().field() == Selection.BY_ID || lowest.equals(from.key()))
                ? Sql.of(beyond, id)
                : Sql.of("(o.term <> ? OR " + beyond + ")", term(driver, from.key()), id)));
  }
}
