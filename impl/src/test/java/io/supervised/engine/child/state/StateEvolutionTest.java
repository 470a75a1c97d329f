package io.supervised.engine.child.state;

import static io.supervised.engine.child.state.Release.CURRENT;
import static io.supervised.engine.child.state.Release.load;
import static io.supervised.engine.child.state.Release.save;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.FormerNames;
import io.supervised.Keep;
import io.supervised.Migration;
import io.supervised.Secret;
import io.supervised.Stateful;
import io.supervised.engine.codec.snapshot.Snapshot;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Two releases of one bean: upgrades, rollbacks, migrations and repairs. */
@SuppressWarnings("SameNameButDifferent") // as in two releases
class StateEvolutionTest {
  static class First {
    enum Step {
      NEW,
      HELD
    }

    record Line(String article, int count) {}

    sealed interface Payment {}

    record Card(int cents) implements Payment {}

    @Keep
    int sum = 7;

    @Keep
    Step step = Step.HELD;

    @Keep
    Payment payment = new Card(5);

    @Keep
    List<Line> lines = new ArrayList<>(List.of(new Line("a", 1)));

    @Keep
    Map<Integer, Line> sent = new HashMap<>();
  }

  static class Second {
    enum Status {
      NEW,
      @FormerNames("HELD")
      PAUSED,
      RETURNED
    }

    record Item(long count, String article, @Secret String note) {}

    sealed interface Payment {}

    @FormerNames("Card")
    record Credit(int cents) implements Payment {}

    @Keep
    @FormerNames("sum")
    long total = 8;

    @Keep
    Status step = Status.PAUSED;

    @Keep
    Payment payment = new Credit(6);

    @Keep
    List<Item> lines = new ArrayList<>(List.of(new Item(1, "a", "red"), new Item(1, "b", "blue")));

    @Keep
    Map<Long, Item> sent = new HashMap<>();

    @Keep
    Item favourite = lines.get(1);
  }

  private static Second afterRollback(Consumer<First> change) throws Exception {
    Release<First> first = new Release<>(new First()).restore(save(new Second()));
    first.take();
    change.accept(first.bean);
    Snapshot changed = first.take();
    assertThat(first.take().bytes()).isEqualTo(changed.bytes());
    return load(changed, new Second());
  }

  @Test
  void former_names_work_in_both_directions() throws Exception {
    Second second = load(save(new First()), new Second());
    assertThat(List.<Object>of(second.total, second.step, second.payment))
        .containsExactly(7L, Second.Status.PAUSED, new Second.Credit(5));
    First first = load(save(new Second()), new First());
    assertThat(List.<Object>of(first.sum, first.step, first.payment))
        .containsExactly(8, First.Step.HELD, new First.Card(6));
    assertThat(afterRollback(old -> old.sum++).total).isEqualTo(9);
  }

  @Test
  void unknown_values_follow_records_that_are_rebuilt_reordered_or_moved() throws Exception {
    assertThat(afterRollback(old -> old.lines =
                List.of(new First.Line("b", 2), new First.Line("c", 1), new First.Line("a", 3)))
            .lines)
        .extracting(Second.Item::note)
        .containsExactly("blue", null, "red");
    assertThat(afterRollback(
                old -> old.sent.put(4, new First.Line(old.lines.remove(0).article(), 9)))
            .sent)
        .containsEntry(4L, new Second.Item(9, "a", "red"));
  }

  @Test
  void another_element_does_not_inherit_unknown_values() throws Exception {
    assertThat(afterRollback(old -> old.lines.set(0, new First.Line("c", 1))).lines)
        .extracting(Second.Item::note)
        .containsExactly(null, "blue");
  }

  @Test
  void an_unknown_field_still_shares_a_known_object() throws Exception {
    Second second = afterRollback(old -> old.lines.remove(0));
    assertThat(second.favourite).isSameAs(second.lines.get(0));
    assertThat(afterRollback(old -> old.lines.clear()).favourite)
        .isEqualTo(new Second.Item(1, "b", "blue"));
  }

  static class Refunding {
    sealed interface Payment {}

    record Card(int cents) implements Payment {}

    record Refund(int cents) implements Payment {}

    @Keep
    Payment payment = new Refund(5);
  }

  @Test
  void an_incompatible_value_is_refused_with_child_path_and_types() {
    Second large = new Second();
    large.lines.add(new Second.Item(1L << 40, "c", ""));
    assertThatThrownBy(() -> load(save(large), new First()))
        .hasMessageContainingAll("SUPV02000", "order-7", "lines[2].count", "long", "int");
    Second returned = new Second();
    returned.step = Second.Status.RETURNED;
    assertThatThrownBy(() -> load(save(returned), new First()))
        .hasMessageContainingAll("'step'", "Status.RETURNED", "First$Step");
    assertThatThrownBy(() -> load(save(new Refunding()), new First()))
        .hasMessageContainingAll("'payment'", "$Refund,", "First$Payment");
    assertThatThrownBy(() -> load(save(new First()), new Summary()))
        .hasMessageContainingAll("SUPV02000", "@Keep", "Stateful");
  }

  static class Summary implements Stateful<Summary.Totals> {
    record Totals(BigDecimal euros, String step, Set<First.Line> lines) {}

    Totals totals = new Totals(BigDecimal.ZERO, "", Set.of());

    @Migration
    static void migrate(int version, Map<String, Object> state) {
      Object totals = Map.of(
          "euros",
          BigDecimal.valueOf((Integer) state.get("sum"), 2),
          "step",
          state.get("step") + "/" + version,
          "lines",
          state.get("lines"));
      state.clear();
      state.put("snapshot", totals);
    }

    @Override
    public Totals snapshot() {
      return totals;
    }

    @Override
    public void restore(Totals state) {
      totals = state;
    }
  }

  @Test
  void a_migrated_state_keeps_its_version_until_it_changes() throws Exception {
    Snapshot old = save(new First());
    Release<Summary> next = new Release<>(new Summary(), 2, CURRENT).restore(old);
    assertThat(next.bean.totals)
        .isEqualTo(
            new Summary.Totals(new BigDecimal("0.07"), "HELD/0", Set.of(new First.Line("a", 1))));
    assertThat(next.take().hasSameContent(old)).isTrue();
    next.bean.totals = new Summary().totals;
    assertThat(next.take().version()).isEqualTo(2);
    assertThat(next.restore(old).take().hasSameContent(old)).isTrue();
    Snapshot edited = next.parse(next.show(old).replace("\"sum\":7", "\"sum\":9"), old);
    assertThat(load(edited, new First()).sum).isEqualTo(9);
    assertThatThrownBy(() -> next.restore(save(new Refunding())))
        .hasMessageContainingAll("SUPV02000", "migrate()");
  }

  static class Stamped extends First {
    @Keep
    UUID stamp = UUID.randomUUID();
  }

  @Test
  void the_initial_value_of_a_new_field_is_saved_under_the_old_version() throws Exception {
    Release<Stamped> next = new Release<>(new Stamped(), 2, CURRENT).restore(save(new First()));
    assertThat(load(next.take(), new Stamped()).stamp).isEqualTo(next.bean.stamp);
  }

  @Test
  void a_masked_secret_keeps_its_value_when_its_element_moves() throws Exception {
    Release<Second> second = new Release<>(new Second());
    Snapshot saved = second.take();
    assertThat(StateJson.show(new Release<>(new First()).restore(saved).take()))
        .doesNotContain("\"red\"", "blue");
    String json = second.show(saved).replaceFirst("\\[\\{.*?},", "[");
    assertThat(load(second.parse(json, saved), new Second()).lines)
        .containsExactly(new Second.Item(1, "b", "blue"));
  }

  @Test
  void invalid_json_is_refused() throws Exception {
    Release<Second> second = new Release<>(new Second());
    Snapshot saved = second.take();
    String json = second.show(saved);
    for (String invalid : List.of(
        "",
        "[]",
        "{",
        "{}",
        json + "1",
        json.replace("total", "totl"),
        json.replace(":8", ":8.5"),
        json.replace(":8", ":null"),
        json.replace(":8", ":1e999999999"),
        json.replace("PAUSED", "GONE"),
        json.replace("\"a\"", "\"<secret:lines[0].note>\""),
        "{\"a\":" + "[".repeat(5000))) {
      assertThatThrownBy(() -> second.parse(invalid, saved), "%s", invalid)
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessageContaining("SUPV02004");
    }
  }

  @Test
  void json_repairs_a_state_that_does_not_fit() throws Exception {
    Second returned = new Second();
    returned.step = Second.Status.RETURNED;
    Snapshot saved = save(returned);
    Release<First> first = new Release<>(new First());
    Snapshot repaired = first.parse(
        first
            .show(saved)
            .replace("RETURNED", "NEW")
            .replace("{}", "{\"3\":{\"article\":\"z\",\"count\":2}}"),
        saved);
    assertThat(first.restore(repaired).bean.sent).containsEntry(3, new First.Line("z", 2));
    assertThat(load(repaired, new Second()).lines).isEqualTo(returned.lines);
  }

  static class Wrong {
    @Keep
    int sum;

    @Keep
    @FormerNames("sum")
    int total;

    @Migration
    void migrate() {}
  }

  @Test
  void mistakes_in_annotations_are_definition_errors() {
    assertThat(StateRules.definitionErrors(Wrong.class))
        .hasSize(2)
        .anyMatch(text -> text.contains("migrate"))
        .anyMatch(text -> text.contains("'sum'"));
  }
}
