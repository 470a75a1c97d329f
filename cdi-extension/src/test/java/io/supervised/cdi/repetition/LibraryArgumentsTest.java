package io.supervised.cdi.repetition;

import static io.supervised.cdi.repetition.Repetitions.fake;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.base.Suppliers;
import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ConcurrentHashMultiset;
import com.google.common.collect.HashMultiset;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.MapMaker;
import com.google.common.collect.Multimap;
import com.google.common.collect.Multimaps;
import com.google.common.collect.Multiset;
import com.google.common.math.StatsAccumulator;
import com.google.common.util.concurrent.AtomicLongMap;
import com.google.common.util.concurrent.RateLimiter;
import io.supervised.AcceptUnsafe;
import io.supervised.engine.base.problem.Hazards;
import io.supervised.engine.testing.LogCapture;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.net.URI;
import java.nio.file.Path;
import java.util.Currency;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.example.rates.Services;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.w3c.dom.Document;

/** A strict node resets the plain data of a library in a method's arguments, and only warns of what other threads may use. */
class LibraryArgumentsTest {

  static class Order {
    int open = 10;
  }

  interface Command {
    void execute();
  }

  static class Units {
    static Consumer<Object> display = value -> {};

    void appendTo(Document document) {
      document.getDocumentElement().appendChild(document.createElement("line"));
    }

    void seed(Random random) {
      random.setSeed(1);
    }

    void print(PrintWriter out) {
      out.print("paid");
    }

    void run(Command command) {
      command.execute();
    }

    void show(Object value) {
      display.accept(value);
    }

    void limit(RateLimiter limiter) {
      var _ = limiter.tryAcquire();
    }

    String serialize(ObjectMapper mapper) throws IOException {
      return mapper.writeValueAsString(List.of(1));
    }

    void generate(JsonGenerator json) throws IOException {
      json.writeNumber(1);
    }

    @AcceptUnsafe("SUPV08623")
    String writeAccepted(ObjectMapper mapper) throws IOException {
      return serialize(mapper);
    }

    void putInCache(Cache<String, Long> cache) {
      cache.put("tea", 1L);
    }

    void putInMap(Map<String, Long> map) {
      map.put("tea", 1L);
    }

    void addToCounts(Multiset<String> counts) {
      counts.add("tea");
    }

    int ignore(Order order, Object tool) {
      return order.open--;
    }

    int count(Multimap<String, Long> shared) {
      return shared.get("tea").size();
    }

    long recall(Supplier<Long> rate) {
      return rate.get();
    }

    long price(ToLongFunction<String> prices) {
      return prices.applyAsLong("tea");
    }

    boolean reserve(Semaphore stock) {
      return stock.tryAcquire();
    }

    void tally(AtomicLongMap<String> counts) {
      counts.put("tea", counts.get("tea") + 1);
    }

    void fill(ObjectNode json) {
      json.put("count", json.path("count").asInt() + 1);
    }

    void addUnderLock(StatsAccumulator shared) {
      synchronized (shared) {
        shared.add(1);
      }
    }
  }

  private final Order order = new Order();

  private static void repeat(String name, Object... arguments) {
    repeat(() -> {}, name, arguments);
  }

  private static void repeat(Runnable byOthers, String name, Object... arguments) {
    Repetitions.runAndReset(new Units(), name, arguments, new Hazards(true), byOthers);
  }

  static Stream<Arguments> objectsThatCannotBeChecked() throws Exception {
    Document document =
        DocumentBuilderFactory.newInstance().newDocumentBuilder().newDocument();
    document.appendChild(document.createElement("order"));
    return Stream.of(
        arguments("appendTo", document, "Document"),
        arguments("seed", new Random(), "Random"),
        arguments("print", new PrintWriter(Writer.nullWriter()), "PrintWriter"),
        arguments("run", fake(Command.class, asked -> 0), "Command"),
        arguments("reserve", new Semaphore(2), "Semaphore"),
        arguments("limit", RateLimiter.create(1), "RateLimiter"),
        arguments("serialize", new ObjectMapper(), "ObjectMapper"),
        arguments(
            "generate", new JsonFactory().createGenerator(Writer.nullWriter()), "JsonGenerator"));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("objectsThatCannotBeChecked")
  void the_node_warns_of_an_object_that_it_cannot_check_only_if_the_method_uses_it(
      String unit, Object tool, String type) {
    LogCapture log = new LogCapture();
    try {
      repeat("ignore", order, tool);
      assertThat(log.with("SUPV08623")).isEmpty();

      repeat(unit, tool);
      assertThat(log.with("SUPV08623")).singleElement().asString().contains(unit, type);
    } finally {
      log.close();
    }
  }

  @Test
  void the_node_does_not_warn_of_a_value_or_of_an_accepted_use() {
    LogCapture log = new LogCapture();
    try {
      repeat("writeAccepted", new ObjectMapper());
      repeat(
          "show",
          List.of(
              Locale.ROOT,
              URI.create("urn:order"),
              Currency.getInstance("EUR"),
              Pattern.compile("a"),
              Path.of("orders"),
              ImmutableList.of(order)));
      assertThat(log.with("SUPV08623")).isEmpty();
    } finally {
      log.close();
    }
  }

  @Test
  void the_object_of_a_library_that_takes_locks_keeps_the_writes_of_others() {
    Multimap<String, Long> shared = Multimaps.synchronizedMultimap(ArrayListMultimap.create());

    repeat(() -> shared.put("cake", 1L), "count", shared);

    assertThat(shared.get("cake")).containsExactly(1L);
  }

  @Test
  void a_container_of_a_library_with_thread_safe_parts_keeps_the_writes_of_others() {
    Cache<String, Long> cache = CacheBuilder.newBuilder().build();
    Map<String, Long> map = new MapMaker().weakKeys().makeMap();
    Multiset<String> counts = ConcurrentHashMultiset.create();

    assertWarns(() -> repeat(() -> cache.put("cake", 1L), "putInCache", cache));
    assertWarns(() -> repeat(() -> map.put("cake", 1L), "putInMap", map));
    assertWarns(() -> repeat(() -> counts.add("cake"), "addToCounts", counts));

    assertThat(List.of(cache.asMap().keySet(), map.keySet(), counts.elementSet()))
        .containsOnly(Set.of("tea", "cake"));
  }

  @Test
  void a_plain_container_of_a_library_is_reset() {
    Multiset<String> counts = HashMultiset.create();

    repeat("addToCounts", counts);

    assertThat(counts).isEmpty();
  }

  @Test
  void a_change_that_a_library_makes_under_the_lock_of_the_method_is_not_undone() {
    StatsAccumulator shared = new StatsAccumulator();

    assertWarns(() -> repeat(() -> shared.add(2), "addUnderLock", shared));
    assertThat(shared.count()).isEqualTo(2);

    ObjectNode unguarded = JsonNodeFactory.instance.objectNode().put("count", 1);
    repeat("fill", unguarded);
    assertThat(unguarded.get("count").asInt()).isOne();
  }

  @Test
  void a_strict_node_only_warns_of_a_change_in_the_thread_safe_object_of_a_library()
      throws Exception {
    ToLongFunction<String> auction = Services.load(Services.Auction.class);

    assertWarns(() -> repeat("price", auction));
    assertWarns(() -> repeat("recall", Suppliers.memoize(() -> 7L)));
    assertWarns(() -> repeat("tally", AtomicLongMap.create(Map.of("tea", 1L))));
  }

  @Test
  void a_strict_node_refuses_the_same_change_in_an_object_of_the_application() {
    assertThatThrownBy(() -> repeat("price", new Services.Auction()))
        .hasMessageStartingWith("SUPV08611");
  }

  private static void assertWarns(Runnable repetition) {
    LogCapture log = new LogCapture();
    try {
      repetition.run();
      assertThat(log.with("SUPV08623")).isNotEmpty();
    } finally {
      log.close();
    }
  }
}
