package io.supervised.engine.call.broadcast;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.SerializationException;
import io.supervised.engine.codec.Codec;
import io.supervised.engine.codec.NoReferences;
import io.supervised.engine.codec.allow.AllowList;
import io.supervised.engine.codec.mapping.CallValues;
import io.supervised.engine.core.member.Member;
import java.lang.reflect.Type;
import java.time.DayOfWeek;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The short form of small records gives the same values as the full one. */
class EventCodecTest {

  sealed interface Change {}

  record Flat(String text, char letter, float share, Integer count, DayOfWeek day, Instant time)
      implements Change {}

  record Nested(List<String> texts) implements Change {}

  record Doubling(int value) implements Change {
    Doubling {
      value *= 2;
    }
  }

  private static final List<Type> TYPES = List.of(Change.class);

  private final EventCodec codec = new EventCodec(
      new Codec(
              AllowList.of(List.of(), List.of()).withTypes(TYPES),
              List.of(),
              getClass().getClassLoader(),
              1_000,
              NoReferences.INSTANCE)
          .with(() -> 3, CallValues::new),
      TYPES);
  private final Set<Class<?>> shared = codec.sharedWith(List.of());

  @Test
  void a_flat_record_is_shorter_after_its_first_use_and_remains_equal() throws Exception {
    Flat event = new Flat("a\ud800", 'x', -0f, 3, DayOfWeek.FRIDAY, Instant.ofEpochSecond(1, 2));
    Flat empty = new Flat(null, '\0', Float.NaN, null, null, null);

    byte[] full = codec.encode(event, shared);

    assertThat(codec.decode(full)).isEqualTo(event);
    assertThat(codec.decode(codec.encode(event, shared))).isEqualTo(event);
    assertThat(codec.decode(codec.encode(empty, shared))).isEqualTo(empty);
    assertThat(codec.encode(empty, shared)).hasSizeLessThan(full.length / 4);
    assertThat(codec.encode(event, Set.of())).isEqualTo(full);
  }

  @Test
  void only_records_that_every_receiver_announces_are_shortened() {
    Member same = member(EventCodec.labels(TYPES).collect(Collectors.toSet()));
    Member other = member(EventCodec.labels(List.of(Doubling.class)).collect(Collectors.toSet()));

    assertThat(codec.sharedWith(List.of(same))).isEqualTo(Set.of(Flat.class, Doubling.class));
    assertThat(codec.sharedWith(List.of(same, other))).isEqualTo(Set.of(Doubling.class));
  }

  @Test
  void a_constructor_that_changes_its_values_is_always_refused() {
    for (int attempt = 0; attempt < 2; attempt++) {
      assertThatThrownBy(() -> codec.encode(new Doubling(1), shared))
          .isInstanceOf(SerializationException.class)
          .hasMessageContaining("SUPV04006");
    }
  }

  private static Member member(Set<String> labels) {
    return new Member(null, "node", null, null, null, labels);
  }
}
