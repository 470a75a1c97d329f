package io.supervised.engine.codec;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.base.format.FormatGate;
import io.supervised.engine.base.format.GoldenFile;
import io.supervised.engine.codec.mapping.CallValues;
import java.io.IOException;
import java.io.Serializable;
import java.math.BigDecimal;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Arguments, results and exceptions of calls. A node of the previous release must be able to read what it could send itself. */
@Tag("proves:rolling-upgrade")
class ValueGoldenTest {

  private static final GoldenFile VALUES = new GoldenFile("values");

  record Line(String item, int count, Optional<Line> next) {}

  static class Note implements Serializable {
    private static final long serialVersionUID = 1L;
    final String text;

    Note(String text) {
      this.text = text;
    }
  }

  private static Map<String, Object[]> values() {
    Line line = new Line("tea", 2, Optional.of(new Line("milk", 1, Optional.empty())));
    return Map.of(
        "none",
        new Object[] {},
        "primitives",
        new Object[] {null, true, (byte) 1, (short) 2, 'c', 4, 5L, 6.5f, 7.5, "zwölf €"},
        "arrays",
        new Object[] {new byte[] {1, 2}, new int[] {3}, new String[] {"four"}},
        "jdk",
        new Object[] {
          new UUID(1, 2),
          new BigDecimal("3.40"),
          Instant.ofEpochSecond(5, 6),
          Duration.ofMillis(7),
          DayOfWeek.MONDAY
        },
        "collections",
        new Object[] {List.of(1, 2), new ArrayList<>(List.of("a")), new HashMap<>(Map.of("b", 3L))},
        "optionals",
        new Object[] {Optional.empty(), OptionalInt.of(1)},
        "records",
        new Object[] {line, List.of(line)},
        "serializable",
        new Object[] {new Note("text")});
  }

  @Test
  void values_have_the_released_bytes() {
    VALUES.assertProducedBy(values().keySet().stream()
        .sorted()
        .map(label ->
            GoldenFile.line(label, Codecs.open().encode(values().get(label), "argument"))));
  }

  @Test
  void the_released_values_are_read() {
    values()
        .forEach((label, values) -> assertThat(Codecs.decode(Codecs.open(), VALUES.bytes(label)))
            .as(label)
            .usingRecursiveComparison()
            .isEqualTo(values));
  }

  /** The document is the stored form. */
  @Test
  void flat_collections_have_the_released_bytes_and_are_read() {
    Codec codec = Codecs.open().with(() -> FormatGate.BASELINE, CallValues::new);
    Object[] values = {List.of(1, 2), new ArrayList<>(List.of("a")), new HashMap<>(Map.of("b", 3L))
    };
    GoldenFile released = new GoldenFile("flat-collections");

    released.assertProducedBy(Stream.of(
        GoldenFile.line("flat", codec.encodeForWire(values, "argument")),
        GoldenFile.line("document", codec.encode(values, "argument"))));
    assertThat(Codecs.decode(codec, released.bytes("flat"))).isEqualTo(values);
    assertThat(Codecs.decode(codec, released.bytes("document"))).isEqualTo(values);
  }

  /** The bytes depend on the JDK, so only the reader is checked. */
  @Test
  void a_released_exception_is_read() {
    byte[] bytes = new GoldenFile("95a146de", "exception").bytes("thrown");
    Throwable thrown = Codecs.open().decodeThrown(bytes, 0, bytes.length, "north");
    assertThat(thrown).isExactlyInstanceOf(IllegalStateException.class).hasMessage("outer");
    assertThat(thrown.getCause()).isExactlyInstanceOf(IOException.class).hasMessage("inner");
    assertThat(thrown.getStackTrace()[0]).hasToString("shop.Cart.add(Cart.java:7)");
  }
}
