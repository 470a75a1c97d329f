package io.supervised.engine.child.state;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.Keep;
import io.supervised.Migration;
import io.supervised.Supervised;
import io.supervised.engine.codec.Codec;
import io.supervised.engine.codec.snapshot.Snapshot;
import io.supervised.spi.ValueAdapter;
import java.io.IOException;
import java.io.InputStream;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.AbstractMap.SimpleEntry;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Values that have an adapter of the application or a built-in one for the JDK. */
@SuppressWarnings({"serial", "unchecked", "UnusedVariable"})
class AdaptedValuesTest {

  /** Foreign: it holds what cannot be copied. */
  static class Money {
    final long cents;
    final Runnable audit = () -> {};

    Money(long cents) {
      this.cents = cents;
    }

    @Override
    public String toString() {
      return cents + " cents";
    }
  }

  static class Debt extends Money {
    Debt() {
      super(-1);
    }
  }

  record Cents(long amount) {}

  static class MoneyAdapter implements ValueAdapter<Money, Cents> {
    @Override
    public Cents toStored(Money money) {
      return new Cents(money.cents);
    }

    @Override
    public Money fromStored(Cents stored) {
      if (stored.amount() == 13) {
        throw new IllegalArgumentException("unlucky");
      }
      return new Money(stored.amount());
    }
  }

  static class PathAdapter implements ValueAdapter<Path, String> {
    @Override
    public String toStored(Path path) {
      return path.toString();
    }

    @Override
    public Path fromStored(String text) {
      return Path.of(text);
    }
  }

  static final class Holder<E> {
    final E content;

    Holder(E content) {
      this.content = content;
    }
  }

  static class HolderAdapter<E> implements ValueAdapter<Holder<E>, List<E>> {
    @Override
    public List<E> toStored(Holder<E> holder) {
      return List.of(holder.content);
    }

    @Override
    public Holder<E> fromStored(List<E> stored) {
      return new Holder<>(stored.get(0));
    }
  }

  static class Score {
    int points;

    @Override
    public String toString() {
      return points + " points";
    }
  }

  static class Unnamed {}

  static class Refused extends RuntimeException {
    Object detail;
  }

  static class Custom implements Serializable {
    Object content;

    private void writeObject(ObjectOutputStream out) throws IOException {
      out.defaultWriteObject();
    }
  }

  static class Box {
    @Keep
    Object value;

    void allow(Score score, Refused refused, Custom custom, AtomicReferenceArray<?> array) {}
  }

  private static <T> Release<T> release(T bean) {
    return release(bean, 0, 4);
  }

  private static <T> Release<T> release(T bean, int version, int level) {
    return new Release<>(
        bean, version, () -> level, new MoneyAdapter(), new PathAdapter(), new HolderAdapter<>());
  }

  private static Snapshot saved(Object value, int level) throws Exception {
    Release<Box> release = release(new Box(), 0, level);
    release.bean.value = value;
    return release.take();
  }

  /** The copies from a state, from its JSON, and from a call. */
  private static <T> List<T> copies(T value) throws Exception {
    Snapshot saved = saved(value, 4);
    Release<Box> release = release(new Box());
    return List.of(
        (T) release(new Box()).restore(saved).bean.value,
        (T) release(new Box()).restore(release.parse(release.show(saved), saved)).bean.value,
        (T) release.codec.isolate(value, "argument"));
  }

  private static Score score(int points) {
    Score score = new Score();
    score.points = points;
    return score;
  }

  private static Custom custom(Object content) {
    Custom custom = new Custom();
    custom.content = content;
    return custom;
  }

  @Test
  void an_adapter_applies_at_any_depth_and_keeps_references_shared() throws Exception {
    Money money = new Money(5);
    List<Object> value = List.of(
        money, Map.of(Path.of("a"), Optional.of(money)), new Object[] {new Holder<>(money)});
    for (List<Object> copy : copies(value)) {
      assertThat(copy.get(0)).isNotSameAs(money).hasToString("5 cents");
      assertThat(((Map<Path, Optional<?>>) copy.get(1)).get(Path.of("a")).orElseThrow())
          .isSameAs(copy.get(0));
      assertThat(((Holder<?>) ((Object[]) copy.get(2))[0]).content).isSameAs(copy.get(0));
    }
  }

  @Test
  void adapted_and_plain_objects_work_inside_java_serialization() throws Exception {
    assertThat(copies(custom(List.of(new Money(5), score(3), UTF_8))))
        .allMatch(copy -> copy.content.toString().equals("[5 cents, 3 points, UTF-8]"));
    Refused thrown = new Refused();
    thrown.detail = List.of(new Money(5), score(3));
    Codec codec = release(new Box()).codec;
    byte[] bytes = codec.encodeThrown(thrown);
    assertThat(((Refused) codec.decodeThrown(bytes, 0, bytes.length, "a")).detail)
        .hasToString("[5 cents, 3 points]");
  }

  static Stream<Object> holders() {
    Set<Score> fromMap = Collections.newSetFromMap(new ConcurrentHashMap<>());
    fromMap.add(score(1));
    TreeMap<String, Score> sorted = new TreeMap<>(Map.of("ada", score(1)));
    return Stream.of(
        Map.entry("ada", score(1)),
        new SimpleEntry<>(score(1), null),
        sorted.entrySet().stream().toList(),
        fromMap,
        Collections.unmodifiableNavigableMap(sorted),
        new AtomicReferenceArray<>(new Score[] {score(1)}));
  }

  @ParameterizedTest(name = "{index}")
  @MethodSource("holders")
  void a_holder_of_the_jdk_takes_a_plain_class(Object holder) throws Exception {
    assertThat(copies(holder)).allMatch(copy -> copy.toString().equals(holder.toString()));
  }

  @Test
  void a_ranking_shares_its_objects_with_the_map_and_is_stored_by_field() throws Exception {
    Map<String, Score> scores = new HashMap<>(Map.of("ada", score(1)));
    List<Object> value = List.of(scores, List.copyOf(scores.entrySet()));
    assertThat(StateJson.show(saved(value, 4))).doesNotContain("<serialized");
    for (List<Object> copy : copies(value)) {
      assertThat(((List<Map.Entry<?, ?>>) copy.get(1)).get(0).getValue())
          .isSameAs(((Map<?, ?>) copy.get(0)).get("ada"));
    }
  }

  @Test
  void a_buffer_keeps_its_whole_state_and_is_not_consumed() throws Exception {
    for (ByteBuffer buffer : List.of(
        ByteBuffer.allocate(8),
        ByteBuffer.allocateDirect(8),
        ByteBuffer.allocate(12).position(4).slice())) {
      buffer
          .order(ByteOrder.LITTLE_ENDIAN)
          .putShort((short) 7)
          .mark()
          .putShort((short) 8)
          .limit(6);
      for (ByteBuffer copy : copies(buffer)) {
        assertThat(copy).hasToString(buffer.toString());
        assertThat(copy.reset().getShort()).isEqualTo((short) 8);
        assertThat(copy.flip().getShort()).isEqualTo((short) 7);
      }
      assertThat(buffer.position()).isEqualTo(4);
      assertThat(copies(buffer.asReadOnlyBuffer())).allMatch(ByteBuffer::isReadOnly);
    }
  }

  @Test
  void an_adapter_admits_only_its_own_type() {
    assertThatThrownBy(() -> saved(List.of(new Debt()), 4))
        .hasMessageContaining("SUPV00335: value[0]");
    assertThatThrownBy(() -> saved(List.of(new Holder<>(new Unnamed())), 4))
        .hasMessageContaining("SUPV00335: value[0][0]");
    assertThatThrownBy(() -> saved(custom(new Holder<>(new Unnamed())), 4))
        .hasMessageContaining("SUPV00335");
  }

  @Test
  void the_size_limit_applies_to_the_form() {
    assertThatThrownBy(() -> saved(new Holder<>(new byte[Release.MAX_BYTES]), 4))
        .hasMessageContaining("SUPV00332");
    assertThatThrownBy(() -> saved(ByteBuffer.allocate(Release.MAX_BYTES + 1), 4))
        .hasMessageContaining("SUPV00332");
  }

  @Test
  void a_value_that_its_adapter_cannot_read_is_refused_with_its_path() {
    assertThatThrownBy(() -> saved(List.of(1, new Money(13)), 4))
        .hasMessageContaining("SUPV07300: value[1]");
    assertThatThrownBy(() -> saved(custom(new Money(13)), 4))
        .hasMessageContaining("SUPV07300: value -> content");
  }

  @Test
  void a_cycle_back_to_an_adapted_value_is_refused() {
    Holder<List<Object>> holder = new Holder<>(new ArrayList<>());
    holder.content.add(holder);
    assertThatThrownBy(() -> saved(holder, 4)).hasMessageContaining("SUPV04002");
  }

  @Test
  void the_codec_of_level_3_writes_no_adapted_value() throws Exception {
    assertThatThrownBy(() -> saved(Path.of("a"), 3)).hasMessageContaining("SUPV00330");
    assertThatThrownBy(() -> saved(UTF_8, 3)).hasMessageContaining("SUPV00330");
    assertThatThrownBy(() -> saved(custom(score(1)), 3)).hasMessageContaining("SUPV00330");
    Snapshot entry = saved(Map.entry("a", 1), 3);
    assertThat(entry.bytes()[4]).isEqualTo((byte) 2);
    assertThat(release(new Box()).restore(entry).bean.value).isEqualTo(Map.entry("a", 1));
    assertThat(saved(Map.entry("a", 1), 4).bytes()[4]).isEqualTo((byte) 4);
    assertThat(saved(score(1), 4).bytes()).isEqualTo(saved(score(1), 3).bytes());
  }

  @Test
  void a_release_without_the_adapter_does_not_take_the_form_for_the_value() throws Exception {
    Snapshot saved = saved(Path.of("a"), 4);
    assertThatThrownBy(() -> Release.load(saved, new Box()))
        .hasMessageContainingAll("SUPV02000", "java.nio.file.Path");
  }

  static class Texts {
    @Keep
    String file = "a";

    @Keep
    Cents price = new Cents(5);

    @Keep
    List<Integer> count = List.of(7);
  }

  static class Typed {
    @Keep
    Optional<Path> file;

    @Keep
    Money price;

    @Keep
    Holder<Long> count;
  }

  @Test
  void a_field_changes_between_the_form_and_the_adapted_class() throws Exception {
    Release<Typed> typed = release(new Typed()).restore(release(new Texts()).take());
    assertThat(typed.bean.file).contains(Path.of("a"));
    assertThat(typed.bean.price).hasToString("5 cents");
    assertThat(typed.bean.count.content).isEqualTo(7L);
    typed.bean.price = new Money(6);
    assertThat(release(new Texts()).restore(typed.take()).bean)
        .usingRecursiveComparison()
        .ignoringFields("price")
        .isEqualTo(new Texts());
    assertThat(release(new Texts()).restore(typed.take()).bean.price).isEqualTo(new Cents(6));
  }

  static class Counter {
    @Keep
    Holder<Long> count = new Holder<>(7L);
  }

  @Test
  void a_state_from_before_the_adapter_still_opens() throws Exception {
    Counter counter = new Counter();
    counter.count = new Holder<>(8L);
    assertThat(release(new Counter()).restore(Release.save(counter)).bean.count.content)
        .isEqualTo(8L);
  }

  @Test
  void an_operator_sees_and_edits_the_form() throws Exception {
    Release<Typed> typed = release(new Typed()).restore(release(new Texts()).take());
    Snapshot saved = typed.take();
    assertThat(StateJson.show(saved)).contains("\"file\":\"a\"", "\"amount\":5");
    Snapshot edited = typed.parse(typed.show(saved).replace("\"amount\":5", "\"amount\":9"), saved);
    assertThat(release(new Typed()).restore(edited).bean.price).hasToString("9 cents");
  }

  @Supervised(stateVersion = 1)
  static class MigratedBox {
    @Keep
    Object value;

    @Migration
    static void migrate(int version, Map<String, Object> state) {
      List<Object> values = (List<Object>) state.get("value");
      ((Map<String, Object>) values.get(0)).put("amount", 6L);
      Collections.reverse(values);
    }
  }

  @Test
  void a_migration_edits_and_moves_forms() throws Exception {
    Money money = new Money(5);
    Snapshot saved =
        saved(new ArrayList<>(List.of(money, Path.of("a"), money, "b", Map.of(1, 2))), 4);
    List<?> values = (List<?>) release(new MigratedBox(), 1, 4).restore(saved).bean.value;
    assertThat(values).hasToString("[{1=2}, b, 6 cents, a, 6 cents]");
    assertThat(values.get(3)).isInstanceOf(Path.class);
    assertThat(values.get(2)).isSameAs(values.get(4));
  }

  @Test
  void the_sample_of_format_4_opens() throws Exception {

    try (InputStream in = getClass().getResourceAsStream("/state/format-4.state")) {
      byte[] bytes = in.readAllBytes();
      List<?> values = (List<?>) release(new Box()).restore(new Snapshot(0, bytes)).bean.value;
      assertThat(values.subList(0, 4))
          .hasToString("[5 cents, UTF-8, a=1, java.nio.HeapByteBuffer[pos=1 lim=2 cap=2]]");
      assertThat(((Custom) values.get(4)).content).hasToString("[6 cents, 3 points]");
    }
  }
}
