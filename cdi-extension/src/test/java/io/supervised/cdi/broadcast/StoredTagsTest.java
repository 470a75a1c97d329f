package io.supervised.cdi.broadcast;

import static java.lang.annotation.RetentionPolicy.RUNTIME;
import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.FormerNames;
import java.lang.annotation.Annotation;
import java.lang.annotation.Retention;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

@SuppressWarnings("SameNameButDifferent") // as in two releases
class StoredTagsTest {

  record Changed<T>(T value) {}

  @Before.Urgent(
      levels = {Before.Level.LOW, Before.Level.HIGH},
      subject = Before.Address.class,
      team = @Before.Team("a;b (c)"))
  @Before.Team("x")
  @Before.Loud
  @Before.Routed(queue = "x")
  static final class Before {
    record Address() {}

    record Client() {}

    enum Level {
      LOW,
      HIGH
    }

    @Retention(RUNTIME)
    @interface Team {
      String value();
    }

    @Retention(RUNTIME)
    @interface Urgent {
      Level[] levels();

      Class<?> subject();

      Team team();
    }

    @Retention(RUNTIME)
    @interface Loud {}

    @Retention(RUNTIME)
    @interface Routed {
      String queue();
    }
  }

  @After.Critical(
      levels = {After.Level.LOW, After.Level.SEVERE},
      subject = After.Address.class,
      team = @After.Team("a;b (c)"))
  @After.Team("x")
  @After.Routed
  static final class After {
    record Address() {}

    @FormerNames("Client")
    record Customer() {}

    enum Level {
      LOW,
      @FormerNames("HIGH")
      SEVERE
    }

    @Retention(RUNTIME)
    @interface Team {
      String value();

      int[] shifts() default {};
    }

    @FormerNames("Urgent")
    @Retention(RUNTIME)
    @interface Critical {
      Level[] levels();

      Class<?> subject();

      Team team();
    }

    @Retention(RUNTIME)
    @interface Routed {
      String topic() default "";
    }
  }

  private final StoredTags tags = new StoredTags(
      List.of(Changed.class, After.Customer.class),
      List.of(After.class.getAnnotations()),
      getClass().getClassLoader());

  private Optional<String> current(Class<? extends Annotation> qualifier, boolean observed) {
    return tags.current(EventTags.valueText(Before.class.getAnnotation(qualifier)), observed);
  }

  private static String type(Class<?> key, Class<?> value) {
    return Changed.class.getName() + "<java.util.Map<" + key.getName() + ";" + value.getName()
        + "[]>;int[]>";
  }

  @Test
  void moved_and_renamed_type_arguments_are_found() {
    assertThat(tags.current(type(Before.Address.class, Before.Client.class), true))
        .contains(type(After.Address.class, After.Customer.class));
  }

  @Test
  void a_qualifier_follows_its_class_constants_and_new_members() {
    assertThat(current(Before.Urgent.class, true))
        .contains(EventTags.valueText(After.class.getAnnotation(After.Critical.class)));
    assertThat(current(Before.Team.class, true))
        .contains(EventTags.valueText(After.class.getAnnotation(After.Team.class)));
  }

  @Test
  void what_may_have_been_renamed_has_no_translation() {
    assertThat(current(Before.Loud.class, true)).isEmpty();
    assertThat(current(Before.Routed.class, true)).isEmpty();
    assertThat(tags.current(
            EventTags.valueText(Before.class.getAnnotation(Before.Urgent.class))
                .replace("LOW", "GONE"),
            true))
        .isEmpty();
    assertThat(tags.current("@gone.Qualifier()", false)).isEmpty();
  }

  @Test
  void a_class_that_no_observer_is_known_to_have_named_only_needs_to_exist() {
    assertThat(current(Before.Loud.class, false))
        .contains("@" + Before.Loud.class.getName() + "()");
  }
}
