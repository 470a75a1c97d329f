package io.supervised.engine.feature.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.Durability;
import io.supervised.FormerNames;
import io.supervised.Indexed;
import io.supervised.Keep;
import io.supervised.engine.child.bean.BeanBuilder;
import io.supervised.engine.child.bean.InstanceFactory;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.state.StateRules;
import io.supervised.engine.codec.index.Match.Position;
import io.supervised.engine.jdbc.index.IndexKeys;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("proves:queries")
class CursorFormatTest {
  private static final Position HELD = new Position(IndexKeys.of("HELD"), "7");
  private static final Position FIVE = new Position(IndexKeys.of(5), "7");

  enum First {
    NEW,
    HELD,
    DONE
  }

  enum Renamed {
    DRAFT,
    NEW,
    @FormerNames("HELD")
    PAUSED
  }

  enum Reordered {
    HELD,
    NEW,
    DONE
  }

  enum Merged {
    NEW,
    @FormerNames("HELD")
    DONE
  }

  enum Removed {
    NEW,
    DONE
  }

  static class Ticket<T> {
    @Keep
    @Indexed
    T value;
  }

  static class OfFirst extends Ticket<First> {}

  static class OfRenamed extends Ticket<Renamed> {}

  static class OfReordered extends Ticket<Reordered> {}

  static class OfMerged extends Ticket<Merged> {}

  static class OfRemoved extends Ticket<Removed> {}

  static class OfInteger extends Ticket<Integer> {}

  static class OfLong extends Ticket<Long> {}

  static class OfDouble extends Ticket<Double> {}

  private static CursorFormat format(String prefix, Class<?> type) {
    SupervisedBean bean = BeanBuilder.from(
            new SupervisedBean("ticket", type, 1, false, false, InstanceFactory.of(Object::new)))
        .withState(StateRules.of(type, Durability.EACH_CALL, Duration.ZERO, 0, List.of())
            .orElseThrow())
        .build();
    QuerySource source = new QuerySource(bean, prefix, () -> null, Optional.empty(), any -> {});
    return new CursorFormat(source, QueryField.at(0, source), false);
  }

  private static CursorFormat format(Class<?> type) {
    return format("ticket/", type);
  }

  private static void assertRefused(CursorFormat format, String cursor) {
    assertThatThrownBy(() -> format.read(cursor)).hasMessageContaining("SUPV07704");
  }

  @Test
  void a_cursor_is_translated_or_refused_after_a_release() {
    String held = format(OfFirst.class).write(HELD);
    assertThat(format(OfFirst.class).read(held)).isEqualTo(HELD);
    assertThat(format(OfRenamed.class).read(held))
        .isEqualTo(new Position(IndexKeys.of("PAUSED"), "7"));
    List.of(OfReordered.class, OfMerged.class, OfRemoved.class)
        .forEach(type -> assertRefused(format(type), held));

    String five = format(OfInteger.class).write(FIVE);
    assertThat(format(OfLong.class).read(five)).isEqualTo(FIVE);
    assertRefused(format(OfDouble.class), five);
    assertRefused(format("parcel/", OfInteger.class), five);
  }

  @Test
  void a_cursor_of_format_level_4_is_checked_as_far_as_its_key_allows() {
    String held = "AAV2YWx1ZQAAAAAFAUhFTEQAATc";
    assertThat(format(OfRenamed.class).read(held).key()).isEqualTo(IndexKeys.of("PAUSED"));
    assertRefused(format(OfRemoved.class), held);
    assertRefused(format(OfDouble.class), held);
    assertThat(Base64.getUrlDecoder().decode(format(OfFirst.class).write(HELD)))
        .as("what a node of that level reads")
        .startsWith(Base64.getUrlDecoder().decode(held));
  }

  @Test
  void a_damaged_cursor_is_refused() {
    CursorFormat format = format(OfFirst.class);
    String cursor = format.write(HELD);
    for (int bit = 0; bit < Base64.getUrlDecoder().decode(cursor).length * Byte.SIZE; bit++) {
      byte[] bytes = Base64.getUrlDecoder().decode(cursor);
      bytes[bit / Byte.SIZE] ^= (byte) (1 << (bit % Byte.SIZE));
      assertRefused(format, Base64.getUrlEncoder().withoutPadding().encodeToString(bytes));
    }
    assertRefused(format, cursor + "A".repeat(100_000));
  }
}
