package io.supervised.engine.child.state;

import static io.supervised.engine.child.state.JsonTool.at;
import static io.supervised.engine.child.state.Release.load;
import static io.supervised.engine.child.state.Release.save;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.Keep;
import io.supervised.Migration;
import io.supervised.engine.child.state.StateValuesTest.Box;
import io.supervised.engine.child.state.StateValuesTest.Link;
import io.supervised.engine.child.state.StateValuesTest.Ok;
import io.supervised.engine.codec.snapshot.Snapshot;
import io.supervised.engine.state.Exchange;
import java.io.Reader;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Date;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** An edit of the JSON must give the same bytes as the same edit in Java. */
@SuppressWarnings("JavaUtilDate")
@Tag("slow")
class StateJsonTest {
  private final Release<Exchange> release = new Release<>(new Exchange());

  private static void assertSame(Snapshot actual, Snapshot expected) {
    assertThat(StateJson.show(actual)).isEqualTo(StateJson.show(expected));
    assertThat(actual.bytes()).isEqualTo(expected.bytes());
  }

  private void assertEdit(String json, Consumer<Exchange> inJava) throws Exception {
    Exchange expected = new Exchange();
    inJava.accept(expected);
    assertSame(release.parse(json, release.take()), save(expected));
  }

  private String edited(JsonTool tool, Consumer<Map<String, Object>> change) throws Exception {
    return tool.edit(release.show(release.take()), change);
  }

  private static void assertUnchanged(JsonTool tool, Object bean) throws Exception {
    Release<Object> other = new Release<>(bean);
    Snapshot saved = other.take();
    assertSame(other.parse(tool.edit(other.show(saved), json -> {}), saved), saved);
  }

  private static List<Object> list(Object json, Object... path) {
    return at(json, path);
  }

  private static Map<String, Object> map(Object json, Object... path) {
    return at(json, path);
  }

  @ParameterizedTest
  @EnumSource
  void every_value_survives_a_tool_alone_and_among_others(JsonTool tool) throws Exception {
    List<Object> all = new ArrayList<>();
    StateValuesTest.values().forEach(arguments -> all.add(arguments.get()[1]));
    for (Object value : all) {
      assertUnchanged(tool, new Box(value));
      assertUnchanged(tool, new Box(new HashMap<>(Collections.singletonMap(value, value))));
    }
    assertUnchanged(tool, new Box(all));
  }

  @ParameterizedTest
  @EnumSource
  void shuffled_elements_keep_their_types(JsonTool tool) throws Exception {
    List<Object> all = new ArrayList<>();
    StateValuesTest.values().forEach(arguments -> all.add(arguments.get()[1]));
    Release<Box> box = new Release<>(new Box(all));
    Snapshot saved = box.take();
    String json =
        tool.edit(box.show(saved), root -> Collections.shuffle(list(root, "value"), new Random(1)));
    Collections.shuffle(all, new Random(1));
    assertSame(box.parse(json, saved), box.take());
  }

  static class Declared {
    @Keep
    double[] doubles = {
      1.0, -0.0, Double.NaN, 0.1 + 0.2, Double.parseDouble("2e23"), 1e15, Double.MIN_VALUE, 0x1p-44
    };

    @Keep
    List<Float> floats = List.of(1f, -0f, 0.1f, Float.MAX_VALUE, Float.NEGATIVE_INFINITY);

    @Keep
    @SuppressWarnings("NullableOptional")
    List<Optional<Long>> optionals = Arrays.asList(null, Optional.empty(), Optional.of(1L));

    @Keep
    Optional<Optional<String>> nested = Optional.empty();

    @Keep
    Optional<List<String>> view = Optional.of(Collections.unmodifiableList(new ArrayList<>()));

    @Keep
    Set<String> names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);

    @Keep
    Map<Long, Map<String, String>> recent = new LinkedHashMap<>(4, 1, true);

    @Keep
    Date start = new Date(5);

    @Keep
    Object end = start;

    @Keep
    AtomicReference<List<Long>> reference = new AtomicReference<>(new ArrayList<>(List.of(1L)));

    @Keep
    Object[] aliases = {reference, reference.get()};

    Declared() {
      for (long key : new long[] {10, 2}) {
        recent.put(key, new LinkedHashMap<>());
        Stream.of("b" + key, "a", "7").forEach(inner -> recent.get(key).put(inner, "x\ud800"));
      }
    }
  }

  @ParameterizedTest
  @EnumSource
  void values_of_declared_types_survive_a_tool(JsonTool tool) throws Exception {
    assertUnchanged(tool, new Declared());
    assertUnchanged(tool, new Exchange());
  }

  @ParameterizedTest
  @EnumSource
  void deleted_elements_leave_their_neighbours_and_shared_objects_alone(JsonTool tool)
      throws Exception {
    assertEdit(
        edited(
            tool,
            json -> Stream.of("books", "trades", "values")
                .forEach(name -> list(json, name).remove(0))),
        bean -> Stream.of(bean.books, bean.trades, bean.values).forEach(list -> list.remove(0)));
  }

  @ParameterizedTest
  @EnumSource
  void reordered_and_inserted_elements_leave_the_others_alone(JsonTool tool) throws Exception {
    assertEdit(
        edited(tool, json -> {
          Collections.reverse(list(json, "trades"));
          list(json, "books").add(0, Map.of("id", "new", "levels", Map.of(), "notes", List.of()));
          list(json, "values").add(0, Map.of("@class", "Short", "@value", 7));
          map(json, "queue").put("new", 9);
        }),
        bean -> {
          Collections.reverse(bean.trades);
          bean.books.add(0, new Exchange.Book("new", new LinkedHashMap<>(), new ArrayList<>()));
          bean.values.add(0, (short) 7);
          bean.queue.put("new", 9L);
        });
  }

  @ParameterizedTest
  @EnumSource
  void a_renamed_key_keeps_its_value(JsonTool tool) throws Exception {
    assertEdit(
        edited(tool, json -> {
          map(json, "depth").put("asks", map(json, "depth").remove("bids"));
          Map<String, Object> data = at(json, "trades", 1, "data");
          data.put("day", data.remove("at"));
          data.put("n", 6);
        }),
        bean -> {
          bean.depth.put("asks", bean.depth.remove("bids"));
          Map<String, Object> data = bean.trades.get(1).data();
          data.put("day", data.remove("at"));
          data.put("n", 6L);
        });
  }

  @Test
  void an_operator_can_reorder_the_keys_of_a_map() throws Exception {
    assertEdit(
        edited(
            JsonTool.JQ, json -> map(json, "queue").put("z", map(json, "queue").remove("z"))),
        bean -> bean.queue.put("z", bean.queue.remove("z")));
  }

  @Test
  void a_copied_element_refers_to_the_same_shared_object() throws Exception {
    String json = edited(JsonTool.JQ, root -> list(root, "trades").add(at(root, "trades", 0)));
    List<Exchange.Trade> trades = load(release.parse(json, release.take()), new Exchange()).trades;
    assertThat(trades.get(2).trader()).isSameAs(trades.get(1).trader());
  }

  @Test
  void a_reference_without_definition_is_not_resolved_in_another_state() throws Exception {
    String json = edited(JsonTool.JQ, root -> list(root, "trades").remove(0));
    release.bean.sequence = 1;
    assertThatThrownBy(() -> release.parse(json, release.take()))
        .hasMessageContainingAll("SUPV02004", "@ref");
  }

  static class Plain {
    @Keep
    long total = 5;

    @Keep
    List<Ok<Long>> results = new ArrayList<>(List.of(new Ok<>(1L)));
  }

  @Test
  void declared_types_are_not_repeated() throws Exception {
    Release<Plain> plain = new Release<>(new Plain());
    assertThat(plain.show(plain.take()))
        .isEqualTo(
            "{\"total\":5,\"results\":[{\"@type\":\"" + Ok.class.getName() + "\",\"value\":1}]}");
  }

  @Test
  void an_export_of_the_previous_release_is_imported() throws Exception {
    String json = Files.readString(Path.of("src/test/resources/released/95a146de/state.json"));
    assertEdit(json, bean -> {});
    assertEdit(
        json.replaceFirst("\\{\"@type\":\"[^\"]*\",\"id\":\"asks\".*?]},", "")
            .replace("\"notes\":[]", "\"notes\":[\"new\"]")
            .replace("[1,2,", "[2,")
            .replace("\"bids\":", "\"offers\":"),
        bean -> {
          bean.books.remove(0);
          bean.books.get(0).notes().add("new");
          bean.values.remove(0);
          bean.depth.put("offers", bean.depth.remove("bids"));
        });
  }

  @Test
  void a_deep_graph_is_shown_within_the_depth_that_jq_reads() throws Exception {
    Object chain = chain();
    assertUnchanged(JsonTool.JQ_SORTING, new Box(chain));
    int[] depth = {0};
    assertThat(StateJson.show(save(new Box(chain)))
            .chars()
            .map(each -> depth[0] += each == '{' ? 1 : each == '}' ? -1 : 0)
            .max()
            .orElseThrow())
        .isLessThan(128);
  }

  private static Object chain() {
    Object chain = 1L;
    for (int length = 0; length < 5_000; length++) {
      chain = new Link("link", chain);
    }
    return chain;
  }

  static class Migrating extends Box {
    Migrating() {
      super("");
    }

    @Migration
    static void migrate(int version, Map<String, Object> state) {
      Map<String, Object> link = state;
      for (String next = "value"; link.get(next) instanceof Map; next = "next") {
        link = at(link, next);
      }
      link.put("next", "end");
    }
  }

  @Test
  void a_deep_graph_is_edited_before_its_migration_and_migrated() throws Exception {
    Release<Migrating> next = new Release<>(new Migrating(), 1, Release.CURRENT);
    Snapshot saved = save(new Box(chain()));
    Snapshot edited = next.parse(next.show(saved).replaceFirst("\"link\"", "\"first\""), saved);
    Link link = (Link) next.restore(edited).bean.value;
    assertThat(link.name).containsExactly("first");
    int length = 1;
    for (; link.next instanceof Link following; length++) {
      link = following;
    }
    assertThat(length).isEqualTo(5_000);
    assertThat(link.next).isEqualTo("end");
  }

  @Test
  void a_text_that_is_stored_once_does_not_inflate_the_document() throws Exception {
    Release<Box> box =
        new Release<>(new Box(new ArrayList<>(Collections.nCopies(2_000, "x".repeat(30_000)))));
    Snapshot saved = box.take();
    String json = box.show(saved);
    assertThat(json.length()).isLessThan(10 << 20);
    assertThat(box.parse(json, saved).bytes()).isEqualTo(saved.bytes());
  }

  @Test
  void changes_are_listed_without_secrets() throws Exception {
    Snapshot saved = release.take();
    assertThat(changes(saved, saved)).isEmpty();
    release.bean.fee = new BigDecimal("12.5");
    release.bean.books.remove(0);
    release.bean.values.set(1, 2);
    release.bean.queue.put("z", release.bean.queue.remove("z"));
    release.bean.trades.get(0).trader().pin = 4321L;
    assertThat(changes(saved, release.take()))
        .containsExactlyInAnyOrder(
            "fee: 12.50 > 12.5",
            "books[0]: " + Exchange.Book.class.getName() + " > ",
            "values[1]: 2 (Long) > 2 (Integer)",
            "queue: previous order > other order",
            "trades[0].trader.pin: <secret> > <secret>");
  }

  private List<String> changes(Snapshot before, Snapshot after) {
    List<String> changes = new ArrayList<>();
    StateJson.compare(
        before,
        after,
        release.rules,
        release.codec,
        (path, from, to) -> changes.add(path + ": " + from + " > " + to));
    return changes;
  }

  @Test
  void malformed_values_and_type_information_are_refused() throws Exception {
    List<Consumer<Map<String, Object>>> mistakes = List.of(
        json -> json.put("sequence", "7".repeat(100_000)),
        json -> json.put("fee", "7".repeat(100_000)),
        json -> json.put("@types", 1),
        json -> json.put("@order", Map.of("queue", 1)),
        json -> list(json, "values").add(Map.of("@class", "LocalDate", "@value", "soon")),
        json -> list(json, "values").add(Map.of("@class", "Listing", "@value", List.of())),
        json -> list(json, "values").add(Map.of("@id", 1, "@items", List.of())),
        json -> list(json, "values").add(Map.of("@id", 9, "@value", 1)),
        json -> list(json, "values").add(Map.of("@ref", 9)),
        json -> list(json, "values").add(Map.of("@entries", List.of(1))),
        json -> list(json, "values").add(Map.of("@constant", "other")),
        json -> list(json, "values").add(Map.of("@utf16", "?")));
    for (Consumer<Map<String, Object>> mistake : mistakes) {
      String json = edited(JsonTool.JQ, mistake);
      assertThatThrownBy(() -> release.parse(json, release.take()))
          .hasMessageContaining("SUPV02004");
    }
  }

  @Test
  void a_malformed_timestamp_is_refused_with_the_expected_form() throws Exception {
    String json = edited(JsonTool.JQ, root -> root.put("opened", "2030-01-31 12:00"));
    assertThatThrownBy(() -> release.parse(json, release.take()))
        .hasMessageContainingAll("SUPV02004", "opened", "2030-01-31T12:00:00Z");
  }

  @Test
  void an_endless_document_is_refused() {
    for (String repeated : List.of("7,", "{},", "{\"a\":1},", "7", "[")) {
      Reader endless = new Reader() {
        private static final String START = "{\"values\":[";
        private long position = -START.length();

        @Override
        public int read(char[] text, int offset, int length) {
          for (int at = 0; at < length; at++, position++) {
            text[offset + at] = position < 0
                ? START.charAt((int) position + START.length())
                : repeated.charAt((int) (position % repeated.length()));
          }
          return length;
        }

        @Override
        public void close() {}
      };
      assertThatThrownBy(
              () -> StateJson.parse(endless, release.take(), release.rules, release.codec))
          .hasMessageContaining("SUPV02004");
    }
  }
}
