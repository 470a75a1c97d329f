package io.supervised.engine.codec;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.SerializationException;
import io.supervised.engine.base.format.FormatGate;
import io.supervised.engine.codec.mapping.CallValues;
import io.supervised.engine.codec.tagged.Tag;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Compares the collections that a call passes without a document with those that a document restores. */
@SuppressWarnings("NullAway") // javac 17 does not show the @Nullable of an array in a class file
class FlatCollectionsTest {
  private static final String LABEL = "argument";
  private static final Codec CODEC = ofNode(Codecs.open());

  /** These share a bucket, so their order in a hash table is that of their insertion. */
  private static final List<String> COLLIDING = List.of("BBBB", "AaBB", "BBAa", "AaAa");

  record Line(String article, long cents) {}

  record Holder(Object content) {}

  record Doubling(int value) {
    Doubling {
      value *= 2;
    }
  }

  @Test
  void eachTypeKeepsItsNumberClassAndOrder() {
    List<Object> samples = List.of(
        filled(new HashMap<>(1024), COLLIDING),
        new ArrayList<>(COLLIDING),
        new HashSet<>(COLLIDING),
        COLLIDING,
        Stream.of("a", "b", "c").toList(),
        Map.copyOf(filled(new HashMap<>(), COLLIDING)),
        Set.copyOf(COLLIDING),
        filled(new LinkedHashMap<>(), COLLIDING),
        new LinkedHashSet<>(COLLIDING),
        filled(new TreeMap<>(), COLLIDING),
        new TreeSet<>(COLLIDING),
        Arrays.asList("a", null),
        Collections.singletonList(null),
        Collections.singletonMap(null, null),
        Collections.singleton(null));
    for (int number = 0; number < samples.size(); number++) {
      Object[] values = {samples.get(number)};
      assertThat(CODEC.encodeForWire(values, LABEL)).startsWith(1, Tag.COLLECTION, number);
      assertSameOutcome(CODEC, values);
    }
  }

  @Test
  void awkwardElementsArriveAsInADocument() {
    List<Object> elements = Arrays.asList(
        null,
        "",
        "é",
        "€",
        "\ud800",
        "x".repeat(40_000),
        16,
        16L,
        (short) 16,
        (byte) 16,
        '\udc00',
        true,
        -0.0,
        1.5f,
        Double.longBitsToDouble(-1),
        new UUID(1, 1),
        Instant.MIN,
        Duration.ofNanos(-1),
        Optional.of("a"),
        DayOfWeek.MONDAY,
        new Line("tea", 1),
        new Doubling(1),
        new Holder(new ArrayList<>()),
        List.of(1),
        Thread.currentThread());
    for (Object first : elements) {
      for (Object second : elements) {
        List<Object> pair = Arrays.asList(first, second);
        assertSameOutcome(CODEC, first, new ArrayList<>(pair));
        assertSameOutcome(CODEC, new HashSet<>(pair), filled(new HashMap<>(), pair));
      }
    }
  }

  @Test
  void emptyAndSpeciallyOrderedCollectionsArriveAsInADocument() {
    Stream.of(
            List.of(),
            Set.of(),
            Map.of(),
            Collections.emptyList(),
            Collections.emptySet(),
            Collections.emptyMap(),
            new HashMap<>(),
            new TreeSet<>(COLLIDING).descendingSet(),
            new TreeSet<>(COLLIDING).headSet("B"),
            COLLIDING.subList(1, 3),
            filled(new TreeMap<>(String.CASE_INSENSITIVE_ORDER), COLLIDING),
            filled(new LinkedHashMap<>(16, 0.75f, true), COLLIDING))
        .forEach(value -> assertSameOutcome(CODEC, value));
  }

  @Test
  void sharedReferencesStayShared() {
    List<String> list = new ArrayList<>(COLLIDING);
    assertSameOutcome(CODEC, list, 1, list);
    assertSameOutcome(CODEC, list, new ArrayList<>(list));
    assertSameOutcome(CODEC, list, new Holder(list));
    assertSameOutcome(CODEC, list, List.of(list));
  }

  @Test
  void localCallSharesOnlyImmutableElements() {
    List<Object> lines = new ArrayList<>(List.of(new Line("tea", 1)));
    List<?> copy = (List<?>) CODEC.isolate(lines, LABEL);
    assertThat(copy).isNotSameAs(lines);
    assertThat(copy.get(0)).isSameAs(lines.get(0));

    Holder holder = new Holder(lines);
    List<?> holders = (List<?>) CODEC.isolate(List.of(holder), LABEL);
    assertThat(((Holder) holders.get(0)).content()).isNotSameAs(lines);
  }

  @Test
  void sizeLimitAndAllowListAreThoseOfADocument() {
    for (int limit = 8; limit < 800; limit += 8) {
      Codec limited = CODEC.withMaxBytes(limit);
      for (Object element : List.of("€".repeat(100), Instant.MAX, 1, new Line("€".repeat(50), 1))) {
        assertSameOutcome(limited, List.of(element));
      }
    }
    assertSameOutcome(ofNode(Codecs.allowing()), List.of(new Line("tea", 1)));
  }

  @Test
  void storedValuesRemainDocuments() {
    Object[] values = {COLLIDING};
    byte[] stored = CODEC.encode(values, LABEL);
    assertThat(stored).startsWith(1, Tag.OBJECT);
    assertThat(Codecs.decode(CODEC, stored)).isEqualTo(values);
  }

  @Test
  void malformedCollectionsAreRefused() {
    // Truncated, unknown type, huge count, key without value, duplicate, nested, null in Set.of.
    for (String rest :
        List.of("", "7f00", "01ffffffff07", "000100", "02020101", "0101120100", "060100")) {
      assertThatThrownBy(() -> Codecs.decode(CODEC, HexFormat.of().parseHex("0112" + rest)))
          .isInstanceOf(SerializationException.class);
    }
  }

  private static Codec ofNode(Codec codec) {
    return codec.with(() -> FormatGate.CURRENT, CallValues::new);
  }

  private static <T> Map<T, T> filled(Map<T, T> map, List<T> keys) {
    keys.forEach(key -> map.put(key, key));
    return map;
  }

  private static void assertSameOutcome(Codec codec, @Nullable Object... values) {
    Object expected = outcome(() -> Codecs.copy(codec, values));
    assertThat(outcome(() -> codec.isolateAll(values, LABEL))).isEqualTo(expected);
    assertThat(outcome(() -> Codecs.decode(codec, codec.encodeForWire(values, LABEL))))
        .isEqualTo(expected);
  }

  /** The refusal, or the classes and order of the copies, and their document, which shows comparators and references. */
  private static Object outcome(Supplier<Object[]> call) {
    try {
      Object[] copies = call.get();
      return List.of(
          Stream.of(copies).map(FlatCollectionsTest::describe).toList(),
          HexFormat.of().formatHex(CODEC.encode(copies, LABEL)));
    } catch (SerializationException refused) {
      return requireNonNull(refused.getMessage());
    }
  }

  private static String describe(@Nullable Object value) {
    Object content = value instanceof Collection<?> elements
        ? elements.stream().map(FlatCollectionsTest::describe).toList()
        : value instanceof Map<?, ?> map ? describe(map.keySet()) : value;
    return value == null ? "null" : value.getClass().getName() + content;
  }
}
