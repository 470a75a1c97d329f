package io.supervised.engine.segment.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.ChildSpec;
import io.supervised.engine.segment.placement.ConstraintText;
import io.supervised.engine.testing.Desk;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The builder refuses invalid specifications immediately. */
@SuppressWarnings("NullAway") // callers may not check nulls
class ChildSpecTest {

  private static ChildSpec.Builder<Desk> desk() {
    return ChildSpec.of(Desk.class);
  }

  private static void assertRefused(String id, ThrowingCallable action) {
    assertThatThrownBy(action)
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageStartingWith(id + ": ");
  }

  @Test
  void a_name_is_generated_for_each_specification_that_gives_none() {
    ChildSpec<Desk> one = desk().build();
    ChildSpec<Desk> other = desk().build();
    assertThat(one.name()).startsWith("desk-").isNotEqualTo(other.name());
    assertThat(one.name()).isEqualTo(one.name());
    assertThat(ChildSpec.of(Runnable.class).build().name()).startsWith("runnable-");
  }

  @ParameterizedTest
  @NullSource
  @ValueSource(strings = {"", "a\nb", "\u0001", "half of a smile \uD83D", "\uDE00"})
  void invalid_child_names_are_refused(@Nullable String name) {
    assertRefused("SUPV00400", () -> desk().named(name));
    assertRefused("SUPV00400", () -> desk().nearTo(name));
  }

  @Test
  void names_of_children_have_at_most_500_characters() {
    desk().named("x".repeat(500));
    assertRefused("SUPV00400", () -> desk().named("x".repeat(501)));
    assertThatThrownBy(() -> desk().named("x".repeat(100_000)))
        .satisfies(thrown -> assertThat(thrown.getMessage()).hasSizeLessThan(200));
  }

  @ParameterizedTest
  @NullSource
  @ValueSource(strings = {"", " ", "a,b", "a b", "a\nb", "ä"})
  void invalid_node_names_and_labels_are_refused(@Nullable String word) {
    assertRefused("SUPV00404", () -> desk().onNode(word));
    assertRefused("SUPV00404", () -> desk().onlyOn(word));
    assertRefused("SUPV00405", () -> desk().withLabel(word));
  }

  @Test
  void constraints_stay_so_small_that_they_can_be_stored() {
    assertRefused("SUPV00404", () -> desk().onNode("x".repeat(201)));
    assertRefused("SUPV00405", () -> desk().withLabel("x".repeat(201)));
    ChildSpec.Builder<Desk> labelled = desk();
    for (int number = 100; number < 200; number++) {
      labelled.withLabel("x".repeat(197) + number);
    }
    assertThat(ConstraintText.of(labelled.build().constraint().orElseThrow()))
        .hasSizeLessThan(65_535);
    assertRefused("SUPV00406", () -> labelled.withLabel("one-more"));
  }

  @Test
  void required_values_must_not_be_null() {
    assertRefused("SUPV00402", () -> ChildSpec.of(null));
    assertRefused("SUPV00402", () -> desk().restart(null));
    assertThatThrownBy(() -> desk().argument("EUR").argument(null))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageStartingWith("SUPV00401: Argument 2 ");
  }

  @Test
  void a_shutdown_timeout_is_positive_and_at_most_a_year() {
    for (@Nullable
    Duration limit : new Duration[] {
      null,
      Duration.ZERO,
      Duration.ofMillis(-1),
      Duration.ofDays(366),
      Duration.ofSeconds(Long.MAX_VALUE)
    }) {
      assertRefused("SUPV00403", () -> desk().shutdownTimeout(limit));
    }
    desk().shutdownTimeout(Duration.ofNanos(1)).shutdownTimeout(Duration.ofDays(365));
  }

  @Test
  void a_child_has_one_constraint_and_the_message_shows_both() {
    List<Consumer<ChildSpec.Builder<Desk>>> others = List.of(
        spec -> spec.onNode("b"),
        spec -> spec.onlyOn("b"),
        spec -> spec.withLabel("gpu"),
        spec -> spec.nearTo("x"));
    for (Consumer<ChildSpec.Builder<Desk>> other : others) {
      ChildSpec.Builder<Desk> given = desk().onNode("a");
      assertThatThrownBy(() -> other.accept(given))
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessageStartingWith("SUPV00407: ")
          .hasMessageContaining("on node 'a'");
    }
  }

  @Test
  void specifications_are_equal_if_the_contents_of_their_arrays_are() {
    ChildSpec<Desk> one = desk().named("x").argument(new int[] {1, 2}).build();
    assertThat(one)
        .isEqualTo(desk().named("x").argument(new int[] {1, 2}).build())
        .hasSameHashCodeAs(desk().named("x").argument(new int[] {1, 2}).build())
        .isNotEqualTo(desk().named("x").argument(new int[] {1, 3}).build());
  }
}
