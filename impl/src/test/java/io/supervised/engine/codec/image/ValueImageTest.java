package io.supervised.engine.codec.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import io.supervised.engine.base.format.FormatGate;
import io.supervised.engine.codec.Codec;
import io.supervised.engine.codec.NoReferences;
import io.supervised.engine.codec.allow.AllowList;
import io.supervised.engine.codec.image.ValueImage.Kind;
import io.supervised.engine.codec.image.ValueImage.Obstacle;
import io.supervised.engine.codec.mapping.CallValues;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.Date;
import java.util.EventObject;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** An image shows each change of a value, and an object whose change it could miss is no value. */
class ValueImageTest {

  private static final int LIMIT = 1_000;
  private static final Codec CODEC = new Codec(
          AllowList.unrestricted(),
          List.of(),
          ValueImageTest.class.getClassLoader(),
          Integer.MAX_VALUE,
          NoReferences.INSTANCE)
      .with(() -> FormatGate.CURRENT, CallValues::new);

  record Posting(String account, BigDecimal amount, LocalDate day, TimeUnit unit) {}

  static class Line {
    List<Line> batch;
    long cents;
  }

  static class Cached {
    transient long sum;
  }

  static class CachedLine extends Cached {}

  static class Lossy implements Serializable {
    private static final long serialVersionUID = 1L;
    long cents;

    @SuppressWarnings("UnusedMethod") // serialization calls it
    private void writeObject(ObjectOutputStream out) {}
  }

  private static ValueImage imageOf(Object value) {
    return ValueImage.of(value, CODEC, LIMIT);
  }

  private static Line lineOfBatch(int size) {
    List<Line> batch = new ArrayList<>();
    IntStream.range(0, size).forEach(any -> batch.add(new Line()));
    batch.forEach(line -> line.batch = batch);
    return batch.getFirst();
  }

  private static <T> Arguments change(String name, T value, Consumer<T> change) {
    return argumentSet(name, value, (Runnable) () -> change.accept(value));
  }

  @SuppressWarnings({"JavaUtilDate", "ReturnValueIgnored"
  }) // applications pass dates, and reading reorders the map
  static Stream<Arguments> changes() {
    Map<String, Integer> recent = new LinkedHashMap<>(4, 1, true);
    recent.putAll(Map.of("a", 1, "b", 2));
    return Stream.of(
        change("queue", new ArrayDeque<>(List.of(1, 2)), ArrayDeque::poll),
        change("cycle", lineOfBatch(3), line -> line.batch.getLast().cents++),
        change("flag", new AtomicBoolean(), flag -> flag.set(true)),
        change("holder", new AtomicReference<>(new Line()), held -> held.get().cents++),
        change("optional", Optional.of(new Line()), held -> held.get().cents++),
        change("entry", Map.entry("a", new Line()), entry -> entry.getValue().cents++),
        change("view", new HashMap<>(Map.of("a", 1)).keySet(), keys -> keys.remove("a")),
        change(
            "wrapper",
            Collections.unmodifiableList(List.of(new Line())),
            all -> all.getFirst().cents++),
        change(
            "set of objects",
            new HashSet<>(List.of(new Line(), new Line())),
            all -> all.forEach(line -> line.cents++)),
        change("array", new long[3], numbers -> numbers[1]++),
        change("buffer", ByteBuffer.allocate(4), buffer -> buffer.put(2, (byte) 1)),
        change("position", ByteBuffer.allocate(4), ByteBuffer::get),
        change("text", new StringBuilder(), text -> text.append('a')),
        change("date", new Date(0), date -> date.setTime(1)),
        change("bits", new BitSet(), bits -> bits.set(3)),
        change("access order", recent, map -> map.get(map.keySet().iterator().next())),
        change("new lambda", new ArrayList<Runnable>(), tasks -> tasks.add(() -> {})));
  }

  @ParameterizedTest
  @MethodSource("changes")
  void a_value_has_the_same_bytes_until_it_changes(Object value, Runnable change) {
    ValueImage image = imageOf(value);
    assertThat(image.obstacle()).isEmpty();
    assertThat(image.hasChanged()).isFalse();

    change.run();

    assertThat(image.hasChanged()).isTrue();
  }

  static Stream<Arguments> obstacles() {
    return Stream.of(
        argumentSet("lambda", List.<Runnable>of(() -> {}), Kind.OPAQUE),
        argumentSet(
            "comparator", new TreeSet<>(Comparator.comparingInt(String::length)), Kind.OPAQUE),
        argumentSet("inherited transient field", Map.of("a", new CachedLine()), Kind.OPAQUE),
        argumentSet("writeObject", new Lossy(), Kind.OPAQUE),
        argumentSet("transient field of the JDK", new EventObject(new Line()), Kind.OPAQUE),
        argumentSet("random", new Random(1), Kind.OPAQUE),
        argumentSet("semaphore", new Semaphore(1), Kind.OPAQUE),
        argumentSet("future", new CompletableFuture<>(), Kind.OPAQUE),
        argumentSet("path", Path.of("a"), Kind.OPAQUE),
        argumentSet("iterator", List.of(1).iterator(), Kind.CURSOR),
        argumentSet("stream", Optional.of(Stream.of(1)), Kind.CURSOR),
        argumentSet("large list", Collections.nCopies(Integer.MAX_VALUE, "a"), Kind.TOO_LARGE),
        argumentSet("line of a large batch", lineOfBatch(LIMIT + 1), Kind.TOO_LARGE));
  }

  @ParameterizedTest
  @MethodSource("obstacles")
  void an_object_whose_change_could_escape_is_no_value(Object object, Kind kind) {
    assertThat(imageOf(object).obstacle().map(Obstacle::kind)).contains(kind);
  }

  @Test
  void an_immutable_value_is_not_serialized() {
    assertThat(imageOf(new Posting("a", BigDecimal.ONE, LocalDate.EPOCH, TimeUnit.DAYS)))
        .isNull();
  }

  @Test
  void a_list_with_as_many_records_as_the_limit_is_a_value() {
    List<Posting> postings = IntStream.range(0, LIMIT)
        .mapToObj(at ->
            new Posting("a" + at, BigDecimal.valueOf(at), LocalDate.ofEpochDay(at), TimeUnit.DAYS))
        .toList();

    assertThat(imageOf(postings).obstacle()).isEmpty();
  }
}
