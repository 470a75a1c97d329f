package io.supervised.engine.feature.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.codec.index.Condition;
import io.supervised.engine.codec.index.Condition.Range;
import io.supervised.engine.codec.index.IndexSchema;
import io.supervised.engine.codec.index.IndexedField;
import io.supervised.engine.codec.index.Match.Position;
import io.supervised.engine.codec.index.Selection;
import io.supervised.engine.codec.index.Selection.Order;
import io.supervised.engine.codec.index.Selection.Window;
import io.supervised.engine.feature.query.TermPages.Term;
import io.supervised.engine.jdbc.index.Conditions;
import io.supervised.engine.jdbc.index.IndexKeys;
import io.supervised.engine.jdbc.index.IndexedValues;
import io.supervised.engine.jdbc.index.Selections;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The pages and the walk of a holder's index, against plain collections. */
@Tag("proves:queries")
class TermIndexTest {

  private static final IndexSchema SCHEMA = new IndexSchema(
      Stream.of("rare", "half", "time")
          .map(name -> new IndexedField(name, List.of(), "Integer", false, Map.of()))
          .toList(),
      0);

  private final Map<String, byte[]> stored = new HashMap<>();
  private final TermPages pages = new TermPages(stored, "page-");
  private final Map<String, IndexedValues> entities = new HashMap<>();
  private final Random random = new Random(7);
  private int reads;

  @Test
  void the_pages_equal_a_sorted_set_while_it_grows_and_shrinks() {
    TreeSet<Term> model = new TreeSet<>();
    for (int round = 0; round < 400; round++) {
      NavigableMap<Term, Boolean> changes = new TreeMap<>();
      for (int left = random.nextInt(200); left > 0; left--) {
        changes.put(anyTerm(), random.nextInt(200) >= round);
      }
      changes.forEach((term, added) -> {
        var _ = added ? model.add(term) : model.remove(term);
      });
      pages.apply(changes);

      Term from = anyTerm();
      Term to = anyTerm();
      List<Term> expected =
          from.compareTo(to) > 0 ? List.of() : List.copyOf(model.subSet(from, to));
      assertThat(pages.between(from, to, false).toList()).isEqualTo(expected);
      assertThat(pages.between(from, to, true).toList()).isEqualTo(expected.reversed());
    }
    assertThat(stored).hasSizeLessThanOrEqualTo(1 + model.size() / 8);
  }

  private Term anyTerm() {
    return new Term(
        random.nextInt(3) - 1, IndexKeys.of(random.nextInt(10)), "ä" + random.nextInt(100));
  }

  @Test
  void a_walk_finds_what_a_scan_finds() {
    fill(1_000);
    for (int round = 0; round < 500; round++) {
      List<Condition> conditions = Stream.generate(() -> {
            int field = random.nextInt(3);
            int from = random.nextInt(field == 1 ? 2 : 1_000);
            return random.nextInt(3) == 0
                ? new Condition(field, List.of(Conditions.only(IndexKeys.of(from))))
                : between(field, from, from + 1 + random.nextInt(random.nextBoolean() ? 3 : 700));
          })
          .limit(random.nextInt(3))
          .toList();
      Order order = new Order(random.nextInt(4) - 1, random.nextBoolean());
      Selection selection =
          select(conditions, order, new Window(anyPosition(order), anyPosition(order), 0));

      assertThat(walk(selection, Integer.MAX_VALUE))
          .as("round " + round)
          .isEqualTo(entities.entrySet().stream()
              .flatMap(each ->
                  Stream.ofNullable(Selections.locate(selection, each.getKey(), each.getValue())))
              .sorted(Selections.comparator(selection))
              .toList());
    }
  }

  @Test
  void a_page_reads_few_entities_whether_its_condition_is_rare_or_frequent() {
    fill(20_000);
    for (Condition condition :
        List.of(between(0, 5, 6), between(1, 0, 1), between(2, 9_000, 20_000))) {
      for (Order order : List.of(Order.DEFAULT, new Order(2, true))) {
        reads = 0;
        assertThat(walk(select(List.of(condition), order, Window.ALL), 10)).hasSize(10);
        assertThat(reads).as(condition + " in " + order).isLessThan(100);
      }
    }
    reads = 0;
    assertThat(walk(select(List.of(between(0, 5, 6)), new Order(2, false), Window.ALL), 50))
        .hasSize(20);
    assertThat(reads).isLessThan(50);
  }

  private void fill(int size) {
    NavigableMap<Term, Boolean> changes = new TreeMap<>();
    for (int number = 0; number < size; number++) {
      List<Integer> values = List.of(number % 1_000, random.nextInt(2), random.nextInt(size));
      entities.put("id" + number, new IndexedValues(SCHEMA, values::get));
      termsOf("id" + number).forEach(term -> changes.put(term, true));
    }
    pages.apply(changes);
  }

  private List<Term> termsOf(String id) {
    reads++;
    return IntStream.range(Selection.BY_ID, 3)
        .mapToObj(field -> new Term(field, entities.get(id).keys(field).getFirst(), id))
        .toList();
  }

  private @Nullable Position anyPosition(Order order) {
    String id = "id" + random.nextInt(entities.size());
    return random.nextBoolean()
        ? null
        : new Position(entities.get(id).keys(order.field()).getFirst(), id);
  }

  private static Condition between(int field, int from, int to) {
    return new Condition(field, List.of(new Range(IndexKeys.of(from), IndexKeys.of(to))));
  }

  private static Selection select(List<Condition> conditions, Order order, Window window) {
    return new Selection("item/", List.of("item"), SCHEMA, conditions, order, List.of(), window);
  }

  /** Leaves out the entity of the cursor, as the reader of the candidates does. */
  private List<Position> walk(Selection selection, int limit) {
    List<Position> found = new ArrayList<>();
    new TermWalk(selection, pages, this::termsOf, position -> {
          if (!position.equals(selection.window().after())) {
            found.add(position);
          }
          return found.size() < limit;
        })
        .run();
    return found;
  }
}
