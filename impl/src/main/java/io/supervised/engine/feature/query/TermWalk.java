package io.supervised.engine.feature.query;

import io.supervised.engine.codec.index.Condition;
import io.supervised.engine.codec.index.Condition.Range;
import io.supervised.engine.codec.index.Match.Position;
import io.supervised.engine.codec.index.Selection;
import io.supervised.engine.feature.query.TermPages.Term;
import io.supervised.engine.jdbc.index.Conditions;
import io.supervised.engine.jdbc.index.IndexKeys;
import io.supervised.engine.jdbc.index.Selections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the candidates of one selection in an index, in the order of the result. It follows the terms of the ordering field, and
 * meanwhile tests whether a condition has about as few terms as it has visited, so it costs little more than the better plan.
 */
final class TermWalk {

  /** A condition with up to this many terms is cheaper than the start of a walk. */
  private static final int FEW_TERMS = 4;

  private final Selection selection;
  private final TermPages terms;
  private final Function<String, List<Term>> termsOf;
  private final Predicate<Position> visitor;
  private final List<Condition> conditions;
  private long visits;

  /**
   * Prepares a walk.
   *
   * @param termsOf returns the terms of an id
   * @param visitor returns whether it wants a further candidate
   */
  TermWalk(
      Selection selection,
      TermPages terms,
      Function<String, List<Term>> termsOf,
      Predicate<Position> visitor) {
    this.selection = selection;
    this.terms = terms;
    this.termsOf = termsOf;
    this.visitor = visitor;
    this.conditions = selection.conditions().stream().map(Conditions::widened).toList();
  }

  void run() {
    if (finishedByCondition(selection.window().after())) {
      return;
    }
    for (Selection part : Selections.parts(selection)) {
      for (Range range : rangesOfOrder(part)) {
        if (!inOrder(range, part.window().after()).allMatch(this::visit)) {
          return;
        }
      }
    }
  }

  /** The keys of the ordering field that all its conditions allow, in the order of the result. */
  private static List<Range> rangesOfOrder(Selection part) {
    List<Range> ranges = List.of(new Range(IndexKeys.NULL, IndexKeys.END));
    for (Condition condition : part.conditions()) {
      if (condition.field() == part.order().field()) {
        ranges = ranges.stream()
            .flatMap(one -> Conditions.widened(condition).ranges().stream()
                .map(other ->
                    new Range(greater(one.from(), other.from()), less(one.to(), other.to()))))
            .filter(range -> range.from().compareTo(range.to()) < 0)
            .sorted(Comparator.comparing(Range::from))
            .toList();
      }
    }
    return part.order().descending() ? ranges.reversed() : ranges;
  }

  private Stream<Term> inOrder(Range range, @Nullable Position after) {
    int field = selection.order().field();
    boolean descending = selection.order().descending();
    Term from = new Term(field, range.from(), "");
    Term to = new Term(field, range.to(), "");
    Term cursor = after == null ? null : new Term(field, after.key(), after.id());
    return terms.between(
        cursor == null || descending ? from : greater(from, cursor),
        cursor == null || !descending ? to : less(to, cursor),
        descending);
  }

  /** Returns whether the walk continues. */
  private boolean visit(Term term) {
    Position position = new Position(term.key(), term.id());
    if (!isBeforeEnd(position) || !Stream.ofNullable(positionOf(term.id())).allMatch(visitor)) {
      return false;
    }
    return Long.bitCount(++visits) != 1 || visits == 1 || !finishedByCondition(position);
  }

  /** Visits the remaining candidates by the terms of a condition, if one has few enough. */
  private boolean finishedByCondition(@Nullable Position after) {
    long most = FEW_TERMS + 2 * visits;
    for (Condition condition : conditions) {
      if (mayHaveAtMost(most, condition)) {
        List<String> ids = idsOf(condition).limit(most + 1).toList();
        if (ids.size() <= most) {
          visitAll(ids, after);
          return true;
        }
      }
    }
    return false;
  }

  /** It reads no page. The walk itself follows the conditions on the ordering field. */
  private boolean mayHaveAtMost(long most, Condition condition) {
    return Conditions.listsKeys(condition)
        ? condition.ranges().stream()
                .mapToInt(key -> terms.estimate(condition.field(), key.from()))
                .sum()
            <= most
        : visits > 0 && condition.field() != selection.order().field();
  }

  private void visitAll(List<String> ids, @Nullable Position after) {
    var _ = ids.stream()
        .distinct()
        .flatMap(id -> Stream.ofNullable(positionOf(id)))
        .filter(position -> (after == null || Selections.compare(selection, position, after) > 0)
            && isBeforeEnd(position))
        .sorted(Selections.comparator(selection))
        .allMatch(visitor);
  }

  private boolean isBeforeEnd(Position position) {
    Position end = selection.window().before();
    return end == null || Selections.compare(selection, position, end) < 0;
  }

  private Stream<String> idsOf(Condition condition) {
    return condition.ranges().stream()
        .flatMap(range -> terms.between(
            new Term(condition.field(), range.from(), ""),
            new Term(condition.field(), range.to(), ""),
            false))
        .map(Term::id);
  }

  /** Null unless the terms of an id satisfy all conditions. */
  private @Nullable Position positionOf(String id) {
    List<Term> own = termsOf.apply(id);
    for (Condition condition : conditions) {
      if (own.stream()
          .noneMatch(term ->
              term.field() == condition.field() && Conditions.includes(condition, term.key()))) {
        return null;
      }
    }
    return own.stream()
        .filter(term -> term.field() == selection.order().field())
        .map(term -> new Position(term.key(), id))
        .findAny()
        .orElseThrow();
  }

  private static <T extends Comparable<T>> T greater(T one, T other) {
    return one.compareTo(other) >= 0 ? one : other;
  }

  private static <T extends Comparable<T>> T less(T one, T other) {
    return one.compareTo(other) <= 0 ? one : other;
  }
}
