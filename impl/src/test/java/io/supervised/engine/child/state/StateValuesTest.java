package io.supervised.engine.child.state;

import static io.supervised.engine.child.state.Release.load;
import static io.supervised.engine.child.state.Release.save;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.Keep;
import io.supervised.engine.codec.UnreadableStateException;
import io.supervised.engine.codec.snapshot.Snapshot;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.Currency;
import java.util.Date;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.Vector;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** What one release can keep, and what it refuses. */
@SuppressWarnings({"serial", "JdkObsolete", "JavaUtilDate"})
public class StateValuesTest {
  enum Color {
    RED,
    GREEN {}
  }

  sealed interface Result<T> {}

  record Ok<T>(T value) implements Result<T> {}

  record Failed<T>() implements Result<T> {}

  public static class Link {
    final List<String> name;
    Object next;

    public Link(String name, Object next) {
      this.name = List.of(name);
      this.next = next;
    }

    @Override
    public int hashCode() {
      return name.hashCode();
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Link link && name.equals(link.name);
    }
  }

  static class Custom implements Serializable {
    transient Object content;

    Custom(Object content) {
      this.content = content;
    }

    private void writeObject(ObjectOutputStream out) throws IOException {
      out.writeObject(content);
    }

    private void readObject(ObjectInputStream in) throws IOException, ClassNotFoundException {
      content = in.readObject();
    }
  }

  public static class Box {
    @Keep
    Object value;

    public Box(Object value) {
      this.value = value;
    }

    void allow(Color color, Result<?> result, Link link, Custom custom) {}
  }

  @SuppressWarnings("unchecked")
  private static <T> T copy(T value) throws Exception {
    return (T) load(save(new Box(value)), new Box("")).value;
  }

  static Stream<Arguments> values() {
    return Stream.<Object>of(
            true,
            (byte) -1,
            (short) 300,
            'x',
            '\ud800',
            Integer.MIN_VALUE,
            Integer.MAX_VALUE,
            1L,
            -1L,
            Long.MIN_VALUE,
            0.1f,
            -0.0,
            1e300,
            Double.NaN,
            "",
            "a\udc00",
            "😀é".repeat(9000),
            "<secret:value>",
            new BigDecimal("1.50"),
            new BigDecimal("1E+3"),
            BigInteger.TEN.pow(30),
            new UUID(1, 2),
            URI.create("a:b"),
            Currency.getInstance("EUR"),
            Locale.CANADA_FRENCH,
            Instant.MAX,
            Duration.ofNanos(-1),
            Period.ofDays(3),
            LocalDate.MIN,
            LocalTime.NOON,
            LocalDateTime.MAX,
            OffsetDateTime.MIN,
            OffsetTime.MAX,
            ZonedDateTime.parse("2026-10-25T02:30+01:00[Europe/Berlin]"),
            Year.of(5),
            YearMonth.of(12345, 1),
            MonthDay.of(2, 29),
            ZoneOffset.UTC,
            ZoneId.of("Asia/Tokyo"),
            new Date(5),
            BitSet.valueOf(new long[] {5}),
            String.class,
            Color.GREEN,
            new Ok<>(1L),
            new Failed<>(),
            new Link("a", 1),
            new byte[] {1},
            new long[][] {{1}, {}},
            new char[] {'a'},
            new Color[] {Color.RED},
            Optional.empty(),
            Optional.of(Optional.of(2L)),
            OptionalLong.of(1),
            OptionalInt.empty(),
            new ArrayList<>(Arrays.asList(1, null, "1", 1L)),
            new LinkedList<>(List.of(1)),
            new Vector<>(List.of(1)),
            Arrays.asList(1, 2),
            List.of(1, 2, 3),
            Set.of(1),
            Map.of(1L, Color.RED),
            Map.of(new Ok<>(1), 2),
            Map.of("@type", "x"),
            Collections.emptyMap(),
            Collections.singleton(null),
            new TreeSet<>(Set.of(1, 2)),
            new ConcurrentHashMap<>(Map.of("a", 1)),
            EnumSet.noneOf(Color.class),
            EnumSet.of(Color.GREEN),
            new EnumMap<Color, String>(Color.class),
            Collections.unmodifiableList(List.of(1)),
            Collections.unmodifiableSet(EnumSet.of(Color.RED)),
            Collections.synchronizedMap(new TreeMap<>(Map.of(1, 2))))
        .map(value -> Arguments.of(value.getClass(), value));
  }

  @ParameterizedTest(name = "{index} {0}")
  @MethodSource("values")
  void a_value_keeps_its_type_in_bytes_and_in_json(Class<?> type, Object value) throws Exception {
    Release<Box> release = new Release<>(new Box(value));
    Snapshot saved = release.take();
    assertThat(copy(value)).isEqualTo(value).isExactlyInstanceOf(type);
    assertThat(save(new Box(copy(value))).bytes()).isEqualTo(saved.bytes());
    assertThat(release.parse(StateJson.show(saved), saved).bytes()).isEqualTo(saved.bytes());
  }

  @Test
  void collections_keep_their_ordering_rules() throws Exception {
    Map<Integer, Integer> recent = copy(new LinkedHashMap<>(4, 1, true));
    Stream.of(1, 2, 1).forEach(key -> recent.put(key, key));
    assertThat(recent.keySet()).containsExactly(2, 1);
    assertThat(copy(new TreeSet<>(String.CASE_INSENSITIVE_ORDER)).comparator())
        .isSameAs(String.CASE_INSENSITIVE_ORDER);
    assertThat(copy(new PriorityQueue<Integer>(Comparator.naturalOrder())).comparator())
        .isSameAs(Comparator.naturalOrder());
  }

  @Test
  void equal_hash_tables_have_equal_bytes() throws Exception {
    List<Object> keys = List.of("Aa", "BB", 17, 1, Color.RED, new Ok<>("x"), new UUID(3, 4));
    Set<Object> large = new HashSet<>(4096);
    new ArrayDeque<>(keys).descendingIterator().forEachRemaining(large::add);
    assertThat(save(new Box(large)).bytes())
        .isEqualTo(save(new Box(new HashSet<>(keys))).bytes());
  }

  @Test
  void cycles_and_shared_references_survive_bytes_and_json() throws Exception {
    Set<Link> members = new HashSet<>();
    Link link = new Link("a", members);
    members.add(link);
    Release<Box> release =
        new Release<>(new Box(List.of(link, members, Collections.unmodifiableSet(members))));
    Snapshot saved = release.take();
    List<?> copy = (List<?>) load(release.parse(release.show(saved), saved), new Box("")).value;
    assertThat(((Link) copy.get(0)).next).isSameAs(copy.get(1));
    assertThat(((Set<?>) copy.get(1)).remove(link)).isTrue();
    assertThat((Set<?>) copy.get(2)).isEmpty();
  }

  @Test
  void a_custom_serial_form_is_opaque_but_its_neighbours_are_not() throws Exception {
    List<Object> value =
        List.of(new Custom(new Ok<>(1)), new Custom(new Ok<>(2)), new Link("visible", 1));
    assertThat(((Custom) copy(value).get(1)).content).isEqualTo(new Ok<>(2));
    assertThat(StateJson.show(save(new Box(value)))).contains("visible", "<serialized:value[0]");
  }

  @Test
  void an_object_stays_shared_with_a_custom_serial_form() throws Exception {
    List<String> shared = new ArrayList<>();
    List<Object> copy = copy(List.of(new Custom(shared), shared));
    assertThat(((Custom) copy.get(0)).content).isSameAs(copy.get(1));
  }

  @Test
  void a_repeated_string_is_stored_once() throws Exception {
    List<String> repeated = new ArrayList<>(Collections.nCopies(1000, "x".repeat(1000)));
    assertThat(copy(repeated)).isEqualTo(repeated);
    assertThat(save(new Box(repeated)).bytes().length).isLessThan(6000);
  }

  @Test
  void the_size_is_limited() throws Exception {
    assertThatThrownBy(() -> copy(new Link("a", new byte[Release.MAX_BYTES])))
        .hasMessageContaining("SUPV00332");
    assertThatThrownBy(() -> copy(Collections.nCopies(Integer.MAX_VALUE, 1)))
        .hasMessageContaining("SUPV00332");
  }

  static class Narrow {
    @Keep
    Object value = new Ok<>(1);
  }

  @Test
  void the_allow_list_applies_to_writing_reading_and_json() throws Exception {
    assertThatThrownBy(() -> save(new Narrow())).hasMessageContainingAll("SUPV00335", "value");
    for (Object value : List.of(new Ok<>(1), Color.RED, new Custom(1))) {
      assertThatThrownBy(() -> load(save(new Box(value)), new Narrow()))
          .hasMessageContaining("SUPV02000");
    }
    String json = StateJson.show(save(new Box(new Ok<>(1))));
    assertThatThrownBy(() -> new Release<>(new Narrow()).parse(json, Snapshot.NONE))
        .hasMessageContaining("SUPV02004");
    assertThatThrownBy(() -> copy(new Link("a", List.of(Thread.currentThread()))))
        .hasMessageContainingAll("SUPV00330", "value.next[0]");
  }

  @Test
  void damaged_bytes_are_read_or_refused_as_unreadable() throws Exception {
    Release<Box> release = new Release<>(
        new Box(Map.of(Color.RED, List.of(new Ok<>(Instant.EPOCH), Optional.of(1L), new int[1]))));
    byte[] bytes = release.take().bytes();
    Random random = new Random(1);
    for (int at = 1; at < bytes.length; at++) {
      Snapshot truncated = new Snapshot(0, Arrays.copyOf(bytes, at));
      assertThatThrownBy(() -> release.restore(truncated))
          .isInstanceOf(UnreadableStateException.class);
      byte[] changed = bytes.clone();
      changed[at] = (byte) random.nextInt();
      try {
        release.rules.check("box", new Snapshot(0, changed), release.codec);
      } catch (UnreadableStateException refused) {
        assertThat(refused).hasMessageStartingWith("SUPV0");
      }
    }
  }
}
